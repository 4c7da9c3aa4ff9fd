//go:build !linux

package memory

func addressSpaceLimit() uint64 { return 0 }

func addressSpace() uint64 { return 0 }

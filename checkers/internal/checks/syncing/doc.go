// Package syncing checks the sync of topics, configs, ACLs and group offsets.
//
// Its properties are metadata-sync, topic-identity, safe-discovery and promoted-configs. [Checkers] lists its checkers. Start with
// safediscovery.go.
package syncing

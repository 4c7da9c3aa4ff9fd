// Package syncing checks the sync of topics, configs, ACLs and group offsets.
//
// Its properties are metadata-sync, topic-identity, safe-discovery and promoted-configs. [Checkers] lists its checkers. Start with
// safediscovery.go.
//
// For metadata-sync, an ACL that a sync has copied is as old as the user's change that it came from. A sync that restores an older value
// is one violation. The difference that it leaves is a second one only if later syncs do not repair it in time.
//
// Each source broker that is down gives the metadata sync one more interval. A group's offset is due three intervals and 30 s after a
// sync has missed it. A lasting network partition between the clusters suspends that bound only if it is at the group's coordinator.
package syncing

// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/auth/signon"
)

// The retention test is in an external package, because it needs setup, which imports this one.

// OpenAhead is like Open on a machine whose clock is ahead.
func OpenAhead(cfg config.Config, ahead time.Duration, log *slog.Logger) (*Node, error) {
	return open(cfg, Options{systemClock: func() time.Time { return time.Now().Add(ahead) }}, log)
}

func (n *Node) ReplicatedStore() *replica.Store { return n.store }

// PurgeNow removes expired data from the file store, the index files and the log, as a node's periodic
// jobs do. It can take blob.GracePeriod.
func (n *Node) PurgeNow(ctx context.Context) error {
	_, err := n.store.Files.ForgetUnreferenced(0) // a restart drops scheduled removals
	return errors.Join(err, n.store.Files.WaitRemoved(ctx), n.purgeIndex(ctx), n.store.Consensus.Purge(ctx))
}

// SyncDirectory runs one LDAP sync.
func (n *Node) SyncDirectory(ctx context.Context) error {
	return (&signon.Sync{LDAPAuthenticator: n.sso.Gate()}).RunOnce(ctx)
}

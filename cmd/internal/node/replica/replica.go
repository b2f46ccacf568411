// SPDX-License-Identifier: Apache-2.0

// Package replica binds the replicated store to the local node, so that callers can commit commands
// as that node or as the local admin.
package replica

import (
	"context"
	"crypto/rand"
	"time"

	"refdesk/cluster"
	"refdesk/cluster/desk"
)

// AdminTimeout limits how long an admin command waits for a quorum.
const AdminTimeout = 15 * time.Second

// Store is the cluster, bound to the identity of the local node.
type Store struct {
	*cluster.Cluster
	NodeID string
	Hold   bool // the configuration holds the desk at its current feature level
}

// DoAsAdmin commits a command as the local admin. It bypasses adminops.Manager, so it is meant for
// commands that are not user input, such as those derived from the configuration.
func (s *Store) DoAsAdmin(ctx context.Context, c desk.Command) error {
	_, err := s.Do(ctx, IdempotentRequest(Admin(), c))
	return err
}

// DoAsNode commits a command as this node.
func (s *Store) DoAsNode(ctx context.Context, c desk.Command) (desk.Result, error) {
	return s.Do(ctx, desk.Request{Actor: s.Actor(), Command: c})
}

// Actor returns the actor for this node.
func (s *Store) Actor() desk.Actor { return desk.NodeActor(s.NodeID) }

// Admin returns the actor for users of the admin socket.
func Admin() desk.Actor { return desk.Actor{Kind: desk.AdminKind, ID: "local"} }

// IdempotentRequest returns a request with a fresh idempotency key, so that a retry after a leader
// change applies the command only once.
func IdempotentRequest(actor desk.Actor, c desk.Command) desk.Request {
	return desk.Request{
		Actor:   actor,
		Key:     desk.IdempotencyKey{Kind: desk.KeyAdmin, Principal: "command", ID: rand.Text()},
		Command: c,
	}
}

// WhileLeading calls run whenever this node becomes the leader, until ctx ends.
func (s *Store) WhileLeading(ctx context.Context, run func(context.Context) error) error {
	return s.Lead(ctx, func(ctx context.Context, _ desk.Term) error { return run(ctx) })
}

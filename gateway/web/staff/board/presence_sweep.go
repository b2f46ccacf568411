// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"maps"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// sweepInterval is the shortest time between two sweeps.
const sweepInterval = 500 * time.Millisecond

// run closes expired sessions and commits delivery positions until ctx is done. It then closes all
// sessions, and their pages fail over to another node.
func (s *presence) run(ctx context.Context) {
	tick := time.NewTicker(sweepInterval)
	defer tick.Stop()

	for {
		s.sweep(ctx, s.grace)
		if !lifetime.Wait(ctx, tick.C) {
			break
		}
		if !s.anySession((*pageSession).needsSweep) {
			lifetime.Wait(ctx, s.wake)
		}
	}

	shutdownCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
	defer cancel()
	s.sweep(shutdownCtx, -1)
}

// needsSweep reports whether a session is to be closed, or has something to commit. The caller holds mu.
func (p *pageSession) needsSweep() bool { return p.sockets == 0 || p.hasUncommittedAck() }

// anySession reports whether match is true for any session. match is called with the session
// locked.
func (s *presence) anySession(match func(*pageSession) bool) bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, p := range s.byAccount {
		p.mu.Lock()
		found := match(p)
		p.mu.Unlock()
		if found {
			return true
		}
	}

	return false
}

func (s *presence) sweep(ctx context.Context, grace time.Duration) {
	s.mu.Lock()
	sessions := slices.Collect(maps.Values(s.byAccount))
	s.mu.Unlock()
	for _, p := range sessions {
		s.commitPosition(ctx, p)
		if s.expire(p, grace) {
			s.closeSession(ctx, p)
		}
	}
}

// expire drops a session whose last socket has been gone for the grace period. With a negative
// grace it drops any session.
func (s *presence) expire(p *pageSession, grace time.Duration) bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	p.mu.Lock()
	defer p.mu.Unlock()

	if grace >= 0 && (p.sockets > 0 || time.Since(p.disconnectedAt) < grace) {
		return false
	}

	delete(s.byAccount, p.account)
	return true
}

// closeSession ends a session on the desk. Without a quorum it is tried again in the next sweep.
func (s *presence) closeSession(ctx context.Context, p *pageSession) {
	_, err := s.store.Do(ctx, desk.Request{Actor: desk.NodeActor(s.node), Command: &desk.CloseSession{ID: p.id}})
	if !desk.IsOutcomeUnknown(err) || ctx.Err() != nil {
		return
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	if s.byAccount[p.account] == nil {
		s.byAccount[p.account] = p
	}
}

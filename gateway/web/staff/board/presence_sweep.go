// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"maps"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// sweepEvery is the shortest time between two sweeps.
const sweepEvery = 500 * time.Millisecond

// run closes the sessions of pages that are gone and commits how far the others have come, until ctx ends. Then it closes all
// sessions: their pages continue on another node.
func (s *presence) run(ctx context.Context) {
	tick := time.NewTicker(sweepEvery)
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
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
	defer cancel()
	s.sweep(last, -1)
}

// needsSweep reports whether a session is to be closed, or has something to commit. The caller holds mu.
func (p *pageSession) needsSweep() bool { return p.sockets == 0 || p.undelivered() }

// anySession reports whether one of the sessions fits. Each is locked while it is looked at.
func (s *presence) anySession(fits func(*pageSession) bool) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, p := range s.rows {
		p.mu.Lock()
		found := fits(p)
		p.mu.Unlock()
		if found {
			return true
		}
	}
	return false
}

func (s *presence) sweep(ctx context.Context, grace time.Duration) {
	s.mu.Lock()
	rows := slices.Collect(maps.Values(s.rows))
	s.mu.Unlock()
	for _, p := range rows {
		s.commitPosition(ctx, p)
		if s.expire(p, grace) {
			s.closeSession(ctx, p)
		}
	}
}

// expire drops a session whose last socket has been gone for the grace period. With a negative grace it drops any session.
func (s *presence) expire(p *pageSession, grace time.Duration) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	p.mu.Lock()
	defer p.mu.Unlock()
	if grace >= 0 && (p.sockets > 0 || time.Since(p.empty) < grace) {
		return false
	}
	delete(s.rows, p.account)
	return true
}

// closeSession ends a session on the desk. Without a quorum it is tried again in the next sweep.
func (s *presence) closeSession(ctx context.Context, p *pageSession) {
	_, err := s.store.Do(ctx, desk.Request{Actor: desk.NodeActor(s.node), Command: &desk.CloseSession{ID: p.id}})
	if !desk.Undecided(err) || ctx.Err() != nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.rows[p.account] == nil {
		s.rows[p.account] = p
	}
}

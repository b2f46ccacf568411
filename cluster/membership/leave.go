// SPDX-License-Identifier: Apache-2.0

package membership

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// CanLeave returns an error if the cluster has no quorum, or would have none without the node. It
// probes every voter, because one may have died since its last ping.
func (m *Members) CanLeave(ctx context.Context, id string) error {
	members, err := m.List(ctx)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(members, func(x Member) bool { return x.ID == id }) {
		return fmt.Errorf("there is no node %s; refdesk status lists the nodes", id)
	}

	all, down := m.probeVoters(ctx, members)
	if 2*len(down) >= len(all) {
		return fmt.Errorf("%s can't be reached, so the cluster has no majority; start it first, or see refdesk recover -h if its disk is permanently lost", strings.Join(down, ", "))
	}

	isLeaving := func(x string) bool { return x == id }
	remaining := slices.DeleteFunc(all, isLeaving)
	missing := slices.DeleteFunc(down, isLeaving)
	switch {
	case len(remaining) == 0:
		return fmt.Errorf("%s is the last voter and can't be removed; to shut down the desk, stop the node", id)
	case 2*len(missing) >= len(remaining):
		return fmt.Errorf("of the %d remaining voters, %s can't be reached, so the cluster would have no majority; start or remove it first (refdesk leave --node %s)",
			len(remaining), strings.Join(missing, ", "), missing[0])
	}

	return nil
}

// probeVoters returns all voters, and those that do not respond to a probe.
func (m *Members) probeVoters(ctx context.Context, members []Member) (voters, down []string) {
	var mu sync.Mutex
	var asked sync.WaitGroup
	for _, x := range members {
		if !x.Voter {
			continue
		}

		voters = append(voters, x.ID)
		asked.Go(func() {
			if x.ID != m.cfg.ID && !m.responds(ctx, x.ID) { // x.Up is false right after startup
				mu.Lock()
				defer mu.Unlock()
				down = append(down, x.ID)
			}
		})
	}

	asked.Wait()
	slices.Sort(down)
	return voters, down
}

// Leave removes a node from the cluster. If it is this node, Leave first copies its files to the
// others, unless ReplicateAll just did. It returns once the removal is committed; the removed node
// stops with ErrLeft soon after.
func (m *Members) Leave(ctx context.Context, actor desk.Actor, id string) error {
	if err := m.CanLeave(ctx, id); err != nil {
		return err
	}

	if id == m.cfg.ID && !m.files.RecentlyReplicated() {
		if _, err := m.files.ReplicateAll(ctx, func(string, int, int) {}); err != nil {
			return err
		}
	}

	firstRequest := id == m.cfg.ID && !m.leaveRequested.Swap(true)
	_, err := m.node.Do(ctx, desk.Request{
		Actor:   actor,
		Key:     desk.IdempotencyKey{Kind: desk.KeyAdmin, Principal: "leave", ID: rand.Text()},
		Command: &desk.RemoveNode{Node: id},
	})

	// The removal can stop this node before the leader's reply arrives.
	if id == m.cfg.ID && m.life.HasFailed() && errors.Is(m.life.Err(), ErrLeft) {
		return nil
	}
	if firstRequest && err != nil {
		m.leaveRequested.Store(false)
	}

	return err
}

// WaitRemoved waits until a node is no longer a member of the raft group.
func (m *Members) WaitRemoved(ctx context.Context, id string) error {
	for {
		if _, ok := m.node.Servers()[id]; !ok {
			return nil
		}
		if !lifetime.Sleep(ctx, retryPause) {
			return ctx.Err()
		}
	}
}

// CatchUp waits until a joining node has nearly the whole log, and a Raft configuration that includes
// it. It calls progress with the applied index and the highest known index, which is 0 until a peer's
// ping arrives.
func (m *Members) CatchUp(ctx context.Context, progress func(applied, last uint64)) error {
	for {
		s := m.ownStatus()
		last := s.last
		target := uint64(0)
		peers, _ := m.Peers() // on error, this still returns Config.Joined

		for id := range peers {
			if id == m.cfg.ID {
				continue
			}
			if other, silent, ok := m.tracker.statusOf(id, time.Now()); ok && silent < silenceTimeout {
				last = max(last, other.last)
				target = last
			}
		}

		leader, _ := m.node.Leader()
		progress(s.applied, target)
		// Until it has a level, the node can't tell whether it is able to replay the log.
		caughtUp := m.node.Level() >= desk.Floor && s.applied+maxPromotionLag/8 >= last
		// Raft adopts a snapshot's configuration only after its records have been installed.
		_, isMember := m.node.Servers()[m.cfg.ID]
		if leader != "" && caughtUp && isMember {
			return nil
		}
		if m.life.HasFailed() {
			return m.life.Err()
		}
		if !lifetime.Sleep(ctx, retryPause) {
			return ctx.Err()
		}
	}
}

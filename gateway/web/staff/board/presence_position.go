// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// recordSent tracks an event sent to a page, if it is of a kind that would otherwise be redelivered
// to the user's other clients.
func (p *pageSession) recordSent(e desk.Event) {
	if stafftext.DeliveryOf(p.account, e).Redelivered {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.sentSeq = max(p.sentSeq, e.Seq)
	}
}

// recordAck records that a page has received its events up to seq.
func (s *presence) recordAck(p *pageSession, seq uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.ackedSeq = max(p.ackedSeq, seq)
	if p.hasUncommittedAck() {
		s.wake.Set()
	}
}

// hasUncommittedAck reports whether the stored delivery position needs to advance. The caller must
// hold mu.
func (p *pageSession) hasUncommittedAck() bool {
	return p.ackedSeq > p.committedSeq && p.sentSeq > p.committedSeq
}

// commitPosition stores the acknowledged position, so that the user's other clients do not receive
// the same chat messages again. Notifications wait until they are read; see markNoticesRead.
func (s *presence) commitPosition(ctx context.Context, p *pageSession) {
	p.mu.Lock()
	seq := p.ackedSeq
	pending := p.hasUncommittedAck()
	p.mu.Unlock()
	if !pending {
		return
	}

	request := desk.Request{Actor: desk.NodeActor(s.node), Command: &desk.AdvanceWebReadPosition{Account: p.account, Seq: seq}}
	_, err := s.store.Do(ctx, request)
	if desk.IsOutcomeUnknown(err) {
		return
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	p.committedSeq = max(p.committedSeq, seq)
}

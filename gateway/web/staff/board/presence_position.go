// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"

	"refdesk/cluster/desk"
)

// noteSent records an event that names the person and is sent to a page, if their other clients would otherwise get it later.
func (p *pageSession) noteSent(e desk.Event) {
	switch e.Kind {
	case desk.LinePosted, desk.MessageSent, desk.EntryAdded, desk.TicketAssigned, desk.ChatClaimed:
		p.mu.Lock()
		defer p.mu.Unlock()
		p.brought = max(p.brought, e.Seq)
	}
}

// received records how far a page has received the events that concern its person.
func (s *presence) received(p *pageSession, seq uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.moved = max(p.moved, seq); p.undelivered() {
		s.wake.Set()
	}
}

// undelivered reports whether a page has received events that the desk doesn't know to be delivered. The caller holds mu.
func (p *pageSession) undelivered() bool { return p.moved > p.told && p.brought > p.told }

// commitPosition commits how far a page has come, so that the person's other clients don't get the same again.
func (s *presence) commitPosition(ctx context.Context, p *pageSession) {
	p.mu.Lock()
	seq, news := p.moved, p.undelivered()
	p.mu.Unlock()
	if !news {
		return
	}
	_, err := s.store.Do(ctx, desk.Request{Actor: desk.NodeActor(s.node), Command: &desk.MovePosition{Account: p.account, Seq: seq}})
	if desk.Undecided(err) {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.told = max(p.told, seq)
}

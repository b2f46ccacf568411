// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"maps"
)

// maxRead limits for how many chats a person's pages are told that they were read.
const maxRead = 200

// read records that one of a person's pages has shown them a chat up to seq, and tells their other pages on this node. It
// reports whether seq is higher than before.
func (s *presence) read(account string, chat, seq uint64) bool {
	s.mu.Lock()
	p := s.rows[account]
	s.mu.Unlock()
	if p == nil {
		return false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.reads[chat] >= seq {
		return false
	}
	if len(p.reads) >= maxRead {
		clear(p.reads) // they are old: nobody has so many chats at a time
	}
	p.reads[chat] = seq
	for u := range p.feeds {
		u.readElsewhere(chat, seq)
	}
	return true
}

// Read records what a person has read on another node.
func (b *Board) Read(account string, chat, seq uint64) { b.presence.read(account, chat, seq) }

// follow tells a page what its person reads on others. It starts with what they have read already. stop ends it.
func (p *pageSession) follow(u *updates) (stop func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.feeds[u] = true
	for chat, seq := range p.reads {
		u.readElsewhere(chat, seq)
	}
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.feeds, u)
	}
}

// readElsewhere tells the page that a chat was read, unless the page has shown it that far itself.
func (u *updates) readElsewhere(chat, seq uint64) {
	u.mu.Lock()
	if u.shownSeqs[chat] < seq {
		u.readSeqs[chat] = seq
	}
	u.mu.Unlock()
	u.wake.Set()
}

// sendReads sends what was read on other pages.
func (u *updates) sendReads(ctx context.Context) error {
	u.mu.Lock()
	reads := maps.Clone(u.readSeqs)
	clear(u.readSeqs)
	u.mu.Unlock()
	for chat, seq := range reads {
		if err := u.client.conn.Write(ctx, serverFrame{Type: "read", Chat: chat, Seq: seq}); err != nil {
			return err
		}
	}
	return nil
}

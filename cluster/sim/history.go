// SPDX-License-Identifier: Apache-2.0

package sim

import (
	"errors"
	"fmt"

	"refdesk/cluster/desk"
)

// Ack is a patron's message that the desk has acknowledged.
type Ack struct {
	Chat uint64
	ID   string // client-generated message ID
	Seq  uint64 // from the acknowledgement
}

// Examine checks a node's records and returns all violations of these invariants:
//
//   - Each acknowledged message exists exactly once, with the acknowledged seq.
//   - Event seqs are consecutive, and the seqs of a chat's messages increase.
//   - A chat's messages are numbered 1 to n, and each has an event.
//   - A chat has at most one owner at any seq, and its record agrees with the events.
//
// No events may have expired yet.
func Examine(src desk.ReadTx, acked []Ack) (violations []string) {
	node := desk.NodeActor("examiner")
	err := desk.View(src, node, func(r desk.Reader) error {
		b, err := desk.EventsAfter(src, node, desk.TopicAll(), desk.Cursor{}, 0)
		violations = examine(r, b, acked)
		return err
	})
	if err != nil {
		return []string{fmt.Sprintf("the records can't be read: %v", err)}
	}

	return violations
}

func examine(r desk.Reader, b desk.Batch, acked []Ack) []string {
	x := &examiner{chats: map[uint64]*chatHistory{}}
	last := uint64(0)
	for _, e := range b.Events {
		if e.Seq != last+1 {
			x.reportf("event %d follows event %d", e.Seq, last)
		}
		last = e.Seq
		x.replay(e)
	}

	for number, h := range x.chats {
		x.checkChat(r, number, h)
	}

	for _, a := range acked {
		if h := x.chats[a.Chat]; h == nil {
			x.reportf("line %s of chat %d was acknowledged, and the chat is lost", a.ID, a.Chat)
		} else if seqs := h.ids[a.ID]; len(seqs) != 1 {
			x.reportf("line %s of chat %d was acknowledged with seq %d and is there %d times", a.ID, a.Chat, a.Seq, len(seqs))
		} else if seqs[0] != a.Seq {
			x.reportf("line %s of chat %d was acknowledged with seq %d and has %d", a.ID, a.Chat, a.Seq, seqs[0])
		}
	}

	return x.violations
}

// examiner replays the events and collects violations.
type examiner struct {
	chats      map[uint64]*chatHistory
	violations []string
}

// chatHistory is a chat's state as derived from its events.
type chatHistory struct {
	owner    string
	messages map[uint64]uint64   // seq by number
	ids      map[string][]uint64 // seqs by the sender's id, from the records
}

func (x *examiner) reportf(format string, args ...any) {
	x.violations = append(x.violations, fmt.Sprintf(format, args...))
}

func (x *examiner) replay(e desk.Event) {
	if e.Chat == 0 {
		return
	}

	h := x.chats[e.Chat]
	if h == nil {
		h = &chatHistory{messages: map[uint64]uint64{}, ids: map[string][]uint64{}}
		x.chats[e.Chat] = h
	}

	switch e.Kind {
	case desk.ChatMessagePosted:
		if had := h.messages[e.MessageNumber]; had != 0 {
			x.reportf("line %d of chat %d was posted at seq %d and at %d", e.MessageNumber, e.Chat, had, e.Seq)
		}
		h.messages[e.MessageNumber] = e.Seq
	case desk.ChatClaimed:
		if h.owner != "" && e.To != h.owner {
			x.reportf("chat %d belongs to %s at seq %d, where %s claims it", e.Chat, h.owner, e.Seq, e.Staff)
		}
		h.owner = e.Staff
	case desk.ChatReleased, desk.ChatTransferred, desk.ChatMissed, desk.ChatClosed:
		h.owner = ""
	case desk.ChatReopened:
		h.owner = e.Staff
	}
}

// checkChat compares a chat's history with its records.
func (x *examiner) checkChat(r desk.Reader, number uint64, h *chatHistory) {
	c, err := r.Chat(number)
	var refusal *desk.Error
	switch {
	case errors.As(err, &refusal):
		x.reportf("chat %d has events and no record", number)
		return
	case err != nil:
		x.reportf("chat %d: %v", number, err)
		return
	}

	if c.State == desk.Claimed && c.Owner != h.owner {
		x.reportf("chat %d belongs to %q by its record, to %q by its events", number, c.Owner, h.owner)
	}

	messages, err := r.ChatMessages(number, 0, 0)
	if err != nil {
		x.reportf("lines of chat %d: %v", number, err)
		return
	}
	if uint64(len(messages)) != c.MessageCount || len(messages) != len(h.messages) {
		x.reportf("chat %d has %d lines, counts %d, and %d were told of", number, len(messages), c.MessageCount, len(h.messages))
	}

	var last uint64
	for i, m := range messages {
		if m.Number != uint64(i+1) {
			x.reportf("line %d of chat %d stands where %d should", m.Number, number, i+1)
		}
		if m.Seq <= last {
			x.reportf("line %d of chat %d has seq %d after %d", m.Number, number, m.Seq, last)
		}
		if h.messages[m.Number] != m.Seq {
			x.reportf("line %d of chat %d has seq %d, its event %d", m.Number, number, m.Seq, h.messages[m.Number])
		}

		last = m.Seq
		if m.From == desk.FromPatron {
			h.ids[m.ID] = append(h.ids[m.ID], m.Seq)
		}
	}

	for id, seqs := range h.ids {
		if len(seqs) > 1 {
			x.reportf("line %s of chat %d is there %d times", id, number, len(seqs))
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"bytes"
	"fmt"
	"strings"
)

// VerifyReport is the result of Verify.
type VerifyReport struct {
	Records, Chats, Messages, Events, Keys uint64
	Digest                                 []byte // computed from the records
	Seq, Epoch                             uint64
	Problems                               []string // the first maxProblems descriptions; they contain no user text
	More                                   uint64   // number of further problems
}

// maxProblems is how many problems a report describes.
const maxProblems = 100

func (p *VerifyReport) addProblem(format string, args ...any) {
	if len(p.Problems) < maxProblems {
		p.Problems = append(p.Problems, fmt.Sprintf(format, args...))
		return
	}
	p.More++
}

// Verify checks all records of one state for problems that no sequence of commands can cause: a
// digest that doesn't match the records, missing messages, a file without its record, events out of
// order, two owners at once, a key whose message is missing or belongs to another key too. It returns
// an error if damage prevented it from finishing.
func Verify(src ReadTx) (*VerifyReport, error) {
	p := &VerifyReport{}
	m := loadMeta(src)
	p.Seq = m.Seq
	p.Epoch = m.Epoch
	for _, check := range []func(ReadTx, *meta){p.checkDigest, p.checkMessages, p.checkEvents, p.checkKeys, p.checkAuditChain} {
		check(src, m)
	}

	if err := src.Err(); err != nil {
		return nil, err
	}
	return p, nil
}

// checkDigest recomputes the digest from all records.
func (p *VerifyReport) checkDigest(src ReadTx, m *meta) {
	var total setHash
	for _, t := range Tables() {
		if t.Table == metaTable {
			continue
		}
		for k, data := range eachRow(src, t.Table, Range{}) {
			total.add(rowHash(t.Table, k, data))
			p.Records++
		}
	}

	p.Digest = total.bytes()
	if total != m.Sum {
		p.addProblem("the records don't match their stored digest")
	}
}

// checkMessages checks that each chat has all its messages.
func (p *VerifyReport) checkMessages(src ReadTx, m *meta) {
	var known uint64
	for chat := range each[Chat](src, Range{}) {
		p.Chats++
		var n, seq uint64
		for l := range each[ChatMessage](src, Range{Prefix: string(chatKey(chat.Number))}) {
			n++
			if n == 1 && chat.NoStore && chat.Masked { // added after the earlier messages were purged
				n = l.Number
			}
			if l.Number != n {
				p.addProblem("chat %d: found line %d, expected %d", chat.Number, l.Number, n)
				n = l.Number
			}
			if l.Seq <= seq || l.Seq > m.Seq {
				p.addProblem("chat %d: line %d has seq %d, after %d", chat.Number, l.Number, l.Seq, seq)
			}

			seq = l.Seq
			known++
			if l.Kind == FileMessage && fileOf(src, l.Chat, l.Number) == nil {
				p.addProblem("chat %d: line %d refers to a file that has no record", l.Chat, l.Number)
			}
		}

		if n != chat.MessageCount && (n > 0 || !chat.NoStore || !chat.Masked) { // NoStore chats lose their messages
			p.addProblem("chat %d: it ends with line %d, not with %d", chat.Number, n, chat.MessageCount)
		}
		if (chat.State == Claimed) != (chat.Owner != "") && (chat.State == Claimed || chat.State == Waiting) {
			p.addProblem("chat %d is %s and its owner is %q", chat.Number, chat.State, chat.Owner)
		}
	}

	for range each[ChatMessage](src, Range{}) {
		p.Messages++
	}

	if p.Messages != known {
		p.addProblem("%d lines belong to no chat", p.Messages-known)
	}
}

// checkEvents checks the stored events.
func (p *VerifyReport) checkEvents(src ReadTx, m *meta) {
	var last uint64
	gaps := m.Epoch - 1 // one for each restore or recovery

	// A recovery that removes no node has no event, so gaps can be adjacent or come last.
	onlyGapsUntil := func(seq uint64) bool {
		n := (seq - last) / RestoreGap
		if n > gaps || seq != last+n*RestoreGap {
			return false
		}
		gaps -= n
		return true
	}

	owner := map[uint64]string{}
	for e := range each[Event](src, Range{}) {
		p.Events++
		previous := e.Seq - 1
		if e.Kind == ConversationImported { // its messages have seqs of their own
			previous -= e.N
		}
		if last != 0 && !onlyGapsUntil(previous) {
			p.addProblem("event %d follows %d", e.Seq, last)
		}

		last = e.Seq
		if e.Kind == ChatMessagePosted {
			p.checkChatMessagePosted(src, e)
			continue
		}
		p.checkOwner(owner, e)
	}

	if p.Events > 0 && !onlyGapsUntil(m.Seq) { // all events of an idle desk expire
		p.addProblem("the events end with %d, not with %d", last, m.Seq)
	}

	for number, who := range owner {
		chat := load[Chat](src, chatKey(number))
		if chat != nil && who != "" && (chat.State != Claimed || chat.Owner != who) {
			p.addProblem("chat %d: the events say that %s owns it, but the record is %s with owner %q",
				number, who, chat.State, chat.Owner)
		}
	}
}

// checkChatMessagePosted compares a ChatMessagePosted event with its message.
func (p *VerifyReport) checkChatMessagePosted(src ReadTx, e *Event) {
	m := load[ChatMessage](src, chatMessageKey(e.Chat, e.MessageNumber))
	if m != nil && m.Seq != e.Seq {
		p.addProblem("chat %d: line %d has seq %d, and its event is %d", e.Chat, e.MessageNumber, m.Seq, e.Seq)
	}
}

// checkOwner tracks chat owners through the events and reports double claims. Owners from before the
// oldest stored event are unknown.
func (p *VerifyReport) checkOwner(owner map[uint64]string, e *Event) {
	switch e.Kind {
	case ChatClaimed:
		if was := owner[e.Chat]; was != "" && was != e.To {
			p.addProblem("chat %d: at seq %d, %s claimed it while %s owned it", e.Chat, e.Seq, e.Staff, was)
		}
		owner[e.Chat] = e.Staff
	case ChatReopened:
		owner[e.Chat] = e.Staff
	case ChatReleased, ChatTransferred, ChatMissed, ChatClosed, ChatDismissed:
		owner[e.Chat] = ""
	}
}

// checkKeys compares the results stored under idempotency keys with the records.
func (p *VerifyReport) checkKeys(src ReadTx, m *meta) {
	hasKey := map[[2]uint64]bool{}
	for k := range each[keyRecord](src, Range{}) {
		p.Keys++
		r := k.Reply
		if k.Refusal.Code != "" {
			continue
		}
		if r.Seq > m.Seq {
			p.addProblem("an idempotency key of kind %s has seq %d, which is past the last event", k.Key.Kind, r.Seq)
		}
		if k.Key.Kind != KeyPatron || r.MessageNumber == 0 {
			continue
		}

		at := [2]uint64{r.Chat, r.MessageNumber}
		if hasKey[at] {
			p.addProblem("chat %d: line %d has two patron idempotency keys", r.Chat, r.MessageNumber)
		}

		hasKey[at] = true
		p.checkAcknowledged(src, r)
	}
}

// checkAcknowledged checks that a message exists that was acknowledged to a patron.
func (p *VerifyReport) checkAcknowledged(src ReadTx, r Result) {
	m := load[ChatMessage](src, chatMessageKey(r.Chat, r.MessageNumber))
	if m != nil && m.Seq == r.Seq {
		return
	}

	chat := load[Chat](src, chatKey(r.Chat))
	switch {
	case m != nil:
		p.addProblem("chat %d: line %d was acknowledged with seq %d and has %d", r.Chat, r.MessageNumber, r.Seq, m.Seq)
	case chat != nil && !(chat.NoStore && chat.Masked):
		p.addProblem("chat %d: line %d was acknowledged and is missing", r.Chat, r.MessageNumber)
	}
}

// RecordsContaining calls f with the table of every record that contains word, ignoring the case of
// Latin letters.
func RecordsContaining(src ReadTx, word string, f func(Table)) {
	want := []byte(strings.ToLower(word))
	for _, t := range Tables() {
		for k, data := range eachRow(src, t.Table, Range{}) {
			if bytes.Contains(bytes.ToLower(data), want) || bytes.Contains(bytes.ToLower([]byte(k)), want) {
				f(t.Table)
			}
		}
	}
}

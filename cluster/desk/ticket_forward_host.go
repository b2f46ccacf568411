// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// hostOf returns the ticket that shows a forward: its parent, after following merges. For any other
// ticket it returns t.
func hostOf(src ReadTx, t *Ticket) *Ticket {
	if t == nil || t.Parent == 0 {
		return t
	}
	if host := mergeRoot(src, t.Parent); host != nil {
		return host
	}
	return t
}

// followHost gives a forward its host's department and assignee. The stored values may be stale, and
// are in no index.
func (t *Ticket) followHost(src ReadTx) {
	host := hostOf(src, t)
	t.Department = host.Department
	t.With = host.With
	t.Assignee = host.Assignee
}

// showHostState is followHost for readers, who also get the host's state. The stored state remains
// TicketPending until the forward is masked, so that even a late reply finds it.
func (t *Ticket) showHostState(src ReadTx) {
	t.followHost(src)
	if host := hostOf(src, t); !t.Masked() {
		t.State = host.State
		t.ClosedAt = host.ClosedAt
	}
}

// isForward reports whether a number is that of a forward.
func (s *state) isForward(number uint64) bool {
	return number != 0 && loadOr(s.tx, &Ticket{Number: number}).Parent != 0
}

// forwardExpired reports whether t is a forward that was masked, or is being erased with its parent.
func (s *state) forwardExpired(t *Ticket) bool {
	return t.Parent != 0 && (t.Masked() || s.ticketForMail(t.Parent) == nil)
}

// withForwards returns t, the tickets merged into it and their forwards, for reading only.
func (s *state) withForwards(t *Ticket) []*Ticket {
	parts := s.withMerged(t)
	return append(parts, forwardsOf(s.tx, parts...)...)
}

// reportToParent records a forward's new or admitted entry in its parent. A person's email or a
// delivery problem reopens the host. The caller stores the forward.
func (s *state) reportToParent(forward *Ticket, e *TicketEntry) {
	what := forwardEventFor(e)
	if what == "" || s.forwardExpired(forward) {
		return
	}

	if forward.Name == "" && e.needsAnswer() && sameAddress(e.Email, forward.Email) {
		forward.Name = e.Name
	}
	if what == ForwardReplied || what == ForwardFailed {
		host := s.resolveTicket(forward.Parent)
		host.Unread++
		s.returnToStaff(host)
	}
	s.updateForwardReasons(what, e)
	s.addSystemEntry(s.loadTicket(forward.Parent), what, "", forward.Number)
}

// forwardEventFor returns how a parent records an entry of its forward, or "" if it does not.
func forwardEventFor(e *TicketEntry) string {
	switch {
	case e.What == ForwardIncludedEntry:
		return ForwardStarted
	case e.What == bounced, e.What == mailFailed, e.What == mailDoubtful:
		return ForwardFailed
	case e.Kind == EntrySystem, e.Auto:
		return ""
	case len(e.answerRecipients()) > 0:
		return ForwardWritten
	}
	return ForwardReplied
}

// maskForwards masks a ticket's forwards, and returns the number of records changed. It must run
// while the ticket still has the names to be masked.
func (s *state) maskForwards(t *Ticket) (n int) {
	for _, number := range t.Forwards {
		if forward := s.loadTicket(number); forward != nil && !forward.Masked() {
			forward.State = TicketClosed
			forward.Updated = t.Updated // the texts of both expire together
			n += s.maskTicket(forward)
		}
	}
	return n
}

// learnHost adds the names from the thread that a forward belongs to.
func (m *masker) learnHost(src ReadTx, forward *Ticket) {
	if forward.Parent == 0 {
		return
	}

	for _, part := range withMerged(src, hostOf(src, forward)) {
		m.learnTicket(src, part)
		if chat := load[Chat](src, chatKey(part.Chat)); chat != nil {
			m.learnChat(src, chat)
		}
	}
}

// redactForwards applies a chat's redaction, of a whole message or else of a word, to what the forwards
// of its ticket have copied. It deletes the stored emails that carried the copy.
func (s *state) redactForwards(t *Ticket, message *ChatMessage, word mask.Phrase) {
	shortened := word
	shortened.Shortened = true
	redact := func(in record, text string, word mask.Phrase) (string, bool) {
		switch {
		case message == nil:
			return s.redactText(in, text, word)
		case message.hasExcerpt(strings.TrimPrefix(text, "Fwd: ")), text == "Fwd: "+firstWords(message.Text):
			return redactedMask, true
		}
		return message.redactCopies(text)
	}

	for _, number := range t.Forwards {
		forward := s.loadTicket(number)
		copied := get[TicketEntry](s, entryKey(number, 1))
		if copied == nil {
			continue
		}

		hashes := copied.blobHashes()
		files := slices.DeleteFunc(slices.Clone(copied.Copied), func(f CopiedFile) bool {
			if message != nil {
				own := fileOf(s.tx, message.Chat, message.Number)
				return own != nil && own.Hash == f.Hash
			}
			_, found := redact(copied, f.Name, word)
			return found
		})
		subject, inSubject := redact(forward, forward.Subject, shortened)
		text, inText := redact(copied, copied.Text, word)
		if !inSubject && !inText && len(files) == len(copied.Copied) {
			continue
		}

		forward.Subject = subject
		copied.Text = text
		copied.Copied = files
		put(s, copied)
		s.releaseFiles(hashes...)
		s.removeSentReplies(number)
		s.redactMail(forward)
		s.saveTicket(forward, ValueRedacted, "")
	}
}

// redactCopies removes l from a forward's copy of its chat. The same words in other messages stay.
func (m *ChatMessage) redactCopies(text string) (string, bool) {
	speaker := roleName(m.From) + ": "
	redacted := mask.ReplaceCopies(text, speaker+m.Body(), speaker+redactedMask)
	for _, section := range append(m.Answers.split(m.Text), m.Body()) {
		redacted = mask.ReplaceCopies(redacted, section, redactedMask)
	}
	return redacted, redacted != text
}

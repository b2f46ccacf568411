// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"

	"refdesk/cluster/desk/internal/mask"
)

// This file finds and removes the copies of a ticket's content, for both redaction and erasure.

// relatedTickets returns t, followed by the tickets that were ever merged with it or split from it,
// directly or through others.
func relatedTickets(src ReadTx, t *Ticket) []*Ticket {
	all := []*Ticket{t}
	for i := 0; i < len(all) && len(t.Links) > 0; i++ {
		for _, e := range scan[TicketEntry](src, Range{Prefix: string(all[i].key())}) {
			relates := slices.Contains([]string{merged, mergedFrom, split, splitFrom}, e.What)
			if !relates || slices.ContainsFunc(all, func(known *Ticket) bool { return known.Number == e.Ref }) {
				continue
			}
			if other := load[Ticket](src, ticketKey(e.Ref)); other != nil {
				all = append(all, other)
			}
		}
	}
	return all
}

// copyHolders returns the tickets and forwards that may repeat a ticket's content, including itself.
func (s *state) copyHolders(ticket uint64) (holders []*Ticket) {
	related := relatedTickets(s.tx, hostOf(s.tx, s.loadTicket(ticket)))
	for _, t := range append(related, forwardsOf(s.tx, related...)...) {
		if s.removalReaches(t.Number) {
			holders = append(holders, s.loadTicket(t.Number))
		}
	}
	return holders
}

// removalReaches reports whether the command may remove content from a ticket. Staff reach only those that
// they may change.
func (s *state) removalReaches(ticket uint64) bool {
	_, err := s.ticketOrErased(ticket)
	return (err == nil || s.env.Actor.Kind == NodeKind) && !s.redactionSkips(ticket)
}

// removeFromThread calls change for each entry of t. change reports whether the entry had the content
// that is being removed. From the first such entry on, the original emails are discarded, because
// they quote earlier messages in parts that entries omit. It reports whether there was such an entry.
func (s *state) removeFromThread(t *Ticket, change func(*TicketEntry) bool) (found bool) {
	for _, e := range find[TicketEntry](s, Range{Prefix: string(t.key())}) {
		if found {
			s.discardSplitOriginals(e)
		}

		text := e.FullText()
		hashes := e.blobHashes()
		found = change(e) || found
		if !found {
			continue
		}

		s.discardOriginal(e)
		if e.FullText() != text {
			s.removeContainers(e, len(e.Files))
		}
		if e.What == ForwardIncludedEntry {
			s.releaseFiles(hashes...)
		}
	}

	if found {
		s.contentChanged(t)
	}
	return found
}

// contentChanged updates the outgoing emails and the search index of a ticket that has lost content.
// An email that no recipient can have received yet is replaced, and redactMail deals with the others.
func (s *state) contentChanged(t *Ticket) {
	for _, m := range find[MailOut](s, Range{Index: byChat, Prefix: string(t.key())}) {
		e := get[TicketEntry](s, entryKey(m.Ticket, m.Entry))
		unsent := (m.State == OutQueued || m.State == OutDeferred) && !m.Resent
		if e == nil || e.MailID != m.ID || !unsent || !SameAddresses(m.To, e.Recipients) {
			continue
		}

		s.clearResendCount(m.ID)
		s.removeMail(m)
		s.composeAgain(t, e)
	}

	s.redactMail(t)
	s.emitTicket(t, Event{Kind: TicketChanged, Staff: s.staffActor(), Value: ValueRedacted})
}

// composeAgain requests a replacement for an entry's deleted email. Unlike a resend, it keeps the
// recipients even if the ticket has a new requester, because staff have not confirmed any others.
func (s *state) composeAgain(t *Ticket, e *TicketEntry) {
	e.Mail = OutToCompose
	e.MailID = 0
	put(s, e)
	s.emitMailState(t, e)
}

// removeCopiedFiles removes files of a ticket from the forwards that include them.
func (s *state) removeCopiedFiles(ticket uint64, sources ...FileSource) {
	for _, t := range s.copyHolders(ticket) {
		for _, e := range find[TicketEntry](s, Range{Prefix: string(t.key())}) {
			hashes := e.blobHashes()
			n := len(e.Copied)
			e.Copied = slices.DeleteFunc(e.Copied, func(f CopiedFile) bool { return slices.Contains(sources, f.source()) })
			if len(e.Copied) < n {
				put(s, e)
				s.releaseFiles(hashes...)
				s.contentChanged(t)
			}
		}
	}
}

// removeCopiesOf removes a message and its files from forwards, and its quotations from later messages
// and drafts. With pasted, it also removes copies that are not marked as quotations. It discards the
// message's original email, so the caller must reload the entry.
func (s *state) removeCopiesOf(message *TicketEntry, replacement string, pasted bool) {
	var sources []FileSource
	for _, f := range entryFiles(s.tx, message) {
		sources = append(sources, f.source)
	}
	s.removeCopiedFiles(message.Ticket, sources...)

	body := messageBody(s.tx, message)
	sections := forwardedTexts(s.tx, message)
	own := s.loadTicket(message.Ticket)
	if own.Parent != 0 {
		sections = nil // a forward's messages are never copied, so equal lines belong to another message
	}

	wasSplit := message.N == 1 && own.SplitFrom != 0
	rewrite := func(text string) string {
		if pasted {
			text = mask.ReplaceCopies(text, body, replacement)
		}
		return mask.ReplaceQuotations(text, body, replacement)
	}

	for _, t := range s.copyHolders(message.Ticket) {
		s.rewriteDrafts(t, rewrite)
		s.removeFromThread(t, func(e *TicketEntry) bool {
			text := e.Text
			before := e.FullText()
			switch {
			case e.key() == message.key(), e.What == split && e.Ref == message.Ticket:
				return true
			case e.At < message.At:
				return false
			case e.What == ForwardIncludedEntry && wasSplit && t.Masked() && e.Seq < message.Seq:
				e.Text = replacement // it was anonymised without the message, and may no longer match it
			case e.What == ForwardIncludedEntry:
				for _, section := range sections {
					e.Text = mask.ReplaceCopies(e.Text, section, replacement)
				}
				e.Text = rewrite(e.Text)
			case e.From == FromPatron: // equal words from another person are not a copy
				e.Text = mask.ReplaceQuotations(text, body, replacement)
			default:
				e.Text = rewrite(text)
			}

			if message.Trimmed != "" {
				e.Text = mask.ReplaceQuotations(e.Text, message.Trimmed, replacement)
			}
			e.Trimmed = mask.ReplaceQuotations(e.Trimmed, body+"\n"+message.Trimmed, replacement)
			return e.FullText() != before
		})
	}
}

// forwardedTexts returns the sections that a forward may have copied from a message.
func forwardedTexts(src ReadTx, message *TicketEntry) (texts []string) {
	for _, item := range entryItems(src, loadOr(src, &Ticket{Number: message.Ticket}), message) {
		texts = append(texts, item.Text)
	}
	return texts
}

// rewriteDrafts applies rewrite to all drafts in a ticket. They get a new version, so that an open page
// cannot save the old text again unnoticed.
func (s *state) rewriteDrafts(t *Ticket, rewrite func(string) string) {
	s.changeDrafts(t, func(d *Draft) bool { return s.rewriteWords(d, rewrite) })
}

// changeDrafts is like rewriteDrafts, with a function that reports whether it has changed a draft.
func (s *state) changeDrafts(t *Ticket, change func(*Draft) bool) {
	for _, d := range find[Draft](s, Range{Index: byChat, Prefix: string(t.key())}) {
		form := d.Forward
		if change(d) {
			s.storeDraft(t, d)
		}
		if d.Forward.Text != form.Text || d.Forward.Subject != form.Subject {
			s.storeForwardDraft(t, d)
		}
	}
}

// uploadsIn returns the files that staff have attached to a ticket's entries and drafts.
func (s *state) uploadsIn(t *Ticket) (files []*File) {
	var ids []string
	for _, a := range find[attachments](s, Range{Prefix: string(t.key())}) {
		ids = append(ids, a.Files...)
	}
	for _, d := range find[Draft](s, Range{Index: byChat, Prefix: string(t.key())}) {
		ids = append(ids, d.files()...)
	}

	for _, id := range unique(ids) {
		if f := get[File](s, fileKey(id)); f != nil && !f.Gone() {
			files = append(files, f)
		}
	}
	return files
}

// EntryFile is an attachment of a ticket entry.
type EntryFile struct {
	Entry EntryRef
	N     uint64 // from 1: the email's attachments, then the uploads by staff
	Name  string
	Size  uint64

	source    FileSource
	container bool
}

// EntryFiles lists the attachments of an entry that are still stored.
func (r Reader) EntryFiles(e *TicketEntry) []EntryFile { return entryFiles(r.src, e) }

func entryFiles(src ReadTx, e *TicketEntry) (files []EntryFile) {
	ref := EntryRef{e.Ticket, e.N}
	for i, f := range e.Files {
		if source := e.FileSource(i); source.Hash != "" {
			files = append(files, EntryFile{
				Entry: ref, N: uint64(i + 1), Name: storedFileName(f.Name), Size: f.Size, source: source, container: f.isContainer(),
			})
		}
	}

	for i, id := range loadOr(src, &attachments{Ticket: e.Ticket, Entry: e.N}).Files {
		if f := load[File](src, fileKey(id)); f != nil && !f.Gone() {
			files = append(files, EntryFile{
				Entry: ref, N: uint64(len(e.Files) + i + 1), Name: f.Name, Size: f.Size, source: FileSource{Hash: f.Hash},
			})
		}
	}
	return files
}

// remainingCopies returns e and the other copies of the same reply that were not erased, oldest first.
// It searches for them, because an erasure may have moved one or cleared the first one's Copies.
func remainingCopies(src ReadTx, e *TicketEntry) []*TicketEntry {
	all := []*TicketEntry{e}
	first := e.firstCopy()
	if first == (EntryRef{}) {
		return all
	}

	for _, t := range relatedTickets(src, loadOr(src, &Ticket{Number: e.Ticket})) {
		for _, other := range scan[TicketEntry](src, Range{Prefix: string(t.key())}) {
			if other.firstCopy() == first && other.key() != e.key() {
				all = append(all, other)
			}
		}
	}

	slices.SortFunc(all, func(a, b *TicketEntry) int { return cmp.Compare(a.Seq, b.Seq) })
	return all
}

// firstCopy identifies a reply that was sent in several copies. It is zero for other entries.
func (e *TicketEntry) firstCopy() EntryRef {
	if len(e.Copies) > 0 {
		return EntryRef{e.Ticket, e.N}
	}
	return e.CopyOf
}

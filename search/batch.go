// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"

	"refdesk/cluster/desk"
)

// batch collects the records that events have touched, and the resulting index changes.
type batch struct {
	lines     map[uint64][]uint64 // new lines, by chat
	chats     map[uint64]bool     // reindexed with all their lines
	tickets   map[uint64]bool     // reindexed with all their entries
	ticketsOf map[uint64]bool     // chats whose tickets must be reindexed, because they show the lines
	chatsOf   []uint64            // tickets whose chats must be reindexed, because they share custom fields
	hostsOf   []uint64            // tickets that have lost their text, which another ticket may have shown
	uploads   bool                // a file that staff attached may have been redacted
	faqs      bool                // an FAQ or the synonyms were changed

	docs    []Doc
	deleted []string

	// fileText returns a document's extracted file text, given its ID and body. It may be nil.
	fileText func(r desk.Reader, id, body string) (text string, known bool, err error)
}

func newBatch(events []desk.Event) *batch {
	b := &batch{lines: map[uint64][]uint64{}, chats: map[uint64]bool{}, tickets: map[uint64]bool{}, ticketsOf: map[uint64]bool{}}
	for _, e := range events {
		b.faqs = b.faqs || changesFAQs(e)
		switch e.Kind {
		case desk.LinePosted:
			b.lines[e.Chat] = append(b.lines[e.Chat], e.Line)
			b.ticketsOf[e.Chat] = true
		case desk.LineRedacted, desk.ChatMasked, desk.ChatOpened, desk.ChatClosed, desk.ChatMissed,
			desk.ChatReopened, desk.ChatDismissed, desk.WrapUpChanged, desk.ChatClaimed, desk.ChatTransferred,
			desk.ChatTagged, desk.ChatUntagged, desk.ContactChanged, desk.ChatRated, desk.UrgencyChanged,
			desk.ChatFieldsChanged, desk.ChatReleased, desk.StaffJoined, desk.StaffLeft:
			b.chats[e.Chat] = true
			b.ticketsOf[e.Chat] = true
		case desk.EntryAdded, desk.TicketOpened, desk.TicketChanged, desk.TicketAssigned:
			b.tickets[e.Ticket] = true
			if e.Value == desk.ValueTags {
				b.chatsOf = append(b.chatsOf, e.Ticket)
			}
		case desk.MailStateChanged:
			if e.Value == string(desk.OutUndone) && e.Ticket != 0 {
				b.tickets[e.Ticket] = true
			}
		case desk.ContentRemoved, desk.ErasureDone:
			b.uploads = true
		case desk.ConversationImported:
			if e.Ticket != 0 {
				b.tickets[e.Ticket] = true
			} else {
				b.chats[e.Chat] = true
			}
		case desk.ConversationGone:
			b.remove(e)
		}
	}

	return b
}

// remove removes a conversation whose text has expired or whose import was undone.
func (b *batch) remove(e desk.Event) {
	ids := []string{chatID(e.Chat), commentID(e.Chat)}
	messageID := lineID
	if e.Ticket != 0 {
		ids = []string{ticketID(e.Ticket)}
		messageID = entryID
		b.hostsOf = append(b.hostsOf, e.Ticket)
	}

	b.deleted = append(b.deleted, ids...)
	for n := range e.N {
		b.deleted = append(b.deleted, messageID(e.Ref+n))
	}
}

// load fills b.docs and b.deleted from the store, skipping records that no longer exist.
func (b *batch) load(r desk.Reader) error {
	for _, number := range b.chatsOf {
		if t, err := r.Ticket(number); err == nil && t.Chat != 0 {
			b.chats[t.Chat] = true
		}
	}

	for number := range b.chats {
		if err := b.addChat(r, number); desk.IgnoreHidden(err) != nil {
			return err
		}
	}

	for chat, lines := range b.lines {
		if b.chats[chat] {
			continue
		}
		if err := b.addLines(r, chat, slices.Min(lines), slices.Max(lines)); desk.IgnoreHidden(err) != nil {
			return err
		}
	}

	for number := range b.threads(r) {
		if err := b.addTicket(r, number); desk.IgnoreHidden(err) != nil {
			return err
		}
	}
	return nil
}

// threads returns the numbers of the tickets whose pages have changed.
func (b *batch) threads(r desk.Reader) map[uint64]bool {
	roots := map[uint64]bool{}
	for number := range b.tickets {
		roots[threadOf(r, number)] = true
	}
	for chat := range b.ticketsOf {
		if t, err := r.TicketOf(chat); err == nil {
			roots[t.Number] = true
		}
	}
	for _, number := range b.hostsOf {
		if root := threadOf(r, number); root != number {
			roots[root] = true
		}
	}
	return roots
}

// threadOf returns the ticket that shows a merged ticket or a forward, or else number itself.
func threadOf(r desk.Reader, number uint64) uint64 {
	t, err := r.Ticket(number)
	switch {
	case err != nil:
		return number
	case t.Parent != 0:
		return threadOf(r, t.Parent)
	}
	return t.Number
}

// addChat adds the documents of a chat and all its lines.
func (b *batch) addChat(r desk.Reader, number uint64) error {
	chat, err := r.Chat(number)
	if err != nil {
		return err
	}

	lines, err := r.Lines(number, 0, 0)
	if err != nil {
		return err
	}

	urgent, err := isUrgent(r, number)
	if err != nil {
		return err
	}

	if chat.NoStore || chat.Erased() || urgent {
		b.deleted = append(b.deleted, chatID(number), commentID(number))
		for _, l := range lines {
			b.deleted = append(b.deleted, lineID(l.Seq))
		}
		return nil
	}

	if chat.Comment != "" {
		b.docs = append(b.docs, commentDoc(chat))
	} else if chat.Score != 0 {
		b.deleted = append(b.deleted, commentID(number))
	}

	whole := chatDoc(chat, lines)
	whole.details = chatDetails(r, chat)
	files := make([]string, len(lines))
	redacted := anyRedacted(chat, lines) || slices.ContainsFunc(detailTexts(whole.details), desk.HasRedaction)
	for i, l := range lines {
		d := lineDoc(chat, l)
		d.hint = whole.hint
		if !redacted {
			files[i], err = b.addLineFile(r, l, &d)
			if err != nil {
				return err
			}
		}
		b.docs = append(b.docs, d)
	}

	b.docs = append(b.docs, withFiles(whole, files))
	return nil
}

// isUrgent reports whether a chat is flagged as urgent. Urgent chats and their tickets are excluded
// from search; the designated contacts have a separate list of them.
func isUrgent(r desk.Reader, chat uint64) (bool, error) {
	if chat == 0 {
		return false, nil
	}
	_, err := r.Urgent(chat)
	return err == nil, desk.IgnoreHidden(err)
}

// anyRedacted reports whether any text in a chat was redacted. If so, its files are not indexed:
// they may contain the same text, which is no longer known and so cannot be filtered out.
func anyRedacted(chat *desk.Chat, lines []*desk.Line) bool {
	return chat.Redacted() || slices.ContainsFunc(lines, func(l *desk.Line) bool { return l.Redacted })
}

// addLines adds a document for each line of a chat numbered first to last, inclusive.
func (b *batch) addLines(r desk.Reader, number, first, last uint64) error {
	chat, err := r.Chat(number)
	if err != nil || chat.NoStore || chat.Erased() {
		return err
	}
	if urgent, err := isUrgent(r, number); urgent || err != nil {
		return err
	}

	lines, err := r.Lines(number, first-1, int(last-first+1))
	if slices.ContainsFunc(lines, func(l *desk.Line) bool { return l.Kind == desk.FileLine }) {
		return b.addChat(r, number) // earlier redactions decide whether a file is indexed
	}

	for _, l := range lines {
		b.docs = append(b.docs, lineDoc(chat, l))
	}
	return err
}

// addTicket adds the documents of a ticket's thread.
func (b *batch) addTicket(r desk.Reader, number uint64) error {
	root, err := r.Ticket(number)
	if err != nil {
		return err
	}

	t, err := readThread(r, root)
	if err != nil {
		return err
	}

	b.deleted = append(b.deleted, t.obsolete...)
	if len(t.parts) == 0 {
		return nil
	}

	whole := t.ticketDoc()
	whole.details, err = t.details(r)
	if err != nil {
		return err
	}
	return b.addEntries(r, t, whole)
}

// addEntries adds a document for each entry of a thread, and then whole, with the text of their files.
func (b *batch) addEntries(r desk.Reader, t *thread, whole Doc) (err error) {
	attached := make([][]fileRef, len(t.entries))
	shown := slices.Concat(whole.Patron, detailTexts(whole.details))
	for i, e := range t.entries {
		attached[i] = entryFiles(r, e)
		shown = append(shown, fileNames(attached[i]))
	}
	redacted := t.root.Redacted(t.entries) || slices.ContainsFunc(shown, desk.HasRedaction) // see anyRedacted

	files := make([]string, len(t.entries))
	for i, e := range t.entries {
		if e.Repeats(t.entries) {
			b.deleted = append(b.deleted, entryID(e.Seq))
			continue
		}

		d := t.entryDoc(e)
		d.hint = whole.hint
		if len(e.Files)+len(attached[i]) > 0 {
			d.Has = append(d.Has, "file")
			whole.Has = d.Has
		}
		if slices.ContainsFunc(attached[i], func(f fileRef) bool { return f.upload }) {
			d.keys = append(d.keys, uploadTerm(e, attached[i]))
		}

		files[i], err = b.addAttachments(r, attached[i], &d, redacted)
		if err != nil {
			return err
		}
		b.docs = append(b.docs, d)
	}

	b.docs = append(b.docs, withFiles(whole, files))
	return nil
}

// SPDX-License-Identifier: Apache-2.0

package search

import (
	"maps"
	"slices"

	"refdesk/cluster/desk"
)

// batch collects the records that events have touched, and the resulting index changes.
type batch struct {
	messages  map[uint64][]uint64 // new messages, by chat
	entries   map[uint64][]uint64 // new entries, by ticket; none if only its state has changed
	chats     map[uint64]bool     // reindexed with all their messages
	tickets   map[uint64]bool     // reindexed with all their entries
	ticketsOf map[uint64]bool     // chats whose tickets must be reindexed, because they show the messages
	chatsOf   []uint64            // tickets whose chats must be reindexed, because they share custom fields
	hostsOf   []uint64            // tickets that have lost their text, which another ticket may have shown
	moved     map[uint64]bool     // chats that may have joined or left the missed list; reindexed if closed
	mailed    map[uint64]bool     // tickets whose email changed state; a resend or a bounce may move their chats
	uploads   bool                // a file that staff attached may have been redacted
	faqs      bool                // an FAQ or the synonyms were changed

	appendTo *Index // nil disables appendEntries

	docs     []Doc // of whole conversations; many may be unchanged
	appended []Doc // of new messages alone
	deleted  []string

	// fileText returns a document's extracted file text, given its ID and body. It may be nil.
	fileText func(r desk.Reader, id, body string) (text string, known bool, err error)
}

func newBatch(events []desk.Event) *batch {
	b := &batch{
		messages:  map[uint64][]uint64{},
		entries:   map[uint64][]uint64{},
		chats:     map[uint64]bool{},
		tickets:   map[uint64]bool{},
		ticketsOf: map[uint64]bool{},
		moved:     map[uint64]bool{},
		mailed:    map[uint64]bool{},
	}

	for _, e := range events {
		b.faqs = b.faqs || changesFAQs(e)
		if e.Chat != 0 {
			b.moved[e.Chat] = true
		}

		switch e.Kind {
		case desk.ChatMessagePosted:
			b.messages[e.Chat] = append(b.messages[e.Chat], e.MessageNumber)
			b.ticketsOf[e.Chat] = true
		case desk.ChatMessageRedacted, desk.ChatMasked, desk.ChatOpened, desk.ChatClosed, desk.ChatMissed,
			desk.ChatReopened, desk.ChatDismissed, desk.WrapUpChanged, desk.ChatClaimed, desk.ChatTransferred,
			desk.ChatTagged, desk.ChatUntagged, desk.ContactChanged, desk.ChatRated, desk.UrgencyChanged,
			desk.ChatFieldsChanged, desk.ChatReleased, desk.StaffJoined, desk.StaffLeft:
			b.chats[e.Chat] = true
			b.ticketsOf[e.Chat] = true
		case desk.EntryAdded:
			b.entries[e.Ticket] = append(b.entries[e.Ticket], e.Entry)
		case desk.TicketOpened, desk.TicketAssigned:
			b.tickets[e.Ticket] = true
		case desk.TicketChanged:
			b.ticketChanged(e)
		case desk.MailStateChanged:
			b.mailed[e.Ticket] = true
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

	b.docs = make([]Doc, 0, importedMessages(events)+len(b.chats)+len(b.tickets))
	return b
}

func (b *batch) ticketChanged(e desk.Event) {
	switch e.Value {
	case desk.ValueState, desk.ValueSeen: // most messages cause these, and they seldom change a document
		if b.entries[e.Ticket] == nil {
			b.entries[e.Ticket] = []uint64{}
		}
	case desk.ValueTags:
		b.tickets[e.Ticket] = true
		b.chatsOf = append(b.chatsOf, e.Ticket)
	default:
		b.tickets[e.Ticket] = true
	}
}

// remove removes a conversation whose text has expired or whose import was undone.
func (b *batch) remove(e desk.Event) {
	ids := []string{chatID(e.Chat), commentID(e.Chat)}
	messageID := messageID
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

// load fills b.docs, b.appended and b.deleted from the store, skipping records that no longer exist.
func (b *batch) load(r desk.Reader) error {
	for _, number := range b.chatsOf {
		if t, err := r.Ticket(number); err == nil && t.Chat != 0 {
			b.chats[t.Chat] = true
		}
	}

	b.addMovedChats(r)
	for _, number := range slices.Sorted(maps.Keys(b.chats)) { // in the order of segmentPlugin.NewUsing
		if err := b.addChat(r, number); desk.IgnoreHidden(err) != nil {
			return err
		}
	}

	for chat, lines := range b.messages {
		if b.chats[chat] {
			continue
		}
		if err := b.addMessages(r, chat, slices.Min(lines), slices.Max(lines)); desk.IgnoreHidden(err) != nil {
			return err
		}
	}

	threads := b.threads(r)
	for number, refs := range b.newEntries(r) {
		if threads[number] {
			continue
		}

		appended, err := b.appendEntries(r, number, refs)
		if desk.IgnoreHidden(err) != nil {
			return err
		}
		if !appended {
			threads[number] = true
		}
	}

	for number := range threads {
		if err := b.addTicket(r, number); desk.IgnoreHidden(err) != nil {
			return err
		}
	}
	return nil
}

// addMovedChats adds to b.chats the closed chats that may have joined or left the missed list. No one
// event announces that, and a chat can also be listed through its ticket.
func (b *batch) addMovedChats(r desk.Reader) {
	changed := slices.Collect(maps.Keys(b.tickets))
	changed = slices.AppendSeq(changed, maps.Keys(b.entries))
	changed = slices.AppendSeq(changed, maps.Keys(b.mailed))

	roots := map[uint64]bool{}
	for _, number := range changed {
		root, err := r.Ticket(number)
		if err != nil || roots[root.Number] {
			continue
		}

		roots[root.Number] = true
		for _, t := range r.ThreadTickets(root) {
			if t.Chat != 0 && t.FromMissedChat() {
				b.moved[t.Chat] = true
			}
		}
	}

	for number := range b.moved {
		if chat, err := r.Chat(number); err == nil && chat.State == desk.Closed {
			b.chats[number] = true
		}
	}
}

// newEntries returns b.entries by thread.
func (b *batch) newEntries(r desk.Reader) map[uint64][]desk.EntryRef {
	byThread := map[uint64][]desk.EntryRef{}
	for ticket, entries := range b.entries {
		root := threadOf(r, ticket)
		refs := byThread[root]
		for _, n := range entries {
			refs = append(refs, desk.EntryRef{Ticket: ticket, Entry: n})
		}
		byThread[root] = refs
	}
	return byThread
}

// threads returns the numbers of the tickets whose pages have changed, apart from b.entries.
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

	messages, err := r.ChatMessages(number, 0, 0)
	if err != nil {
		return err
	}

	urgent, err := isUrgent(r, number)
	if err != nil {
		return err
	}

	if chat.NoStore || chat.Erased() || urgent {
		b.deleted = append(b.deleted, chatID(number), commentID(number))
		for _, m := range messages {
			b.deleted = append(b.deleted, messageID(m.Seq))
		}
		return nil
	}

	first := len(b.docs)
	if chat.Comment != "" {
		b.docs = append(b.docs, withAuthors(commentDoc(chat), messages))
	} else if chat.Score != 0 {
		b.deleted = append(b.deleted, commentID(number))
	}

	whole := chatDoc(chat, messages)
	whole.details = chatDetails(r, chat)
	files := make([]string, len(messages))
	redacted := anyRedacted(chat, messages) || slices.ContainsFunc(detailTexts(whole.details), desk.HasRedaction)
	metadata := chatMetadata(chat)
	if chat.EndTime() != 0 { // until then, addMessages adds messages without reading the earlier ones
		metadata = withAuthors(metadata, messages)
	}
	for i, m := range messages {
		d := messageDoc(metadata, m)
		d.hint = whole.hint
		if !redacted {
			files[i], err = b.addMessageFile(r, m, &d)
			if err != nil {
				return err
			}
		}
		b.docs = append(b.docs, d)
	}

	b.docs = append(b.docs, withFiles(whole, files))
	if r.ClosedButMissed(chat) {
		for i := first; i < len(b.docs); i++ {
			b.docs[i].Is = []string{"missed"}
		}
	}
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
func anyRedacted(chat *desk.Chat, messages []*desk.ChatMessage) bool {
	return chat.Redacted() || slices.ContainsFunc(messages, func(m *desk.ChatMessage) bool { return m.Redacted })
}

// addMessages adds a document for each message of a chat numbered first to last, inclusive. The
// document of the whole chat gets them when it ends.
func (b *batch) addMessages(r desk.Reader, number, first, last uint64) error {
	chat, err := r.Chat(number)
	if err != nil || chat.NoStore || chat.Erased() {
		return err
	}
	if chat.EndTime() != 0 {
		return b.addChat(r, number)
	}
	if urgent, err := isUrgent(r, number); urgent || err != nil {
		return err
	}

	messages, err := r.ChatMessages(number, first-1, int(last-first+1))
	if slices.ContainsFunc(messages, func(m *desk.ChatMessage) bool { return m.Kind == desk.FileMessage }) {
		return b.addChat(r, number) // earlier redactions decide whether a file is indexed
	}

	for _, m := range messages {
		b.appended = append(b.appended, messageDoc(chatMetadata(chat), m))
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
func (b *batch) addEntries(r desk.Reader, t *thread, whole Doc) error {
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

		d, text, err := b.entryWithFiles(r, t, e, attached[i], redacted)
		if err != nil {
			return err
		}
		if slices.Contains(d.Has, "file") {
			whole.Has = d.Has
		}

		d.hint = whole.hint
		files[i] = text
		b.docs = append(b.docs, d)
	}

	whole = withFiles(whole, files)
	if len(t.entries) >= longThreadEntries || len(whole.Text) >= longThreadBytes {
		header, err := t.header(r)
		if err != nil {
			return err
		}
		whole.header = storedHeader(header, redacted)
	}

	b.docs = append(b.docs, whole)
	return nil
}

// entryWithFiles returns the document of an entry, and the part of its text that is from files.
func (b *batch) entryWithFiles(r desk.Reader, t *thread, e *desk.TicketEntry, files []fileRef, namesOnly bool) (Doc, string, error) {
	d := t.entryDoc(e)
	if len(e.Files)+len(files) > 0 {
		d.Has = append(d.Has, "file")
	}
	if slices.ContainsFunc(files, func(f fileRef) bool { return f.upload }) {
		d.keys = append(d.keys, uploadTerm(e, files))
	}

	text, err := b.addAttachments(r, files, &d, namesOnly)
	return d, text, err
}

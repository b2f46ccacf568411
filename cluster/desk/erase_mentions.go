// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// search describes how an erasure searches a table, page by page.
type search struct {
	table  Table
	page   int  // records per page
	always bool // look at every record, not only those that contain the person's words
	markup bool // the records hold XML, so the person's words are escaped as XML does
	take   func(r *eraser, data []byte)
}

// person returns the person as the table writes them.
func (x *search) person(p Person) Person {
	if x.markup {
		return p.inMarkup()
	}
	return p
}

// searchEach returns a search that calls take for each record.
func searchEach[T any, P pointer[T]](page int, always bool, take func(*eraser, P)) search {
	return search{table: P(new(T)).table(), page: page, always: always, take: func(r *eraser, data []byte) {
		x := P(new(T))
		if decoded(r.tx, data, x) {
			take(r, x)
		}
	}}
}

// mentions returns a search that removes the person from the records of a table and keeps the records.
func mentions[T any, P pointer[T]](page int) search {
	return searchEach(page, false, func(r *eraser, x P) {
		if r.redact(x) {
			mention(r, x)
		}
	})
}

// inMarkup returns the search for words that XML escapes, such as O'Brien.
func (x search) inMarkup() search {
	x.markup = true
	return x
}

// searches returns the searches of an erasure in their order: first, which chats and tickets are the person's. Texts that the
// library wrote for everybody (FAQs, shared replies, departments, colleagues) are left alone. Later levels may add searches only at
// the end, because an unfinished erasure remembers its position in this list.
func searches(level uint64) []search {
	all := []search{
		searchEach(500, false, (*eraser).inChat),
		searchEach(500, false, (*eraser).inTicket),
		searchEach(1000, false, (*eraser).inLine),
		searchEach(200, false, (*eraser).inEntry),
		searchEach(100, false, (*eraser).inMail),
		mentions[File](1000),
		mentions[Message](1000),
		mentions[AccountData](100),
		searchEach(500, true, (*eraser).inHeld),
		searchEach(100, true, (*eraser).inDraft),
		searchEach(1000, false, func(r *eraser, m *mailID) { remove(r.state, m) }),
		searchEach(1000, false, func(r *eraser, f *sender) { remove(r.state, f) }),
		searchEach(1000, false, func(r *eraser, m *FAQMiss) { remove(r.state, m) }),
	}
	if level >= level3 {
		all = append(all, searchEach(100, false, (*eraser).inFAQ), searchEach(1000, false, func(r *eraser, w *Wording) { remove(r.state, w) }),
			mentions[Stanza](200), mentions[Presence](200),
			mentions[RoomMessage](200), mentions[Room](200))
	}
	if level >= level4 {
		all = append(all, searchEach(200, false, (*eraser).inUrgent), mentions[PendingTicket](200),
			mentions[faqBefore](100), searchEach(100, false, (*eraser).inImport),
			inTags[Chat](), inTags[Ticket](), searchEach(1000, false, (*eraser).inEvent),
			mentions[Stanza](200).inMarkup(), mentions[Presence](200).inMarkup(),
			mentions[RoomMessage](200).inMarkup(), mentions[AccountData](100).inMarkup(),
			searchEach(1000, false, func(r *eraser, m *spammer) { remove(r.state, m) }))
	}
	return all
}

// searchPage searches the next page of a table and reports whether there is more.
func (r *eraser) searchPage() bool {
	all := searches(r.meta.Level)
	for r.w.Table < uint64(len(all)) && !all[r.w.Table].always && len(all[r.w.Table].person(r.w.Person).lowerWords()) == 0 {
		r.w.Table++
	}
	if r.w.Table >= uint64(len(all)) {
		return false
	}
	t, n := all[r.w.Table], 0
	r.person = t.person(r.w.Person)
	words := r.person.lowerWords()
	var found [][]byte
	for k, data := range r.tx.Scan(t.table, Range{After: r.w.From, Limit: t.page}) {
		r.w.From, n = k, n+1
		if t.always || mentioned(words, data) {
			found = append(found, slices.Clone(data))
		}
	}
	for _, data := range found {
		t.take(r, data)
	}
	if n < t.page {
		r.w.Table, r.w.From = r.w.Table+1, ""
	}
	r.left -= len(found) + n/20 + 1 // reading costs too
	return true
}

// redact removes the person from a record's texts, and reports whether it mentioned them.
func (r *eraser) redact(x record) bool { return r.person.redact(x, r.meta.Level) }

// mention stores somebody else's record after something was removed from it.
func mention[T any, P pointer[T]](r *eraser, x P) {
	put(r.state, x)
	r.e.Tally.Mentions++
}

func (r *eraser) inChat(chat *Chat) {
	if r.person.owns(chat.Name, chat.Email) && !chat.Erased() {
		r.enqueue(chat.Number)
		return
	}
	if r.redact(chat) {
		mention(r, chat)
		r.emitChat(chat, false, Event{Kind: ContactChanged})
	}
}

func (r *eraser) inTicket(t *Ticket) {
	if r.person.owns(t.Name, t.Email) && !t.Erased() {
		r.enqueue(t.Number)
		return
	}
	if r.has(featureOwnership) {
		r.inferWaits(t) // otherwise updateState would restore the address from an old ticket's entries
	}
	if r.redact(t) {
		t.Waiting = slices.DeleteFunc(t.Waiting, func(w Wait) bool { return w.Email != "" && !t.HasParticipant(w.Email) })
		mention(r, t)
		r.updateState(t)
		r.emitTicket(t, Event{Kind: TicketChanged, Value: "redacted"})
	}
}

func (r *eraser) inLine(l *Line) {
	chat := get[Chat](r.state, chatKey(l.Chat))
	if chat == nil || !r.redact(l) {
		return
	}
	l.Redacted = true
	mention(r, l)
	r.emitChat(chat, l.Kind != NoteLine, Event{Kind: LineRedacted, Line: l.Line, Ref: l.Seq})
}

// inEntry erases what the person wrote in somebody else's ticket, and removes them from what others wrote there. The original mail
// mentions them too, so it is deleted.
func (r *eraser) inEntry(e *TicketEntry) {
	p, t := r.w.Person, get[Ticket](r.state, ticketKey(e.Ticket))
	if t == nil {
		return
	}
	if p.is(e.Email) || (r.has(featureOwnership) && p.ownsEntry(e)) {
		if m := r.mailOut(e.MailID); m != nil && r.has(featureOwnership) {
			r.mail(m)
		}
		r.entry(e)
		r.e.Tally.Mentions++
		r.emitTicket(t, Event{Kind: TicketChanged, Value: "redacted"})
		return
	}
	if !r.redact(e) {
		return
	}
	files := e.files()
	r.e.Tally.Files += e.mails()
	e.Blob, e.BlobSize, e.Files, e.Variants = "", 0, nil, nil
	mention(r, e)
	r.releaseFiles(files...)
	if p.redactFromEnd(&t.Subject) {
		put(r.state, t)
	}
	r.emitTicket(t, Event{Kind: TicketChanged, Value: "redacted"})
	if m := r.mailOut(e.MailID); m != nil && r.meta.Level >= level4 { // its bytes may be encoded, so that no search finds the words
		r.inMail(m)
	}
}

// inMail deletes mails that were delivered or given up, and those on their way to the person. A mail on its way to somebody else
// still has to arrive; it is deleted with its ticket.
func (r *eraser) inMail(m *MailOut) {
	if m.over() {
		r.mail(m)
		return
	}
	n := len(m.To)
	if m.To = slices.DeleteFunc(m.To, r.w.Person.is); r.meta.Level >= level4 && (len(m.To) == n || len(m.To) > 0) {
		r.inWaitingMail(m, len(m.To) < n)
		return
	}
	if len(m.To) == n || r.meta.Level < level3 {
		return
	}
	if len(m.To) > 0 {
		mention(r, m)
		return
	}
	if e := get[TicketEntry](r.state, entryKey(m.Ticket, m.Entry)); e != nil && e.MailID == m.ID {
		e.Mail = OutUndone
		put(r.state, e)
	}
	r.mail(m)
}

// inWaitingMail has a waiting mail to somebody else composed again, if it mentions the person, from its entry, which no longer
// does. Mails that may have arrived already, and notices, stay as they are, because they may have to be sent again.
func (r *eraser) inWaitingMail(m *MailOut, found bool) {
	t, e := get[Ticket](r.state, ticketKey(m.Ticket)), get[TicketEntry](r.state, entryKey(m.Ticket, m.Entry))
	own := t != nil && e != nil && e.MailID == m.ID
	switch {
	case own && (m.State == OutQueued || m.State == OutDeferred) && len(m.To) == len(e.Recipients):
		r.mail(m)
		r.rewriteMail(t, e)
		return
	case m.State == OutDoubtful: // if staff send it again, it is written anew
		found = found || len(m.Body) > 0
		m.Body = nil
	}
	found = r.w.Person.redactFrom(&m.LastError) || found
	if found {
		mention(r, m)
	}
}

func (r *eraser) inHeld(t *HeldText) {
	chat := get[Chat](r.state, chatKey(t.Chat))
	if chat != nil && chat.Erased() || r.redact(t) {
		remove(r.state, t)
	}
}

func (r *eraser) inDraft(d *Draft) {
	if t := get[Ticket](r.state, ticketKey(d.Ticket)); t != nil && t.Erased() {
		remove(r.state, d)
		return
	}
	if r.redact(d) {
		mention(r, d)
	}
}

// inFAQ removes the wordings that mention the person. They came from patrons' questions, and whoever added one may have overlooked
// a name.
func (r *eraser) inFAQ(faq *FAQ) {
	if r.redact(faq) {
		faq.Updated = r.now // so that no form that is open brings them back
		mention(r, faq)
		r.emit(Event{Kind: FAQChanged, Value: faq.Slug})
	}
}

func (r *eraser) inUrgent(u *UrgentChat) {
	chat := get[Chat](r.state, chatKey(u.Chat))
	if chat == nil || !r.redact(u) {
		return
	}
	mention(r, u)
	r.emitChat(chat, false, Event{Kind: ContactChanged})
}

// inImport redacts what is stored about an imported file: its name, the headings of its columns, and why it wasn't read to the end.
func (r *eraser) inImport(i *Import) {
	p := r.w.Person
	found := p.redactFrom(&i.Name)
	found = p.redactFrom(&i.Failed) || found
	for _, fields := range [][]Field{i.Columns, i.Departments} {
		for n := range fields {
			found = p.redactFrom(&fields[n].Name) || found
		}
	}
	if found {
		mention(r, i)
	}
}

// inTags returns a search that removes tags that mention the person from erased chats or tickets. The other tags stay, so that the figures
// count them.
func inTags[T any, P pointer[T]]() search {
	return searchEach(500, false, func(r *eraser, x P) {
		if r.w.Person.redact(x, r.meta.Level, textItem) {
			put(r.state, x)
		}
	})
}

// inEvent removes the person from the names of tags, the only text by staff that events contain.
func (r *eraser) inEvent(e *Event) {
	if (e.Kind == ChatTagged || e.Kind == ChatUntagged) && r.w.Person.redactFrom(&e.Value) {
		put(r.state, e)
	}
}

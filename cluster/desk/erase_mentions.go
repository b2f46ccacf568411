// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// search describes how an erasure searches a table, page by page.
type search struct {
	table  Table
	page   int  // records per page
	always bool // visit every record, not only those that mention the person
	markup bool // the records hold XML, so the search terms are XML-escaped
	take   func(r *eraser, data []byte)
}

// person returns p with its search terms escaped for the table.
func (x *search) person(p Person) Person {
	if x.markup {
		return p.inMarkup()
	}
	return p
}

// searchEach returns a search that calls visit for each matching record.
func searchEach[T any, P pointer[T]](page int, always bool, visit func(*eraser, P)) search {
	return search{table: P(new(T)).table(), page: page, always: always, take: func(r *eraser, data []byte) {
		x := P(new(T))
		if decoded(r.tx, data, x) {
			visit(r, x)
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

// inMarkup returns a copy of the search that matches XML-escaped terms, for names such as O'Brien.
func (x search) inMarkup() search {
	x.markup = true
	return x
}

// searches returns the table searches of an erasure in order, starting with those that find the
// person's own chats and tickets. The library's own content (FAQs, shared replies, departments,
// staff) is left alone. New levels may only append, because an unfinished erasure stores its index
// in this list.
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

	if featureEraseWordingsAndStanzas.enabledAt(level) {
		all = append(all,
			searchEach(100, false, (*eraser).inFAQ),
			searchEach(1000, false, func(r *eraser, w *Wording) { remove(r.state, w) }),
			mentions[Stanza](200),
			mentions[Presence](200),
			mentions[RoomMessage](200),
			mentions[Room](200),
		)
	}

	if featureEraseMetadata.enabledAt(level) {
		all = append(all,
			searchEach(200, false, (*eraser).inUrgent),
			mentions[PendingTicket](200),
			mentions[faqBefore](100),
			searchEach(100, false, (*eraser).inImport),
			inTags[Chat](),
			inTags[Ticket](),
			searchEach(1000, false, (*eraser).inEvent),
			mentions[Stanza](200).inMarkup(),
			mentions[Presence](200).inMarkup(),
			mentions[RoomMessage](200).inMarkup(),
			mentions[AccountData](100).inMarkup(),
			searchEach(1000, false, func(r *eraser, m *spammer) { remove(r.state, m) }),
		)
	}

	return all
}

// searchPage searches the next page of a table and reports whether there is more.
func (r *eraser) searchPage() bool {
	all := searches(r.meta.Level)
	for r.w.Table < uint64(len(all)) {
		if next := all[r.w.Table]; next.always || len(next.person(r.w.Person).lowerWords()) > 0 {
			break
		}
		r.w.Table++
	}

	if r.w.Table >= uint64(len(all)) {
		return false
	}

	t := all[r.w.Table]
	n := 0
	r.person = t.person(r.w.Person)
	words := r.person.lowerWords()
	var found [][]byte

	for k, data := range r.tx.Scan(t.table, Range{After: r.w.From, Limit: t.page}) {
		r.w.From = k
		n++
		if t.always || mentioned(words, data) {
			found = append(found, slices.Clone(data))
		}
	}

	for _, data := range found {
		t.take(r, data)
	}

	if n < t.page {
		r.w.Table++
		r.w.From = ""
	}

	r.left -= len(found) + n/20 + 1 // scanning uses some of the budget too
	return true
}

// redact removes the person from a record's texts, and reports whether it mentioned them.
func (r *eraser) redact(x record) bool { return r.person.redact(x, r.meta.Level) }

// mention stores a redacted record and counts it in Tally.Mentions.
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

// inEntry erases the person's entries in another patron's ticket, and redacts the person from other
// entries. A redacted entry's original email is deleted, since it mentions them too.
func (r *eraser) inEntry(e *TicketEntry) {
	p := r.w.Person
	t := get[Ticket](r.state, ticketKey(e.Ticket))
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
	e.Blob = ""
	e.BlobSize = 0
	e.Files = nil
	e.Variants = nil
	mention(r, e)
	r.releaseFiles(files...)
	if p.redactFromEnd(&t.Subject) {
		put(r.state, t)
	}

	r.emitTicket(t, Event{Kind: TicketChanged, Value: "redacted"})
	// The outgoing email may be MIME-encoded, which hides the terms from the table search.
	if m := r.mailOut(e.MailID); m != nil && r.has(featureEraseQueuedMail) {
		r.inMail(m)
	}
}

// inMail deletes an outgoing email that is finished or addressed only to the person. One that still
// has to reach other recipients is kept, and is deleted with its ticket.
func (r *eraser) inMail(m *MailOut) {
	if m.over() {
		r.mail(m)
		return
	}

	n := len(m.To)
	m.To = slices.DeleteFunc(m.To, r.w.Person.is)
	if r.has(featureEraseQueuedMail) && (len(m.To) == n || len(m.To) > 0) {
		r.inWaitingMail(m, len(m.To) < n)
		return
	}
	if len(m.To) == n || !r.has(featureEraseRecipients) {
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

// inWaitingMail handles an unsent email to other recipients that mentions the person, by
// recomposing it from its redacted entry. Notices and emails that may already have arrived are
// kept, because they may have to be resent.
func (r *eraser) inWaitingMail(m *MailOut, found bool) {
	t := get[Ticket](r.state, ticketKey(m.Ticket))
	e := get[TicketEntry](r.state, entryKey(m.Ticket, m.Entry))
	own := t != nil && e != nil && e.MailID == m.ID
	switch {
	case own && (m.State == OutQueued || m.State == OutDeferred) && len(m.To) == len(e.Recipients):
		r.mail(m)
		r.rewriteMail(t, e)
		return
	case m.State == OutDoubtful: // a resend composes the body again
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
	if (chat != nil && chat.Erased()) || r.redact(t) {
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

// inFAQ removes the alternative phrasings that mention the person. They come from patrons'
// questions, and staff may have overlooked a name.
func (r *eraser) inFAQ(faq *FAQ) {
	if r.redact(faq) {
		faq.Updated = r.now // so that saving a stale edit form can't restore them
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

// inImport redacts an import's file name, column headings, department names and error message.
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

// inTags returns a search that removes tags that mention the person from erased chats or tickets.
// The other tags stay, so that statistics count them.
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

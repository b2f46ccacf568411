// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// tableSearch describes how an erasure searches a table, page by page.
type tableSearch struct {
	table    Table
	pageSize int                 // records per page
	always   bool                // visit every record, not only those that mention the person
	spell    func(Person) Person // writes the search terms as the records have them; nil = unchanged
	visit    func(r *eraser, data []byte)
}

// person returns p with its search terms escaped for the table.
func (x *tableSearch) person(p Person) Person {
	if x.spell != nil {
		return x.spell(p)
	}
	return p
}

// searchEach returns a search that calls visit for each matching record.
func searchEach[T any, P recordPointer[T]](page int, always bool, visit func(*eraser, P)) tableSearch {
	return tableSearch{table: P(new(T)).table(), pageSize: page, always: always, visit: func(r *eraser, data []byte) {
		x := P(new(T))
		if decodeRecord(r.tx, data, x) {
			visit(r, x)
		}
	}}
}

// redactingSearch returns a search that removes the person from the records of a table and keeps the records.
func redactingSearch[T any, P recordPointer[T]](page int) tableSearch {
	return searchEach(page, false, func(r *eraser, x P) {
		if r.redact(x) {
			putRedacted(r, x)
		}
	})
}

// xmlEscaped returns a copy of the search that matches XML-escaped terms, for names such as O'Brien.
func (x tableSearch) xmlEscaped() tableSearch {
	x.spell = Person.xmlEscaped
	return x
}

// searches returns the table searches of an erasure in order, starting with those that find the
// person's own chats and tickets. The library's own content (finished FAQs, saved replies, texts for
// patrons, staff) is left alone. New levels may only append, because an unfinished erasure stores its
// index in this list.
func searches() []tableSearch {
	all := []tableSearch{
		searchEach(500, false, (*eraser).scrubChat),
		searchEach(500, false, (*eraser).scrubTicket),
		searchEach(1000, false, (*eraser).scrubChatMessage),
		searchEach(200, false, (*eraser).scrubEntry),
		searchEach(100, false, (*eraser).scrubMail),
		redactingSearch[File](1000),
		redactingSearch[DirectMessage](1000),
		redactingSearch[AccountData](100),
		searchEach(500, true, (*eraser).scrubHeldText),
		searchEach(100, true, (*eraser).scrubDraft),
		searchEach(1000, false, (*eraser).scrubMailID),
		searchEach(1000, false, func(r *eraser, f *sender) { remove(r.state, f) }),
		searchEach(1000, false, func(r *eraser, m *FAQMiss) { remove(r.state, m) }),
		searchEach(100, false, (*eraser).scrubFAQ),
		searchEach(1000, false, (*eraser).removePhrasing),
		redactingSearch[Stanza](200),
		redactingSearch[Presence](200),
		redactingSearch[RoomMessage](200),
		redactingSearch[Room](200),
		searchEach(200, false, (*eraser).scrubUrgent),
		redactingSearch[PendingTicket](200),
		redactingSearch[faqBefore](100),
		searchEach(100, false, (*eraser).scrubImport),
		tagSearch[Chat](),
		tagSearch[Ticket](),
		searchEach(1000, false, (*eraser).scrubEvent),
		redactingSearch[Stanza](200).xmlEscaped(),
		redactingSearch[Presence](200).xmlEscaped(),
		redactingSearch[RoomMessage](200).xmlEscaped(),
		redactingSearch[AccountData](100).xmlEscaped(),
		searchEach(1000, false, func(r *eraser, m *spammer) { remove(r.state, m) }),
		redactingSearch[RecordedQuestion](1000), // an import may have brought in a name
		searchEach(100, true, (*eraser).scrubFAQProposal),
		searchEach(100, true, (*eraser).scrubSendUndo),
		searchEach(100, false, (*eraser).scrubNewTicketDraft),
		searchEach(200, true, (*eraser).scrubPhrasing),
		searchEach(100, true, (*eraser).scrubDraftFAQ),
		redactingSearch[QuestionText](500),
	}
	all = slices.Concat(all, slugSearches(), faqHistorySearches())
	return append(all, searchEach(100, false, (*eraser).scrubDepartment))
}

// searchPage searches the next page of a table and reports whether there is more.
func (r *eraser) searchPage() bool {
	all := searches()
	for r.work.Table < uint64(len(all)) {
		if next := all[r.work.Table]; next.always || len(next.person(r.work.Person).SearchTerms()) > 0 {
			break
		}
		r.work.Table++
	}

	if r.work.Table >= uint64(len(all)) {
		return false
	}

	t := all[r.work.Table]
	n := 0
	r.person = t.person(r.work.Person)
	mentions := r.person.recordFilter()
	var found [][]byte

	for k, data := range r.tx.Scan(t.table, Range{After: r.work.From, Limit: t.pageSize}) {
		r.work.From = k
		n++
		if t.always || mentions(data) {
			found = append(found, slices.Clone(data))
		}
	}

	for _, data := range found {
		t.visit(r, data)
	}

	if n < t.pageSize {
		r.work.Table++
		r.work.From = ""
	}

	r.budget -= len(found) + n/20 + 1 // scanning uses some of the budget too
	return true
}

// redact removes the person from a record's texts, and reports whether it mentioned them.
func (r *eraser) redact(x record) bool { return r.person.redactMentions(r.tx, x, r.meta.Level) }

// putRedacted stores a redacted record and counts it in ErasureTally.Mentions.
func putRedacted[T any, P recordPointer[T]](r *eraser, x P) {
	put(r.state, x)
	r.erasure.Tally.Mentions++
}

func (r *eraser) scrubChat(chat *Chat) {
	if r.person.owns(chat.Name, chat.Email) && !chat.Erased() {
		r.enqueue(chat.Number)
		return
	}
	if r.redact(chat) {
		putRedacted(r, chat)
		r.emitChat(chat, false, Event{Kind: ContactChanged})
	}
}

func (r *eraser) scrubTicket(t *Ticket) {
	if r.person.selectsTicket(t) && !t.Erased() {
		r.enqueue(t.Number)
		return
	}
	r.inferWaits(t) // otherwise updateState would restore the address from an old ticket's entries

	subject := t.Subject
	waits := slices.Clone(t.Waiting)
	left := r.person.leaveTicket(t)
	if r.redact(t) || left {
		t.Waiting = slices.DeleteFunc(t.Waiting, func(w ReplyWait) bool {
			isAnothers := slices.Contains(waits, w) // redaction left it unchanged
			return w.Email != "" && !t.HasParticipant(w.Email) && !isAnothers
		})
		putRedacted(r, t)
		r.updateState(t)
		r.emitTicket(t, Event{Kind: TicketChanged, Value: ValueRedacted})
	}
	if t.Subject != subject {
		r.redactMail(t)
	}
}

func (r *eraser) scrubChatMessage(m *ChatMessage) {
	chat := get[Chat](r.state, chatKey(m.Chat))
	if chat == nil || !r.redact(m) {
		return
	}
	m.Redacted = true
	putRedacted(r, m)
	r.emitChat(chat, m.Kind != NoteMessage, Event{Kind: ChatMessageRedacted, MessageNumber: m.Number, Ref: m.Seq})
}

// entryRedacted updates the subject and the outgoing email after an entry has lost a mention.
func (r *eraser) entryRedacted(t *Ticket, e *TicketEntry) {
	if r.person.redactFromEnd(&t.Subject) {
		put(r.state, t)
		r.redactMail(t)
	}

	r.emitTicket(t, Event{Kind: TicketChanged, Value: ValueRedacted})
	// The outgoing email may be MIME-encoded, which hides the terms from the table search.
	if m := r.mailOut(e.MailID); m != nil {
		r.scrubMail(m)
	}
}

// scrubMail deletes an outgoing email that is finished or addressed only to the person. One that still
// has to reach other recipients is kept, and is deleted with its ticket.
func (r *eraser) scrubMail(m *MailOut) {
	if m.isFinal() {
		r.eraseMail(m)
		r.keepEnvelope(m, slices.DeleteFunc(m.To, r.person.hasAddress))
		return
	}

	n := len(m.To)
	m.To = slices.DeleteFunc(m.To, r.person.hasAddress)
	if len(m.To) == n || len(m.To) > 0 {
		r.scrubUnsentMail(m, len(m.To) < n)
		return
	}

	r.cancelMail(m)
}

// cancelMail deletes an unsent email whose only remaining recipient was the person. It counts as sent
// if an earlier attempt reached other recipients.
func (r *eraser) cancelMail(m *MailOut) {
	r.eraseMail(m)
	e := get[TicketEntry](r.state, entryKey(m.Ticket, m.Entry))
	if e == nil || e.MailID != m.ID {
		return
	}

	e.Mail = OutUndone
	reached := slices.DeleteFunc(slices.Clone(e.Recipients), r.person.hasAddress)
	if len(reached) > 0 {
		e.Mail = OutSent
		m.State = OutSent
		m.SentAt = r.now
		r.keepEnvelope(m, reached)
	}
	put(r.state, e)
}

// scrubUnsentMail handles an unsent email to other recipients that mentions the person, by
// recomposing it from its redacted entry. Notices and emails that may already have arrived keep
// their records, and are treated as in redactMail.
func (r *eraser) scrubUnsentMail(m *MailOut, found bool) {
	t := get[Ticket](r.state, ticketKey(m.Ticket))
	e := get[TicketEntry](r.state, entryKey(m.Ticket, m.Entry))
	own := t != nil && e != nil && e.MailID == m.ID
	switch {
	case own && (m.State == OutQueued || m.State == OutDeferred) && len(m.To) == len(e.Recipients):
		r.eraseMail(m)
		r.composeAgain(t, e)
		return
	case m.State == OutUnconfirmed: // a resend composes the body again
		found = found || len(m.Body) > 0
		m.Body = nil
	}

	m.Named = slices.DeleteFunc(m.Named, r.person.hasAddress)
	m.Redacted = true // its content goes once delivery has ended
	put(r.state, m)
	r.markMailRedacted(m)

	found = r.person.redactFrom(&m.LastError) || found
	if found {
		putRedacted(r, m)
	}
}

func (r *eraser) scrubHeldText(t *HeldText) {
	chat := get[Chat](r.state, chatKey(t.Chat))
	if (chat != nil && chat.Erased()) || r.redact(t) {
		remove(r.state, t)
	}
}

func (r *eraser) scrubDraft(d *Draft) {
	if t := get[Ticket](r.state, ticketKey(d.Ticket)); t != nil && t.Erased() {
		r.removeDraft(d)
		return
	}

	// A merge can leave a reply to the person in another patron's ticket.
	audience := d.To
	if len(audience) == 0 {
		audience = d.WrittenFor
	}
	toOthers := slices.ContainsFunc(audience, func(address string) bool {
		return address != redactedMask && !r.person.hasAddress(address)
	})
	onlyToPerson := len(audience) > 0 && !toOthers
	if onlyToPerson {
		d.clearReply()
		r.storeDraft(loadOr(r.tx, &Ticket{Number: d.Ticket}), d)
	}

	if r.redact(d) {
		putRedacted(r, d)
	}
}

func (r *eraser) scrubUrgent(u *UrgentChat) {
	chat := get[Chat](r.state, chatKey(u.Chat))
	if chat == nil || !r.redact(u) {
		return
	}
	putRedacted(r, u)
	r.emitChat(chat, false, Event{Kind: ContactChanged})
}

// scrubDepartment removes the email rules that name the person's address, and redacts the notice for staff.
func (r *eraser) scrubDepartment(d *Department) {
	if n := r.work.Person.removeEmailRules(d); n > 0 {
		r.erasure.Tally.EmailRules += n
		put(r.state, d)
		r.emitDepartment(d)
	}
	if r.redact(d) {
		putRedacted(r, d)
		r.emitDepartment(d)
	}
}

func (r *eraser) scrubImport(i *Import) {
	if r.work.Person.redactImport(i) {
		putRedacted(r, i)
	}
}

// redactImport redacts an import's file name, column headings, department names and error message, and
// reports whether any mentioned the person.
func (p Person) redactImport(i *Import) bool {
	found := p.redactFrom(&i.Name)
	found = p.redactFrom(&i.Failed) || found
	for _, fields := range [][]FieldValue{i.Columns, i.Departments} {
		for n := range fields {
			found = p.redactFrom(&fields[n].Name) || found
		}
	}
	return found
}

// tagSearch returns a search that removes tags that mention the person from erased chats or tickets.
// The other tags stay, so that statistics count them.
func tagSearch[T any, P recordPointer[T]]() tableSearch {
	return searchEach(500, false, func(r *eraser, x P) {
		if r.work.Person.redact(x, r.meta.Level, textItem) {
			put(r.state, x)
		}
	})
}

// scrubEvent removes the person from the names of tags, the only text by staff that events contain.
func (r *eraser) scrubEvent(e *Event) {
	if (e.Kind == ChatTagged || e.Kind == ChatUntagged) && r.work.Person.redactFrom(&e.Value) {
		put(r.state, e)
	}
}

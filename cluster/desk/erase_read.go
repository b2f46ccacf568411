// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"maps"
	"slices"
)

// Erasures lists the erasures, newest first, at most limit (0 = all).
func (r Reader) Erasures(limit int) []*Erasure {
	return scanAuthorized[Erasure](r, EraseRecords, Range{Limit: limit, Desc: true})
}

// ErasurePage returns a page of the erasures, newest first.
func (r Reader) ErasurePage(p PageRequest) Page[*Erasure] {
	if !r.require(EraseRecords) {
		return Page[*Erasure]{}
	}
	return tableListing[Erasure](true, nil).page(r.src, p)
}

// Erasure returns an erasure by its ID.
func (r Reader) Erasure(id uint64) (*Erasure, error) {
	return readOneAuthorized[Erasure](r, EraseRecords, erasureKey(id), "erasure")
}

// ErasurePlan describes what an erasure would do now.
type ErasurePlan struct {
	Tally  ErasureTally
	Review ErasureReview

	// Inherited lists the tickets that are erased although they began under another email address.
	Inherited []uint64

	// SoleOriginals lists those of other people that may be deleted, because they may quote what is erased.
	SoleOriginals []IrreplaceableOriginal

	Mentions ErasureMentions
}

// ErasureReview lists what the erasure of a person keeps, although it may concern them.
type ErasureReview struct {
	Files       []EntryFile // attached by others to messages that mention or may quote the person
	NearMatches []ErasureNearMatch
	Tickets     []uint64             // created from the person's chats, but with another email address
	Chats       []uint64             // the origins of the person's tickets, from before a change of requester
	Joint       []MergedPatronsEntry // also set for an erasure by number
	Derived     []uint64             // for an erasure by number, tickets that began as a split or a late reply

	Relayed []uint64   // other people's tickets with an email that passes on theirs
	Texts   []KeptText // the library's own records that mention them

	Audit []*AuditEntry // may name them; also set for an erasure by number
}

// ErasureNearMatch is a chat or ticket whose patron's name differs from the person's only in accents, or
// which has a doubtful match of their name or card number.
type ErasureNearMatch struct {
	Kind   ErasureKind
	Number uint64
	Name   string
}

// PlanErasure returns what an erasure would remove and keep. For a person, it reads all records. It
// returns an *OtherPatronsError for a number that is not one patron's alone.
func (r Reader) PlanErasure(x *Erase) (ErasurePlan, error) {
	if err := r.authorize(EraseRecords, AccessObject{}); err != nil {
		return ErasurePlan{}, err
	}
	if _, err := x.kind(); err != nil {
		return ErasurePlan{}, err
	}

	number, err := x.target(r.src)
	if err != nil {
		return ErasurePlan{}, err
	}

	tickets, refusal := x.ownTickets(r.src)
	if refusal != nil {
		return ErasurePlan{}, refusal
	}

	work := erasing{Person: x.Person, Tickets: tickets, Contacts: contactsOf(r.src, tickets)}
	c := &erasureCounter{reader: r, src: r.src, person: x.Person, seen: map[uint64]bool{}, changed: map[uint64]uint64{}}
	c.mails = map[uint64]bool{}
	c.patron = work.patron()
	if number != 0 {
		c.add(number)
		c.reviewDerived()
	} else {
		c.addPerson()
	}

	c.tally.Mentions += uint64(len(r.ApprovedPhrasings(slices.Sorted(maps.Keys(c.seen)))))
	c.reviewJointEntries()
	c.reviewAuditLog()
	return ErasurePlan{
		Tally:         c.tally,
		Review:        c.review,
		Inherited:     c.inherited,
		SoleOriginals: c.soleOriginals(),
		Mentions:      c.mentions,
	}, nil
}

// CountErasedUploads returns how many files an erasure would discard that were uploaded for an
// import but not imported yet. They aren't searched, so erasing a person discards them all.
func (r Reader) CountErasedUploads(x *Erase) (n int, err error) {
	if err := r.authorize(EraseRecords, AccessObject{}); err != nil {
		return 0, err
	}
	if x.Person == (Person{}) {
		return 0, nil
	}

	for i := range each[Import](r.src, Range{}) {
		if i.State == ImportReady {
			n++
		}
	}
	return n, nil
}

// erasureCounter counts what an eraser would remove, by the same rules.
type erasureCounter struct {
	reader Reader
	src    ReadTx
	person Person
	patron patron
	seen   map[uint64]bool // chats and tickets already counted
	mails  map[uint64]bool // outgoing emails already counted
	tally  ErasureTally
	review ErasureReview
	joint  []jointEntry // of the tickets that were counted

	mentions  ErasureMentions
	inherited []uint64
	rescued   []EntryRef        // other patrons' entries in the tickets that were counted
	changed   map[uint64]uint64 // by ticket, the first entry that loses something; 0 = any may

	// These filter encoded records for a person. mayConcern accepts at least what the other two do, and
	// spares most records both of them.
	mayMention, mayResemble, mayConcern func(data []byte) bool
}

// add counts a chat or ticket and the records erased with it.
func (c *erasureCounter) add(number uint64) {
	if c.seen[number] {
		return
	}

	c.seen[number] = true
	if chat := load[Chat](c.src, chatKey(number)); chat != nil {
		c.addChat(chat)
	} else if t := load[Ticket](c.src, ticketKey(number)); t != nil {
		c.addTicket(t)
	}
}

func (c *erasureCounter) addChat(chat *Chat) {
	if chatIsEmpty(c.src, chat) {
		return
	}

	c.tally.Chats++
	for _, m := range systemMailsOf(c.src, chat.Number) {
		c.addMail(m)
	}

	for range each[ChatMessage](c.src, Range{Prefix: string(chatKey(chat.Number))}) {
		c.tally.Messages++
	}

	for _, f := range filesOf(c.src, chat.Number) {
		if !f.Gone() {
			c.tally.Files++
		}
	}

	for _, t := range scan[Ticket](c.src, Range{Index: byChat, Prefix: string(key("").num(chat.Number))}) {
		if c.person.sparesChatTicket(c.src, t) {
			c.review.Tickets = append(c.review.Tickets, t.Number)
			c.changed[t.Number] = 0
		} else {
			c.add(t.Number)
		}
	}
}

func (c *erasureCounter) addTicket(t *Ticket) {
	joint := c.patron.jointEntries(c.src, t)
	c.joint = append(c.joint, joint...)

	for _, n := range append(erasedWith(c.src, t, c.person), erasedForwards(c.src, t)...) {
		if !slices.ContainsFunc(joint, func(j jointEntry) bool { return j.forward() == n && c.movesTo(j) != 0 }) {
			c.add(n)
		}
	}
	if ticketIsEmpty(c.src, t) {
		return
	}

	if c.person.replacedRequester(c.src, t) || c.person.sparesTicketChat(c.src, t) {
		c.inherited = append(c.inherited, t.Number)
	}

	c.tally.Tickets++
	c.changed[t.Number] = 0
	merges := c.patron.mergesWithOthers(c.src, t)
	for e := range each[TicketEntry](c.src, Range{Prefix: string(ticketKey(t.Number))}) {
		switch {
		case slices.ContainsFunc(joint, func(j jointEntry) bool { return j.key() == e.key() && c.movesTo(j) != 0 }):
			c.addMovedEntry(e)
		case len(merges.rescuers(t, e)) > 0 && c.patron.keepsShared():
			c.addRescuedEntry(e)
		default:
			c.addEntry(e)
		}
	}
	for _, m := range scan[MailOut](c.src, Range{Index: byChat, Prefix: string(key("").num(t.Number))}) {
		c.addMail(m)
	}
	if c.person.sparesTicketChat(c.src, t) {
		c.review.Chats = append(c.review.Chats, t.Chat)
	} else if t.Chat != 0 {
		c.add(t.Chat)
	}
}

// addMail counts an outgoing email once, although a queue notification may name several tickets.
func (c *erasureCounter) addMail(m *MailOut) {
	if !c.mails[m.ID] {
		c.mails[m.ID] = true
		c.tally.countMail(m)
	}
}

func (c *erasureCounter) addEntry(e *TicketEntry) {
	c.tally.Entries++
	c.tally.Files += e.originalMailCount() + uint64(len(loadOr(c.src, &attachments{Ticket: e.Ticket, Entry: e.N}).Files))
}

// addMovedEntry counts a joint entry that leaves a placeholder behind, and keeps its files.
func (c *erasureCounter) addMovedEntry(e *TicketEntry) {
	c.tally.Entries++
	if c.person.leaveEntry(c.src, e, FeatureLevel(c.src)) {
		c.tally.Mentions++
	}
}

// addRescuedEntry counts an entry that is copied to another patron's ticket, which takes over its uploads.
func (c *erasureCounter) addRescuedEntry(e *TicketEntry) {
	c.tally.Entries++
	c.tally.Files += e.originalMailCount()
	c.rescued = append(c.rescued, EntryRef{e.Ticket, e.N})
}

// movesTo returns the ticket that takes over a joint entry, or 0 if it stays or is erased.
func (c *erasureCounter) movesTo(j jointEntry) uint64 {
	if !c.seen[j.Ticket] {
		return 0
	}
	return c.patron.successor(c.src, j)
}

// reviewDerived lists the remaining tickets that were split from an erased one, or began as a reply to it.
func (c *erasureCounter) reviewDerived() {
	for number := range c.seen {
		for _, n := range loadOr(c.src, &Ticket{Number: number}).Links {
			t := loadOr(c.src, &Ticket{Number: n})
			if (t.Origin == number || t.SplitFrom == number) && !c.seen[n] && !t.Erased() {
				c.review.Derived = append(c.review.Derived, n)
			}
		}
	}

	slices.Sort(c.review.Derived)
	c.review.Derived = slices.Compact(c.review.Derived)
}

// reviewJointEntries lists the joint entries that outlast the erasure.
func (c *erasureCounter) reviewJointEntries() {
	kept := slices.DeleteFunc(c.joint, func(j jointEntry) bool { return c.seen[j.Ticket] && c.movesTo(j) == 0 })
	c.review.Joint = describeJoint(kept, func(j jointEntry) MergedPatronsEntry {
		entry := j.describe()
		entry.MovesTo = c.movesTo(j)
		return entry
	})
}

// addPerson counts the person's own chats and tickets, then mentions in other records.
func (c *erasureCounter) addPerson() {
	matcher := c.person.matcher()
	c.mayMention = matcher.Filter()
	c.mayResemble = matcher.NearFilter()
	c.mayConcern = matcher.EitherFilter()

	nearlyNamed := func(name string) bool { return c.mayMention([]byte(name)) && matcher.NearlyNamed(name) }
	tagged := newJoinedTags(c.person)
	var near []ErasureNearMatch

	for chat := range each[Chat](c.src, Range{}) {
		tagged.check(EraseChat, chat.Number, chat.Tags)
		if c.person.owns(chat.Name, chat.Email) {
			c.add(chat.Number)
		} else if nearlyNamed(chat.Name) {
			near = append(near, ErasureNearMatch{EraseChat, chat.Number, chat.Name})
		}
	}

	for t := range each[Ticket](c.src, Range{}) {
		tagged.check(EraseTicket, t.Number, t.Tags)
		if c.person.selectsTicket(t) {
			c.add(t.Number)
		} else if nearlyNamed(t.Name) {
			near = append(near, ErasureNearMatch{EraseTicket, t.Number, t.Name})
		}
	}

	c.review.NearMatches = slices.DeleteFunc(near, func(m ErasureNearMatch) bool { return c.seen[m.Number] })
	c.addMentions(tagged)
}

// addSharedEntries counts the person's messages and mentions in other patrons' tickets, and lists the
// files that are kept there.
func (c *erasureCounter) addSharedEntries(level uint64) {
	var quotedIn uint64 // the ticket whose later emails may quote the person

	for e := range each[TicketEntry](c.src, Range{}) {
		if c.seen[e.Ticket] {
			continue
		}
		if c.person.ownsEntry(e) {
			c.addEntry(e)
			c.noteChange(e)
			quotedIn = e.Ticket
			continue
		}
		if c.person.relayedBy(e) && !slices.Contains(c.review.Relayed, e.Ticket) {
			c.review.Relayed = append(c.review.Relayed, e.Ticket)
		}

		text := e.Text
		mentioned := false
		if data := encode(nil, e); c.mayConcern(data) && (c.mayMention(data) || c.mayResemble(data)) {
			c.reviewRecord(e.Ticket, e)
			mentioned = c.person.leaveEntry(c.src, e, level)
		}
		if mentioned {
			c.noteChange(e)
			c.tally.Mentions++
		}
		if e.Text != text || (mentioned && e.What == ForwardIncludedEntry) {
			quotedIn = e.Ticket
		}
		if !mentioned && e.Ticket != quotedIn {
			continue
		}

		for _, f := range entryFiles(c.src, e) {
			if f.container && e.Text != text {
				c.tally.Files++
			} else {
				c.review.Files = append(c.review.Files, f)
			}
		}
	}
}

// addFAQs counts the drafts that mention the person, and lists the FAQs that keep a mention.
func (c *erasureCounter) addFAQs() {
	for faq := range each[FAQ](c.src, Range{}) {
		inSlug := c.person.inFAQSlug(faq)
		switch found := c.person.redactFAQ(faq) || inSlug; {
		case found && faq.State == FAQDraft:
			c.tally.Mentions++
		case found:
			c.keepText(KeptText{KeptFAQ, faq.Slug})
		}
	}
}

// addMentions counts other people's records that mention the person.
func (c *erasureCounter) addMentions(tagged *joinedTags) {
	countMentions(c, func(chat *Chat) uint64 { return chat.Number })
	countMentions(c, func(t *Ticket) uint64 { return t.Number })
	countMentions(c, func(m *ChatMessage) uint64 { return m.Chat })
	countMentions(c, func(f *File) uint64 { return f.Chat })
	countMentions(c, func(d *Draft) uint64 { return d.Ticket })
	countMentions[NewTicketDraft](c, nil)
	countMentions(c, func(p *FAQProposal) uint64 { return p.Number })
	countMentions[DirectMessage](c, nil)
	countMentions[AccountData](c, nil)

	c.addFAQs()
	c.addFAQHistory()
	c.addSharedEntries(FeatureLevel(c.src))
	c.reviewJoinedTags(tagged)

	countMentionsInPart(c, func(faq *FAQ) record { return &FAQ{Also: faq.Also} })
	countMentions[Stanza](c, nil)
	countMentions[Presence](c, nil)
	countMentions[RoomMessage](c, nil)
	countMentions[Room](c, nil)
	countMentions(c, func(u *UrgentChat) uint64 { return u.Chat })
	countMentions(c, func(p *PendingTicket) uint64 { return p.Chat })
	countMentionsInPart(c, func(b *faqBefore) record { return &FAQ{Also: b.Was.Also} })
	countMentions[Import](c, nil)
	countMentions[QuestionText](c, nil)
	countMentionsInPart(c, func(d *Department) record { return &Department{StaffNotice: d.StaffNotice} })
	c.reviewLibraryTexts()
}

// leaveRecord removes the person from another's record as the eraser would, and reports whether it
// mentioned them.
func (p Person) leaveRecord(src ReadTx, x record, level uint64) (found bool) {
	switch x := x.(type) {
	case *Ticket:
		found = p.leaveTicket(x)
	case *Import:
		return p.redactImport(x)
	}
	return p.redactMentions(src, x, level) || found
}

// countMentions counts the records of a table that mention the person. numberOf returns the number of a
// record's chat or ticket, and is nil if the table belongs to neither.
func countMentions[T any, P recordPointer[T]](c *erasureCounter, numberOf func(P) uint64) {
	for x := range eachMatching[T, P](c.src, c.mayConcern) {
		var number uint64
		if numberOf != nil {
			number = numberOf(x)
		}
		c.countMention(number, x)
	}
}

// countMentionsInPart is countMentions for a table in which an erasure changes only a part of each record.
func countMentionsInPart[T any, P recordPointer[T]](c *erasureCounter, part func(P) record) {
	for x := range each[T, P](c.src, Range{}) {
		c.countMention(0, part(x))
	}
}

// countMention counts and reviews a record, unless its chat or ticket was already counted.
func (c *erasureCounter) countMention(number uint64, x record) {
	if c.seen[number] {
		return
	}

	switch data := encode(nil, x); {
	case c.mayMention(data):
		c.reviewRecord(number, x)
		if c.person.leaveRecord(c.src, x, FeatureLevel(c.src)) {
			c.tally.Mentions++
		}
	case number != 0 && c.mayResemble(data):
		c.reviewRecord(number, x)
	}
}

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
	tally  ErasureTally
	review ErasureReview
	joint  []jointEntry // of the tickets that were counted

	mentions  ErasureMentions
	inherited []uint64
	rescued   []EntryRef        // other patrons' entries in the tickets that were counted
	changed   map[uint64]uint64 // by ticket, the first entry that loses something; 0 = any may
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
		c.tally.countMail(m)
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
		c.tally.countMail(m)
	}
	if c.person.sparesTicketChat(c.src, t) {
		c.review.Chats = append(c.review.Chats, t.Chat)
	} else if t.Chat != 0 {
		c.add(t.Chat)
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
	var near []ErasureNearMatch

	for chat := range each[Chat](c.src, Range{}) {
		if c.person.owns(chat.Name, chat.Email) {
			c.add(chat.Number)
		} else if matcher.NearlyNamed(chat.Name) {
			near = append(near, ErasureNearMatch{EraseChat, chat.Number, chat.Name})
		}
	}

	for t := range each[Ticket](c.src, Range{}) {
		if c.person.selectsTicket(t) {
			c.add(t.Number)
		} else if matcher.NearlyNamed(t.Name) {
			near = append(near, ErasureNearMatch{EraseTicket, t.Number, t.Name})
		}
	}

	c.review.NearMatches = slices.DeleteFunc(near, func(m ErasureNearMatch) bool { return c.seen[m.Number] })
	c.addMentions()
}

// addSharedEntries counts the person's messages and mentions in other patrons' tickets, and lists the
// files that are kept there.
func (c *erasureCounter) addSharedEntries(level uint64) {
	mayMention := c.person.recordFilter()
	mayResemble := c.person.matcher().NearFilter()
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
		if data := encode(nil, e); mayMention(data) || mayResemble(data) {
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
func (c *erasureCounter) addMentions() {
	level := FeatureLevel(c.src)
	countMentions(c, func(chat *Chat) (uint64, record) { return chat.Number, chat })
	countMentions(c, func(t *Ticket) (uint64, record) { return t.Number, t })
	countMentions(c, func(m *ChatMessage) (uint64, record) { return m.Chat, m })
	countMentions(c, func(f *File) (uint64, record) { return f.Chat, f })
	countMentions(c, func(d *Draft) (uint64, record) { return d.Ticket, d })
	countMentions(c, func(d *NewTicketDraft) (uint64, record) { return 0, d })
	countMentions(c, func(p *FAQProposal) (uint64, record) { return p.Number, p })
	countMentions(c, func(m *DirectMessage) (uint64, record) { return 0, m })
	countMentions(c, func(d *AccountData) (uint64, record) { return 0, d })

	c.addFAQs()
	c.addFAQHistory()
	c.addSharedEntries(level)
	c.reviewJoinedTags()

	countMentions(c, func(faq *FAQ) (uint64, record) { return 0, &FAQ{Also: faq.Also} })
	countMentions(c, func(x *Stanza) (uint64, record) { return 0, x })
	countMentions(c, func(x *Presence) (uint64, record) { return 0, x })
	countMentions(c, func(m *RoomMessage) (uint64, record) { return 0, m })
	countMentions(c, func(x *Room) (uint64, record) { return 0, x })
	countMentions(c, func(u *UrgentChat) (uint64, record) { return u.Chat, u })
	countMentions(c, func(p *PendingTicket) (uint64, record) { return p.Chat, p })
	countMentions(c, func(b *faqBefore) (uint64, record) { return 0, &FAQ{Also: b.Was.Also} })
	countMentions(c, func(i *Import) (uint64, record) { return 0, i })
	countMentions(c, func(t *QuestionText) (uint64, record) { return 0, t })
	countMentions(c, func(d *Department) (uint64, record) { return 0, &Department{StaffNotice: d.StaffNotice} })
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

// countMentions counts the records of a table that mention the person. part returns the number of a
// record's chat or ticket, and the data to search. Records of chats and tickets that were already
// counted are skipped.
func countMentions[T any, P recordPointer[T]](c *erasureCounter, part func(P) (of uint64, x record)) {
	level := FeatureLevel(c.src)
	mentions := c.person.recordFilter()
	mayResemble := c.person.matcher().NearFilter()
	for r := range each[T, P](c.src, Range{}) {
		of, x := part(r)
		if c.seen[of] {
			continue
		}
		if data := encode(nil, x); !mentions(data) {
			if of != 0 && mayResemble(data) {
				c.reviewRecord(of, x)
			}
			continue
		}

		c.reviewRecord(of, x)
		if c.person.leaveRecord(c.src, x, level) {
			c.tally.Mentions++
		}
	}
}

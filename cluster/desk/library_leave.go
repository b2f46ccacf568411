// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// RemoveLibrary removes a library and ends its partnerships. Without a successor, its chats,
// tickets, FAQs and saved replies stay hidden from other libraries, and its patron directory is
// deleted. On a desk without tenant isolation, all its data becomes desk-wide.
type RemoveLibrary struct {
	ID string
	To string `since:"5"` // the successor, which inherits the library's departments and data
}

func (x *RemoveLibrary) apply(s *state) (Result, error) {
	l := get[Library](s, libraryKey(x.ID))
	successor := get[Library](s, libraryKey(x.To))
	switch {
	case l == nil || (l.RemovedAt != 0 && x.To == ""):
		return Result{}, refuseField(NotFound, FieldLibrary)
	case x.To != "" && (successor == nil || successor.RemovedAt != 0 || successor.ID == l.ID):
		return Result{}, refuseField(Invalid, FieldTo)
	}

	remove(s, &Timer{Kind: TimerProfileReview, Name: l.ID})
	if !hasTenantIsolation(s.tx) {
		remove(s, l)
		s.moveLibraryData(l.ID, "")
		return s.libraryChanged(l), nil
	}

	s.endPartnerships(l)
	removed := &Library{
		ID:          l.ID,
		Name:        l.Name,
		Departments: l.Departments,
		Color:       l.Color,
		URL:         l.URL,
		Helpline:    l.Helpline,
		Contacts:    l.Contacts,
		RemovedAt:   s.now,
	}

	if successor != nil {
		successor.Departments = slices.Concat(successor.Departments, l.Departments)
		removed.Departments = nil
		put(s, successor)
		s.moveLibraryData(l.ID, successor.ID)
		s.libraryChanged(successor)
	}

	put(s, removed)
	s.dropPatrons(get[PatronList](s, patronListKey(l.ID)))
	for _, list := range unfinishedLists() {
		for _, t := range find[Ticket](s, Range{Index: byTurn, Prefix: string(key("").word(string(list)))}) {
			s.recallTicket(t)
		}
	}
	return s.libraryChanged(l), nil
}

// endPartnerships removes a library from the group, and all fallback relationships between it and others.
func (s *state) endPartnerships(l *Library) {
	inside := func(backup string) bool {
		if id, ok := strings.CutPrefix(backup, "#"); ok {
			return slices.Contains(l.Departments, id)
		}
		p := get[Staff](s, staffKey(backup))
		return p != nil && l.Employs(p)
	}

	for _, d := range find[Department](s, Range{}) {
		before := len(d.Fallbacks)
		d.Fallbacks = slices.DeleteFunc(d.Fallbacks, func(b string) bool { return inside(b) != inside("#"+d.ID) })
		if len(d.Fallbacks) < before {
			s.auditDepartment(d)
			put(s, d)
			s.emitDepartment(d)
		}
	}

	if set := get[Setting](s, GroupSetting); set != nil && overlap(l.Departments, strings.Fields(set.Value)) {
		remaining := slices.DeleteFunc(strings.Fields(set.Value), func(id string) bool { return inside("#" + id) })
		set.Value = strings.Join(remaining, " ")
		_, _ = (&SetSetting{Setting: *set}).apply(s) // cannot fail: the actor is an admin and the list only shrank
	}
}

// moveLibraryData moves saved replies, FAQs and the patron directory from one library to another; "" is
// the whole desk. If the target already has a directory or a reply of the same name, the source's
// is deleted. FAQs moved between two libraries become drafts, because their fees and hours may be
// wrong for the target.
func (s *state) moveLibraryData(from, to string) {
	for _, savedReply := range find[SavedReply](s, Range{Prefix: string(key("").word(sharedSavedReplyOwner(from)))}) {
		remove(s, savedReply)
		savedReply.Owner = sharedSavedReplyOwner(to)
		if get[SavedReply](s, savedReply.key()) == nil {
			put(s, savedReply)
		}
	}

	for _, faq := range find[FAQ](s, Range{}) {
		if faq.Library == from {
			faq.Library = to
			if from != "" && to != "" && faq.State != FAQStaffOnly {
				faq.State = FAQDraft
			}
			put(s, faq)
			s.faqChanged(faq.Slug)
		}
	}

	s.moveOldFAQText(from, to)
	s.movePatrons(get[PatronList](s, patronListKey(from)), to)
}

// LibraryDataCounts counts a library's data, to preview moving or removing it.
type LibraryDataCounts struct {
	FAQs, SavedReplies, Patrons int
	People                      int // enabled staff
	Tickets                     int // tickets that aren't closed
	Urgent                      int // urgent chats
}

// LibraryDataCounts counts a library's data or, for "", the desk-wide FAQs, saved replies and patrons.
// Admins only.
func (r Reader) LibraryDataCounts(library string) (h LibraryDataCounts, err error) {
	if err := r.authorize(ManageDesk, AccessObject{}); err != nil {
		return h, err
	}

	faqs := scan[FAQ](r.src, Range{})
	replies := scan[SavedReply](r.src, Range{Prefix: string(key("").word(sharedSavedReplyOwner(library)))})
	l := load[Library](r.src, libraryKey(library))
	h.FAQs = len(slices.DeleteFunc(faqs, func(f *FAQ) bool { return f.Library != library }))
	h.SavedReplies = len(replies)
	h.Patrons = int(loadOr(r.src, &PatronList{Library: library}).Count)
	if l == nil {
		return h, nil
	}

	people := scan[Staff](r.src, Range{})
	h.People = len(slices.DeleteFunc(people, func(p *Staff) bool { return p.Disabled || !l.Employs(p) }))
	for _, id := range l.Departments {
		for _, list := range unfinishedLists() {
			prefix := key("").word(string(list)).word(id)
			for range r.src.Scan(ticketTable, Range{Index: byTurn, Prefix: string(prefix)}) {
				h.Tickets++
			}
		}
	}

	for _, u := range scan[UrgentChat](r.src, Range{}) {
		if chat := load[Chat](r.src, chatKey(u.Chat)); chat != nil && slices.Contains(l.Departments, chat.Department) {
			h.Urgent++
		}
	}
	return h, nil
}

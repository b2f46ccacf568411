// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// RemoveLibrary removes a library. Nobody helps it any more, nor it anybody. Without an heir its border stays: its chats, tickets, FAQs and
// replies are closed to the others, and its patron directory is deleted. If no border runs through the desk, all of it is the whole desk's.
type RemoveLibrary struct {
	ID string
	To string `since:"5"` // the heir: the library that gets all that is this one's
}

func (x *RemoveLibrary) apply(s *state) (Reply, error) {
	l, heir := get[Library](s, libraryKey(x.ID)), get[Library](s, libraryKey(x.To))
	switch {
	case l == nil || l.Left != 0 && x.To == "":
		return Reply{}, refuseField(NotFound, "library")
	case x.To != "" && (heir == nil || heir.Left != 0 || heir.ID == l.ID):
		return Reply{}, refuseField(Invalid, "to")
	}
	remove(s, &Due{Kind: DueCard, Name: l.ID})
	if !bordered(s.tx) {
		remove(s, l)
		s.bequeath(l.ID, "")
		return s.libraryChanged(l), nil
	}
	s.endHelp(l)
	left := &Library{ID: l.ID, Name: l.Name, Departments: l.Departments, Color: l.Color, URL: l.URL, Helpline: l.Helpline, Contacts: l.Contacts, Left: s.now}
	if heir != nil {
		heir.Departments, left.Departments = slices.Concat(heir.Departments, l.Departments), nil
		put(s, heir)
		s.bequeath(l.ID, heir.ID)
		s.libraryChanged(heir)
	}
	put(s, left)
	s.dropPatrons(get[PatronList](s, patronListKey(l.ID)))
	for _, list := range []TicketState{TicketNew, TicketOpen, TicketPending, ListPostponed} {
		for _, t := range find[Ticket](s, Range{Index: byTurn, Prefix: string(key("").word(string(list)))}) {
			s.callHome(t)
		}
	}
	return s.libraryChanged(l), nil
}

// endHelp takes a library out of the group and off the others' lists of backups, and the others off its own.
func (s *state) endHelp(l *Library) {
	inside := func(backup string) bool {
		if id, ok := strings.CutPrefix(backup, "#"); ok {
			return slices.Contains(l.Departments, id)
		}
		p := get[Staff](s, staffKey(backup))
		return p != nil && l.Employs(p)
	}
	for _, d := range find[Department](s, Range{}) {
		before := len(d.Backups)
		if d.Backups = slices.DeleteFunc(d.Backups, func(b string) bool { return inside(b) != inside("#"+d.ID) }); len(d.Backups) < before {
			s.auditDepartment(d)
			put(s, d)
			s.emitDepartment(d)
		}
	}
	if set := get[Setting](s, GroupSetting); set != nil && overlap(l.Departments, strings.Fields(set.Value)) {
		set.Value = strings.Join(slices.DeleteFunc(strings.Fields(set.Value), func(id string) bool { return inside("#" + id) }), " ")
		_, _ = (&SetSetting{Setting: *set}).apply(s) // the actor may, and the list has only become shorter
	}
}

// bequeath gives the replies, the FAQs and the patron directory of one library to another; "" is the whole desk. Where that has a reply of the
// same name, or a directory, it keeps its own and the other one is deleted. FAQs that go from one library to another become drafts: their fees
// and hours aren't those of the patrons who would find them.
func (s *state) bequeath(from, to string) {
	for _, canned := range find[Canned](s, Range{Prefix: string(key("").word(sharedBy(from)))}) {
		remove(s, canned)
		if canned.Owner = sharedBy(to); get[Canned](s, canned.key()) == nil {
			put(s, canned)
		}
	}
	if s.meta.Level < level5 {
		return
	}
	for _, faq := range find[FAQ](s, Range{}) {
		if faq.Library == from {
			if faq.Library = to; from != "" && to != "" {
				faq.State = FAQDraft
			}
			put(s, faq)
			s.faqChanged(faq.Slug)
		}
	}
	s.movePatrons(get[PatronList](s, patronListKey(from)), to)
}

// Holdings counts what a library has, for whoever is about to move it.
type Holdings struct {
	FAQs, Replies, Patrons int
	People                 int // who may sign in
	Tickets                int // that aren't closed
	Urgent                 int // chats
}

// Holdings counts what a library has or, for "", the FAQs, replies and patrons that belong to none. Administrators only. Below feature level 5,
// which can't keep these apart, it is a Conflict.
func (r Reader) Holdings(library string) (h Holdings, err error) {
	if err := r.can(ManageDesk, Object{}); err != nil {
		return h, err
	}
	if FeatureLevel(r.src) < level5 {
		return h, refuseField(Conflict, "level")
	}
	faqs := scan[FAQ](r.src, Range{})
	replies := scan[Canned](r.src, Range{Prefix: string(key("").word(sharedBy(library)))})
	l := load[Library](r.src, libraryKey(library))
	h.FAQs, h.Replies = len(slices.DeleteFunc(faqs, func(f *FAQ) bool { return f.Library != library })), len(replies)
	h.Patrons = int(loadOr(r.src, &PatronList{Library: library}).Count)
	if l == nil {
		return h, nil
	}
	people := scan[Staff](r.src, Range{})
	h.People = len(slices.DeleteFunc(people, func(p *Staff) bool { return p.Disabled || !l.Employs(p) }))
	for _, id := range l.Departments {
		h.Tickets += len(r.Tickets(TicketFilter{Department: id, Open: true, Limit: maxTickets}))
	}
	for _, u := range scan[UrgentChat](r.src, Range{}) {
		if chat := load[Chat](r.src, chatKey(u.Chat)); chat != nil && slices.Contains(l.Departments, chat.Department) {
			h.Urgent++
		}
	}
	return h, nil
}

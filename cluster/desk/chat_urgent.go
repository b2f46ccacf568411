// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// UrgentChat marks a chat in which somebody may be in danger, until a contact or an administrator settles it. Until then the chat's
// retention period doesn't run, and only these people can read it: those who have taken part in it, who have called for help or
// answered the call, the contacts and the administrators. Its department can read it only while it waits to be claimed. Silence doesn't
// end it, and its patron isn't asked for a rating.
type UrgentChat struct {
	Chat uint64
	Why  string `text:"words"` // as staff described it
	By   string // account
	At   Time

	Answered []string `since:"4"` // accounts, in the order in which they answered
	Involved []string `since:"5"` // accounts that have called for help, or have had a part in the chat since
}

func (u *UrgentChat) table() Table { return "urgent" }
func (u *UrgentChat) key() key     { return chatKey(u.Chat) }

func (u *UrgentChat) entries() (out []Entry) {
	for _, account := range u.Involved {
		out = append(out, Entry{byAccount, string(key("").word(account).num(u.Chat))})
	}
	return out
}

// urgentContacts returns the contacts for urgent chats. There is always one if the desk has an administrator.
func urgentContacts(src Source) []string {
	named := slices.DeleteFunc(unique(strings.Fields(settingOf(src, UrgentContactsSetting))), func(account string) bool {
		return !load[Staff](src, staffKey(account)).enabled()
	})
	if len(named) > 0 {
		return named
	}
	return administrators(src)
}

// administrators returns the accounts of the administrators who aren't disabled.
func administrators(src Source) (admins []string) {
	for _, p := range scan[Staff](src, Range{}) {
		if p.Role == RoleAdmin && !p.Disabled {
			admins = append(admins, p.Account)
		}
	}
	return admins
}

// contactsFor returns the contacts for urgent chats of a department: the desk's, without those who work for another library, and its library's
// own. If nobody is left, the administrators are told.
func contactsFor(src Source, department string) []string {
	all := urgentContacts(src)
	l := libraryOf(src, department)
	border := bordered(src)
	if l == nil && !border {
		return all
	}
	libraries := scan[Library](src, Range{})
	home := cmp.Or(l, &Library{Departments: []string{department}})
	var theirs []string
	chosen := false // somebody of the library itself
	for _, account := range slices.Concat(all, home.Contacts) {
		p := load[Staff](src, staffKey(account))
		if !p.enabled() {
			continue
		}
		if p.Role >= RoleAdmin || home.Employs(p) || !slices.ContainsFunc(libraries, func(o *Library) bool { return o.Employs(p) }) && slices.Contains(all, account) {
			theirs = append(theirs, account)
			chosen = chosen || home.Employs(p) && (p.Role < RoleAdmin || slices.Contains(home.Contacts, account))
		}
	}
	if border && l != nil && !chosen {
		theirs = append(theirs, l.leads(src)...)
	}
	if len(theirs) > 0 {
		return unique(theirs)
	}
	return administrators(src)
}

// leads returns the accounts of a library's leads.
func (l *Library) leads(src Source) (out []string) {
	for _, id := range l.Departments {
		for _, p := range membersOf(src, id) {
			if p.worksAs(RoleLead) {
				out = append(out, p.Account)
			}
		}
	}
	return out
}

// restricted adds to o, which describes a chat to Can, what matters if the chat is urgent, or is a library's and rings or was missed.
func restricted(src Source, o Object, chat *Chat) Object {
	if len(o.Rung) > 0 && chat.State == Waiting {
		_, o.Home = homeOfDepartment(src, chat.Department)
	}
	if len(o.Rung) > 0 && (chat.State == Missed || chat.List() == Missed) && libraryOf(src, chat.Department) != nil {
		o.Rung = nil // a library follows its missed chats up itself
	}
	u := load[UrgentChat](src, chatKey(chat.Number))
	if u == nil {
		return o
	}
	if o.Answered, o.Involved = u.Answered, u.Involved; chat.State == Waiting {
		return o
	}
	if chat.State != Claimed {
		o.Owner, o.Joined, o.To = "", nil, ""
	}
	o.Urgent, o.Rung = true, nil
	o.Contacts = contactsFor(src, chat.Department)
	return o
}

// urgent returns the UrgentChat of a chat; nil if it isn't urgent.
func (s *state) urgent(chat uint64) *UrgentChat { return get[UrgentChat](s, chatKey(chat)) }

// MarkUrgent marks a chat as urgent and calls for help. Doing it again changes the reason and calls again.
type MarkUrgent struct {
	Chat uint64
	Why  string
}

func (x *MarkUrgent) apply(s *state) (Reply, error) {
	if s.env.Actor.Kind != StaffKind {
		return Reply{}, refuse(NotAllowed)
	}
	if err := checkShort(x.Why, "why", 500); err != nil {
		return Reply{}, err
	}
	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Reply{}, err
	}
	if chat.Masked {
		return Reply{}, &Error{Code: Over, Chat: chat.Number}
	}
	if err := chat.notPractice(); err != nil {
		return Reply{}, err
	}
	contacts := contactsFor(s.tx, chat.Department)
	u := &UrgentChat{Chat: chat.Number, Why: x.Why, By: s.env.Actor.ID, At: s.now}
	if was := s.urgent(chat.Number); was != nil {
		u.Answered, u.Involved = was.Answered, was.Involved
	}
	e := Event{Kind: UrgencyChanged, Staff: s.env.Actor.ID, Value: "marked"}
	e.Audience.Staff = slices.Concat(contacts, u.Answered)
	reply := s.emitChat(chat, false, e) // its department learns that it can't read the chat any more
	s.involve(u, append(chat.parties(), u.By)...)
	if s.meta.Level >= level5 {
		s.keepOpen(chat)
	}
	if s.meta.Level >= level4 {
		s.callForHelp(chat, u, slices.Concat(contacts, u.Answered))
	}
	return reply, nil
}

// keepOpen stops a chat that has become urgent from ending by silence, and from asking for a rating.
func (s *state) keepOpen(chat *Chat) {
	asked := chat.Silent == silentWarned
	s.stopSilenceTimer(chat)
	chat.Unrated = true
	put(s, chat)
	if asked {
		s.emitChat(chat, true, Event{Kind: PatronHere, Value: "withdrawn"})
	}
}

// SettleUrgent ends the urgency of a chat, which is then read and kept like any other.
type SettleUrgent struct{ Chat uint64 }

func (x *SettleUrgent) apply(s *state) (Reply, error) {
	u, chat := s.urgent(x.Chat), get[Chat](s, chatKey(x.Chat))
	if u == nil || chat == nil {
		return Reply{}, &Error{Code: NotFound, Field: "urgent", Chat: x.Chat}
	}
	contacts := contactsFor(s.tx, chat.Department)
	if !slices.Contains(contacts, s.env.Actor.ID) && s.authorize(ManageDesk, Object{}) != nil {
		return Reply{}, refuseField(NotAllowed, "urgent")
	}
	c, told := s.helpCall(u)
	s.endCall(chat.Number)
	remove(s, u)
	s.restartSilence(chat)
	put(s, chat)
	s.ringFreed(u)
	if _, over := chat.ended(); over && chat.NoStore && !chat.Masked {
		s.startTimer(DuePurge, chat.Number, s.clock(ClockResumable))
	}
	e := Event{Kind: UrgencyChanged, Staff: s.env.Actor.ID, Value: "settled"}
	e.Audience.Staff = append(contacts, u.By)
	if c.Open {
		e.Audience.Staff = append(e.Audience.Staff, told...)
	}
	return s.emitChat(chat, false, e), nil
}

// UrgentContacts returns the contacts for urgent chats of the actor's own departments or, if they have none, those of the desk.
func (r Reader) UrgentContacts() (out []string) {
	if !r.may(ReadDirectory) {
		return nil
	}
	if len(r.who.Departments) == 0 {
		return urgentContacts(r.src)
	}
	for _, id := range r.who.Departments {
		out = append(out, contactsFor(r.src, id)...)
	}
	return unique(out)
}

// ContactsFor returns the contacts for urgent chats of a department.
func (r Reader) ContactsFor(department string) []string {
	if !r.may(ReadDirectory) {
		return nil
	}
	return contactsFor(r.src, department)
}

// Urgent returns the UrgentChat of a chat that the actor may read, or NotFound.
func (r Reader) Urgent(chat uint64) (*UrgentChat, error) {
	if _, err := r.Chat(chat); err != nil {
		return nil, err
	}
	if r.who.Kind == PatronKind {
		return nil, refuseField(NotFound, "urgent")
	}
	return one[UrgentChat](r, chatKey(chat), "urgent")
}

// CanSettle reports whether the actor may settle urgent chats: a contact or an administrator.
func (r Reader) CanSettle() bool {
	return Can(*r.who, ManageDesk, Object{}) || slices.Contains(r.UrgentContacts(), r.who.ID)
}

// UrgentChats lists the urgent chats, newest first, for those who may settle them.
func (r Reader) UrgentChats() []*UrgentChat {
	if !r.CanSettle() {
		return nil
	}
	return slices.DeleteFunc(scan[UrgentChat](r.src, Range{Desc: true}), func(u *UrgentChat) bool { return !r.settles(u) })
}

// settles reports whether the actor may settle an urgent chat.
func (r Reader) settles(u *UrgentChat) bool {
	return Can(*r.who, ManageDesk, Object{}) || slices.Contains(r.contactsIn(u), r.who.ID)
}

// UrgentPage returns a page of what UrgentChats lists.
func (r Reader) UrgentPage(p PageRequest) Page[*UrgentChat] {
	if !r.CanSettle() {
		return Page[*UrgentChat]{}
	}
	return table(true, r.settles).part(r.src, p)
}

// ObjectOf describes a chat to Can. Its department may be nil.
func (r Reader) ObjectOf(chat *Chat, d *Department) Object {
	return restricted(r.src, objectOf(chat, d), chat)
}

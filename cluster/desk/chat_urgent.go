// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// UrgentChat marks a chat in which a person may be in danger, until a contact or an admin settles
// it. Meanwhile the chat is exempt from retention and the silence timeout, and its patron isn't
// asked for a rating. Only its past and present participants, staff who made or answered a call for
// help, the contacts and the admins can read it. Its department can read it only while it is in the
// queue.
type UrgentChat struct {
	Chat uint64
	Why  string `text:"words"`        // as staff described it
	By   string `departure:"history"` // account
	At   Time

	Answered []string `since:"4" departure:"history"` // accounts, in the order in which they answered
	Involved []string `since:"5" departure:"history"` // accounts that called for help or have taken part since
}

func (u *UrgentChat) table() Table { return "urgent" }
func (u *UrgentChat) key() key     { return chatKey(u.Chat) }

func (u *UrgentChat) entries() (out []IndexEntry) {
	for _, account := range u.Involved {
		out = append(out, IndexEntry{byAccount, string(key("").word(account).num(u.Chat))})
	}
	return out
}

// urgentContacts returns the contacts for urgent chats. There is always one if the desk has an
// administrator.
func urgentContacts(src ReadTx) []string {
	named := slices.DeleteFunc(unique(strings.Fields(settingOf(src, UrgentContactsSetting))), func(account string) bool {
		return !load[Staff](src, staffKey(account)).enabled()
	})
	return withFallbackAdmins(src, named)
}

// withFallbackAdmins adds the admins to a list of contacts if none of those can respond.
func withFallbackAdmins(src ReadTx, contacts []string) []string {
	if len(contacts) == 0 {
		return administrators(src)
	}
	if slices.ContainsFunc(contacts, func(account string) bool { return canRespond(src, account) }) {
		return contacts
	}
	return unique(slices.Concat(contacts, administrators(src)))
}

// canRespond reports whether a call for help can rely on an account. Viewers are notified if they are
// contacts, but cannot open chats.
func canRespond(src ReadTx, account string) bool {
	return load[Staff](src, staffKey(account)).worksAs(RoleTrainee)
}

// administrators returns the accounts of the administrators who aren't disabled.
func administrators(src ReadTx) (admins []string) {
	for _, p := range scan[Staff](src, Range{}) {
		if p.Role == RoleAdmin && !p.Disabled {
			admins = append(admins, p.Account)
		}
	}
	return admins
}

// contactsFor returns the contacts for a department's urgent chats: its library's contacts, plus
// the desk's contacts who don't work for another library. If the library has named none of its own
// staff who can respond, its leads are added. The admins are the fallback.
func contactsFor(src ReadTx, department string) []string {
	all := urgentContacts(src)
	l := libraryOf(src, department)
	scoped := hasTenantIsolation(src)
	if l == nil && !scoped {
		return all
	}

	libraries := scan[Library](src, Range{})
	home := cmp.Or(l, &Library{Departments: []string{department}})
	var contacts []string
	hasOwnContact := false // the library's own staff include a contact

	for _, account := range slices.Concat(all, home.Contacts) {
		p := load[Staff](src, staffKey(account))
		if !p.enabled() {
			continue
		}

		inLibrary := slices.ContainsFunc(libraries, func(o *Library) bool { return o.Employs(p) })
		deskWide := !inLibrary && slices.Contains(all, account)
		if p.Role >= RoleAdmin || home.Employs(p) || deskWide {
			contacts = append(contacts, account)
			isOwn := home.Employs(p) && (p.Role < RoleAdmin || slices.Contains(home.Contacts, account))
			if isOwn && canRespond(src, account) {
				hasOwnContact = true
			}
		}
	}

	if scoped && l != nil && !hasOwnContact {
		contacts = append(contacts, l.leads(src)...)
	}
	return withFallbackAdmins(src, unique(contacts))
}

// leads returns the accounts of a library's leads.
func (l *Library) leads(src ReadTx) (out []string) {
	for _, id := range l.Departments {
		for _, p := range membersOf(src, id) {
			if p.worksAs(RoleLead) {
				out = append(out, p.Account)
			}
		}
	}
	return out
}

// withChatRestrictions adds to a chat's authorization object the restrictions for urgent chats, and for a
// library's ringing or missed chats.
func withChatRestrictions(src ReadTx, o AccessObject, chat *Chat) AccessObject {
	if len(o.Rung) > 0 && chat.State == Waiting {
		_, o.Home = homeOfDepartment(src, chat.Department)
	}
	if len(o.Rung) > 0 && (chat.State == Missed || chat.List() == Missed) && libraryOf(src, chat.Department) != nil {
		o.Rung = nil // partners have no access to a library's missed chats
	}

	u := load[UrgentChat](src, chatKey(chat.Number))
	if u == nil {
		o.PassedOnBy = passedOnBy(src, chat)
		return o
	}

	o.Answered = u.Answered
	o.Involved = u.Involved
	if chat.State == Waiting {
		return o
	}

	if chat.State != Claimed {
		o.Owner = ""
		o.Joined = nil
		o.To = ""
	}

	o.Urgent = true
	o.Rung = nil
	o.Contacts = contactsFor(src, chat.Department)
	return o
}

// urgent returns the UrgentChat of a chat; nil if it isn't urgent.
func (s *state) urgent(chat uint64) *UrgentChat { return get[UrgentChat](s, chatKey(chat)) }

// lockedOut reports whether an account could not read a ticket even as its assignee, because the ticket's
// chat is urgent.
func (s *state) lockedOut(account string, t *Ticket) bool {
	if account == "" || t.Chat == 0 || s.urgent(t.Chat) == nil {
		return false
	}
	return !s.mayAnswer(&Staff{Account: account}, t)
}

// MarkUrgent marks a chat as urgent and calls for help. Doing it again changes the reason and calls
// again.
type MarkUrgent struct {
	Chat uint64
	Why  string
}

func (x *MarkUrgent) apply(s *state) (Result, error) {
	if s.env.Actor.Kind != StaffKind {
		return Result{}, refuse(NotAllowed)
	}
	if err := checkShort(x.Why, FieldWhy, 500); err != nil {
		return Result{}, err
	}

	chat, err := s.chat(x.Chat, AnnotateChat)
	if err != nil {
		return Result{}, err
	}
	if chat.Masked {
		return Result{}, &Error{Code: Ended, Chat: chat.Number}
	}
	if err := chat.checkNotPractice(); err != nil {
		return Result{}, err
	}

	contacts := contactsFor(s.tx, chat.Department)
	u := &UrgentChat{Chat: chat.Number, Why: x.Why, By: s.env.Actor.ID, At: s.now}
	if was := s.urgent(chat.Number); was != nil {
		u.Answered = was.Answered
		u.Involved = was.Involved
	}

	e := Event{Kind: UrgencyChanged, Staff: s.env.Actor.ID, Value: ValueMarked}
	e.Audience.Staff = slices.Concat(contacts, u.Answered)
	result := s.emitChat(chat, false, e) // before the restriction applies, so the department hears of it
	s.involve(u, append(chat.parties(), u.By)...)
	if t := ticketOf(s.tx, chat.Number); t != nil && s.lockedOut(t.Assignee, t) {
		s.assign(s.loadTicket(t.Number), "", "")
	}
	s.keepOpen(chat)
	s.stopAutomaticMail(chat)
	s.callForHelp(chat, u, slices.Concat(contacts, u.Answered))

	return result, nil
}

// keepOpen stops a chat that has become urgent from ending by silence, and from asking for a rating.
func (s *state) keepOpen(chat *Chat) {
	asked := chat.Silent == silentWarned
	s.stopSilenceTimer(chat)
	chat.Unrated = true
	put(s, chat)
	if asked {
		s.emitChat(chat, true, Event{Kind: PatronHere, Value: ValueWithdrawn})
	}
}

// ResolveUrgent ends the urgency of a chat, which is then read and kept like any other.
type ResolveUrgent struct{ Chat uint64 }

func (x *ResolveUrgent) apply(s *state) (Result, error) {
	u := s.urgent(x.Chat)
	chat := get[Chat](s, chatKey(x.Chat))
	if u == nil || chat == nil {
		return Result{}, &Error{Code: NotFound, Field: FieldUrgent, Chat: x.Chat}
	}

	contacts := contactsFor(s.tx, chat.Department)
	if !slices.Contains(contacts, s.env.Actor.ID) && s.authorize(ManageDesk, AccessObject{}) != nil {
		return Result{}, refuseField(NotAllowed, FieldUrgent)
	}

	c, notified := s.helpCall(u)
	s.endCall(chat.Number)
	remove(s, u)
	chat.WithheldSeq = s.meta.Seq // staff were told that those messages are not emailed
	s.restartSilence(chat)
	put(s, chat)
	s.ringFreed(u)
	if _, over := chat.ended(); over && chat.NoStore && !chat.Masked {
		s.startTimer(TimerPurge, chat.Number, s.timeout(TimeoutResumable))
	}

	e := Event{Kind: UrgencyChanged, Staff: s.env.Actor.ID, Value: ValueSettled}
	e.Audience.Staff = append(contacts, u.By)
	if c.Open {
		e.Audience.Staff = append(e.Audience.Staff, notified...)
	}
	return s.emitChat(chat, false, e), nil
}

// UrgentContacts returns the contacts for urgent chats of the actor's own departments or, if they
// have none, those of the desk.
func (r Reader) UrgentContacts() (out []string) {
	if !r.require(ReadDirectory) {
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
	if !r.require(ReadDirectory) {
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
		return nil, refuseField(NotFound, FieldUrgent)
	}
	return readOne[UrgentChat](r, chatKey(chat), FieldUrgent)
}

// CanResolveUrgent reports whether the actor may settle urgent chats: a contact or an administrator.
func (r Reader) CanResolveUrgent() bool {
	return Can(*r.who, ManageDesk, AccessObject{}) || slices.Contains(r.UrgentContacts(), r.who.ID)
}

// UrgentChats lists the urgent chats, newest first, for those who may settle them.
func (r Reader) UrgentChats() []*UrgentChat {
	if !r.CanResolveUrgent() {
		return nil
	}
	return slices.DeleteFunc(scan[UrgentChat](r.src, Range{Desc: true}), func(u *UrgentChat) bool { return !r.maySettle(u) })
}

// maySettle reports whether the actor may settle an urgent chat.
func (r Reader) maySettle(u *UrgentChat) bool {
	return Can(*r.who, ManageDesk, AccessObject{}) || slices.Contains(r.contactsIn(u), r.who.ID)
}

// UrgentPage returns a page of what UrgentChats lists.
func (r Reader) UrgentPage(p PageRequest) Page[*UrgentChat] {
	if !r.CanResolveUrgent() {
		return Page[*UrgentChat]{}
	}
	return tableListing(true, r.maySettle).page(r.src, p)
}

// AccessObjectOf returns the authorization object for a chat in department d, which may be nil.
func (r Reader) AccessObjectOf(chat *Chat, d *Department) AccessObject {
	return withChatRestrictions(r.src, objectOf(chat, d), chat)
}

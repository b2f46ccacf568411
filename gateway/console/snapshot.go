// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// snapshot is the desk as a member of staff sees it at one moment. It decides which commands are possible, and fills in forms.
type snapshot struct {
	me     string
	place  Place
	now    desk.Time
	role   desk.Role
	served []string          // the sender's departments
	names  map[string]string // public names of colleagues
	staff  []*desk.Staff     // those who may work at the desk
	status map[string]desk.StaffStatus
	depts  map[string]*desk.Department
	views  []desk.DepartmentView

	borders map[string]desk.Border // by department: of the sender's chats, and of the place's ticket

	chats   []*desk.Chat         // waiting, claimed and missed ones
	waits   map[uint64]desk.Time // since when their patrons have waited for an answer; 0 = they don't
	lines   *desk.FixedLines
	tickets []*desk.Ticket // the sender's open ones, the last changed first

	chat   *desk.Chat     // the place's; nil elsewhere, or if it may not be read
	ticket *desk.Ticket   // the place's; nil elsewhere, or if it may not be read
	held   *desk.HeldText // the text held back at this place, or nil
}

// snapshot reads the sender's snapshot. It is empty if that fails.
func (cc *commandContext) snapshot() *snapshot {
	s := &snapshot{me: cc.me(), place: cc.in.Place, now: cc.now}
	if cc.view(s.read); cc.err != nil {
		return &snapshot{me: s.me, place: s.place, now: s.now}
	}
	return s
}

// offers reads what is needed to decide which commands are offered at a place. In a chat or a ticket that is little: pages ask
// after each line.
func (cc *commandContext) offers() *snapshot {
	if cc.atBot() {
		return cc.snapshot()
	}
	s := &snapshot{me: cc.me(), place: cc.in.Place, now: cc.now}
	cc.view(s.readPlace)
	return s
}

func (s *snapshot) read(r desk.Reader) (err error) {
	if err := s.readPlace(r); err != nil {
		return err
	}
	if err := s.readPeople(r); err != nil {
		return err
	}
	s.views = r.Departments(s.now)
	s.depts = map[string]*desk.Department{}
	if s.depts[desk.PracticeDepartment], err = r.Department(desk.PracticeDepartment); err != nil {
		return err
	}
	for _, v := range s.views {
		if s.depts[v.ID], err = r.Department(v.ID); err != nil {
			return err
		}
	}
	s.chats = chatsIn(r, desk.Waiting, desk.Claimed, desk.Missed)
	s.waits = map[uint64]desk.Time{}
	for _, chat := range s.chats {
		s.waits[chat.Number] = r.Waiter(chat).Since
	}
	s.lines = r.FixedLines()
	if s.role >= desk.RoleOperator {
		s.tickets = r.Tickets(desk.TicketFilter{Assignee: s.me, Open: true, Limit: 50})
	}
	s.readBorders(r)
	return nil
}

// chatsIn lists the chats in some states, one state after the other.
func chatsIn(r desk.Reader, states ...desk.ChatState) (out []*desk.Chat) {
	for _, state := range states {
		out = append(out, r.Chats(desk.ChatFilter{State: state})...)
	}
	return out
}

// readPlace reads the sender's role and departments, and the chat or ticket of the place with the held text that can still be sent.
func (s *snapshot) readPlace(r desk.Reader) error {
	p, err := r.StaffMember(s.me)
	if err != nil {
		return err
	}
	s.role, s.served = p.Role, p.Departments
	switch {
	case s.place.Ticket != 0:
		s.ticket, err = r.Ticket(s.place.Ticket)
	case s.place.Chat != 0:
		s.chat, err = r.Chat(s.place.Chat)
		if held, err := r.HeldText(s.place.Chat); err == nil && s.now.Sub(held.At) <= r.Clock(desk.ClockHeld) {
			s.held = held
		}
	}
	return desk.IgnoreHidden(err)
}

func (s *snapshot) readPeople(r desk.Reader) (err error) {
	s.names, s.status = map[string]string{}, map[string]desk.StaffStatus{}
	for _, p := range r.StaffList() {
		s.names[p.Account] = wording.OneLine(p.PublicName)
		if p.Disabled || p.Role < desk.RoleTrainee {
			continue
		}
		s.staff = append(s.staff, p)
		if s.status[p.Account], err = r.StaffStatus(p.Account, s.now); err != nil {
			return err
		}
	}
	return nil
}

// public returns a colleague's public name. An account without one goes by its own name.
func (s *snapshot) public(account string) string {
	return cmp.Or(s.names[account], account)
}

// department returns the name of a department.
func (s *snapshot) department(id string) string { return departmentName(s.depts[id], id) }

// name is public, but "you" for the reader.
func (s *snapshot) name(account string) string {
	if account == s.me {
		return "you"
	}
	return s.public(account)
}

// chatsThat lists the chats for which fit is true, the longest waiting first.
func (s *snapshot) chatsThat(fit func(chat *desk.Chat, me string) bool) (out []*desk.Chat) {
	for _, chat := range s.chats {
		if fit(chat, s.me) {
			out = append(out, chat)
		}
	}
	return out
}

// ownChats lists the sender's chats, those first whose patrons have waited longest for an answer.
func (s *snapshot) ownChats() []*desk.Chat {
	own := s.chatsThat(isOwner)
	slices.SortStableFunc(own, func(a, b *desk.Chat) int { return desk.LongestWait(s.waits[a.Number], s.waits[b.Number]) })
	return own
}

func (s *snapshot) inState(state desk.ChatState) []*desk.Chat {
	return s.chatsThat(func(chat *desk.Chat, _ string) bool { return chat.List() == state })
}

// chatLine describes a chat in one line: number first, who, where, and its state.
func (s *snapshot) chatLine(chat *desk.Chat) string {
	return fmt.Sprintf("%s – %s", heading(chat, s.depts[chat.Department]), s.standing(chat))
}

// standing describes the state of a chat.
func (s *snapshot) standing(chat *desk.Chat) string {
	switch chat.List() {
	case desk.Waiting:
		return "waiting " + wording.Duration(s.now.Sub(chat.Since))
	case desk.Claimed:
		if chat.Owner == s.me {
			yours := "yours, answered"
			if since := s.waits[chat.Number]; since != 0 {
				yours = "yours, waiting " + wording.Duration(s.now.Sub(since)) + " for an answer"
			}
			if until := chat.Promise.Until; until > s.now {
				yours += ", expects you in " + wording.Duration(until.Sub(s.now))
			}
			if line := s.lines.LineOf(chat.Number, 0); line != 0 {
				yours += fmt.Sprintf(", on line %d", line)
			}
			return yours
		}
		if since := s.waits[chat.Number]; since != 0 {
			return fmt.Sprintf("with %s, waiting %s for an answer", s.public(chat.Owner), wording.Duration(s.now.Sub(since)))
		}
		return fmt.Sprintf("with %s for %s", s.public(chat.Owner), wording.Duration(s.now.Sub(chat.ClaimedAt)))
	case desk.Missed:
		return "missed " + wording.Ago(s.now, chat.EndTime())
	case desk.Ticketed:
		return "goes on as a ticket"
	case desk.Dismissed:
		if chat.FollowUp == desk.Nowhere {
			return "the patron found the answer in the FAQs"
		}
		return fmt.Sprintf("dismissed %s by %s", wording.Ago(s.now, chat.ClosedAt), s.name(chat.ClosedBy))
	}
	if chat.ClosedBy == "" {
		return "closed " + wording.Ago(s.now, chat.ClosedAt)
	}
	return fmt.Sprintf("closed %s by %s", wording.Ago(s.now, chat.ClosedAt), s.name(chat.ClosedBy))
}

// ticketLine describes a ticket in one line: number first, who, where, its state and subject.
func (s *snapshot) ticketLine(ticket *desk.Ticket) string {
	line := fmt.Sprintf("%d %s – %s – %s", ticket.Number, ticketCaller(ticket), inline(s.department(ticket.Department), 40), ticket.State)
	switch ticket.Assignee {
	case "":
		line += " – unassigned"
	case s.me:
	default:
		line += " – " + s.public(ticket.Assignee)
	}
	if ticket.With != "" {
		line += " – asked of " + inline(s.department(ticket.With), 40)
	}
	if ticket.KeptFor != "" && ticket.KeptFor != ticket.Assignee {
		line += " – covering for " + s.public(ticket.KeptFor)
	}
	line += " – " + inline(ticket.Subject, 60)
	if n := ticket.UnreadFor(s.me); n > 0 {
		line += fmt.Sprintf(" – %d unread", n)
	}
	return line
}

// person describes a colleague in one line.
func (s *snapshot) person(p *desk.Staff) string {
	how := map[desk.Availability]string{desk.Unavailable: "not connected", desk.Away: "away", desk.Available: "there"}[s.status[p.Account].Reach]
	if s.status[p.Account].Busy {
		how = "busy"
	}
	line := fmt.Sprintf("%s (%s) – %s", wording.OneLine(p.Name), p.Account, how)
	own := s.chatsThat(func(chat *desk.Chat, _ string) bool { return isOwner(chat, p.Account) })
	if len(own) > 0 {
		line += " – has " + wording.Count(len(own), "chat")
	}
	return line
}

// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/chatstate"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// snapshot is the desk state visible to one staff member at one moment. It is used to decide which
// commands are available and to build forms.
type snapshot struct {
	me        string
	place     Conversation
	now       desk.Time
	role      desk.Role
	ownDepts  []string          // the sender's departments
	soleDept  string            // see soleDepartment
	names     map[string]string // public names of colleagues
	staff     []*desk.Staff     // enabled accounts with at least the trainee role
	status    map[string]desk.StaffStatus
	depts     map[string]*desk.Department
	deptViews []desk.DepartmentView

	permissions map[uint64]permission // by chat number, for chat and chats

	tenantScopes map[string]desk.TenantScope // by department ID, for the sender's chats and the current ticket

	chats        []*desk.Chat         // waiting, claimed and missed ones
	waitingSince map[uint64]desk.Time // by chat number; 0 if the patron isn't waiting for a reply
	danger       map[uint64]bool      // by chat or ticket number; read for waiting and own chats, and by lists
	slots        *desk.ChatSlots
	tickets      []*desk.Ticket // the sender's open tickets, most recently changed first

	chat   *desk.Chat       // the current chat; nil if none or hidden
	ticket *desk.Ticket     // the current ticket; nil if none or hidden
	dept   *desk.Department // of the current chat or ticket
	held   *desk.HeldText   // the sender's held text in the current chat, or nil
}

// snapshot reads the sender's snapshot. It is empty if that fails.
func (cc *commandContext) snapshot() *snapshot {
	s := &snapshot{me: cc.me(), place: cc.in.Conversation, now: cc.now}
	cc.view(s.read)
	if cc.err != nil {
		return &snapshot{me: s.me, place: s.place, now: s.now}
	}
	return s
}

// minimalSnapshot reads only what snapshot.offers needs. In a chat or ticket it must be cheap,
// because the web UI lists the commands after every message.
func (cc *commandContext) minimalSnapshot() *snapshot {
	if cc.atBot() {
		return cc.snapshot()
	}
	s := &snapshot{me: cc.me(), place: cc.in.Conversation, now: cc.now}
	cc.view(s.readPlace)
	return s
}

func (s *snapshot) read(r desk.Reader) (err error) {
	if err := s.readPlace(r); err != nil {
		return err
	}
	if err := s.readStaff(r); err != nil {
		return err
	}

	s.soleDept = stafftext.SoleDepartment(r, s.me)
	s.deptViews = r.Departments(s.now)
	s.depts = map[string]*desk.Department{}
	s.depts[desk.PracticeDepartment], err = r.Department(desk.PracticeDepartment)
	if err != nil {
		return err
	}

	for _, v := range s.deptViews {
		s.depts[v.ID], err = r.Department(v.ID)
		if err != nil {
			return err
		}
	}

	s.chats = chatstate.ChatsIn(r, desk.Waiting, desk.Claimed, desk.Missed)
	for _, chat := range r.ChatsToWrapUp(s.me) {
		if chatstate.IsUndecided(chat, s.me) {
			s.chats = append(s.chats, chat)
		}
	}

	s.waitingSince = map[uint64]desk.Time{}
	s.danger = map[uint64]bool{}
	for _, chat := range s.chats {
		s.permissions[chat.Number] = permissionsIn(r, chat)
		s.waitingSince[chat.Number] = r.Waiter(chat).Since
		if chat.State == desk.Waiting || isActiveParticipant(chat, s.me) || isOffered(chat, s.me) || chatstate.MustWrapUp(chat, s.me) {
			s.danger[chat.Number] = danger.FlagsChat(r, chat)
		}
	}
	s.chats = triage.DangerFirst(s.chats, s.inDanger)

	s.slots = r.ChatSlots()
	if s.role >= desk.RoleOperator {
		s.tickets = r.Tickets(desk.TicketFilter{Assignee: s.me, Open: true, Limit: 50})
	}

	s.readTenantScopes(r)
	return nil
}

// activeDepartments returns the departments that are not archived.
func (s *snapshot) activeDepartments() []desk.DepartmentView {
	return slices.DeleteFunc(slices.Clone(s.deptViews), func(v desk.DepartmentView) bool { return v.Archived })
}

func (s *snapshot) inDanger(chat *desk.Chat) bool { return s.danger[chat.Number] }

// readPlace loads the sender's role and departments, the current chat or ticket, and any unexpired
// held text.
func (s *snapshot) readPlace(r desk.Reader) error {
	p, err := r.StaffMember(s.me)
	if err != nil {
		return err
	}

	s.role = p.Role
	s.ownDepts = p.Departments
	s.permissions = map[uint64]permission{}

	switch {
	case s.place.Ticket != 0:
		s.ticket, err = r.Ticket(s.place.Ticket)
	case s.place.Chat != 0:
		s.chat, err = r.Chat(s.place.Chat)
		if held, err := r.HeldText(s.place.Chat); err == nil && s.now.Sub(held.At) <= r.Timeout(desk.TimeoutHeldText) {
			s.held = held
		}
	}

	switch {
	case s.ticket != nil:
		s.dept, err = r.Department(s.ticket.Department)
	case s.chat != nil:
		s.permissions[s.chat.Number] = permissionsIn(r, s.chat)
		s.dept, err = r.Department(s.chat.Department)
	}
	return desk.IgnoreHidden(err)
}

func (s *snapshot) readStaff(r desk.Reader) (err error) {
	s.names = map[string]string{}
	s.status = map[string]desk.StaffStatus{}
	for _, p := range r.StaffList() {
		s.names[p.Account] = wording.OneLine(p.PublicName)
		if p.Disabled || p.Role < desk.RoleTrainee {
			continue
		}

		s.staff = append(s.staff, p)
		s.status[p.Account], err = r.StaffStatus(p.Account, s.now)
		if err != nil {
			return err
		}
	}

	return nil
}

// publicName returns a colleague's public name, falling back to the account name.
func (s *snapshot) publicName(account string) string {
	return cmp.Or(s.names[account], account)
}

// stafftext.DepartmentName returns the name of a department.
func (s *snapshot) departmentName(id string) string { return stafftext.DepartmentName(s.depts[id], id) }

// stafftext.DepartmentLabel is like stafftext.DepartmentName, but returns "" for the sender's only department.
func (s *snapshot) departmentLabel(id string) string {
	if id == s.soleDept {
		return ""
	}
	return wording.Inline(s.departmentName(id), 40)
}

// nameOrYou is like publicName, but returns "you" for the sender.
func (s *snapshot) nameOrYou(account string) string {
	if account == s.me {
		return "you"
	}
	return s.publicName(account)
}

// filterChats lists the chats for which fit is true: patrons in danger, then the longest waiting.
func (s *snapshot) filterChats(fit func(chat *desk.Chat, me string) bool) (out []*desk.Chat) {
	for _, chat := range s.chats {
		if fit(chat, s.me) {
			out = append(out, chat)
		}
	}
	return out
}

// ownChats returns the sender's chats: patrons in danger, then by the longest wait for a reply.
func (s *snapshot) ownChats() []*desk.Chat {
	own := s.filterChats(chatstate.IsOwner)
	slices.SortStableFunc(own, func(a, b *desk.Chat) int {
		return desk.LongestWait(s.waitingSince[a.Number], s.waitingSince[b.Number])
	})
	return triage.DangerFirst(own, s.inDanger)
}

func (s *snapshot) inState(state desk.ChatState) []*desk.Chat {
	return s.filterChats(func(chat *desk.Chat, _ string) bool { return chat.List() == state })
}

// chatLine formats a chat's number, patron, department and status.
func (s *snapshot) chatLine(chat *desk.Chat) string {
	fields := []string{fmt.Sprint(chat.Number, " ", cmp.Or(wording.InlineName(chat.Name), "Guest")), s.departmentLabel(chat.Department)}
	if s.inDanger(chat) {
		fields = append(fields, danger.Label)
	}
	return wording.JoinFields(append(fields, s.chatStatus(chat))...)
}

// chatStatus describes the state of a chat.
func (s *snapshot) chatStatus(chat *desk.Chat) string {
	switch chat.List() {
	case desk.Waiting:
		return "waiting " + wording.ShortDuration(s.now.Sub(chat.Since))
	case desk.Claimed:
		if chat.Unreachable() && chat.Answered {
			return "with " + s.nameOrYou(chat.Owner) + ", reply not seen"
		}
		if chat.Owner == s.me {
			return "yours, " + s.ownChatStatus(chat)
		}

		if since := s.waitingSince[chat.Number]; since != 0 {
			return fmt.Sprintf("with %s, waiting %s for an answer",
				s.publicName(chat.Owner), wording.ShortDuration(s.now.Sub(since)))
		}
		return fmt.Sprintf("with %s for %s", s.publicName(chat.Owner), wording.ShortDuration(s.now.Sub(chat.ClaimedAt)))
	case desk.Missed:
		return "missed " + wording.Ago(s.now, chat.EndTime())
	case desk.Ticketed:
		return "continued as a ticket"
	case desk.Dismissed:
		if chat.FollowUp == desk.WaitNowhere {
			return "the patron found the answer in the FAQs"
		}
		return fmt.Sprintf("dismissed %s by %s", wording.Ago(s.now, chat.ClosedAt), s.nameOrYou(chat.ClosedBy))
	}

	if chat.ClosedBy == "" {
		return "closed " + wording.Ago(s.now, chat.ClosedAt)
	}
	return fmt.Sprintf("closed %s by %s", wording.Ago(s.now, chat.ClosedAt), s.nameOrYou(chat.ClosedBy))
}

// ownChatStatus is chatStatus for a list of the sender's own chats, which need not say whose they are.
func (s *snapshot) ownChatStatus(chat *desk.Chat) string {
	if chat.List() != desk.Claimed || chat.Owner != s.me || (chat.Unreachable() && chat.Answered) {
		return s.chatStatus(chat)
	}

	status := "answered"
	if since := s.waitingSince[chat.Number]; since != 0 {
		status = "waiting " + wording.ShortDuration(s.now.Sub(since)) + " for an answer"
	}
	if until := chat.Promise.Until; until > s.now {
		status += ", expects you in " + wording.ShortDuration(until.Sub(s.now))
	}
	if line := s.slots.SlotOf(chat.Number, 0); line != 0 {
		status += fmt.Sprintf(", on line %d", line)
	}
	return status
}

// staffLine describes a colleague in one line.
func (s *snapshot) staffLine(p *desk.Staff) string {
	presence := map[desk.Availability]string{
		desk.Unavailable: "not connected",
		desk.Away:        "away",
		desk.Available:   "online",
	}[s.status[p.Account].Availability]
	if s.status[p.Account].Duty == desk.DutyOff {
		presence = "offline"
	}
	if s.status[p.Account].Busy {
		presence = "busy"
	}

	line := fmt.Sprintf("%s (%s), %s", wording.OneLine(p.Name), p.Account, presence)
	own := s.filterChats(func(chat *desk.Chat, _ string) bool { return chatstate.IsOwner(chat, p.Account) })
	if len(own) > 0 {
		line += ", has " + wording.Count(len(own), "chat")
	}
	return line
}

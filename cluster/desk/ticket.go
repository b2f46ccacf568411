// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// TicketState is the state of a ticket.
type TicketState string

// The states of a ticket. A patron's mail reopens a ticket that is Pending or was Closed recently.
const (
	TicketNew     TicketState = "new"     // nobody has answered yet
	TicketOpen    TicketState = "open"    // staff's turn
	TicketPending TicketState = "pending" // the patron's turn
	TicketClosed  TicketState = "closed"
)

// ticketStates returns all states, in the order in which lists show them.
func ticketStates() []TicketState {
	return []TicketState{TicketNew, TicketOpen, TicketPending, TicketClosed}
}

// Ticket is a question that is answered by mail. It shares its counter of numbers with the chats.
type Ticket struct {
	Number     uint64
	Department string
	State      TicketState
	Subject    string         `text:"words"`
	Name       string         `text:"name"`    // of who asked, as given
	Email      string         `text:"address"` // of who asked; "" = nobody can be answered yet
	Verified   bool           // mail from that address was authenticated, or answered one of ours
	Cc         []string       `text:"address"`           // further addresses that answers go to, and that may write
	Listed     []string       `text:"address" since:"4"` // addresses that may write, and get answers only if staff tick them
	Others     []OtherAddress `since:"5"`                // that the requester's mail names; staff can tick them
	Locale     string
	Assignee   string   // account
	Chat       uint64   // the chat it came from
	Tags       []string `text:"item,4"`
	Merged     uint64   // the ticket that continues this one
	Links      []uint64 // related tickets
	Failed     []string `text:"address"` // addresses that mail could not be delivered to
	By         string   // account of who opened it for the patron
	Opened     Time
	Updated    Time   // last entry or change
	ClosedAt   Time   // 0 again once its term is over and it is masked
	Entries    uint64 // number of the last entry
	Unread     uint64 // what came in since staff answered; see UnreadFor
	Acked      bool   // an acknowledgement went out

	// Whose turn it is, see updateState.
	Waiting      []Wait      `since:"4"` // who waits for an answer
	WaitingSince Time        `since:"4"` // since when it is the library's turn, here or in a ticket that was merged into this one; 0 = it isn't
	AnsweredAt   Time        `since:"4"` // when staff last answered; 0 = nobody has
	LeftAs       TicketState `since:"4"` // what staff left it as: its state while nobody waits; "" = it is from before level 4
	LeftAt       Time        `since:"4"`
	NoAnswer     uint64      `since:"4"` // the entry that said last that no answer is needed

	PostponedUntil Time   `since:"4"` // 0 = staff haven't put it off
	PostponedBy    string `since:"4"` // account
	Back           bool   `since:"4"` // it was put off and is back, and nobody has dealt with it since
	Spam           bool   `since:"4"`

	KeptFor  string `since:"5"` // account whose ticket it is while Assignee or the department covers for them
	StandsIn bool   `since:"5"` // the desk made it for a patron who may still come back to their chat; see promised

	With string `since:"5"` // the partner's department that was asked to answer it, and reads it as its own department does

	SplitFrom uint64 `since:"5"` // the ticket in which its first message came, see SplitTicket

	Parts     []uint64   `since:"4"` // the tickets that were merged into this one, or into one of those
	ReadMarks []ReadMark `since:"4"` // how much of what is unread somebody has seen
}

// Limits of a ticket.
const (
	MaxBody      = 32 << 10 // bytes of text that an entry holds; the rest is in a blob
	MaxCc        = 20       // addresses
	maxLinks     = 50
	maxRedirects = 8
)

// How long mail from the patron reopens a closed ticket, and how long a number in a subject counts.
const (
	reopenTicket = 30 * 24 * time.Hour
	subjectLife  = 180 * 24 * time.Hour
)

const ticketTable Table = "ticket"

func (t *Ticket) table() Table { return ticketTable }
func (t *Ticket) key() key     { return ticketKey(t.Number) }
func ticketKey(n uint64) key   { return key("").num(n) }

func (t *Ticket) entries() []Entry {
	var out []Entry
	at := func(k key) string { return string(k) + t.place() }
	if t.Merged == 0 {
		out = append(out, Entry{byTurn, at(key("").word(string(t.List())).word(t.Department))})
	}
	if t.Merged == 0 && t.Assignee != "" {
		out = append(out, Entry{byAssignee, at(key("").word(t.Assignee).word(string(t.List())))})
	}
	if t.Merged == 0 && t.KeptFor != "" {
		out = append(out, Entry{byAssignee, at(keptKey(t.KeptFor))})
	}
	if t.Merged == 0 && t.Unread > 0 && t.List() == t.State {
		out = append(out, Entry{byUnread, string(t.unreadEntry())})
	}
	if t.Chat != 0 {
		out = append(out, Entry{byChat, string(key("").num(t.Chat))})
	}
	if t.Email != "" {
		out = append(out, Entry{byEmail, string(key("").word(lower(t.Email)).num(t.Number))})
	}
	if t.State == TicketClosed && t.ClosedAt != 0 {
		out = append(out, Entry{byEnd, string(key("").word(t.Department).num(uint64(t.ClosedAt)).num(t.Number))})
	}
	if t.Masked() && t.Entries > 0 && !t.Erased() {
		out = append(out, Entry{byTexts, string(key("").num(uint64(t.Updated)).num(t.Number))})
	}
	return out
}

// Since returns when the current state of a ticket began: when somebody began to wait for the library, or when staff left it to the patron
// or closed it. Who reads, tags or assigns a ticket doesn't change that. Of tickets from before level 4 it is the last change.
func (t *Ticket) Since() Time {
	if t.State == TicketNew || t.State == TicketOpen {
		return cmp.Or(t.WaitingSince, t.Updated)
	}
	return cmp.Or(t.LeftAt, t.Updated)
}

// place returns the sort key of a ticket in lists.
func (t *Ticket) place() string { return string(key("").num(uint64(t.Since())).num(t.Number)) }

// Lists of tickets besides those of the states. A TicketFilter takes them for its State.
const (
	ListPostponed TicketState = "postponed"
	ListSpam      TicketState = "spam"
)

// List returns the list that a ticket is on: that of its state, unless staff have put it off or marked it as spam.
func (t *Ticket) List() TicketState {
	switch {
	case t.Spam:
		return ListSpam
	case t.PostponedUntil != 0:
		return ListPostponed
	}
	return t.State
}

// Queue returns the department that is to answer a ticket: the partner's that it is With, or else its own.
func (t *Ticket) Queue() string { return cmp.Or(t.With, t.Department) }

// Recipients returns the addresses that an answer goes to: who asked first, then the Cc.
func (t *Ticket) Recipients() []string {
	if t.Email == "" {
		return nil
	}
	return append([]string{t.Email}, t.Cc...)
}

// HasParticipant reports whether an address takes part in the ticket.
func (t *Ticket) HasParticipant(addr string) bool { return contains(t.people(), addr) }

// sameAddress reports whether a and b are one address, whatever their letter case: too many mail programs change it. "" is no address.
func sameAddress(a, b string) bool { return a != "" && strings.EqualFold(a, b) }

// contains reports whether an address is in a list.
func contains(list []string, addr string) bool {
	return slices.ContainsFunc(list, func(a string) bool { return sameAddress(a, addr) })
}

// checkCc refuses a list of further recipients in which one isn't an address.
func checkCc(list []string) error {
	if slices.ContainsFunc(list, func(a string) bool { return !ValidEmail(a) }) {
		return refuseField(Invalid, "cc")
	}
	return nil
}

// lower returns an address as indexes have it.
func lower(addr string) string { return strings.ToLower(addr) }

// addCc adds addresses to the Cc, as long as there is room.
func (t *Ticket) addCc(addrs []string) {
	for _, a := range addrs {
		if len(t.Cc) < MaxCc && a != "" && !contains(t.Recipients(), a) {
			t.Cc = append(t.Cc, a)
			t.Listed = withoutAddress(t.Listed, a)
		}
	}
}

// link records another ticket as related.
func (t *Ticket) link(n uint64) {
	if n != t.Number && n != 0 && !slices.Contains(t.Links, n) && len(t.Links) < maxLinks {
		t.Links = append(t.Links, n)
	}
}

// setState changes the state and the fields that depend on it. From level 4 on only updateState calls it.
func (t *Ticket) setState(to TicketState, now Time) {
	t.State, t.ClosedAt = to, 0
	if to == TicketClosed {
		t.ClosedAt = now
		t.markAnswered()
	}
}

// ticketObject returns a ticket as Can needs it.
func ticketObject(src Source, t *Ticket) Object {
	o := Object{Owner: t.Assignee}
	if d := load[Department](src, departmentKey(t.Department)); d != nil {
		o.Departments = d.AnsweringDepartments()
	}
	if t.With != "" && borderOf(src, t.Department).Of(t.With) != Stranger {
		o.Departments = append(o.Departments, t.With)
	}
	if t.Chat != 0 && load[UrgentChat](src, chatKey(t.Chat)) != nil {
		o.Urgent, o.Owner, o.Contacts = true, "", contactsFor(src, t.Department)
	}
	return o
}

// mergeRoot loads a ticket, or the one at the end of its chain of merges, however long that is.
func mergeRoot(src Source, number uint64) *Ticket {
	return walkMerges(number, Level, func(n uint64) *Ticket { return load[Ticket](src, ticketKey(n)) })
}

// followMerges is mergeRoot for code that Apply runs, where the feature level limits the chain.
func followMerges(src Source, number uint64) *Ticket {
	return walkMerges(number, FeatureLevel(src), func(n uint64) *Ticket { return load[Ticket](src, ticketKey(n)) })
}

// resolveTicket does the same as followMerges, for a command that may change the ticket.
func (s *state) resolveTicket(number uint64) *Ticket {
	return walkMerges(number, s.meta.Level, s.loadTicket)
}

// walkMerges follows a chain of merges to its end. It returns nil for a cycle, which only damaged
// data has, and before featureOwnership for a chain longer than maxRedirects.
func walkMerges(number, level uint64, load func(uint64) *Ticket) *Ticket {
	var visited []uint64
	for !slices.Contains(visited, number) {
		t := load(number)
		if t == nil || t.Merged == 0 {
			return t
		}
		if len(visited) == maxRedirects && !featureOwnership.enabledAt(level) {
			break
		}
		visited = append(visited, number)
		number = t.Merged
	}
	return nil
}

// loadTicket loads a ticket by its own number. From level 4 on, the steps of a command share one value of it.
func (s *state) loadTicket(number uint64) *Ticket {
	if s.meta.Level < level4 {
		return get[Ticket](s, ticketKey(number))
	}
	t := s.tickets[number]
	if t == nil {
		if t = get[Ticket](s, ticketKey(number)); t == nil {
			return nil
		}
		s.shareTicket(t)
	}
	s.inferWaits(t)
	return t
}

// shareTicket makes loadTicket return this value from now on. put calls it.
func (s *state) shareTicket(t *Ticket) {
	if s.tickets == nil {
		s.tickets = map[uint64]*Ticket{}
	}
	s.tickets[t.Number] = t
}

// ticket loads a ticket that the actor may change, following merges. One that they may not read is
// NotFound, and an erased one is Over.
func (s *state) ticket(number uint64) (*Ticket, error) {
	t, err := s.ticketOrErased(number)
	if err == nil && t.Erased() && s.has(featureOwnership) {
		return nil, refuseErased()
	}
	return t, err
}

// ticketForMail is resolveTicket for incoming mail. It returns nil if the ticket was erased.
func (s *state) ticketForMail(number uint64) *Ticket {
	t := s.resolveTicket(number)
	if t != nil && s.has(featureOwnership) && (t.Erased() || s.loadTicket(number).Erased()) {
		return nil
	}
	return t
}

// ticketOrErased is like ticket, but also returns an erased ticket.
func (s *state) ticketOrErased(number uint64) (*Ticket, error) {
	t := s.resolveTicket(number)
	if t == nil || s.authorize(HandleTicket, ticketObject(s.tx, t)) != nil {
		return nil, refuseField(NotFound, "ticket")
	}
	return t, nil
}

// emitTicket emits an event about a ticket to its assignee and to the departments that answer it.
func (s *state) emitTicket(t *Ticket, e Event) Reply {
	e.Ticket, e.Department = t.Number, t.Department
	concerned := []*Ticket{t}
	if t.Merged != 0 && s.meta.Level >= level4 {
		if on := s.resolveTicket(t.Number); on != nil {
			concerned = append(concerned, on)
		}
	}
	for _, of := range concerned {
		if of.Assignee != "" {
			e.Audience.Staff = append(e.Audience.Staff, of.Assignee)
		}
		if of.With != "" {
			e.Audience.Departments = append(e.Audience.Departments, of.With)
		}
		if d := get[Department](s, departmentKey(of.Department)); d != nil {
			e.Audience.Departments = append(e.Audience.Departments, d.AnsweringDepartments()...)
		}
	}
	e.Audience.Staff = unique(e.Audience.Staff)
	e.Audience.Departments = unique(e.Audience.Departments)
	reply := s.emit(e)
	reply.Ticket = t.Number
	return reply
}

// saveTicket stores a ticket and emits what has changed.
func (s *state) saveTicket(t *Ticket, what, to string) Reply {
	t.Updated = s.now
	put(s, t)
	return s.emitTicket(t, Event{Kind: TicketChanged, Staff: s.staffActor(), Value: what, To: to})
}

// staffActor returns the account of the member of staff who acts, or "" for other actors.
func (s *state) staffActor() string {
	if s.env.Actor.Kind == StaffKind {
		return s.env.Actor.ID
	}
	return ""
}

// TicketAtOnce is the Value of the TicketOpened event if the person who wanted the ticket has just been answered that it is there. Otherwise
// it waited for the patron's address, or nobody of the staff wanted it.
const TicketAtOnce = "at-once"

// newTicket makes a ticket and emits TicketOpened. The caller adds its entries.
func (s *state) newTicket(t Ticket) *Ticket {
	s.meta.Number++
	t.Number, t.State, t.Opened, t.Updated = s.meta.Number, TicketNew, s.now, s.now
	if t.Subject, _ = maskCards(t.Subject); t.Subject == "" {
		t.Subject = "?"
	}
	t.LeftAs, t.LeftAt, t.WaitingSince = TicketOpen, s.now, s.now
	put(s, &t)
	e := Event{Kind: TicketOpened, Chat: t.Chat, Staff: t.By}
	if s.meta.Level >= level4 && t.By != "" && t.By == s.staffActor() {
		e.Value = TicketAtOnce
	}
	e.Audience.Patron = t.Chat != 0 && !t.StandsIn
	s.emitTicket(&t, e)
	return &t
}

// ticketOf returns the ticket that was made from a chat.
func ticketOf(src Source, chat uint64) *Ticket {
	return scanFirst[Ticket](src, Range{Index: byChat, Prefix: string(chatKey(chat))})
}

// firstWords returns the beginning of a text, for use as a subject.
func firstWords(text string) string {
	line, _, _ := strings.Cut(strings.TrimSpace(text), "\n")
	runes := []rune(strings.ReplaceAll(line, "\t", " "))
	if len(runes) > 100 {
		return strings.TrimSpace(string(runes[:100])) + "…"
	}
	return string(runes)
}

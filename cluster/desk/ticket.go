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
	TicketNew     TicketState = "new"     // not answered yet
	TicketOpen    TicketState = "open"    // waiting for staff
	TicketPending TicketState = "pending" // waiting for the patron
	TicketClosed  TicketState = "closed"
)

// ticketStates returns all states, in the order in which lists show them.
func ticketStates() []TicketState {
	return []TicketState{TicketNew, TicketOpen, TicketPending, TicketClosed}
}

// Ticket is a question that is answered by email or SMS. Tickets and chats share one number sequence.
type Ticket struct {
	// Identity and content.
	Number     uint64
	Department string `departure:"warn"`
	State      TicketState
	Subject    string       `text:"words"`
	Entries    uint64       // number of the last entry
	Tags       []string     `text:"item"`
	Fields     []FieldValue `since:"6"` // values of custom fields
	Spam       bool         `since:"4"`
	Erasure    ErasureState `since:"9"` // see Erased

	// The requester.
	Name     string `text:"name"`    // requester's name, as given
	Email    string `text:"address"` // requester's address; "" = cannot be answered yet
	Verified bool   // mail from Email was authenticated, or replied to ours
	Locale   string
	Acked    bool // an acknowledgement was sent

	// OtherNames are earlier values of Name, and the names on its chat and merged tickets, for
	// retention to mask.
	OtherNames []string `text:"name" since:"7"`

	// Set instead of Email if the patron texted the library; see ticket_contact.go.
	Phone     string   `text:"address" since:"7"`
	PhoneHash string   `text:"address" since:"7"` // see IngestSMS
	Via       SMSRoute `since:"7"`

	// Other participants, and delivery.
	Cc     []string       `text:"address"`           // participants who get replies by default
	Listed []string       `text:"address" since:"4"` // participants who get replies only if selected
	Others []OtherAddress `since:"5"`                // other addresses in the requester's emails; staff can select them
	Failed []string       `text:"address"`           // addresses that mail could not be delivered to

	// Where it came from.
	By           string `departure:"history"` // account that opened it for the patron
	Chat         uint64 // the chat it came from
	StandsIn     bool   `since:"5"`  // created automatically, while the patron may still return to the chat; see promised
	Missed       bool   `since:"6"`  // its chat had ended without an answer
	Quiet        bool   `since:"17"` // it has been closed from the start; see ticket_quiet.go
	ImportedChat uint64 `since:"7"`  // its chat in the system that both came from; see import_join.go
	Question     string `since:"6"`  // ID of the RecordedQuestion that it follows up
	SplitFrom    uint64 `since:"5"`  // the ticket that it was split from; see SplitTicket

	// Origin is the ticket whose message it was split from or replies to, or the chat of ContactPatron. It
	// passes on a patron's request not to keep their chat; see optedOut.
	Origin uint64 `since:"17"`

	// Who looks after it.
	Assignee          string   `departure:"release"`            // account
	KeptFor           string   `since:"5" departure:"skip"`     // out-of-office owner for whom Assignee or the department is covering
	With              string   `since:"5" departure:"warn"`     // partner department asked to answer it, with the same access as Department
	HandedOverBy      string   `since:"7" departure:"history"`  // account whose replies leave it open; see ticket_hand_over.go
	HandedOverFrom    string   `since:"7" departure:"history"`  // its queue before the last hand-over
	FormerDepartments []string `since:"17" departure:"history"` // those that it was moved from

	// AskedFor is set if it was assigned to the account that its patron asked for; see awaitsAskedStaff.
	AskedFor bool `since:"18"`

	// Times.
	Opened   Time
	Updated  Time // last entry or change
	ClosedAt Time // reset to 0 when retention masks the ticket

	// State is derived from these fields; see updateState.
	Waiting      []ReplyWait  `since:"4"` // participants who are waiting for a reply
	WaitingSince Time         `since:"4"` // when it, or a merged ticket, began to wait for staff; 0 = not waiting
	AnsweredAt   Time         `since:"4"` // last staff reply; 0 = none
	LeftAs       TicketState  `since:"4"` // resting state, used while no one waits; "" for tickets from before level 4
	LeftAt       Time         `since:"4"`
	NoAnswer     uint64       `since:"4"` // number of the latest "no answer needed" entry
	OpenFor      []OpenReason `since:"8"`

	// Reminders and unread messages.
	Check        AnswerCheck        `since:"9"`
	SnoozedUntil Time               `since:"4" rewind:"keep"`    // end of the snooze; 0 = not snoozed
	SnoozedBy    string             `since:"4" departure:"skip"` // account
	Back         bool               `since:"4"`                  // returned from a snooze and not handled since
	Unread       uint64             // messages since the last staff reply; see UnreadFor
	ReadMarks    []TicketReadMarker `since:"4"` // per-account read positions

	// Merges and links.
	Merged uint64   // the ticket that this one was merged into
	Parts  []uint64 `since:"4"` // the tickets that were merged into this one, or into one of those
	Links  []uint64 // related tickets

	// What this ticket added to the one that it was merged into; see carryValues.
	CarriedTags   []string `text:"item" since:"7"`
	CarriedFields []string `since:"7"` // field names

	// What UnmergeTicket restores; see ticket_merge_undo.go.
	Merge        mergeEffect  `since:"17"`
	CarriedOwner carriedOwner `since:"17"`

	// What Undo restores; see ticket_change_undo.go.
	LastChange undoPoint `since:"18"`
	Untagged   uint64    `since:"18"` // checksum of the last removed tag, which may return even if it is not listed

	// Forwards.
	Parent      uint64   `since:"7"`  // set if this is a forward; see ticket_forward.go
	Forwards    []uint64 `since:"7"`  // its forwards, and any others that include its messages
	SubjectFrom uint64   `since:"8"`  // for a forward, the ticket whose subject it was offered
	RemindedAt  Time     `since:"18"` // for a forward, the last ReportSilentTeam

	// Kept for statistics; see ticketSummary.
	Channel     Channel `since:"6"`
	FirstReply  Time    `since:"6"`
	WasClosedAt Time    `since:"7"` // ClosedAt before retention reset it
}

// Limits of a ticket.
const (
	MaxBody  = 32 << 10 // bytes of text that an entry holds; the rest is in a blob
	MaxCc    = 20       // addresses
	maxLinks = 50
)

// How long a patron's email can reopen a closed ticket, and how long a ticket number in a subject
// is matched.
const (
	ticketReopenWindow = 30 * 24 * time.Hour
	subjectMatchWindow = 180 * 24 * time.Hour
)

const ticketTable Table = "ticket"

func (t *Ticket) table() Table { return ticketTable }
func (t *Ticket) key() key     { return ticketKey(t.Number) }
func ticketKey(n uint64) key   { return key("").num(n) }

func (t *Ticket) entries() []IndexEntry {
	if t.Parent != 0 {
		return t.textEntries() // a forward is on no list
	}

	var out []IndexEntry
	at := func(k key) string { return string(k) + t.sortKey() }
	if t.Merged == 0 {
		out = append(out, IndexEntry{byTurn, at(key("").word(string(t.List())).word(t.Department))})
		out = append(out, openedEntry(t.Department, t.Opened, t.Number))
	}
	if t.Merged == 0 && t.Assignee != "" {
		out = append(out, IndexEntry{byAssignee, at(key("").word(t.Assignee).word(string(t.List())))})
	}
	if t.Merged == 0 && t.KeptFor != "" {
		out = append(out, IndexEntry{byAssignee, at(coveredKey(t.KeptFor))})
	}

	if t.AsksIfAnswered() {
		out = append(out, IndexEntry{byTurn, at(key("").word(string(ListAnswerCheck)).word(t.Department))})
	}
	if t.AsksIfAnswered() && t.Assignee != "" {
		out = append(out, IndexEntry{byAssignee, at(key("").word(t.Assignee).word(string(ListAnswerCheck)))})
	}

	if t.Chat != 0 {
		out = append(out, IndexEntry{byChat, string(key("").num(t.Chat))})
	}
	if t.Address() != "" {
		out = append(out, IndexEntry{byEmail, string(key("").word(lower(t.Address())).num(t.Number))})
	}
	if t.State == TicketClosed && t.ClosedAt != 0 {
		out = append(out, IndexEntry{byEnd, string(key("").word(t.Department).num(uint64(t.ClosedAt)).num(t.Number))})
	}

	return append(out, t.textEntries()...)
}

// textEntries returns the index entry by which the texts of a masked ticket expire.
func (t *Ticket) textEntries() []IndexEntry {
	if !t.Masked() || t.Entries == 0 || t.Erased() {
		return nil
	}
	return []IndexEntry{{byTexts, string(key("").num(uint64(t.Updated)).num(t.Number))}}
}

// Since returns when the ticket entered its current state: when it began to wait for staff, or when
// staff set it to pending or closed. Reading, tagging and assigning don't affect it. For tickets
// from before level 4 it is the time of the last change.
func (t *Ticket) Since() Time {
	if t.State == TicketNew || t.State == TicketOpen {
		return cmp.Or(t.WaitingSince, t.Updated)
	}
	return cmp.Or(t.LeftAt, t.Updated)
}

// EndTime returns when the ticket was closed, even after retention has masked it; 0 = it is not closed.
func (t *Ticket) EndTime() Time {
	if t.Masked() {
		return cmp.Or(t.WasClosedAt, t.Updated)
	}
	return t.ClosedAt
}

// sortKey returns the sort key of a ticket in lists.
func (t *Ticket) sortKey() string { return string(key("").num(uint64(t.Since())).num(t.Number)) }

// Ticket lists that are not states. They are valid values of TicketFilter.State.
const (
	ListSnoozed TicketState = "postponed"
	ListSpam    TicketState = "spam"
)

// List returns the list that a ticket is on: that of its state, unless it is snoozed or spam.
func (t *Ticket) List() TicketState {
	switch {
	case t.Spam:
		return ListSpam
	case t.SnoozedUntil != 0:
		return ListSnoozed
	}
	return t.State
}

// Queue returns the department that should answer the ticket: With if set, otherwise Department.
func (t *Ticket) Queue() string { return cmp.Or(t.With, t.Department) }

// Recipients returns the requester's address followed by the Cc addresses.
func (t *Ticket) Recipients() []string {
	if t.Address() == "" {
		return nil
	}
	return append([]string{t.Address()}, t.Cc...)
}

// HasParticipant reports whether an address takes part in the ticket.
func (t *Ticket) HasParticipant(addr string) bool { return containsAddress(t.participants(), addr) }

// sameAddress reports whether a and b are the same non-empty address. It ignores case, even in the
// local part, because many mail clients change it.
func sameAddress(a, b string) bool { return a != "" && strings.EqualFold(a, b) }

// containsAddress reports whether an address is in a list.
func containsAddress(list []string, addr string) bool {
	return slices.ContainsFunc(list, func(a string) bool { return sameAddress(a, addr) })
}

// checkCc returns Invalid if the list contains a malformed address.
func checkCc(list []string) error {
	if slices.ContainsFunc(list, func(a string) bool { return !ValidEmail(a) }) {
		return refuseField(Invalid, FieldCc)
	}
	return nil
}

// lower normalises an address for use in an index.
func lower(addr string) string { return strings.ToLower(addr) }

// addCc adds addresses to the Cc, as long as there is room.
func (t *Ticket) addCc(addrs []string) {
	for _, a := range addrs {
		if len(t.Cc) < MaxCc && a != "" && !containsAddress(t.Recipients(), a) {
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

// setState changes the state and the fields that depend on it. See updateState.
func (t *Ticket) setState(to TicketState, now Time) {
	t.State = to
	t.ClosedAt = 0
	if to == TicketClosed {
		t.ClosedAt = now
		t.markAnswered()
	}
}

// ticketObject returns the AccessObject that Can needs for a ticket.
func ticketObject(src ReadTx, t *Ticket) AccessObject {
	o, _ := ticketObjectAndDepartment(src, t)
	return o
}

// ticketObjectAndDepartment is like ticketObject, but also returns the department that it loaded: the
// ticket's, or for a forward its host's. That is nil if it no longer exists.
func ticketObjectAndDepartment(src ReadTx, t *Ticket) (AccessObject, *Department) {
	t = hostOf(src, t)
	o := AccessObject{Owner: t.Assignee}
	d := load[Department](src, departmentKey(t.Department))
	if d != nil {
		o.Departments = d.AnsweringDepartments()
	}
	if t.With != "" && tenantScopeOf(src, t.Department).Of(t.With) != OtherLibrary {
		o.Departments = append(o.Departments, t.With)
	}
	if t.Chat != 0 && load[UrgentChat](src, chatKey(t.Chat)) != nil {
		o.Urgent = true
		o.Owner = ""
		o.Contacts = contactsFor(src, t.Department)
	}

	return o, d
}

// mergeRoot loads a ticket, or the one at the end of its chain of merges, however long that is.
func mergeRoot(src ReadTx, number uint64) *Ticket {
	return walkMerges(number, func(n uint64) *Ticket { return load[Ticket](src, ticketKey(n)) })
}

// resolveTicket is like mergeRoot, but uses the command's ticket cache, so the caller may modify
// the result.
func (s *state) resolveTicket(number uint64) *Ticket {
	return walkMerges(number, s.loadTicket)
}

// walkMerges follows a chain of merges to its end. It returns nil for a cycle, which only damaged
// data has.
func walkMerges(number uint64, load func(uint64) *Ticket) *Ticket {
	var visited []uint64
	for !slices.Contains(visited, number) {
		t := load(number)
		if t == nil || t.Merged == 0 {
			return t
		}

		visited = append(visited, number)
		number = t.Merged
	}

	return nil
}

// loadTicket loads a ticket without following merges. Tickets are cached per command, so that all
// its steps modify the same value.
func (s *state) loadTicket(number uint64) *Ticket {
	t := s.tickets[number]
	if t == nil {
		t = get[Ticket](s, ticketKey(number))
		if t == nil {
			return nil
		}
		s.shareTicket(t)
	}

	s.inferWaits(t)
	t.followHost(s.tx)
	return t
}

// shareTicket puts t into loadTicket's cache. put calls it.
func (s *state) shareTicket(t *Ticket) {
	if s.tickets == nil {
		s.tickets = map[uint64]*Ticket{}
	}
	s.tickets[t.Number] = t
}

// ticket loads a ticket that the actor may change, following merges. One that they may not read is
// NotFound, an erased one is Ended, and a forward is a Conflict.
func (s *state) ticket(number uint64) (*Ticket, error) {
	t, err := s.conversation(number)
	if err == nil && t.Parent != 0 {
		return nil, refuseField(Conflict, FieldForward)
	}
	return t, err
}

// conversation is like ticket, but also accepts a forward. It is for commands that exchange email.
func (s *state) conversation(number uint64) (*Ticket, error) {
	t, err := s.ticketOrErased(number)
	if err == nil && t.Erased() {
		return nil, refuseErased()
	}
	if err == nil && s.forwardExpired(t) {
		return nil, refuseField(Ended, FieldTicket)
	}
	return t, err
}

// ticketForMail is resolveTicket for incoming mail. It returns nil if the ticket was erased.
func (s *state) ticketForMail(number uint64) *Ticket {
	t := s.resolveTicket(number)
	if t != nil && (t.Erased() || s.loadTicket(number).Erased() || s.forwardExpired(t)) {
		return nil
	}
	return t
}

// ticketOrErased is like ticket, but also returns an erased ticket.
func (s *state) ticketOrErased(number uint64) (*Ticket, error) {
	t := s.resolveTicket(number)
	if t == nil || s.authorize(HandleTicket, ticketObject(s.tx, t)) != nil {
		return nil, refuseField(NotFound, FieldTicket)
	}
	return t, nil
}

// emitTicket emits an event about a ticket to its assignee and to the departments that answer it.
func (s *state) emitTicket(t *Ticket, e Event) Result {
	t.followHost(s.tx)
	e.Ticket = t.Number
	e.Department = t.Department
	concerned := []*Ticket{t}
	if t.Merged != 0 {
		if root := s.resolveTicket(t.Number); root != nil {
			concerned = append(concerned, root)
		}
	}

	for _, ticket := range concerned {
		if ticket.Assignee != "" {
			e.Audience.Staff = append(e.Audience.Staff, ticket.Assignee)
		}
		if ticket.With != "" {
			e.Audience.Departments = append(e.Audience.Departments, ticket.With)
		}
		if d := get[Department](s, departmentKey(ticket.Department)); d != nil {
			e.Audience.Departments = append(e.Audience.Departments, d.AnsweringDepartments()...)
		}
	}

	e.Audience.Staff = unique(e.Audience.Staff)
	e.Audience.Departments = unique(e.Audience.Departments)
	if s.silent {
		e.Audience = Audience{}
	}

	result := s.emit(e)
	result.Ticket = t.Number
	return result
}

// saveTicket stores a ticket and emits TicketChanged with the given Value and To.
func (s *state) saveTicket(t *Ticket, what, to string) Result {
	t.Updated = s.now
	put(s, t)
	return s.emitTicket(t, Event{Kind: TicketChanged, Staff: s.staffActor(), Value: what, To: to})
}

// staffActor returns the actor's account, or "" if the actor is not staff.
func (s *state) staffActor() string {
	if s.env.Actor.Kind == StaffKind {
		return s.env.Actor.ID
	}
	return ""
}

// ValueOpenedByStaff is the Value of a TicketOpened event if a staff member's own command created the
// ticket, so they already know from its result. It is not set for a ticket that waited for the
// patron's address or that staff did not request.
const ValueOpenedByStaff = "at-once"

// newTicket makes a ticket and emits TicketOpened. The caller adds its entries.
func (s *state) newTicket(t Ticket) *Ticket {
	s.meta.Number++
	t.Number = s.meta.Number
	t.State = TicketNew
	t.Opened = s.now
	t.Updated = s.now
	t.Subject, _ = s.maskLiveCards(t.Subject)
	if t.Subject == "" {
		t.Subject = "?"
	}

	t.LeftAs = TicketOpen
	t.LeftAt = s.now
	t.WaitingSince = s.now
	put(s, &t)
	s.emitTicketOpened(&t, t.Chat != 0 && !t.StandsIn)
	return &t
}

// emitTicketOpened announces a ticket to staff and, if toPatron is set, to the patron of its chat.
func (s *state) emitTicketOpened(t *Ticket, toPatron bool) {
	e := Event{Kind: TicketOpened, Chat: t.Chat, Staff: t.By, Audience: Audience{Patron: toPatron}}
	if t.By != "" && t.By == s.staffActor() {
		e.Value = ValueOpenedByStaff
	}
	s.emitTicket(t, e)
}

// ticketOf returns the ticket that was made from a chat.
func ticketOf(src ReadTx, chat uint64) *Ticket {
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

// SubjectNumberSetting adds [#n] to the subject of replies to email.
const SubjectNumberSetting = "mail.subject-number"

// AddsNumberToSubject reports whether replies to email get [#n] in their subject.
func (r Reader) AddsNumberToSubject() bool {
	return settingOf(r.src, SubjectNumberSetting) == SettingOn
}

// StaffWroteSubject reports whether staff created a ticket and gave it a subject of their own, as
// opposed to the beginning of its first message.
func (r Reader) StaffWroteSubject(t *Ticket) bool {
	switch {
	case t.Parent != 0:
		return true
	case t.By == "" || t.SplitFrom != 0 || t.Subject == redactedMask:
		return false
	case t.Chat != 0:
		question := load[ChatMessage](r.src, chatMessageKey(t.Chat, 1))
		derived := question == nil || question.hasExcerpt(t.Subject) || t.Subject == firstWords(question.Text)
		return !derived && !r.Confidential(t) && patronGaveAddress(r.src, t)
	}

	for e := range each[TicketEntry](r.src, Range{Prefix: string(t.key()), Limit: summaryPageSize}) {
		if e.Kind == EntryPublic {
			return t.Subject != e.Text && t.Subject != firstWords(e.Text)
		}
	}
	return true
}

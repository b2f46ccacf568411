// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"time"
)

// DepartmentView is a department as patrons see it.
type DepartmentView struct {
	ID       string
	Name     string
	State    DepartmentState
	NextOpen Time // 0 if open or unknown
	Waiting  int
	Default  bool
	Notice   string // Outage and Message, on separate lines

	PatronName string // see Department.PatronName
	Unattended bool   // State is away, and no one on duty could claim a chat

	// SpareCapacity is set if the department is open, no chat is waiting, and one of its own staff
	// is available and below their chat limit.
	SpareCapacity bool
	Archived      bool

	// TicketsOnly departments have no chat. Their State is StateClosed; see ShownState.
	TicketsOnly bool

	Outage  string // Department.OutageNotice
	Message string // Department.Greeting or OfflineMessage, whichever applies in this state
}

// ChatFilter selects chats. Zero fields match everything.
type ChatFilter struct {
	State      ChatState // required unless Owner or Party is set
	Department string
	Owner      string // owned or joined; only claimed chats
	Party      string // Chats only: like Owner, plus chats that the account watches or is offered
	Excluding  string // only for ChatPage: skip chats that this account owns, has joined or is offered
	ToTag      string // only for ChatPage: ended chats that this account has to wrap up
}

// Reader queries a consistent snapshot on behalf of an actor. Records that the actor may not read
// are NotFound or omitted from lists. Its methods are in read_*.go or next to the records that they
// return. It is small: pass it by value.
//
// Methods return only errors that a caller may want to handle. Storage errors (see Source), and
// queries that this kind of actor may never make, fail the whole View instead.
type Reader struct {
	src     ReadTx
	who     *AccessSubject
	refused *error // first permission error, which View returns
}

// View calls f with a Reader for actor. A storage error or a recorded permission error takes
// precedence over f's result, since f saw only empty results.
func View(src ReadTx, actor Actor, f func(Reader) error) error {
	r := Reader{src: src, who: new(subjectOf(src, actor)), refused: new(error)}

	var err error
	stopOnFailure(src, func() { err = f(r) })
	return cmp.Or(src.Err(), *r.refused, err)
}

// require reports whether the actor may perform an action, and fails the View if not.
func (r Reader) require(a Action) bool { return r.recordRefusal(r.authorize(a, AccessObject{})) }

// requireAccount reports whether the actor may read an account's own data, and fails the View if not.
func (r Reader) requireAccount(account string) bool {
	return r.recordRefusal(r.authorize(OwnAccount, AccessObject{Owner: account}))
}

func (r Reader) recordRefusal(err error) bool {
	*r.refused = cmp.Or(*r.refused, err)
	return err == nil
}

func (r Reader) authorize(a Action, o AccessObject) error {
	if !Can(*r.who, a, o) {
		return refuse(NotAllowed)
	}
	return nil
}

// readOne loads a record, or returns NotFound.
func readOne[T any, P recordPointer[T]](r Reader, k key, field string) (P, error) {
	x := load[T, P](r.src, k)
	if x == nil {
		return nil, refuseField(NotFound, field)
	}
	return x, nil
}

// readOneAuthorized loads a record if the actor may perform the action. It returns NotAllowed or NotFound.
func readOneAuthorized[T any, P recordPointer[T]](r Reader, a Action, k key, field string) (P, error) {
	if err := r.authorize(a, AccessObject{}); err != nil {
		return nil, err
	}
	return readOne[T, P](r, k, field)
}

// scanAuthorized reads a range if the actor may perform the action, and fails the View if not.
func scanAuthorized[T any, P recordPointer[T]](r Reader, a Action, in Range) []P {
	if !r.require(a) {
		return nil
	}
	return scan[T, P](r.src, in)
}

// Cursor returns the desk's epoch and the seq of the last event in this state.
func (r Reader) Cursor() Cursor { return CurrentCursor(r.src) }

// Applied reports whether a command with this idempotency key has been applied. Keys expire. Nodes
// only.
func (r Reader) Applied(k IdempotencyKey) bool {
	return r.require(NodeOperations) && load[keyRecord](r.src, keyOf(k)) != nil
}

// Timeout returns the configured value of a timeout.
func (r Reader) Timeout(c Timeout) time.Duration {
	return loadTimeouts(r.src)[c]
}

// Setting returns the value of a setting; "" if it isn't set.
func (r Reader) Setting(name string) string { return settingOf(r.src, name) }

// DepartmentNames lists all departments, sorted by id, without their State, NextOpen and Waiting.
func (r Reader) DepartmentNames() []DepartmentView {
	all := scan[Department](r.src, Range{})
	out := make([]DepartmentView, len(all))
	for i, d := range all {
		out[i] = DepartmentView{ID: d.ID, Name: d.Name, Default: d.Default, Archived: d.Archived, TicketsOnly: d.TicketsOnly}
	}
	return out
}

// Departments lists all departments as patrons see them at now, sorted by id.
func (r Reader) Departments(now Time) []DepartmentView {
	all := scan[Department](r.src, Range{})
	clocks := loadTimeouts(r.src)
	out := make([]DepartmentView, len(all))
	for i, d := range all {
		out[i] = r.departmentView(d, clocks, now)
	}
	return out
}

// DepartmentView returns a department as patrons see it at now.
func (r Reader) DepartmentView(d *Department, now Time) DepartmentView {
	return r.departmentView(d, loadTimeouts(r.src), now)
}

func (r Reader) departmentView(d *Department, clocks *timeoutTable, now Time) DepartmentView {
	v := DepartmentView{ID: d.ID, Name: d.Name, PatronName: d.PatronName(), Default: d.Default, Archived: d.Archived}
	staff := departmentStaffAt(r.src, d, clocks, now)
	v.State = staff.state()
	v.Waiting = len(r.queue(Waiting, d.ID))
	v.Outage = d.OutageNotice
	v.Message = d.Greeting
	v.Notice = d.withOutageNotice(v.Message)
	v.SpareCapacity = staff.open && len(staff.free) > 0 && v.Waiting == 0
	v.TicketsOnly = d.TicketsOnly
	if d.TicketsOnly {
		return v
	}

	if v.State == StateAway && len(staff.onShift) == 0 {
		s := &state{tx: &dryRunTx{ReadTx: r.src}, now: now, timeouts: clocks}
		v.Unattended = !s.staffed(&Chat{Department: d.ID}, d)
	}
	if v.State == StateClosed || v.Unattended {
		v.Message = d.OfflineMessage
		v.Notice = d.withOutageNotice(v.Message)
	}

	if v.State == StateClosed && !staff.open && !d.Archived {
		if calendar := load[Calendar](r.src, departmentKey(d.ID)); calendar != nil {
			v.NextOpen = calendar.NextOpen(now)
		}
		for _, other := range partnersOf(r.src, d) {
			theirs := load[Calendar](r.src, departmentKey(other.ID))
			if theirs != nil && !theirs.OpenAt(now) { // a partner that is open now must be unstaffed
				v.NextOpen = earliestAfter(v.NextOpen, theirs.NextOpen(now), now)
			}
		}
	}

	return v
}

func (r Reader) queue(state ChatState, department string) []*Chat {
	return scan[Chat](r.src, chatsIn(state, department))
}

// Department returns a department by its id.
func (r Reader) Department(id string) (*Department, error) {
	if id == PracticeDepartment {
		return practiceDepartment(r.src, *r.who), nil
	}
	return readOne[Department](r, departmentKey(id), FieldDepartment)
}

// readable reports whether the actor may read a chat. If IsOnlyRungAsFallback applies to the actor, it also
// removes the patron's details from *chat. It also applies showCurrentTags.
func (r Reader) readable(chat *Chat) bool {
	ok, _ := r.access(chat)
	return ok
}

// access is like readable, but also reports whether the actor may read the chat's lines.
func (r Reader) access(chat *Chat) (ok, lines bool) {
	var d *Department // access depends on it only for staff
	if r.who.Kind == StaffKind {
		d = load[Department](r.src, departmentKey(chat.Department))
	}
	r.showCurrentTags(chat.Department, d, &chat.Tags)

	if r.who.Kind == APIKeyKind {
		return r.who.apiKey.chatAccess(r.src, chat)
	}
	if r.who.Kind != StaffKind {
		ok = CanRead(*r.who, chat.State, objectOf(chat, nil))
		return ok, ok
	}

	o := r.ObjectOf(chat, d)
	if !CanRead(*r.who, chat.State, o) {
		return false, false
	}

	lines = !IsOnlyRungAsFallback(*r.who, o)
	if !lines {
		*chat = *chat.Unnamed()
	}
	return true, lines
}

// Chat returns a chat.
func (r Reader) Chat(number uint64) (*Chat, error) {
	chat, _, err := r.chat(number)
	return chat, err
}

// chat is like Chat, but also reports whether the actor may read its lines and files.
func (r Reader) chat(number uint64) (chat *Chat, lines bool, err error) {
	chat, err = readOne[Chat](r, chatKey(number), FieldChat)
	if err != nil {
		return nil, false, err
	}

	ok, lines := r.access(chat)
	if !ok {
		return nil, false, refuseField(NotFound, FieldChat)
	}
	return chat, lines, nil
}

// QueuePosition returns the chat's 1-based position in its department's queue, or 0 if it isn't
// waiting.
func (r Reader) QueuePosition(number uint64) (int, error) {
	chat, err := r.Chat(number)
	if err != nil || chat.State != Waiting {
		return 0, err
	}

	rank := 1
	for _, other := range r.queue(Waiting, chat.Department) {
		if other.Queued < chat.Queued || (other.Queued == chat.Queued && other.Number < chat.Number) {
			rank++
		}
	}
	return rank, nil
}

// Chats lists chats, longest waiting first.
func (r Reader) Chats(f ChatFilter) []*Chat {
	var found []*Chat
	switch {
	case f.Party != "":
		asGuest := Range{Index: byGuest, Prefix: string(staffKey(f.Party))}
		found = append(chatsOf(r.src, f.Party), scan[Chat](r.src, asGuest)...)
	case f.Owner != "":
		found = chatsOf(r.src, f.Owner)
	default:
		found = r.queue(f.State, f.Department)
	}

	var out []*Chat
	for _, chat := range found {
		if r.readable(chat) && (f.Department == "" || chat.Department == f.Department) {
			out = append(out, chat)
		}
	}

	slices.SortStableFunc(out, func(a, b *Chat) int { return cmp.Compare(a.Queued, b.Queued) })
	return out
}

// ChatPage returns a page of the chats in a state, longest waiting first, or of those that an
// account has to wrap up, by number.
func (r Reader) ChatPage(f ChatFilter, p PageRequest) Page[*Chat] {
	if f.ToTag != "" {
		l := &listing[Chat, *Chat]{
			ranges:  []Range{{Index: byToTag, Prefix: string(key("").word(f.ToTag))}},
			keySize: 8,
			keep:    r.readable,
			sortKey: func(chat *Chat) string { return string(key("").num(chat.Number)) },
		}
		return l.page(r.src, p)
	}

	l := r.chatsByWait(f.State, f.Department)
	l.keep = func(chat *Chat) bool {
		involved := chat.Owner == f.Excluding || chat.Offer.To == f.Excluding || slices.Contains(chat.Joined, f.Excluding)
		if f.Excluding != "" && involved {
			return false
		}
		return r.readable(chat)
	}
	return l.page(r.src, p)
}

// ChatMessage returns a line. Patrons can't read notes.
func (r Reader) ChatMessage(chat, line uint64) (*ChatMessage, error) {
	_, m, err := r.ChatAndMessage(chat, line)
	return m, err
}

// ChatAndMessage returns a line and its chat, which the permission check loads anyway.
func (r Reader) ChatAndMessage(chat, line uint64) (*Chat, *ChatMessage, error) {
	c, lines, err := r.chat(chat)
	if !lines {
		return nil, nil, firstError(err, refuseField(NotFound, FieldChatMessage))
	}

	m, err := readOne[ChatMessage](r, chatMessageKey(chat, line), FieldChatMessage)
	if err == nil && m.Kind == NoteMessage && r.who.Kind == PatronKind {
		return nil, nil, refuseField(NotFound, FieldChatMessage)
	}
	return c, m, err
}

// OwnChat returns the newest chat of the patron who is reading, or nil if there is none.
func (r Reader) OwnChat() *Chat {
	if r.who.Kind != PatronKind {
		return nil
	}
	return lastChatOf(r.src, r.who.ID)
}

// ChatMessages returns the lines of a chat after a line, at most limit (0 = all). Patrons don't get notes.
func (r Reader) ChatMessages(chat, after uint64, limit int) ([]*ChatMessage, error) {
	if _, lines, err := r.chat(chat); !lines {
		return nil, err
	}
	found := scan[ChatMessage](r.src, Range{Prefix: string(chatKey(chat)), After: string(chatMessageKey(chat, after)), Limit: limit})
	if r.who.Kind == PatronKind {
		found = slices.DeleteFunc(found, func(m *ChatMessage) bool { return m.Kind == NoteMessage })
	}
	return found, nil
}

// HeldText returns the actor's text that was held back in a chat, or NotFound.
func (r Reader) HeldText(chat uint64) (*HeldText, error) {
	return readOne[HeldText](r, heldKey(r.who.ID, chat), FieldHeld)
}

// PublicName returns an account's name as patrons see it, or "" if there is no such account. If the
// patron's library has NamesPartners set, a partner's staff get their library's name appended.
func (r Reader) PublicName(account string) string {
	if account == "" {
		return ""
	}

	p := load[Staff](r.src, staffKey(account))
	if p == nil {
		return ""
	}
	if r.who.Kind != PatronKind {
		return p.PublicName
	}

	chat := lastChatOf(r.src, r.who.ID)
	if chat == nil {
		return p.PublicName
	}

	if home := libraryOf(r.src, chat.Department); home != nil && home.NamesPartners {
		if other := helpingLibrary(r.src, chat.Department, p); other != nil {
			return p.PublicName + " (" + other.Name + ")"
		}
	}
	return p.PublicName
}

// StaffMember returns a member of staff.
func (r Reader) StaffMember(account string) (*Staff, error) {
	return readOneAuthorized[Staff](r, ReadDirectory, staffKey(account), FieldAccount)
}

// StaffList lists all members of staff, sorted by account.
func (r Reader) StaffList() []*Staff {
	return scanAuthorized[Staff](r, ReadDirectory, Range{})
}

// StaffFilter selects members of staff. Zero fields match everything.
type StaffFilter struct {
	Words string // prefixes of words in the name or account, in any case
}

func (f *StaffFilter) matches(p *Staff) bool {
	words := strings.Fields(lower(p.Account + " " + p.Name + " " + p.PublicName))
	return !slices.ContainsFunc(strings.Fields(lower(f.Words)), func(w string) bool {
		return !slices.ContainsFunc(words, func(h string) bool { return strings.HasPrefix(h, w) })
	})
}

// StaffPage returns a page of the staff, sorted by account.
func (r Reader) StaffPage(f StaffFilter, p PageRequest) Page[*Staff] {
	if !r.require(ReadDirectory) {
		return Page[*Staff]{}
	}
	return tableListing(false, f.matches).page(r.src, p)
}

// StaffNames returns a caching lookup from account to name, which yields "" if the actor may not
// read the name. Imported chats can name people without an account; these names are returned
// unchanged.
func (r Reader) StaffNames() func(account string) string {
	known := map[string]string{}
	return func(account string) string {
		displayName, ok := known[account]
		if !ok && !validName(account) {
			return account
		}

		if !ok {
			if p, err := r.StaffMember(account); err == nil {
				displayName = p.Name
			}
			known[account] = displayName
		}
		return displayName
	}
}

// EnabledStaff lists at most limit members of staff who are not disabled, sorted by account.
// more reports whether there are others.
func (r Reader) EnabledStaff(limit int) (staff []*Staff, more bool) {
	return r.enabledStaff(eachRow(r.src, new(Staff).table(), Range{Limit: limit + 1}), 0, limit)
}

// EnabledStaffOf is like EnabledStaff for the members of one department who have at least minRole.
func (r Reader) EnabledStaffOf(department string, minRole Role, limit int) (staff []*Staff, more bool) {
	members := Range{Index: byDepartment, Prefix: string(departmentKey(department))}
	return r.enabledStaff(r.src.Scan(new(Staff).table(), members), minRole, limit)
}

func (r Reader) enabledStaff(rows iter.Seq2[string, []byte], minRole Role, limit int) (staff []*Staff, more bool) {
	if !r.require(ReadDirectory) {
		return nil, false
	}

	for _, data := range rows {
		p := new(Staff)
		if !decodeRecord(r.src, data, p) {
			return nil, false
		}
		if p.Disabled || p.Role < minRole {
			continue
		}
		if len(staff) == limit {
			return staff, true
		}
		staff = append(staff, p)
	}
	return staff, false
}

// Availability returns whether a member of staff can be rung at now.
func (r Reader) Availability(account string, now Time) Availability {
	if !r.require(ReadDirectory) {
		return Unavailable
	}
	return availabilityOf(r.src, account, loadTimeouts(r.src), now)
}

// AvailableStaff lists who is available for a department's chats at now, and who is connected.
func (r Reader) AvailableStaff(department string, now Time) (available, connected []string, err error) {
	if err := r.authorize(ReadDirectory, AccessObject{}); err != nil {
		return nil, nil, err
	}

	d, err := r.Department(department)
	if err != nil {
		return nil, nil, err
	}

	staff := departmentStaffAt(r.src, d, loadTimeouts(r.src), now)
	return staff.available, staff.connected, nil
}

// Sessions lists an account's open sessions, including lost ones.
func (r Reader) Sessions(account string) []*Session {
	if !r.require(ReadDirectory) {
		return nil
	}
	return sessionsOf(r.src, account)
}

// Session returns a session. Ended sessions are kept for a day.
func (r Reader) Session(id string) (*Session, error) {
	return readOneAuthorized[Session](r, ReadDirectory, key("").word(id), "session")
}

// AllSessions lists the open sessions of all accounts, including lost ones, sorted by account.
func (r Reader) AllSessions() []*Session {
	return scanAuthorized[Session](r, ReadDirectory, Range{Index: byAccount})
}

// Devices lists an account's device passwords. Only for nodes and the account itself.
func (r Reader) Devices(account string) []*Device {
	if !r.requireAccount(account) {
		return nil
	}
	return scan[Device](r.src, Range{Prefix: string(staffKey(account))})
}

// DirectMessage returns a message between members of staff by its number.
func (r Reader) DirectMessage(number uint64) (*DirectMessage, error) {
	m, err := readOne[DirectMessage](r, key("").num(number), "message")
	if err == nil && m.From != r.who.ID && m.To != r.who.ID {
		return nil, refuseField(NotFound, "message")
	}
	return m, err
}

// AccountData returns an item that the actor's client has stored; nil if there is none.
func (r Reader) AccountData(namespace, item string) []byte {
	return loadOr(r.src, &AccountData{Account: r.who.ID, Namespace: namespace, Item: item}).Data
}

// AccountItems lists the items of a namespace, sorted.
func (r Reader) AccountItems(namespace string) []*AccountData {
	return scan[AccountData](r.src, Range{Prefix: string(key("").word(r.who.ID).word(namespace))})
}

// ReadPosition returns the highest seq that any client of an account has acknowledged.
func (r Reader) ReadPosition(account string) uint64 {
	if !r.requireAccount(account) {
		return 0
	}
	return loadOr(r.src, &position{Account: account}).Seq
}

// Handled returns the highest stanza count that the log has for a stream management ID (XEP-0198),
// and the stream's account.
func (r Reader) Handled(smID string) (uint32, string, error) {
	if err := r.authorize(NodeOperations, AccessObject{}); err != nil || smID == "" || strings.ContainsRune(smID, 0) {
		return 0, "", err
	}

	session := load[Session](r.src, key("").word(smID))
	if session == nil {
		return 0, "", nil
	}

	last := scanFirst[keyRecord](r.src, Range{Prefix: string(key("").word(KeyStanza).word(smID)), Desc: true})
	if last == nil {
		return 0, session.Account, nil
	}

	var n uint32
	for _, c := range last.Key.ID {
		n = n*10 + uint32(c-'0')
	}
	return n, session.Account, nil
}

// Nodes lists the desk's nodes, except removed ones.
func (r Reader) Nodes() []*Node {
	return slices.DeleteFunc(scanAuthorized[Node](r, ReadDirectory, Range{}), func(n *Node) bool { return n.Gone })
}

// RemovedNodes lists the nodes that were removed from the desk. Nodes only.
func (r Reader) RemovedNodes() []*Node {
	return slices.DeleteFunc(scanAuthorized[Node](r, NodeOperations, Range{}), func(n *Node) bool { return !n.Gone })
}

// CA returns the cluster CA's PEM certificate and sealed key, or NotFound. Nodes only.
func (r Reader) CA() (cert, sealed []byte, err error) {
	a, err := readOneAuthorized[ca](r, NodeOperations, "desk", "authority")
	if err != nil {
		return nil, nil, err
	}
	return a.Cert, a.Key, nil
}

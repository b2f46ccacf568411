// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// Department is a part of the library that answers chats and tickets.
type Department struct {
	ID         string   // slug
	Name       string   // as staff call it
	AnsweredBy []string // departments whose staff answer here too
	Tags       []string // allowed tags; none = any
	Untagged   bool     // chats can be closed without a tag
	TimeZone   string   // IANA name; rota uses it
	Hours      []Opening
	Default    bool           // see settleDefault
	Backups    []string       // who is rung if its own staff don't claim a chat: accounts, and departments as "#id"
	Fields     []ClosingField // what staff fill in when they close a chat
	Retention  uint64         // days after a chat's end until names and addresses are masked; 0 = 90
	NoStore    bool           // lines live until 30 minutes after the chat's end, and are never indexed
	Deadline   uint64         // seconds after which an unclaimed chat rings everywhere and raises the alarm; 0 = the desk's clock

	// What patrons read above the form in which they ask.
	Notice       string `since:"4"` // while somebody can answer
	ClosedNotice string `since:"4"` // while nobody can

	// How tickets are answered, see SetTicketPolicy.
	AnswerWithin uint64 `since:"4"` // opening hours within which a patron should have an answer; 0 = one working day
	NoQuote      bool   `since:"4"` // answers by mail don't quote the question

	PublicName string `since:"5"` // see PatronName
}

// PatronName returns what patrons know the department by: its public name, or else the one that staff use.
func (d *Department) PatronName() string { return cmp.Or(d.PublicName, d.Name) }

// The bounds of a department's deadline, in seconds.
const (
	minDeadline = 10
	maxDeadline = 3600
)

// Opening is a weekly span of opening hours in the department's time zone.
type Opening struct {
	Weekday uint8  // 0 = Sunday
	From    uint16 // minutes after midnight
	To      uint16 // minutes after midnight, up to 1,440
}

// Limits on records of which all are read at once.
const (
	MaxDepartments = 200
	MaxDevices     = 50  // of an account
	maxBrowsers    = 200 // sign-ins of an account
)

func (d *Department) table() Table { return "department" }
func (d *Department) key() key     { return departmentKey(d.ID) }
func departmentKey(id string) key  { return key("").word(id) }

// AnsweringDepartments returns the departments whose staff answer this one's chats, itself first.
func (d *Department) AnsweringDepartments() []string {
	return append([]string{d.ID}, d.AnsweredBy...)
}

// answering is AnsweringDepartments for an id; nil if there is no such department.
func (s *state) answering(id string) []string {
	if d := get[Department](s, departmentKey(id)); d != nil {
		return d.AnsweringDepartments()
	}
	return nil
}

// SetDepartment creates or changes a department.
type SetDepartment struct{ Department Department }

func (x *SetDepartment) apply(s *state) (Reply, error) {
	d := x.Department
	if err := s.authorizeDepartment(&d); err != nil {
		return Reply{}, err
	}
	switch {
	case !name(d.ID):
		return Reply{}, refuseField(Invalid, "id")
	case !plain(d.Name, 200):
		return Reply{}, refuseField(Invalid, "name")
	case d.PublicName != "" && !plain(d.PublicName, 200):
		return Reply{}, refuseField(Invalid, "public_name")
	case slices.ContainsFunc(d.Tags, func(t string) bool { return !plain(t, 64) }):
		return Reply{}, refuseField(Invalid, "tags")
	case !slices.IsSortedFunc(d.Hours, func(a, b Opening) int { return int(a.Weekday) - int(b.Weekday) }),
		slices.ContainsFunc(d.Hours, func(o Opening) bool { return o.Weekday > 6 || o.From >= o.To || o.To > 1440 }):
		return Reply{}, refuseField(Invalid, "hours")
	}
	for _, id := range d.AnsweredBy {
		if id == d.ID || get[Department](s, departmentKey(id)) == nil {
			return Reply{}, refuseField(NotFound, "answered_by")
		}
	}
	for _, b := range d.Backups {
		id, department := strings.CutPrefix(b, "#")
		if department && get[Department](s, departmentKey(id)) == nil || !department && get[Staff](s, staffKey(b)) == nil {
			return Reply{}, refuseField(NotFound, "backups")
		}
	}
	if err := checkFields(d.Fields); err != nil {
		return Reply{}, err
	}
	switch {
	case d.Retention > MaxRetentionDays:
		return Reply{}, refuseField(Invalid, "retention")
	case d.Deadline != 0 && (d.Deadline < minDeadline || d.Deadline > maxDeadline):
		return Reply{}, refuseField(Invalid, "deadline")
	case d.AnswerWithin > MaxAnswerWithin:
		return Reply{}, refuseField(Invalid, "answer_within")
	case !validNotice(d.Notice):
		return Reply{}, refuseField(Invalid, "notice")
	case !validNotice(d.ClosedNotice):
		return Reply{}, refuseField(Invalid, "closed_notice")
	case s.meta.Level >= level3 && isOneTooMany(s, &d, "", MaxDepartments):
		return Reply{}, refuseField(Busy, "department")
	}
	if s.meta.Level >= level4 {
		if err := s.checkBorder(&d, nil); err != nil {
			return Reply{}, err
		}
		s.settleDefault(&d)
	}
	s.auditDepartment(&d)
	put(s, &d)
	return s.emitDepartment(&d), nil
}

// auditDepartment records a change of how long a department keeps names and transcripts, with the days, and of who answers its chats.
// The rest is no secret: its pages show it.
func (s *state) auditDepartment(d *Department) {
	was := get[Department](s, d.key())
	if s.meta.Level < level4 {
		return
	}
	if was == nil || !slices.Equal(d.AnsweredBy, was.AnsweredBy) || !slices.Equal(d.Backups, was.Backups) {
		s.auditChange("department " + d.ID)
	}
	if was != nil && (d.RetentionPeriod() != was.RetentionPeriod() || d.NoStore != was.NoStore) {
		days := uint64(d.RetentionPeriod() / (24 * time.Hour))
		if d.NoStore {
			days = 0
		}
		s.audit(AuditEntry{By: s.staffActor(), What: AuditChanged, Of: "term of " + d.ID, Count: days})
	}
}

// authorizeDepartment returns a refusal if the actor may not change a department to d. Its leads decide how it works; which departments there
// are, who else answers, and how long names and transcripts are kept is up to administrators.
func (s *state) authorizeDepartment(d *Department) error {
	was := get[Department](s, d.key())
	if s.meta.Level < level4 || was == nil || d.Default != was.Default || d.Retention != was.Retention || d.NoStore != was.NoStore ||
		!slices.Equal(d.AnsweredBy, was.AnsweredBy) || !slices.Equal(d.Backups, was.Backups) {
		return s.authorize(ManageDesk, Object{})
	}
	return s.authorize(RunDepartment, Object{Departments: []string{d.ID}})
}

// MaxNotice is the longest notice of a department, in characters.
const MaxNotice = 1000

func validNotice(text string) bool {
	return text == cleanText(text) && utf8.RuneCountInString(text) <= MaxNotice
}

// DepartmentState says whether patrons can reach staff in a department.
type DepartmentState string

// The states of a department.
const (
	StateOnline DepartmentState = "online" // somebody is available
	StateAway   DepartmentState = "away"   // staff are connected, all away or busy
	StateClosed DepartmentState = "closed" // outside hours, or nobody is connected
)

// crew lists the staff who answer a department's chats at some moment.
type crew struct {
	available []string // accounts, sorted: connected, on shift, not away, not !off
	free      []string // those of them who are below their limit of chats
	onShift   []string // connected, on shift, not !off
	connected []string
	known     bool // the department has a calendar
	open      bool
	backups   DepartmentState // of a library's department: that of its backups, which keep it open; "" = it has none
}

func (w crew) state() DepartmentState {
	return BestState(StateOf(w.open, len(w.connected), len(w.available)), w.backups)
}

// BestState returns the state of a department that two crews answer, from those that it has with each. "" stands for no crew.
func BestState(a, b DepartmentState) DepartmentState {
	for _, s := range []DepartmentState{StateOnline, StateAway} {
		if a == s || b == s {
			return s
		}
	}
	return StateClosed
}

// StateOf returns the state of a department, from whether it is within its opening hours and how many of its staff are connected
// and available.
func StateOf(open bool, connected, available int) DepartmentState {
	switch {
	case !open || connected == 0:
		return StateClosed
	case available == 0:
		return StateAway
	}
	return StateOnline
}

// departmentStaffAt returns who answers a department's chats at now.
func departmentStaffAt(src Source, d *Department, clocks *clockTable, now Time) crew {
	w := ownStaffAt(src, d, clocks, now)
	if !w.known {
		return w
	}
	for _, other := range partnersOf(src, d) {
		theirs := ownStaffAt(src, other, clocks, now)
		if w.backups = BestState(w.backups, theirs.state()); w.backups == StateOnline {
			break
		}
	}
	return w
}

// ownStaffAt is departmentStaffAt without the department's backups.
func ownStaffAt(src Source, d *Department, clocks *clockTable, now Time) crew {
	own := load[Calendar](src, departmentKey(d.ID))
	if own == nil {
		return crew{}
	}
	w := crew{known: true, open: own.OpenAt(now)}
	for _, id := range d.AnsweringDepartments() {
		calendar := load[Calendar](src, departmentKey(id))
		for _, m := range membersOf(src, id) {
			w.take(src, m, calendar, clocks, now)
		}
	}
	for _, list := range []*[]string{&w.available, &w.free, &w.onShift, &w.connected} {
		*list = unique(*list)
	}
	return w
}

// take adds a member of staff of a department with this calendar.
func (w *crew) take(src Source, m *Staff, calendar *Calendar, clocks *clockTable, now Time) {
	if !m.worksAs(RoleTrainee) {
		return
	}
	reach := availabilityOf(src, m.Account, clocks, now)
	if reach == Unavailable {
		return
	}
	w.connected = append(w.connected, m.Account)
	if !loadDuty(src, m.Account).on(calendar, now) {
		return
	}
	w.onShift = append(w.onShift, m.Account)
	if reach != Available || isBusy(src, m.Account) {
		return
	}
	w.available = append(w.available, m.Account)
	if !isFull(src, m) {
		w.free = append(w.free, m.Account)
	}
}

// isFull reports whether somebody has reached their limit of chats. Chats with silent patrons don't count.
func isFull(src Source, p *Staff) bool {
	if p.Limit == 0 {
		return false
	}
	n := uint64(0)
	for _, chat := range chatsOf(src, p.Account) {
		if chat.Owner == p.Account && chat.Silent == notSilent && !chat.Practice() {
			n++
		}
	}
	return n >= p.Limit
}

// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// Department is a part of the library that answers chats and tickets.
type Department struct {
	ID          string   `departure:"own"` // slug
	Name        string   // shown to staff
	AnsweredBy  []string `departure:"skip"` // departments whose staff answer here too
	Tags        []string // allowed tags; none = any
	TagOptional bool     `json:"Untagged"` // chats can be closed without a tag
	TimeZone    string   // IANA name, for opening hours and the rota
	Hours       []OpeningSpan
	Default     bool          // see ensureOneDefault
	Fallbacks   []string      `departure:"skip" json:"Backups"` // fallback for unclaimed chats: accounts, and departments as "#id"
	Fields      []CustomField // custom fields that staff fill in
	Retention   uint64        // days after a chat's end until names and addresses are masked; 0 = 90
	NoStore     bool          // lines live until 30 minutes after the chat's end, and are never indexed
	Deadline    uint64        // seconds; overrides TimeoutClaimDeadline unless 0

	// Notices shown to patrons above the question form.
	Greeting       string `since:"4" json:"Notice"`       // shown while chat is open
	OfflineMessage string `since:"4" json:"ClosedNotice"` // while the department is closed

	// Ticket settings; see SetTicketPolicy.
	ResponseTargetHours uint64 `since:"4" json:"AnswerWithin"` // response target in opening hours; 0 = one working day
	NoQuote             bool   `since:"4"`                     // email replies don't quote the question

	PublicName string `since:"5"` // see PatronName

	// Tags and topics that leads have classified; see TopicClass.
	ReferenceTopics   []string `since:"7"`
	DirectionalTopics []string `since:"7"`

	FormerTags []FormerTag `since:"16"` // SetDepartment ignores it; see RenameTag

	Questions     []CustomField `since:"6"` // pre-chat questions
	RetiredFields []CustomField `since:"6"` // removed fields and questions, kept to resolve stored values
	Locations     []string      `since:"6"` // service points at which questions are recorded

	Archived bool `since:"6"` // changed only by ArchiveDepartment

	// Automatic closing of answered tickets; see SetCloseAfter and HasClosePolicy.
	CloseAfter      uint64 `since:"7"` // days; 0 = off
	NeverClose      bool   `since:"7"` // an admin has turned it off
	CloseAfterSince Time   `since:"7"` // when CloseAfter last changed; set by SetDepartment

	// Settings of the ticket queue and the hosted form.
	TicketsOnly   bool   `since:"7"` // it has no chat; Hours count only towards the response target
	TeamEmail     string `since:"7"` // gets the numbers of unassigned tickets
	EmailOptional bool   `since:"7"` // AskQuestion needs no email address
	FormTitle     string `since:"7"` // "" = a translated default
	FormPrompt    string `since:"7"` // label of the message; "" = a translated default

	NoForm          bool `since:"8"` // the hosted form is neither shown nor accepted
	NoUnverifiedAck bool `since:"8"` // only verified addresses get an acknowledgement

	OutageNotice string `since:"8"` // shown in every state, before Greeting or OfflineMessage

	// An outside service that patrons are offered when no one here can chat. Both are set, or neither.
	PartnerLabel string `since:"8"`
	PartnerURL   string `since:"8"`

	RecordsText bool `since:"9"` // its recorded questions may have a QuestionText

	OutageUntil   Time `since:"15" rewind:"keep"` // when OutageNotice is removed; 0 = never
	ShowsDayNames bool `since:"15"`               // patrons see the names of its holidays and special days

	// The library's own words for patrons, as plain text without placeholders.
	UnansweredText string `since:"15"` // in a chat that no one has answered in time
	AfterChatText  string `since:"15"` // whenever a rating is offered
	FormIntro      string `since:"15"` // under the question form's heading
	ReceiptText    string `since:"15"` // on receipts and in acknowledgements
	EmailFooter    string `since:"15"` // in answers and acknowledgements

	Periods []Period `since:"16"` // see PeriodOn

	// The lead's notice for the department's members. Patrons never get it.
	StaffNotice      string `since:"16" text:"words"`
	StaffNoticeUntil Time   `since:"16" rewind:"keep"` // when StaffNotice is deleted

	EmailRules []EmailRule `since:"18"` // in the order in which they are tried
}

// PatronName returns the name shown to patrons: PublicName, or Name if that is empty.
func (d *Department) PatronName() string { return cmp.Or(d.PublicName, d.Name) }

// The bounds of a department's deadline, in seconds.
const (
	minDeadline = 10
	maxDeadline = 3600
)

// OpeningSpan is a weekly span of opening hours in the department's time zone.
type OpeningSpan struct {
	Weekday uint8  // 0 = Sunday
	From    uint16 // minutes after midnight
	To      uint16 // minutes after midnight, up to 1,440
}

// validWeek reports whether hours are sorted by weekday, and each span lies within its day.
func validWeek(hours []OpeningSpan) bool {
	return slices.IsSortedFunc(hours, func(a, b OpeningSpan) int { return int(a.Weekday) - int(b.Weekday) }) &&
		!slices.ContainsFunc(hours, func(o OpeningSpan) bool { return o.Weekday > 6 || o.From >= o.To || o.To > 1440 })
}

// Limits on records that are always loaded together.
const (
	MaxDepartments = 200
	MaxDevices     = 50  // per account
	maxWebSessions = 200 // web sessions per account
)

func (d *Department) table() Table { return "department" }
func (d *Department) key() key     { return departmentKey(d.ID) }
func departmentKey(id string) key  { return key("").word(id) }

// AnsweringDepartments returns the departments whose staff answer this one's chats, itself first.
func (d *Department) AnsweringDepartments() []string {
	return append([]string{d.ID}, d.AnsweredBy...)
}

// answeringDepartments is AnsweringDepartments for an id; nil if there is no such department.
func (s *state) answeringDepartments(id string) []string {
	if d := get[Department](s, departmentKey(id)); d != nil {
		return d.AnsweringDepartments()
	}
	return nil
}

// SetDepartment creates or changes a department.
type SetDepartment struct{ Department Department }

func (x *SetDepartment) apply(s *state) (Result, error) {
	d := x.Department
	s.completeClosePolicy(&d)
	if err := s.authorizeDepartment(&d); err != nil {
		return Result{}, err
	}

	s.keepFormerTags(&d)
	s.keepAskPlaces(&d)
	d.Archived = isArchived(s.tx, d.ID)
	switch {
	case d.Archived && d.Default:
		return Result{}, refuseField(Invalid, FieldArchived)
	case !validName(d.ID):
		return Result{}, refuseField(Invalid, FieldID)
	case !isPlainText(d.Name, 200):
		return Result{}, refuseField(Invalid, FieldName)
	case d.PublicName != "" && !isPlainText(d.PublicName, 200):
		return Result{}, refuseField(Invalid, FieldPublicName)
	case slices.ContainsFunc(d.Tags, func(t string) bool { return !isPlainText(t, 64) }):
		return Result{}, refuseField(Invalid, FieldTags)
	case !validWeek(d.Hours):
		return Result{}, refuseField(Invalid, FieldHours)
	}

	for _, id := range d.AnsweredBy {
		if id == d.ID || get[Department](s, departmentKey(id)) == nil {
			return Result{}, refuseField(NotFound, FieldAnsweredBy)
		}
	}

	for _, b := range d.Fallbacks {
		id, isDepartment := strings.CutPrefix(b, "#")
		if isDepartment && get[Department](s, departmentKey(id)) == nil {
			return Result{}, refuseField(NotFound, FieldFallbacks)
		}
		if !isDepartment && get[Staff](s, staffKey(b)) == nil {
			return Result{}, refuseField(NotFound, FieldFallbacks)
		}
	}

	if err := firstError(s.checkFields(&d), s.checkQueueSettings(&d), s.checkEmailRules(&d), d.checkPartnerService()); err != nil {
		return Result{}, err
	}

	switch {
	case len(d.Locations) > maxLocations || slices.ContainsFunc(d.Locations, invalidLabel):
		return Result{}, refuseField(Invalid, "locations")
	case !d.validTopicClasses():
		return Result{}, refuseField(Invalid, "topics")
	case d.Retention > MaxRetentionDays:
		return Result{}, refuseField(Invalid, FieldRetention)
	case d.CloseAfter > MaxCloseAfter:
		return Result{}, refuseField(Invalid, FieldCloseAfter)
	case d.Deadline != 0 && (d.Deadline < minDeadline || d.Deadline > maxDeadline):
		return Result{}, refuseField(Invalid, "deadline")
	case d.ResponseTargetHours > MaxResponseTargetHours:
		return Result{}, refuseField(Invalid, "answer_within")
	}

	if err := firstError(d.checkTexts(), s.settleOutageEnd(&d), d.checkPeriods(), s.settleStaffNotice(&d)); err != nil {
		return Result{}, err
	}
	if exceedsLimit(s, &d, "", MaxDepartments) {
		return Result{}, refuseField(Busy, FieldDepartment)
	}

	if err := s.checkTenantScope(&d, nil); err != nil {
		return Result{}, err
	}
	s.ensureOneDefault(&d)

	s.auditDepartment(&d)
	put(s, &d)
	s.scheduleOutageEnd(d.ID, d.OutageUntil)
	s.scheduleStaffNoticeEnd(d.ID, d.StaffNoticeUntil)
	return s.emitDepartment(&d), nil
}

// auditDepartment audits changes to a department's retention period and to who answers its chats.
// Its other settings are visible on its pages and are not audited.
func (s *state) auditDepartment(d *Department) {
	was := get[Department](s, d.key())
	if was == nil || !slices.Equal(d.AnsweredBy, was.AnsweredBy) || !slices.Equal(d.Fallbacks, was.Fallbacks) ||
		d.CloseAfter != was.CloseAfter || d.NeverClose != was.NeverClose {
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

// authorizeDepartment checks that the actor may save d. Leads can change their department's
// everyday settings. Only admins can create a department or change the default, retention or who
// else answers.
func (s *state) authorizeDepartment(d *Department) error {
	was := get[Department](s, d.key())
	adminOnly := was == nil ||
		d.Default != was.Default ||
		d.Retention != was.Retention ||
		d.NoStore != was.NoStore ||
		d.CloseAfter != was.CloseAfter ||
		d.NeverClose != was.NeverClose ||
		!slices.Equal(d.AnsweredBy, was.AnsweredBy) ||
		!slices.Equal(d.Fallbacks, was.Fallbacks)
	if adminOnly {
		return s.authorize(ManageDesk, AccessObject{})
	}
	return s.authorize(ManageDepartment, AccessObject{Departments: []string{d.ID}})
}

// DepartmentState is a department's availability to patrons.
type DepartmentState string

// The states of a department.
const (
	StateOnline DepartmentState = "online" // at least one operator is available
	StateAway   DepartmentState = "away"   // staff are connected, all away or busy
	StateClosed DepartmentState = "closed" // outside opening hours, or no staff are connected

	// StateTickets is displayed instead of StateClosed for a tickets-only department.
	StateTickets DepartmentState = "tickets"
)

// staffing is a snapshot of the staff who answer a department's chats.
type staffing struct {
	available    []string // accounts, sorted: connected, on shift, not away, not !off
	free         []string // available and below their chat limit
	onShift      []string // connected, on shift, not !off
	connected    []string
	unresponsive []string // connected, but in none of the lists above

	hasCalendar bool // the department has a calendar
	open        bool
	fallbacks   DepartmentState // best state among the partner departments; "" = none
}

func (st staffing) state() DepartmentState {
	return BestState(StateOf(st.open, len(st.connected), len(st.available)), st.fallbacks)
}

// BestState returns the more available of two states. An empty state counts as closed.
func BestState(a, b DepartmentState) DepartmentState {
	for _, s := range []DepartmentState{StateOnline, StateAway} {
		if a == s || b == s {
			return s
		}
	}
	return StateClosed
}

// StateOf returns the state of a department, from whether it is within its opening hours and how
// many of its staff are connected and available.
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
func departmentStaffAt(src ReadTx, d *Department, clocks *timeoutTable, now Time) staffing {
	staff := ownStaffAt(src, d, clocks, now)
	if !staff.hasCalendar {
		return staff
	}

	for _, other := range partnersOf(src, d) {
		partner := ownStaffAt(src, other, clocks, now)
		staff.fallbacks = BestState(staff.fallbacks, partner.state())
		if staff.fallbacks == StateOnline {
			break
		}
	}
	return staff
}

// ownStaffAt is departmentStaffAt without the department's fallbacks.
func ownStaffAt(src ReadTx, d *Department, clocks *timeoutTable, now Time) staffing {
	own := load[Calendar](src, departmentKey(d.ID))
	if own == nil || d.Archived || d.TicketsOnly {
		return staffing{}
	}

	staff := staffing{hasCalendar: true, open: own.OpenAt(now)}
	for _, id := range d.AnsweringDepartments() {
		calendar := load[Calendar](src, departmentKey(id))
		for _, m := range membersOf(src, id) {
			staff.add(src, m, calendar, clocks, now)
		}
	}

	for _, list := range []*[]string{&staff.available, &staff.free, &staff.onShift, &staff.connected} {
		*list = unique(*list)
	}
	return staff
}

// add adds a staff member to the lists that they qualify for, given their department's calendar.
func (st *staffing) add(src ReadTx, m *Staff, calendar *Calendar, clocks *timeoutTable, now Time) {
	if !m.worksAs(RoleTrainee) {
		return
	}

	duty := loadDuty(src, m.Account)
	sessions := sessionsOf(src, m.Account)
	availability := duty.availability(src, sessions, clocks, now)
	if availability == Unavailable {
		return
	}
	if duty.Unresponsive != 0 {
		st.unresponsive = append(st.unresponsive, m.Account)
		return
	}

	onlyAsleep := !slices.ContainsFunc(sessions, (*Session).receivesRings)
	if onlyAsleep && !duty.allowsStandby(calendar, now) { // the shift is in another department
		return
	}

	st.connected = append(st.connected, m.Account)
	if !duty.on(calendar, now) {
		return
	}

	st.onShift = append(st.onShift, m.Account)
	if availability != Available || isBusy(src, m.Account) {
		return
	}

	st.available = append(st.available, m.Account)
	if !atChatLimit(src, m) {
		st.free = append(st.free, m.Account)
	}
}

// atChatLimit reports whether p has reached their chat limit. Practice chats and chats with silent
// patrons don't count.
func atChatLimit(src ReadTx, p *Staff) bool {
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

// The default department is used for patrons who choose none, and for staff added without one.

// ensureOneDefault makes sure that there is one default department when d is created or changed: a
// department that is the only one is always the default, and a new default replaces the previous
// one.
func (s *state) ensureOneDefault(d *Department) {
	alone := true
	for _, other := range find[Department](s, Range{}) {
		if other.ID == d.ID {
			continue
		}

		alone = false
		if d.Default && other.Default {
			other.Default = false
			put(s, other)
			s.emitDepartment(other)
		}
	}

	d.Default = d.Default || alone
}

func (s *state) emitDepartment(d *Department) Result {
	return s.emit(Event{
		Kind:       DepartmentChanged,
		Department: d.ID,
		Audience:   Audience{Departments: d.AnsweringDepartments()},
	})
}

// defaultDepartment returns a list with the default department, empty if there is none.
func (s *state) defaultDepartment() []string {
	for _, d := range find[Department](s, Range{}) {
		if d.Default {
			return []string{d.ID}
		}
	}
	return nil
}

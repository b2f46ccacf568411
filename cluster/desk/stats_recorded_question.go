// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"iter"
	"slices"
	"strconv"
	"time"
)

// Channel is how a question reached the library.
type Channel string

// The channels.
const (
	ChannelDesk  Channel = "desk"
	ChannelPhone Channel = "phone"
	ChannelVideo Channel = "video"
	ChannelChat  Channel = "chat"
	ChannelEmail Channel = "email"
	ChannelSMS   Channel = "sms"
	ChannelOther Channel = "other"
)

var channelLabels = map[Channel]string{
	ChannelDesk:  "Desk",
	ChannelPhone: "Phone",
	ChannelVideo: "Video call",
	ChannelChat:  "Chat",
	ChannelEmail: "Email",
	ChannelSMS:   "SMS",
	ChannelOther: "Other",
}

// Label returns the channel's display name, or "" if the channel is unknown.
func (c Channel) Label() string { return channelLabels[c] }

// TimeSpent is roughly how long a question took. The zero value means unknown.
type TimeSpent uint8

// The values of TimeSpent.
const (
	TimeSpentShort TimeSpent = iota + 1
	TimeSpentMedium
	TimeSpentLong
)

// TimeSpentOf returns the range that contains d.
func TimeSpentOf(d time.Duration) TimeSpent {
	switch {
	case d < 5*time.Minute:
		return TimeSpentShort
	case d <= 15*time.Minute:
		return TimeSpentMedium
	}
	return TimeSpentLong
}

// Label returns the range in words, or "" if it is unknown.
func (t TimeSpent) Label() string {
	switch t {
	case TimeSpentShort:
		return "Under 5 min"
	case TimeSpentMedium:
		return "5–15 min"
	case TimeSpentLong:
		return "Over 15 min"
	}
	return ""
}

// Limits on recorded questions.
const (
	maxLocations  = 50 // per department
	maxBackdating = 2 * 366 * 24 * time.Hour
)

// RecordedQuestion counts a question that staff answered outside refdesk, such as at a service desk
// or by phone. It holds no patron data and no free text, and is kept indefinitely. See QuestionText.
type RecordedQuestion struct {
	ID           string
	Department   string `departure:"history"`
	At           Time   // when it was asked
	Channel      Channel
	Tag          string       `text:"words"` // its topic; "" = none
	Location     string       `text:"words"` // "" = none
	Fields       []FieldValue // multiple-choice fields only
	Spent        TimeSpent
	Consultation bool   // an appointment, as opposed to a reference transaction
	By           string `departure:"history"` // account; "" = unknown
	Recorded     Time
	Ticket       uint64 // the ticket that follows it up, if any
	Import       string // the import that added it, if any

	// Cells identifies the imported row: a 16-bit hash of each heading, followed by one of its cell.
	// The hashes are too short to reveal a cell's text.
	Cells []uint32 `since:"7"`

	// An imported question that is Linked or has a Join only describes a chat or ticket. It is neither
	// listed nor counted itself; see import_join.go.
	Refs   []SourceRef  `since:"7"`
	Linked bool         `since:"7"` // its row names a chat or ticket, which may be imported later
	Join   QuestionJoin `since:"7"`
}

// byImport is an index of import ID and question ID.
const byImport Index = "import"

func (q *RecordedQuestion) table() Table { return "recorded-question" }
func (q *RecordedQuestion) key() key     { return recordedKey(q.ID) }
func recordedKey(id string) key          { return key("").word(id) }

func (q *RecordedQuestion) entries() []IndexEntry {
	out := sourceEntries(q.Refs, q.At)
	if q.Join.Number != 0 {
		out = append(out, IndexEntry{byChat, string(chatKey(q.Join.Number))})
	} else if !q.Linked {
		out = append(out, IndexEntry{byDepartment, string(departmentKey(q.Department).num(uint64(q.At)).word(q.ID))})
	}

	if q.Import != "" {
		return append(out, IndexEntry{byImport, string(importKey(q.Import).word(q.ID))})
	}

	// The ID is a seq in decimal, so its length and digits give the order of recording.
	return append(out, IndexEntry{byAccount, string(staffKey(q.By).num(uint64(len(q.ID))).word(q.ID))})
}

// Topics returns the topics of recorded questions: the department's tags, or a default list if it
// allows any tag.
func (d *Department) Topics() []string {
	if len(d.Tags) > 0 {
		return d.Tags
	}
	return d.CurrentTags([]string{"directions", "borrowing", "finding items", "technology", "research"})
}

// QuestionDetails holds the optional details of a recorded question.
type QuestionDetails struct {
	Fields       []FieldValue // changes to multiple-choice staff fields; an empty value removes one
	Spent        TimeSpent
	Consultation bool
}

func (s *state) setDetails(d *Department, q *RecordedQuestion, details QuestionDetails) error {
	if details.Spent > TimeSpentLong {
		return refuseField(Invalid, "spent")
	}
	if refusal := s.setValues(d, &q.Fields, details.Fields); refusal != nil {
		return refusal
	}

	q.Spent = details.Spent
	q.Consultation = details.Consultation
	return checkNoFreeText(d, details.Fields)
}

// RecordQuestion adds a RecordedQuestion. The result's Value is its ID.
type RecordQuestion struct {
	Department string
	At         Time // up to two years ago; 0 = now
	Channel    Channel
	Tag        string // one of Department.Topics, or ""
	Location   string // one of Department.Locations, or ""
	QuestionDetails

	Text string `since:"9"` // see QuestionText
}

func (x *RecordQuestion) apply(s *state) (Result, error) {
	d := get[Department](s, departmentKey(x.Department))
	if d == nil {
		return Result{}, refuseField(NotFound, FieldDepartment)
	}
	if err := s.authorize(RecordQuestions, d.recordingObject("")); err != nil {
		return Result{}, err
	}

	at := cmp.Or(x.At, s.now)
	tag := d.CurrentTag(x.Tag)
	switch {
	case at > s.now.Add(time.Minute) || at < s.now.Add(-maxBackdating): // allow for clock skew
		return Result{}, refuseField(Invalid, FieldAsked)
	case d.Archived:
		return Result{}, refuseField(Invalid, FieldArchived)
	case x.Channel.Label() == "":
		return Result{}, refuseField(Invalid, "channel")
	case tag != "" && !slices.Contains(d.Topics(), tag):
		return Result{}, refuseField(Invalid, FieldTag)
	case x.Location != "" && !slices.Contains(d.Locations, x.Location):
		return Result{}, refuseField(Invalid, FieldLocation)
	}

	q := &RecordedQuestion{
		Department: d.ID,
		At:         at,
		Channel:    x.Channel,
		Tag:        tag,
		Location:   x.Location,
		By:         s.staffActor(),
		Recorded:   s.now,
	}
	if err := s.setDetails(d, q, x.QuestionDetails); err != nil {
		return Result{}, err
	}

	result := s.emitQuestions(d.ID)
	q.ID = strconv.FormatUint(result.Seq, 10)
	put(s, q)
	if err := s.setQuestionText(d, q, x.Text); err != nil {
		return Result{}, err
	}

	result.Value = q.ID
	return result, nil
}

func (s *state) emitQuestions(department string) Result {
	return s.emit(Event{Kind: QuestionsChanged, Department: department})
}

// recordingObject returns the authorization object for a question that author recorded in d.
func (d *Department) recordingObject(author string) AccessObject {
	return AccessObject{Departments: d.AnsweringDepartments(), Owner: author}
}

// recordedQuestion loads a question and its department, and authorizes an action on it. The
// questions of other departments are NotFound.
func recordedQuestion(src ReadTx, who AccessSubject, action Action, id string) (*RecordedQuestion, *Department, error) {
	q := load[RecordedQuestion](src, recordedKey(id))
	if q == nil {
		return nil, nil, refuseField(NotFound, FieldRecorded)
	}

	d := loadOr(src, &Department{ID: q.Department})
	switch o := d.recordingObject(q.By); {
	case !Can(who, RecordQuestions, o):
		return nil, nil, refuseField(NotFound, FieldRecorded)
	case !Can(who, action, o):
		return nil, nil, refuse(NotAllowed)
	}
	return q, d, nil
}

// SetQuestionDetails changes the details of a recorded question.
type SetQuestionDetails struct {
	ID string
	QuestionDetails

	SetText bool   `since:"9"` // replace the QuestionText
	Text    string `since:"9"` // "" removes it
}

func (x *SetQuestionDetails) apply(s *state) (Result, error) {
	q, d, err := recordedQuestion(s.tx, s.actor(), ChangeQuestion, x.ID)
	if err != nil {
		return Result{}, err
	}
	if err := s.setDetails(d, q, x.QuestionDetails); err != nil {
		return Result{}, err
	}
	if x.SetText {
		if err := s.setQuestionText(d, q, x.Text); err != nil {
			return Result{}, err
		}
	}

	put(s, q)
	s.mirrorToTicket(d, q.Ticket, x.Fields)
	return s.emitQuestions(d.ID), nil
}

// DeleteQuestion deletes a recorded question. Its ticket, if any, then counts as a question itself.
type DeleteQuestion struct{ ID string }

func (x *DeleteQuestion) apply(s *state) (Result, error) {
	q, _, err := recordedQuestion(s.tx, s.actor(), ChangeQuestion, x.ID)
	if err != nil {
		return Result{}, err
	}

	s.removeQuestion(q)
	return s.emitQuestions(q.Department), nil
}

func (s *state) removeQuestion(q *RecordedQuestion) {
	remove(s, q)
	s.removeQuestionText(q)
	s.unjoinQuestion(q)
	if t := s.loadTicket(q.Ticket); t != nil {
		t.Question = ""
		put(s, t)
	}
}

// linkQuestion makes a new ticket the follow-up of a recorded question. If the question is gone or
// already has a ticket, the new ticket stands alone.
func (s *state) linkQuestion(t *Ticket, id string) {
	if id == "" {
		return
	}

	q, _, err := recordedQuestion(s.tx, s.actor(), ChangeQuestion, id)
	if err != nil || q.Ticket != 0 {
		return
	}

	q.Ticket = t.Number
	put(s, q)
	s.removeQuestionText(q) // a copy would escape the ticket's redaction and erasure

	t.Question = q.ID
	t.Fields = s.choiceValues(t.Department, q.Fields)
	if q.Tag != "" && q.Department == t.Department {
		t.Tags = []string{q.Tag}
	}
	put(s, t)
}

// questionsIn yields a department's recorded questions that were asked in [from, to), oldest first.
func questionsIn(src ReadTx, department string, from, to Time) iter.Seq[*RecordedQuestion] {
	prefix := departmentKey(department)
	in := Range{Index: byDepartment, Prefix: string(prefix), After: string(prefix.num(uint64(max(from, 0))))}

	return func(yield func(*RecordedQuestion) bool) {
		for q := range each[RecordedQuestion](src, in) {
			if q.At >= to || !yield(q) {
				return
			}
		}
	}
}

// RecordedQuestions yields a department's recorded questions that were asked in [from, to), oldest
// first. It fails the View unless the actor may record questions there.
func (r Reader) RecordedQuestions(department string, from, to Time) iter.Seq[*RecordedQuestion] {
	d := loadOr(r.src, &Department{ID: department})
	if !r.recordRefusal(r.authorize(RecordQuestions, d.recordingObject(""))) {
		return func(func(*RecordedQuestion) bool) {}
	}
	return questionsIn(r.src, department, from, to)
}

// RecordedQuestion returns a recorded question that the actor may change.
func (r Reader) RecordedQuestion(id string) (*RecordedQuestion, error) {
	q, _, err := recordedQuestion(r.src, *r.who, ChangeQuestion, id)
	return q, err
}

// LastRecordedQuestion returns the question that the actor recorded most recently, or nil.
func (r Reader) LastRecordedQuestion() *RecordedQuestion {
	if r.who.Kind != StaffKind {
		return nil
	}
	return scanFirst[RecordedQuestion](r.src, Range{Index: byAccount, Prefix: string(staffKey(r.who.ID)), Desc: true})
}

// QuestionDepartments lists the departments whose recorded questions the actor may read, by ID.
func (r Reader) QuestionDepartments() []*Department {
	return slices.DeleteFunc(scan[Department](r.src, Range{}), func(d *Department) bool {
		return !Can(*r.who, RecordQuestions, d.recordingObject(""))
	})
}

// RecordingDepartments lists the departments in which the actor may record questions, most likely
// first: that of their last question, then their own, then the default.
func (r Reader) RecordingDepartments() []*Department {
	all := slices.DeleteFunc(r.QuestionDepartments(), func(d *Department) bool { return d.Archived })

	last := r.LastRecordedQuestion()
	rank := func(d *Department) int {
		own := slices.Contains(r.who.Departments, d.ID)
		return slices.Index([]bool{last != nil && last.Department == d.ID, own && d.Default, own, d.Default, true}, true)
	}

	slices.SortStableFunc(all, func(a, b *Department) int { return rank(a) - rank(b) })
	return all
}

// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// QuestionStats holds the statistics of one chat, ticket or recorded question. It contains no
// patron data and no free text. docs/admin/statistics.md defines the metrics that are computed from it.
type QuestionStats struct {
	At         Time
	Department string
	Channel    Channel
	Tags       []string     // under their current names
	Choices    []FieldValue // values of choice fields, under the current names of their options
	Staff      string       // who handled it; "" if unknown, or unless Reader.CanSeeStaffStats

	// FollowUp is set unless it is a question of its own: for a ticket that continues a chat or recorded
	// question or that staff began, and for an unanswered chat whose ticket was merged into another.
	FollowUp bool
	Answered bool

	ReadLevel    uint8 // 0 = not rated
	Directional  bool  // rated 1 or, without a rating, all its topics are directional
	Unclassified bool  // neither a rating nor its topics say whether it is directional

	Chat   *ChatStats   // nil unless it is a chat
	Ticket *TicketStats // nil unless it is a ticket
	ID     string       // "" unless it is a recorded question

	// Only recorded questions, and the imported conversations that they describe, have these.
	Location     string
	Spent        TimeSpent
	Consultation bool
}

// CanSeeStaffStats reports whether the actor may see a department's statistics per person. They
// must lead it, and an admin must have enabled StaffStatsSetting.
func (r Reader) CanSeeStaffStats(department string) bool {
	return r.who.Kind == StaffKind && r.Setting(StaffStatsSetting) != "" &&
		Can(*r.who, ManageDepartment, AccessObject{Departments: []string{department}})
}

// CanReadTranscripts reports whether the actor may read all chats of a department.
func (r Reader) CanReadTranscripts(d *Department) bool {
	return Can(*r.who, ReadChat, AccessObject{Departments: d.AnsweringDepartments()})
}

// ClaimDeadline returns the time within which a department aims to claim its chats.
func (r Reader) ClaimDeadline(d *Department) time.Duration {
	return d.claimDeadline(r.Timeout(TimeoutClaimDeadline))
}

func (d *Department) claimDeadline(deskDefault time.Duration) time.Duration {
	return cmp.Or(time.Duration(d.Deadline)*time.Second, deskDefault)
}

// EachQuestionStats calls do for each chat, ticket and recorded question that matches the filter.
// It requires the same permission as Stats.
func (r Reader) EachQuestionStats(f StatsFilter, do func(QuestionStats) error) error {
	return r.eachQuestion(f, do, (*questionScan).chats, (*questionScan).tickets, (*questionScan).recorded)
}

// EachRecordedStats is like EachQuestionStats for recorded questions only.
func (r Reader) EachRecordedStats(f StatsFilter, do func(QuestionStats) error) error {
	return r.eachQuestion(f, do, (*questionScan).recorded)
}

// questionScan is one pass over the questions that match a filter.
type questionScan struct {
	Reader
	filter      StatsFilter
	departments map[string]*Department
	perPerson   map[string]bool // the departments with CanSeeStaffStats
	do          func(QuestionStats) error
}

func (r Reader) eachQuestion(f StatsFilter, do func(QuestionStats) error, sources ...func(*questionScan) error) error {
	if err := r.authorize(ReadDirectory, AccessObject{}); err != nil {
		return err
	}

	r.prepareFilter(&f)
	s := &questionScan{r, f, map[string]*Department{}, map[string]bool{}, do}
	for _, d := range scan[Department](r.src, Range{}) {
		s.departments[d.ID] = d
		if r.CanSeeStaffStats(d.ID) {
			s.perPerson[d.ID] = true
		}
	}

	for _, source := range sources {
		if err := source(s); err != nil {
			return err
		}
	}
	return nil
}

// report completes q from its stored field values, which may include free text, and passes it on if
// it matches the filter.
func (s *questionScan) report(q *QuestionStats, fields []FieldValue) error {
	if !s.filter.matches(q.Department, q.Tags) {
		return nil
	}

	d := s.departments[q.Department]
	q.Tags = d.CurrentTags(q.Tags)
	q.Choices = d.currentChoices(fields)

	q.ReadLevel = cmp.Or(d.readLevelOf(fields), q.ReadLevel)
	class := d.classOf(q.ReadLevel, q.Tags)
	q.Directional = class == DirectionalTopic
	q.Unclassified = class == UnclassifiedTopic
	if !s.perPerson[q.Department] {
		q.Staff = ""
	}
	return s.do(*q)
}

func (s *questionScan) joinedQuestions() *lookahead[RecordedQuestion, *RecordedQuestion] {
	return &lookahead[RecordedQuestion, *RecordedQuestion]{src: s.src, number: func(q *RecordedQuestion) uint64 { return q.Join.Number }}
}

// addJoined adds those details of imported transactions that their conversation cannot hold.
func (s *questionScan) addJoined(q *QuestionStats, joined []*RecordedQuestion) {
	for _, x := range joined {
		q.Location = cmp.Or(q.Location, x.Location)
		q.Spent = max(q.Spent, x.Spent)
		q.Consultation = q.Consultation || x.Consultation
		if x.Department != q.Department { // which may have no READ scale
			q.ReadLevel = max(q.ReadLevel, s.departments[x.Department].readLevelOf(x.Fields))
		}
	}
}

func (s *questionScan) chats() error {
	joined := s.joinedQuestions()
	for chat := range countedChats(s.src, s.filter) {
		stats := chatStats(chat.Chat, chat.wait)
		q := QuestionStats{
			At:         chat.Opened,
			Department: chat.Department,
			Channel:    ChannelChat,
			Tags:       chat.Tags,
			Answered:   chat.Answered || (stats.Imported && stats.Claimed),
			Chat:       &stats,
		}
		if chat.Partner == "" { // another library's staff are not this library's to measure
			q.Staff = chat.Owner
		}

		s.addJoined(&q, joined.at(chat.Number))
		if chat.ticket != nil {
			s.addTicket(&q, chat)
		}
		if err := s.report(&q, chat.Fields); err != nil {
			return err
		}
	}
	return nil
}

// addTicket makes a chat and its ticket one question, with the tags of both, even if the ticket was
// created after the period. It adds an imported ticket's fields to chat.Fields.
func (s *questionScan) addTicket(q *QuestionStats, chat countedChat) {
	channel, firstReply := ticketSummary(s.src, chat.root)
	mergedAway := chat.root != chat.ticket && chat.root.SourceChat() != chat.Number
	q.FollowUp = mergedAway && !q.Answered && channel != ChannelOutgoing
	q.Answered = q.Answered || s.ticketAnswered(chat.root, channel, firstReply)

	// The ticket may have moved to a department with other names for the tags that it took from the chat.
	ticketOnly, _ := partitionStrings(chat.ticket.Tags, slices.Concat(chat.Tags, s.departments[chat.Department].CurrentTags(chat.Tags)))
	q.Tags = unique(slices.Concat(chat.Tags, s.departments[chat.ticket.Department].CurrentTags(ticketOnly)))
	if chat.ticket.ImportedChat == 0 {
		return
	}

	s.addJoined(q, scan[RecordedQuestion](s.src, Range{Index: byChat, Prefix: string(chat.ticket.key())}))
	for _, v := range chat.ticket.Fields {
		if !hasValue(chat.Fields, v.Name) {
			chat.Fields = append(chat.Fields, v)
		}
	}
}

// SourceChat returns the chat that the ticket continues, here or in the system that both were
// imported from, or 0.
func (t *Ticket) SourceChat() uint64 { return cmp.Or(t.Chat, t.ImportedChat) }

// ticketAnswered reports whether staff answered a ticket, or one that was merged into it.
func (s *questionScan) ticketAnswered(t *Ticket, channel Channel, firstReply Time) bool {
	// Staff may have answered these in person or in another system.
	answeredElsewhere := t.State == TicketClosed && (channel == ChannelStaff || channel == ChannelImported)
	return firstReply != 0 || answeredElsewhere || slices.ContainsFunc(t.Parts, func(n uint64) bool {
		_, reply := ticketSummary(s.src, loadOr(s.src, &Ticket{Number: n}))
		return reply != 0
	})
}

func (s *questionScan) tickets() error {
	joined := s.joinedQuestions()
	for t, stats := range s.ticketStats(s.filter) {
		channel, firstReply := ticketSummary(s.src, t)
		if firstReply > t.Opened && channel != ChannelOutgoing {
			stats.FirstReply = firstReply.Sub(t.Opened)
		}

		q := QuestionStats{
			At:         t.Opened,
			Department: t.Department,
			Channel:    channel,
			Tags:       t.Tags,
			FollowUp:   t.SourceChat() != 0 || t.Question != "" || channel == ChannelOutgoing,
			Answered:   s.ticketAnswered(t, channel, firstReply),
			Ticket:     &stats,
		}
		if t.With == "" {
			q.Staff = t.Assignee
		}

		s.addJoined(&q, joined.at(t.Number))
		if err := s.report(&q, t.Fields); err != nil {
			return err
		}
	}
	return nil
}

func (s *questionScan) recorded() error {
	for _, department := range slices.Sorted(maps.Keys(s.departments)) {
		if !s.filter.matchesDepartment(department) {
			continue
		}

		for x := range questionsIn(s.src, department, s.filter.From, s.filter.To) {
			q := QuestionStats{
				At:           x.At,
				Department:   x.Department,
				Channel:      x.Channel,
				Staff:        x.By,
				Answered:     true,
				ID:           x.ID,
				Location:     x.Location,
				Spent:        x.Spent,
				Consultation: x.Consultation,
			}
			if x.Tag != "" {
				q.Tags = []string{x.Tag}
			}

			if err := s.report(&q, x.Fields); err != nil {
				return err
			}
		}
	}
	return nil
}

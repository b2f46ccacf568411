// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"iter"
	"slices"
	"time"
)

// FiguresFilter selects the chats and tickets for statistics: those opened in [From, To).
type FiguresFilter struct {
	From, To   Time
	Now        Time   // the time at which the age of open tickets is measured
	Department string // "" = all
	Tag        string // "" = any; see Department.MatchesTag
	Monthly    bool   // group by month instead of by day
	Daily      bool   // also count each department's days, see Figures.Days
	Zone       *time.Location

	// Set by Reader.prepareFilter.
	excluded    map[string]bool // departments of libraries for which the reader doesn't work
	departments departmentCache
}

func (r Reader) prepareFilter(f *FiguresFilter) {
	f.excluded = r.foreignDepartments()
	f.departments = newDepartmentCache(r.src)
}

// Tally holds the statistics of a group of chats and tickets.
type Tally struct {
	Chats   int
	Missed  int // chats in which nobody answered while the patron was there
	Tickets int
	Open    int // tickets that aren't closed
	Ratings int
	Stars   uint64 // sum of all ratings

	waits []time.Duration // wait times of claimed chats
	ages  []time.Duration // how long tickets were open, or have been open so far
}

// Wait returns a percentile of the time that chats waited to be claimed.
func (t *Tally) Wait(percent int) (time.Duration, bool) { return percentile(t.waits, percent) }

// Age returns a percentile of the time that tickets were open.
func (t *Tally) Age(percent int) (time.Duration, bool) { return percentile(t.ages, percent) }

// percentile sorts all in place, so repeated calls are cheap.
func percentile(all []time.Duration, percent int) (time.Duration, bool) {
	if len(all) == 0 {
		return 0, false
	}
	slices.Sort(all)
	return all[(len(all)*percent+99)/100-1], true
}

// Figures holds the statistics of a period, in total and grouped. It contains no personal data.
type Figures struct {
	All         Tally
	Periods     map[string]*Tally // by date, "2026-09-07", or month, "2026-09"
	Hours       [24]Tally
	Weekdays    [7]Tally // Sunday is 0
	Departments map[string]*Tally
	Days        map[DepartmentDay]*Tally
	Tags        map[string]*Tally
	Choices     map[Field]int // count per value of multiple-choice closing fields, such as READ scores
}

// DepartmentDay is the key of Figures.Days.
type DepartmentDay struct{ Date, Department string }

// Figures computes statistics of chats and tickets. All staff may read them, even for chats that
// they cannot open, but other libraries are excluded. It reads only the period's records, page by
// page.
func (r Reader) Figures(f FiguresFilter) *Figures {
	if !r.require(ReadDirectory) {
		return &Figures{}
	}

	f.Zone = cmp.Or(f.Zone, time.UTC)
	x := &Figures{
		Periods:     map[string]*Tally{},
		Departments: map[string]*Tally{},
		Days:        map[DepartmentDay]*Tally{},
		Tags:        map[string]*Tally{},
		Choices:     map[Field]int{},
	}

	departments := map[string]*Department{}
	for _, d := range scan[Department](r.src, Range{}) {
		departments[d.ID] = d
	}

	for chat, figure := range r.chatFigures(f) {
		x.addChat(f, chat, figure, departments[chat.Department])
	}

	for t, figure := range r.ticketFigures(f) {
		x.addTicket(f, t, figure, departments[t.Department])
	}
	return x
}

// add calls count on every tally that a chat or ticket belongs to.
func (x *Figures) add(f FiguresFilter, at Time, department string, tags []string, count func(*Tally)) {
	when := at.Std().In(f.Zone)
	layout := time.DateOnly
	if f.Monthly {
		layout = "2006-01"
	}

	count(&x.All)
	count(&x.Hours[when.Hour()])
	count(&x.Weekdays[when.Weekday()])
	count(tallyFor(x.Periods, when.Format(layout)))
	count(tallyFor(x.Departments, department))
	if f.Daily {
		count(tallyFor(x.Days, DepartmentDay{when.Format(time.DateOnly), department}))
	}

	for _, t := range tags {
		count(tallyFor(x.Tags, t))
	}
}

func tallyFor[K comparable](all map[K]*Tally, name K) *Tally {
	t := all[name]
	if t == nil {
		t = &Tally{}
		all[name] = t
	}
	return t
}

func (f FiguresFilter) matches(department string, tags []string) bool {
	return f.matchesDepartment(department) && (f.Tag == "" || f.departments.get(department).MatchesTag(tags, f.Tag))
}

func (f FiguresFilter) matchesDepartment(department string) bool {
	return !f.excluded[department] && (f.Department == "" || f.Department == department)
}

func (x *Figures) addChat(f FiguresFilter, chat *Chat, figure ChatFigure, d *Department) {
	x.add(f, chat.Opened, chat.Department, d.CurrentTags(chat.Tags), func(t *Tally) {
		t.Chats++
		if figure.Missed {
			t.Missed++
		} else if figure.HasWait() {
			t.waits = append(t.waits, figure.Wait)
		}

		if chat.Score != 0 {
			t.Ratings++
			t.Stars += chat.Score
		}
	})

	for _, c := range chat.Fields {
		if option, ok := d.Choice(c); ok {
			x.Choices[Field{Name: c.Name, Value: option}]++
		}
	}
}

func (x *Figures) addTicket(f FiguresFilter, ticket *Ticket, figure TicketFigure, d *Department) {
	x.add(f, ticket.Opened, ticket.Department, d.CurrentTags(ticket.Tags), func(t *Tally) {
		t.Tickets++
		if ticket.State != TicketClosed {
			t.Open++
		}
		if figure.HasTimeOpen() {
			t.ages = append(t.ages, figure.TimeOpen(f.Now))
		}
	})
}

// ChatFigure holds the statistics of one chat. It contains no patron data.
type ChatFigure struct {
	Chat       uint64
	Department string
	Opened     Time
	Missed     bool
	Claimed    bool
	Wait       time.Duration // time until it was claimed
	Score      uint64        // the rating; 0 = none

	ClaimedAt Time          // the claim that led to the first reply; 0 unless Claimed
	Duration  time.Duration // from ClaimedAt to the end; 0 = still open, or unknown
	Invited   bool          // it began from a proactive invitation
	Imported  bool
	Helped    bool // the patron left the queue because an FAQ answered their question
}

// HasWait reports whether the chat was claimed after a known wait. An import without wait times
// stores them as zero.
func (x ChatFigure) HasWait() bool { return x.Claimed && (x.Wait > 0 || !x.Imported) }

// ChatFigure returns the statistics of a chat that the caller has read.
func (r Reader) ChatFigure(chat *Chat) ChatFigure {
	return chatFigure(chat, load[firstWait](r.src, chat.key()))
}

// leftHelped reports whether the patron left the queue because they found the answer.
func (c *Chat) leftHelped() bool {
	return c.Helped || c.FollowUp == Nowhere // Helped is unset before level 7
}

// AnsweredByFAQ reports whether a chat has the state of a missed one only because its patron found the
// answer while waiting.
func (c *Chat) AnsweredByFAQ() bool {
	return c.leftHelped() && (c.State == Missed || c.State == Dismissed || c.State == Ticketed)
}

// chatFigure computes a chat's statistics. If wait is nil, it uses the latest claim.
func chatFigure(chat *Chat, wait *firstWait) ChatFigure {
	helped := chat.leftHelped()
	x := ChatFigure{
		Chat:       chat.Number,
		Department: chat.Department,
		Opened:     chat.Opened,
		Missed:     chat.MissedAt != 0 && !helped,
		Score:      chat.Score,
		Invited:    chat.Invited,
		Imported:   chat.Token == importedToken,
		Helped:     helped,
	}

	stillWaiting := chat.State == Waiting && !chat.Answered
	if chat.MissedAt != 0 || chat.ClaimedAt == 0 || stillWaiting {
		return x
	}

	x.Claimed = true
	x.ClaimedAt = chat.ClaimedAt
	x.Wait = max(0, chat.ClaimedAt.Sub(chat.Since))
	if wait != nil {
		x.Wait = wait.duration()
		x.ClaimedAt = cmp.Or(wait.At, chat.Opened.Add(x.Wait))
	}

	if end := chat.EndTime(); end > x.ClaimedAt {
		x.Duration = end.Sub(x.ClaimedAt)
	}
	return x
}

// TicketFigure holds the statistics of one ticket.
type TicketFigure struct {
	Ticket     uint64
	Department string
	Opened     Time
	ClosedAt   Time // 0 = it is open
	LastReply  Time // 0 = there is none, or the ticket is waiting for staff

	// FirstReply is the time until the first reply, or 0 if there is none or the ticket began with
	// one. Only EachQuestionFigure sets it.
	FirstReply time.Duration

	Imported bool
}

// HasTimeOpen reports whether TimeOpen is known. An import without reply and closing dates stores them
// as the time of opening.
func (x TicketFigure) HasTimeOpen() bool {
	return !x.Imported || cmp.Or(x.LastReply, x.ClosedAt) != x.Opened
}

// TimeOpen returns the time until the last reply or, without one, until the ticket was closed. While
// a ticket waits for staff, it is the time until now.
func (x TicketFigure) TimeOpen(now Time) time.Duration {
	return max(0, cmp.Or(x.LastReply, x.ClosedAt, now).Sub(x.Opened))
}

// chatFigures yields the chats that match a filter, each with its statistics.
func (r Reader) chatFigures(f FiguresFilter) iter.Seq2[*Chat, ChatFigure] {
	r.prepareFilter(&f)
	return func(yield func(*Chat, ChatFigure) bool) {
		for c := range countedChats(r.src, f) {
			if f.matches(c.Department, c.Tags) && !yield(c.Chat, chatFigure(c.Chat, c.wait)) {
				return
			}
		}
	}
}

// ticketFigures yields the tickets that match a filter, each with its statistics.
func (r Reader) ticketFigures(f FiguresFilter) iter.Seq2[*Ticket, TicketFigure] {
	r.prepareFilter(&f)
	return func(yield func(*Ticket, TicketFigure) bool) {
		imports := scan[Import](r.src, Range{})
		for t := range countedTickets(r.src, f) {
			x := TicketFigure{Ticket: t.Number, Department: t.Department, Opened: t.Opened}
			x.Imported = slices.ContainsFunc(imports, func(i *Import) bool { return i.contains(t.Number) })
			if t.State == TicketClosed {
				x.ClosedAt = t.EndTime()
			}
			if t.FirstReply != 0 && (t.State == TicketPending || t.State == TicketClosed) {
				x.LastReply = t.AnsweredAt
			}
			if f.matches(t.Department, t.Tags) && !yield(t, x) {
				return
			}
		}
	}
}

// EachChatFigure calls do with the statistics of each matching chat, in order of chat number. It
// requires the same permission as Figures.
func (r Reader) EachChatFigure(f FiguresFilter, do func(ChatFigure) error) error {
	return eachFigure(r, r.chatFigures(f), do)
}

// EachTicketFigure is like EachChatFigure for tickets.
func (r Reader) EachTicketFigure(f FiguresFilter, do func(TicketFigure) error) error {
	return eachFigure(r, r.ticketFigures(f), do)
}

func eachFigure[R, F any](r Reader, figures iter.Seq2[R, F], do func(F) error) error {
	if err := r.authorize(ReadDirectory, AccessObject{}); err != nil {
		return err
	}

	for _, x := range figures {
		if err := do(x); err != nil {
			return err
		}
	}
	return nil
}

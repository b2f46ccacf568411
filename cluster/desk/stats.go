// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"iter"
	"slices"
	"time"
)

// StatsFilter selects the chats and tickets for statistics: those opened in [From, To).
type StatsFilter struct {
	From, To   Time
	Now        Time   // the time at which the age of open tickets is measured
	Department string // "" = all
	Tag        string // "" = any; see Department.MatchesTag
	Monthly    bool   // group by month instead of by day
	Daily      bool   // also count each department's days, see Stats.Days
	Zone       *time.Location

	// Set by Reader.prepareFilter.
	excluded    map[string]bool // departments of libraries for which the reader doesn't work
	departments departmentCache
}

func (r Reader) prepareFilter(f *StatsFilter) {
	f.excluded = r.foreignDepartments()
	f.departments = newDepartmentCache(r.src)
}

// StatsTally holds the statistics of a group of chats and tickets.
type StatsTally struct {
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
func (t *StatsTally) Wait(percent int) (time.Duration, bool) { return percentile(t.waits, percent) }

// Age returns a percentile of the time that tickets were open.
func (t *StatsTally) Age(percent int) (time.Duration, bool) { return percentile(t.ages, percent) }

// percentile sorts all in place, so repeated calls are cheap.
func percentile(all []time.Duration, percent int) (time.Duration, bool) {
	if len(all) == 0 {
		return 0, false
	}
	slices.Sort(all)
	return all[(len(all)*percent+99)/100-1], true
}

// Stats holds the statistics of a period, in total and grouped. It contains no personal data.
type Stats struct {
	All         StatsTally
	Periods     map[string]*StatsTally // by date, "2026-09-07", or month, "2026-09"
	Hours       [24]StatsTally
	Weekdays    [7]StatsTally // Sunday is 0
	Departments map[string]*StatsTally
	Days        map[DepartmentDay]*StatsTally
	Tags        map[string]*StatsTally
	Choices     map[FieldValue]*StatsTally // by option of the multiple-choice custom fields, such as READ scores
}

// DepartmentDay is the key of Stats.Days.
type DepartmentDay struct{ Date, Department string }

// Stats computes statistics of chats and tickets. All staff may read them, even for chats that
// they cannot open, but other libraries are excluded. It reads only the period's records, page by
// page.
func (r Reader) Stats(f StatsFilter) *Stats {
	if !r.require(ReadDirectory) {
		return &Stats{}
	}

	f.Zone = cmp.Or(f.Zone, time.UTC)
	x := &Stats{
		Periods:     map[string]*StatsTally{},
		Departments: map[string]*StatsTally{},
		Days:        map[DepartmentDay]*StatsTally{},
		Tags:        map[string]*StatsTally{},
		Choices:     map[FieldValue]*StatsTally{},
	}

	departments := map[string]*Department{}
	for _, d := range scan[Department](r.src, Range{}) {
		departments[d.ID] = d
	}

	for chat, stats := range r.chatStats(f) {
		x.addChat(f, chat, stats, departments[chat.Department])
	}

	for t, stats := range r.ticketStats(f) {
		x.addTicket(f, t, stats, departments[t.Department])
	}
	return x
}

// add calls count on every tally that a chat or ticket belongs to.
func (x *Stats) add(f StatsFilter, at Time, department string, tags []string, choices []FieldValue, count func(*StatsTally)) {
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
	for _, c := range choices {
		count(tallyFor(x.Choices, c))
	}
}

// currentChoices returns the values of multiple-choice fields, under the current names of their options.
func (d *Department) currentChoices(values []FieldValue) (choices []FieldValue) {
	for _, v := range values {
		if option, ok := d.Choice(v); ok {
			choices = append(choices, FieldValue{Name: v.Name, Value: option})
		}
	}
	return choices
}

func tallyFor[K comparable](all map[K]*StatsTally, name K) *StatsTally {
	t := all[name]
	if t == nil {
		t = &StatsTally{}
		all[name] = t
	}
	return t
}

func (f StatsFilter) matches(department string, tags []string) bool {
	return f.matchesDepartment(department) && (f.Tag == "" || f.departments.get(department).MatchesTag(tags, f.Tag))
}

func (f StatsFilter) matchesDepartment(department string) bool {
	return !f.excluded[department] && (f.Department == "" || f.Department == department)
}

func (x *Stats) addChat(f StatsFilter, chat *Chat, stats ChatStats, d *Department) {
	x.add(f, chat.Opened, chat.Department, d.CurrentTags(chat.Tags), d.currentChoices(chat.Fields), func(t *StatsTally) {
		t.Chats++
		if stats.Missed {
			t.Missed++
		} else if stats.HasWait() {
			t.waits = append(t.waits, stats.Wait)
		}

		if chat.Score != 0 {
			t.Ratings++
			t.Stars += chat.Score
		}
	})
}

func (x *Stats) addTicket(f StatsFilter, ticket *Ticket, stats TicketStats, d *Department) {
	x.add(f, ticket.Opened, ticket.Department, d.CurrentTags(ticket.Tags), d.currentChoices(ticket.Fields), func(t *StatsTally) {
		t.Tickets++
		if ticket.State != TicketClosed {
			t.Open++
		}
		if stats.HasTimeOpen() {
			t.ages = append(t.ages, stats.TimeOpen(f.Now))
		}
	})
}

// ChatStats holds the statistics of one chat. It contains no patron data.
type ChatStats struct {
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
func (x ChatStats) HasWait() bool { return x.Claimed && (x.Wait > 0 || !x.Imported) }

// ChatStats returns the statistics of a chat that the caller has read.
func (r Reader) ChatStats(chat *Chat) ChatStats {
	return chatStats(chat, load[firstWait](r.src, chat.key()))
}

// leftHelped reports whether the patron left the queue because they found the answer.
func (c *Chat) leftHelped() bool {
	return c.Helped || c.FollowUp == WaitNowhere // Helped is unset before level 7
}

// AnsweredByFAQ reports whether a chat has the state of a missed one only because its patron found the
// answer while waiting.
func (c *Chat) AnsweredByFAQ() bool {
	return c.leftHelped() && (c.State == Missed || c.State == Dismissed || c.State == Ticketed)
}

// chatStats computes a chat's statistics. If wait is nil, it uses the latest claim.
func chatStats(chat *Chat, wait *firstWait) ChatStats {
	helped := chat.leftHelped()
	x := ChatStats{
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

// TicketStats holds the statistics of one ticket.
type TicketStats struct {
	Ticket     uint64
	Department string
	Opened     Time
	ClosedAt   Time // 0 = it is open
	LastReply  Time // 0 = there is none, or the ticket is waiting for staff

	// FirstReply is the time until the first reply, or 0 if there is none or the ticket began with
	// one. Only EachQuestionStats sets it.
	FirstReply time.Duration

	Imported bool
}

// HasTimeOpen reports whether TimeOpen is known. An import without reply and closing dates stores them
// as the time of opening.
func (x TicketStats) HasTimeOpen() bool {
	return !x.Imported || cmp.Or(x.LastReply, x.ClosedAt) != x.Opened
}

// TimeOpen returns the time until the last reply or, without one, until the ticket was closed. While
// a ticket waits for staff, it is the time until now.
func (x TicketStats) TimeOpen(now Time) time.Duration {
	return max(0, cmp.Or(x.LastReply, x.ClosedAt, now).Sub(x.Opened))
}

// chatStats yields the chats that match a filter, each with its statistics.
func (r Reader) chatStats(f StatsFilter) iter.Seq2[*Chat, ChatStats] {
	r.prepareFilter(&f)
	return func(yield func(*Chat, ChatStats) bool) {
		for c := range countedChats(r.src, f) {
			if f.matches(c.Department, c.Tags) && !yield(c.Chat, chatStats(c.Chat, c.wait)) {
				return
			}
		}
	}
}

// ticketStats yields the tickets that match a filter, each with its statistics.
func (r Reader) ticketStats(f StatsFilter) iter.Seq2[*Ticket, TicketStats] {
	r.prepareFilter(&f)
	return func(yield func(*Ticket, TicketStats) bool) {
		imports := scan[Import](r.src, Range{})
		for t := range countedTickets(r.src, f) {
			x := TicketStats{Ticket: t.Number, Department: t.Department, Opened: t.Opened}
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

// EachChatStats calls do with the statistics of each matching chat, in order of chat number. It
// requires the same permission as Stats.
func (r Reader) EachChatStats(f StatsFilter, do func(ChatStats) error) error {
	return eachStats(r, r.chatStats(f), do)
}

// EachTicketStats is like EachChatStats for tickets.
func (r Reader) EachTicketStats(f StatsFilter, do func(TicketStats) error) error {
	return eachStats(r, r.ticketStats(f), do)
}

func eachStats[R, F any](r Reader, stats iter.Seq2[R, F], do func(F) error) error {
	if err := r.authorize(ReadDirectory, AccessObject{}); err != nil {
		return err
	}

	for _, x := range stats {
		if err := do(x); err != nil {
			return err
		}
	}
	return nil
}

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
	Tag        string // "" = any
	Monthly    bool   // group by month instead of by day
	Daily      bool   // also count each department's days, see Figures.Days
	Zone       *time.Location

	excluded map[string]bool // departments of libraries for which the reader doesn't work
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

	choices := r.choiceFields()
	for chat, figure := range r.chatFigures(f) {
		x.addChat(f, chat, figure, choices)
	}

	for t, figure := range r.ticketFigures(f) {
		x.addTicket(f, t, figure)
	}
	return x
}

// choiceFields returns the set of multiple-choice closing fields, keyed by department and field name.
func (r Reader) choiceFields() map[[2]string]bool {
	all := scan[Department](r.src, Range{})
	out := map[[2]string]bool{}
	for _, d := range all {
		for _, f := range d.Fields {
			out[[2]string{d.ID, f.Name}] = len(f.Choices) > 0
		}
	}
	return out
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
	return !f.excluded[department] &&
		(f.Department == "" || f.Department == department) &&
		(f.Tag == "" || slices.Contains(tags, f.Tag))
}

func (x *Figures) addChat(f FiguresFilter, chat *Chat, figure ChatFigure, choices map[[2]string]bool) {
	x.add(f, chat.Opened, chat.Department, chat.Tags, func(t *Tally) {
		t.Chats++
		if figure.Missed {
			t.Missed++
		} else if figure.Claimed {
			t.waits = append(t.waits, figure.Wait)
		}

		if chat.Score != 0 {
			t.Ratings++
			t.Stars += chat.Score
		}
	})

	for _, c := range chat.Fields {
		if choices[[2]string{chat.Department, c.Name}] && c.Value != "" {
			x.Choices[c]++
		}
	}
}

func (x *Figures) addTicket(f FiguresFilter, ticket *Ticket, figure TicketFigure) {
	end := cmp.Or(figure.ClosedAt, f.Now)
	x.add(f, ticket.Opened, ticket.Department, ticket.Tags, func(t *Tally) {
		t.Tickets++
		if ticket.State != TicketClosed {
			t.Open++
		}
		t.ages = append(t.ages, max(0, end.Sub(ticket.Opened)))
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
}

// TicketFigure holds the statistics of one ticket.
type TicketFigure struct {
	Ticket     uint64
	Department string
	Opened     Time
	ClosedAt   Time // 0 = it is open
}

// chatFigures yields the chats that match a filter, each with its statistics.
func (r Reader) chatFigures(f FiguresFilter) iter.Seq2[*Chat, ChatFigure] {
	f.excluded = r.foreignDepartments()
	return func(yield func(*Chat, ChatFigure) bool) {
		for page := range openedPages(r.src, f, chatOpened) {
			waits := firstWaits(r.src, page)
			for _, chat := range page {
				x := ChatFigure{
					Chat:       chat.Number,
					Department: chat.Department,
					Opened:     chat.Opened,
					Missed:     chat.MissedAt != 0,
					Score:      chat.Score,
				}

				x.Claimed = !x.Missed && chat.ClaimedAt != 0
				if x.Claimed {
					x.Wait = waits(chat)
				}
				if !chat.Practice() && f.matches(chat.Department, chat.Tags) && !yield(chat, x) {
					return
				}
			}
		}
	}
}

// ticketFigures yields the tickets that match a filter, each with its statistics.
func (r Reader) ticketFigures(f FiguresFilter) iter.Seq2[*Ticket, TicketFigure] {
	f.excluded = r.foreignDepartments()
	return func(yield func(*Ticket, TicketFigure) bool) {
		for page := range openedPages(r.src, f, ticketOpened) {
			for _, t := range page {
				x := TicketFigure{Ticket: t.Number, Department: t.Department, Opened: t.Opened}
				if t.State == TicketClosed {
					x.ClosedAt = cmp.Or(t.ClosedAt, t.Updated) // masking clears ClosedAt
				}
				if t.Merged == 0 && f.matches(t.Department, t.Tags) && !yield(t, x) {
					return
				}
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
	if err := r.authorize(ReadDirectory, Object{}); err != nil {
		return err
	}

	for _, x := range figures {
		if err := do(x); err != nil {
			return err
		}
	}
	return nil
}

// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"time"

	"refdesk/cluster/desk"
)

// ownSession returns an open session of the acting staff member, or "".
func (s *simulation) ownSession() string {
	return optional(s, func(o *desk.Session) bool { return o.Account == s.account && o.Ended == 0 }).ID
}

// session picks an open session and makes its owner the actor.
func (s *simulation) session() string {
	session := pick(s, func(o *desk.Session) bool { return o.Ended == 0 })
	s.account = session.Account
	return session.ID
}

func (s *simulation) show() desk.PresenceShow {
	if s.chance(70) {
		return desk.ShowOnline
	}
	return oneOf(s, desk.ShowNone, desk.ShowChat, desk.ShowAway, desk.ShowXA, desk.ShowDND)
}

func (s *simulation) openCalendar(department string) desk.Calendar {
	return desk.Calendar{
		Department: department,
		Open:       []desk.Interval{{From: s.now.Add(-day), To: s.now.Add(9000 * day)}},
	}
}

// tomorrowsShifts returns two shifts that rotas, calendars and shift offers agree on.
func (s *simulation) tomorrowsShifts() []desk.DatedShift {
	var shifts []desk.DatedShift
	for i, account := range []string{"ana", "ben"} {
		offset := time.Duration(9+i) * time.Hour
		start := s.now.Std().UTC().Truncate(day).Add(day + offset)
		shifts = append(shifts, desk.DatedShift{
			Staff:    account,
			Day:      desk.DayOf(start),
			From:     uint16(offset.Minutes()),
			Interval: desk.Interval{From: desk.TimeOf(start), To: desk.TimeOf(start.Add(time.Hour))},
		})
	}
	return shifts
}

func (s *simulation) setCalendar() desk.Command {
	calendar := s.openCalendar(s.department())
	current := desk.Interval{From: s.now, To: s.now.Add(oneOf(s, 5*time.Minute, 2*time.Hour))}
	if s.chance(15) {
		calendar.Open = []desk.Interval{current}
	}
	calendar.Days = someOf(s, desk.RotaDay{Interval: current, Off: someOf(s, "ana", "ben")})

	for _, account := range someOf(s, "ana", "ben", "lena", "dora") {
		calendar.Shifts = append(calendar.Shifts, desk.ShiftInterval{Staff: account, Interval: current})
	}
	for _, shift := range oneOf(s, nil, s.tomorrowsShifts(), s.tomorrowsShifts()) {
		calendar.Shifts = append(calendar.Shifts, desk.ShiftInterval{
			Staff:    shift.Staff,
			Interval: shift.Interval,
		})
	}
	return &desk.SetCalendar{Calendar: calendar}
}

func (s *simulation) setRota() desk.Command {
	rota := &desk.SetRota{Department: s.department()}
	rota.Version = optional(s, func(r *desk.Rota) bool { return r.Department == rota.Department }).Version
	for _, shift := range s.tomorrowsShifts() {
		rota.Shifts = append(rota.Shifts, desk.Shift{
			Staff: shift.Staff,
			Days:  127,
			Every: 1,
			From:  shift.From,
			To:    shift.From + 60,

			Archived: len(rota.Shifts)%2 == 1,
		})
	}
	return rota
}

func (s *simulation) chatHandovers() []desk.ChatHandover {
	var handovers []desk.ChatHandover
	for _, chat := range matching(s, func(c *desk.Chat) bool { return owner(c) == s.account }) {
		handover := oneOf(s, desk.ChatHandover{}, desk.ChatHandover{Mail: true}, desk.ChatHandover{To: s.anyAccount()})
		handover.Chat = chat.Number
		handovers = append(handovers, handover)
	}
	return handovers
}

func (s *simulation) ticketHandovers() []desk.TicketHandover {
	var handovers []desk.TicketHandover
	for _, ticket := range matching(s, func(t *desk.Ticket) bool { return t.Assignee == s.account }) {
		handovers = append(handovers, desk.TicketHandover{Ticket: ticket.Number, To: maybe(s, s.anyAccount())})
	}
	return someOf(s, handovers...)
}

func (s *simulation) shiftGenerators() []generator {
	return []generator{
		{6, byNode, func() desk.Command {
			return &desk.OpenSession{
				ID:       s.newID(),
				Account:  s.account,
				FrontEnd: oneOf(s, "xmpp", desk.WebFrontEnd),
				Node:     s.node(),
				Resource: s.id(),
				Library:  s.chance(20),
			}
		}},
		{8, byStaff, func() desk.Command {
			return &desk.SetShow{
				ID:       s.session(),
				Show:     s.show(),
				Status:   s.flip(),
				Priority: rarely[int64](s, -1),
			}
		}},
		{4, byNode, func() desk.Command { return &desk.CloseSession{ID: s.session(), SignedOff: s.flip()} }},
		{2, byNode, func() desk.Command { return &desk.MarkSessionLost{ID: s.session()} }},
		{1, byStaff, func() desk.Command { return &desk.RecordActivity{} }},
		{4, byStaff, func() desk.Command {
			return &desk.SetDuty{On: s.chance(65), For: oneOf(s, 0, time.Minute, time.Hour)}
		}},
		{2, byStaff, func() desk.Command {
			return &desk.EndShift{Chats: s.chatHandovers(), Tickets: s.ticketHandovers()}
		}},
		{3, byNode, func() desk.Command {
			return &desk.OpenWebSession{Hash: s.newHash(), Account: s.account, Method: desk.ByPassword}
		}},
		{3, byStaff, func() desk.Command {
			return &desk.CloseWebSession{
				Hash:    s.webSession().Hash,
				Chats:   maybe(s, s.chatHandovers()),
				Tickets: s.ticketHandovers(),
				Leaves:  s.flip(),
			}
		}},

		{4, byNode, s.setCalendar},
		{4, byLead, s.setRota},
		{6, byStaff, func() desk.Command {
			shifts := s.tomorrowsShifts()
			s.account = shifts[0].Staff
			return &desk.OfferShift{
				Offer: desk.ShiftOffer{
					Department: pickAny[desk.Rota](s).Department,
					Give:       shifts[0],
					To:         shifts[1].Staff,
					Want:       maybe(s, shifts[1]),
				},
			}
		}},
		{5, byStaff, func() desk.Command {
			offer := pickAny[desk.ShiftOffer](s)
			s.account = oneOf(s, offer.To, offer.To, offer.Give.Staff)
			return &desk.AnswerShiftOffer{Department: offer.Department, Give: offer.Give, Take: s.flip()}
		}},
	}
}

// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// expireAfterDays advances the clock and runs Expire until it has finished.
func (s *testStore) expireAfterDays(days int) {
	s.t.Helper()
	s.advance(time.Duration(days) * 24 * time.Hour)
	for more := true; more; {
		more = s.do(node, &desk.Expire{}).Value == desk.ResultMore
	}
}

func (s *testStore) queueReply(ticket uint64) desk.Result {
	s.t.Helper()
	return s.do(ana, &desk.ReplyTicket{Ticket: ticket, Text: "Online.", State: desk.TicketPending})
}

// deliverReplies sends the replies that have not been composed yet. Retention waits for them.
func (s *testStore) deliverReplies() {
	s.t.Helper()
	var wanted []*desk.TicketEntry
	s.view(node, func(r desk.Reader) { wanted = r.MailsToCompose(0) })
	for _, e := range wanted {
		if e.Purpose == desk.MailAnswer {
			s.deliver(desk.Result{Ticket: e.Ticket, Entry: e.N})
		}
	}
}

// newAnsweredTicket creates a ticket that is answered after an hour.
func (s *testStore) newAnsweredTicket() uint64 {
	s.t.Helper()
	n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
	s.advance(time.Hour)
	s.deliver(s.queueReply(n))
	return n
}

func (s *testStore) departmentChange(id string, change func(*desk.Department)) *desk.SetDepartment {
	var d *desk.Department
	s.view(byAdmin, func(r desk.Reader) { d = must1(r.Department(id)) })
	change(d)
	return &desk.SetDepartment{Department: *d}
}

func TestAnsweredTicketIsClosedAndReopens(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	n := s.newAnsweredTicket()

	s.expireAfterDays(13)
	s.expectOn(desk.TicketPending, n)
	s.expireAfterDays(1)
	s.expectOn(desk.TicketClosed, n)

	s.expireAfterDays(29)
	s.receiveMail(miaAddress, desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	s.expectOn(desk.TicketOpen, n)
}

func TestTimeOpenEndsAtLastReply(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	s.newAnsweredTicket()

	for _, days := range []int{1, 14, 90} { // pending, closed, masked
		s.expireAfterDays(days)

		var got time.Duration
		s.view(byAdmin, func(r desk.Reader) {
			must(t, r.EachTicketStats(desk.StatsFilter{To: s.Now()}, func(x desk.TicketStats) error {
				got = x.TimeOpen(s.Now())
				return nil
			}))
		})
		if got != time.Hour {
			t.Errorf("after %d more days: got %v, want 1h", days, got)
		}
	}
}

func TestAutoCloseSparesOpenWork(t *testing.T) {
	for name, prepare := range map[string]func(s *testStore, n uint64){
		"patron waiting": func(s *testStore, n uint64) {
			s.receiveMail(miaAddress, desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
		},
		"held email": func(s *testStore, n uint64) {
			s.receiveMail("other@patron.test", desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
		},
		"unsent reply": func(s *testStore, n uint64) { s.queueReply(n) },
		"bounced reply, set to pending": func(s *testStore, n uint64) {
			report := desk.MailCandidate{Kind: desk.ByReport, Mail: s.deliver(s.queueReply(n))}
			s.do(node, &desk.IngestMail{
				Group: "help", Department: "reference", DedupeKey: "bounce", Kind: desk.MailBounce,
				Auth: desk.AuthNone, Candidates: []desk.MailCandidate{report},
			})
			s.do(ana, &desk.SetTicketState{Ticket: n, State: desk.TicketPending, NoAnswer: true})
		},
		"snoozed": func(s *testStore, n uint64) {
			s.do(ana, &desk.SnoozeTicket{Ticket: n, Until: s.Now().Add(300 * 24 * time.Hour)})
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStoreAtLevel(t, desk.Level)
			prepare(s, s.newAnsweredTicket())
			done := s.newAnsweredTicket()

			s.expireAfterDays(200)
			s.expectOn(desk.TicketClosed, done)
		})
	}
}

func TestAutoCloseCountsFromDelivery(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
	result := s.queueReply(n)
	s.expireAfterDays(200)
	s.deliver(result)

	s.expireAfterDays(13)
	s.expectOn(desk.TicketPending, n)
	s.expireAfterDays(1)
	s.expectOn(desk.TicketClosed, n)
}

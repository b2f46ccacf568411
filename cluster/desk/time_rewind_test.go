// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestRewindMovesDelaysButNotDates(t *testing.T) {
	s := newTestStore(t)
	jump := func(by time.Duration) {
		from := s.Now()
		must(t, s.Advance(by))
		s.do(node, &desk.JumpTime{From: from})
	}

	jump(8 * time.Hour)
	ticket := s.receiveMail("bea@patron.test", desk.AuthPass, nil).Ticket
	result := s.do(ana, &desk.ReplyTicket{Ticket: ticket, Text: "Which one?"})
	s.do(node, &desk.ComposeMail{
		Ticket: ticket, Entry: result.Entry, MessageID: "<1@desk.test>", Date: s.Now(), From: "help@desk.test", Body: []byte("x"),
	})
	snooze := s.Now().Add(3 * day)
	s.do(ana, &desk.SnoozeTicket{Ticket: ticket, Until: snooze})
	jump(-8 * time.Hour)

	s.view(node, func(r desk.Reader) {
		for after, want := range map[time.Duration]int{0: 0, time.Minute: 1} {
			if got := len(r.MailsDue(s.Now().Add(after), 10)); got != want {
				t.Errorf("after %s, %d emails are due, want %d", after, got, want)
			}
		}
	})

	must(t, s.Advance(snooze.Sub(s.Now())-time.Second))
	s.expectOn(desk.ListSnoozed, ticket)
	must(t, s.Advance(time.Second))
	s.expectOn(desk.ListSnoozed)
}

// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"context"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestOwnAddressIsRejectedAtEveryEntryPoint(t *testing.T) {
	const own = "help@desk.example"
	var bot *console.Console
	l := stafftest.NewLibrary(t, func(cfg *session.Config, d *staff.Deps) {
		isOwn := func(_ context.Context, address string) bool { return address == own }
		bot = console.New(d.Store, func() desk.Time { return desk.TimeOf(cfg.Now()) }, console.Options{IsOwnAddress: isOwn})
		d.Console = bot
	})
	l.IngestPatronMail("1", "May I renew?")
	ana := l.As("ana")

	tell := func(ticket uint64, body string) string {
		response, err := bot.Handle(t.Context(), console.Input{Actor: desk.StaffActor("ana", ""), Conversation: console.Conversation{Ticket: ticket}, Body: body})
		if err != nil {
			t.Fatal(err)
		}
		return response.Text
	}
	create := func(email, cc string) string {
		return ana.Post("/tickets/new", "department", "reference", "subject", "Maps", "answer", "Yes.", "email", email, "cc", cc).Text()
	}

	for name, got := range map[string]string{
		"new patron": create(own, ""),
		"new Cc":     create("mia@example.org", "Help <"+own+">"),
		"patron":     ana.PostAndFollow("/tickets/1/requester", "email", own).Text(),
		"Cc":         ana.PostAndFollow("/tickets/1/requester", "cc", own).Text(),
		"!ticket":    tell(0, "!ticket #reference "+own+" Maps"),
		"!email":     tell(1, "!email "+own),
	} {
		if !strings.Contains(got, "own email addresses") {
			t.Errorf("%s: got %q, want the address rejected", name, got)
		}
	}
}

func TestAssignmentNotifiesMentionsAtEveryEntryPoint(t *testing.T) {
	l := newTwoTicketLibrary(t)
	const why = "ask @ben or @dora"
	page := l.As("ana").PostAndFollow("/tickets/1/assign", "to", "lena", "why", why).Text()
	bot := tellBot(l, 2, "!assign lena "+why).Text

	for n, got := range map[uint64]string{1: page, 2: bot} {
		if !strings.Contains(got, "Dora can’t read this note") {
			t.Errorf("ticket %d: got %q, want a warning about Dora", n, got)
		}

		messages := 0
		err := l.Store.Read(func(src desk.ReadTx) error {
			desk.RecordsContaining(src, "mentioned you in a note on ticket "+stafftest.Decimal(n), func(desk.Table) { messages++ })
			return nil
		})
		if err != nil || messages != 1 {
			t.Errorf("ticket %d: got %d messages (%v), want 1", n, messages, err)
		}
	}
}

func TestRenamedSubjectIsMaskedAtEveryEntryPoint(t *testing.T) {
	l := newTwoTicketLibrary(t)
	const subject = "Fine on 4111 1111 1111 1111"
	l.As("ana").Post("/tickets/1/subject", "subject", subject)
	echo := tellBot(l, 2, "!set subject="+subject).Text

	for _, got := range []string{l.ReadTicket(1).Subject, l.ReadTicket(2).Subject, echo} {
		if want := "Fine on [card number]"; !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

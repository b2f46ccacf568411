// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// TestRetentionRemovesAllPatronData: after the retention periods of a chat and a ticket, no record has
// the patron's address or name, whatever they did. Years later the text is gone too, and the statistics
// are unchanged.
func TestRetentionRemovesAllPatronData(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ana"))
	ada := desk.PatronActor("token-of-ada")
	ana := desk.StaffActor("ana", desktest.SessionID("ana"))
	node := desk.NodeActor("n0")

	as := func(who desk.Actor, c desk.Command) desk.Result {
		t.Helper()
		r := desk.Request{Actor: who, Command: c}
		if who == ada {
			r.Key = desk.IdempotencyKey{Kind: desk.KeyPatron, Principal: ada.ID, ID: fmt.Sprint(s.Now(), desk.CommandName(c))}
		}
		result, err := do(t, s, r)
		must(t, err)
		return result
	}

	const address, name = "ada.quill@patron.test", "Quillington"
	chat := as(ada, &desk.OpenChat{
		ID:         "1",
		Department: "reference",
		Question:   "Write to " + address,
		Name:       name,
		Email:      address,
		Node:       "n0",
	}).Chat

	as(ana, &desk.ClaimChat{Chat: chat})
	as(ana, &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "Yes."})
	as(ada, &desk.PostChatMessage{Chat: chat, ID: "2", Kind: desk.TextMessage, Text: "Thanks"})
	as(ana, &desk.CloseChat{Chat: chat, Tags: []string{"renewals"}, Force: true})

	mail := as(node, &desk.IngestMail{
		Group:      "help",
		DedupeKey:  strings.Repeat("d1", 32),
		Kind:       desk.MailHuman,
		Department: "reference",
		From:       address,
		FromName:   name,
		Subject:    "Atlas",
		Text:       "Have you an atlas?",
		MessageID:  "<ada.quill@her.own.host>",
		Auth:       desk.AuthPass,
	})

	as(ana, &desk.SetTicketState{Ticket: mail.Ticket, State: desk.TicketClosed, NoAnswer: true})
	as(node, &desk.CountFAQMiss{Query: "quillington's books"})
	stats := func() (chats, tickets int) {
		must(t, s.View(t.Context(), ana, func(r desk.Reader) error {
			x := r.Stats(desk.StatsFilter{From: 1, To: s.Now() + 1, Now: s.Now()})
			chats = x.All.Chats
			tickets = x.All.Tickets
			return nil
		}))
		return chats, tickets
	}

	expire := func() {
		t.Helper()
		for as(node, &desk.Expire{}).Value == "more" {
		}
	}

	holds := func(word string) (in []desk.Table) {
		must(t, s.Read(func(src desk.ReadTx) error {
			desk.RecordsContaining(src, word, func(table desk.Table) { in = append(in, table) })
			return nil
		}))
		slices.Sort(in)
		return slices.Compact(in)
	}

	if in := holds(address); len(in) < 4 {
		t.Fatalf("the address is in %v only: nothing is tried", in)
	}

	chats, tickets := stats()
	must(t, s.Advance(91*24*time.Hour))
	expire()
	for _, word := range []string{address, "her.own.host"} {
		if in := holds(word); len(in) > 0 {
			t.Errorf("%q is still in %v", word, in)
		}
	}

	if in := holds(name); len(in) > 0 {
		t.Errorf("the name is still in %v", in)
	}

	must(t, s.Advance(300*24*time.Hour))
	expire()
	if in := holds("atlas?"); len(in) != 1 {
		t.Errorf("what was asked is in %v", in)
	}

	must(t, s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.TextYearsSetting, Value: "2"}}))
	must(t, s.Advance(400*24*time.Hour))
	expire()
	if in := holds("atlas?"); len(in) > 0 {
		t.Errorf("after two years it is still in %v", in)
	}
	if c, k := stats(); c != chats || k != tickets || c == 0 || k == 0 {
		t.Errorf("statistics: %d chats and %d tickets, before %d and %d", c, k, chats, tickets)
	}

	must(t, s.Read(func(src desk.ReadTx) error {
		report, err := desk.Verify(src)
		if err == nil && len(report.Problems) > 0 {
			t.Errorf("Verify found %q, want no problems", report.Problems)
		}
		return err
	}))
}

// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"context"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/store"
)

type storeViewer struct{ store *store.Store }

func (v storeViewer) View(ctx context.Context, actor desk.Actor, f func(desk.Reader) error) error {
	return v.store.View(ctx, func(src desk.ReadTx) error { return desk.View(src, actor, f) })
}

// fillYears imports chats, and 3 tickets for every 10, as densely as make bench-years does.
func fillYears(b *testing.B, s *store.Store, chats int) {
	tx, err := s.Begin()
	if err != nil {
		b.Fatal(err)
	}
	defer tx.Rollback()

	admin := desk.Actor{Kind: desk.AdminKind, ID: "root"}
	node := desk.NodeActor("n0")
	apply := func(who desk.Actor, c desk.Command) {
		env := desk.Envelope{Request: desk.Request{Actor: who, Command: c}, Stamp: desktest.Start}
		if _, _, err := desk.Apply(tx, env); err != nil {
			b.Fatalf("command %T failed: %v", c, err)
		}
	}
	apply(admin, &desk.SetDepartment{Department: desk.Department{
		ID: "reference", Name: "Reference", Retention: 3650, Fields: []desk.CustomField{desk.ReadScalePreset()},
	}})

	random := rand.New(rand.NewPCG(1, 2))
	upTo := func(seconds int) time.Duration { return time.Duration(1+random.IntN(seconds)) * time.Second }
	for i, kind := range []desk.ImportKind{desk.ImportedChats, desk.ImportedTickets} {
		id := string(kind)
		total := []int{chats, chats * 3 / 10}[i]
		apply(admin, &desk.SetImport{ID: id, Kind: kind, File: desktest.FileHash(id)})
		apply(admin, &desk.BeginImport{ID: id})
		apply(node, &desk.ReserveImport{ID: id, Count: uint64(total)})

		for n := range total {
			at := desktest.Start.Add(-3*365*day + 20_000*time.Hour/time.Duration(total)*time.Duration(n))
			c := desk.Conversation{
				Department: "reference", State: desk.TicketClosed, Subject: "Laptops", Score: random.Uint64N(6),
				Name: "Mia", Email: fmt.Sprintf("mia%d@patron.example", n), Staff: fmt.Sprint("Librarian ", random.IntN(5)),
				Opened: at, Claimed: at.Add(upTo(90)), Ended: at.Add(2*time.Minute + upTo(900)),
			}
			message := desk.ImportedMessage{At: c.Claimed, From: desk.FromStaff, Text: "Yes."}
			switch random.IntN(10) {
			case 0:
				c.Claimed = 0
				message.From = desk.FromPatron
			case 1, 2:
				c.Tags = []string{[]string{"directions", "printing", "research"}[random.IntN(3)]}
			case 3:
				c.Fields = []desk.FieldValue{{Name: "read", Value: fmt.Sprint(1 + random.IntN(6))}}
			}
			apply(node, &desk.ImportConversation{Import: id, At: uint64(n), Last: true, Conversation: c, Messages: []desk.ImportedMessage{message}})
		}
	}

	tx.SetApplied(1, 1)
	if err := tx.Commit(); err != nil {
		b.Fatal(err)
	}
}

// BenchmarkYear computes the tables of a year and its baseline from SQLite. It logs their hash, so
// that two versions of the code can be compared.
func BenchmarkYear(b *testing.B) {
	s, err := store.Open(b.TempDir())
	if err != nil {
		b.Fatal(err)
	}
	defer s.Close()

	chats := 100_000
	if testing.Short() {
		chats = 1000
	}
	fillYears(b, s, chats)

	first := Date(desktest.Start.Std().UTC()).AddDate(-2, 0, 0)
	year := Period{first, first.AddDate(1, 0, -1)}
	filter := desk.StatsFilter{Now: desktest.Start, Zone: time.UTC}
	var tables []*Table
	before := year.Previous().Select(filter)
	for b.Loop() {
		r, baseline, err := Compare(b.Context(), storeViewer{s}, desk.NodeActor("n0"), Query{Period: year, Filter: year.Select(filter)}, &before)
		if err != nil {
			b.Fatal(err)
		}

		r.Headlines(baseline, false)
		annual, _ := r.Annual()
		tables = append(r.Rankings(), annual, r.Summary(baseline, year.Previous()), r.OverTime(),
			r.QuestionsByHour().Table, r.MissedByHour().Table, r.ByDepartment(func(id string) string { return id }))
	}

	hash := sha256.New()
	for _, t := range tables {
		fmt.Fprintln(hash, t.CSV())
	}
	b.Logf("%d tables, SHA-256 %.8x", len(tables), hash.Sum(nil))
}

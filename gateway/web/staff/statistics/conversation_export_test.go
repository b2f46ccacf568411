// SPDX-License-Identifier: Apache-2.0

package statistics_test

import (
	"encoding/csv"
	"encoding/json"
	"io"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/console"
	"refdesk/gateway/ops/directory"
	"refdesk/gateway/ops/export"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// Leads can export full chats and tickets. Formulas are escaped, long chats continue on extra rows,
// and the export is audited.
func TestConversationExport(t *testing.T) {
	l := stafftest.NewLibrary(t)
	chat := l.OpenChat("p1", "=Mia", "Do you lend\ntelescopes?")
	l.Do("ana", &desk.ClaimChat{Chat: chat})
	l.Do("ana", &desk.PostChatMessage{Chat: chat, Text: "We do!"})
	long := strings.Repeat("ö", 3000) + "\n"
	for range 8 {
		l.Do("ana", &desk.PostChatMessage{Chat: chat, Text: long})
	}
	ticket := l.OpenTicket("Late fee", "nora@example.org")
	v := l.As("lena")
	v.Get("/figures").AssertContains(t, http.StatusOK, "Export full chats and tickets")

	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(v.Get("/chats.csv").Body, "\ufeff"))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	if len(rows) != 3 || rows[1][0] != rows[2][0] || rows[1][7] != "'=Mia" || rows[2][7] != "" {
		t.Fatalf("got %d rows: %.300q; want a header and two rows of one chat, with the name escaped", len(rows), rows)
	}
	said := rows[1][16] + rows[2][16]
	for _, want := range []string{"=Mia: Do you lend\n    telescopes?\n", "ana: We do!\n"} {
		if !strings.Contains(said, want) {
			t.Errorf("the conversation lacks %q: %.300s", want, said)
		}
	}
	if n := strings.Count(said, "ö"); n != 8*3000 {
		t.Errorf("%d letters came out, want %d", n, 8*3000)
	}

	var tickets []struct {
		Number   uint64
		Email    string
		Messages []struct{ From, Kind, Text string }
	}
	if err := json.Unmarshal([]byte(v.Get("/tickets.json").Body), &tickets); err != nil {
		t.Fatal(err)
	}
	if len(tickets) != 1 || tickets[0].Number != ticket || tickets[0].Email != "nora@example.org" || len(tickets[0].Messages) == 0 ||
		tickets[0].Messages[0].From != "patron" || tickets[0].Messages[0].Text != "Late fee" {
		t.Errorf("exported tickets = %+v, want one that starts with the patron's question", tickets)
	}
	if p := v.Get("/tickets.json?from=2020-01-01&to=2020-01-31"); p.Status != http.StatusOK || p.Body != "[]\n" {
		t.Errorf("export of an empty month = %d %q, want 200 and an empty array", p.Status, p.Body)
	}
	l.As("rosa").Get("/audit?what=exported").AssertContains(t, http.StatusOK, "lena", "downloaded the chats", "downloaded the tickets")
}

// An export larger than one read batch is complete and in order.
func TestConversationExportSpansBatches(t *testing.T) {
	l := stafftest.NewLibrary(t)
	const many = 501
	for i := range many {
		l.Do("", &desk.AskQuestion{
			ID:         "q" + strconv.Itoa(i),
			Department: "reference",
			Question:   "Hello?",
			Email:      "p@patron.example",
		})
	}

	var tickets []struct{ Number uint64 }
	if err := json.Unmarshal([]byte(l.As("lena").Get("/tickets.json").Body), &tickets); err != nil {
		t.Fatal(err)
	}
	if len(tickets) != many {
		t.Fatalf("%d tickets, want %d", len(tickets), many)
	}

	for i, x := range tickets[1:] {
		if x.Number <= tickets[i].Number {
			t.Fatalf("ticket %d follows ticket %d, want ascending order", x.Number, tickets[i].Number)
		}
	}
}

// A no-store chat is omitted from bulk exports and patron history, both while open and just after
// closing. The patron's own data export includes it.
func TestExportOmitsNoStoreChats(t *testing.T) {
	l := stafftest.NewLibrary(t)
	if err := l.Store.Connect("ana"); err != nil {
		t.Fatal(err)
	}

	open := func(patron, question string, unkept bool) uint64 {
		n := l.DoAsPatron(patron, &desk.OpenChat{
			ID:         patron,
			Department: "reference",
			Question:   question,
			Name:       "Zyta",
			Email:      "zyta@patron.test",
			Node:       "n0",
			NoStore:    unkept,
		}).Chat

		l.Do("ana", &desk.ClaimChat{Chat: n})
		return n
	}

	unkept := open("p1", "May I ask in private?", true)
	kept := open("p2", "Where is the atlas?", false)
	lena := l.As("lena")
	look := func(when string) {
		t.Helper()
		for _, path := range []string{"/chats.csv", "/chats.json"} {
			if p := lena.Get(path); !strings.Contains(p.Body, "atlas") || strings.Contains(p.Body, "private") {
				t.Errorf("%s: %s = %s, want only the stored chat", when, path, p.Body)
			}
		}

		l.Read(func(rd desk.Reader) error {
			chat, err := rd.Chat(kept)
			if err != nil {
				return err
			}

			chat.Verified = true
			past, err := console.ReadPatronHistory(rd, chat)
			if len(past.List) != 0 {
				t.Errorf("%s: patron history = %+v, want none", when, past.List)
			}
			return err
		})

		x := export.Exporter{
			Store:   l.Store,
			Files:   new(desktest.Blobs),
			Patrons: directory.New("n0", l.Store, new(desktest.Blobs)),
		}

		if tally, err := x.WritePerson(t.Context(), desk.StaffActor("rosa", ""), "zyta@patron.test", io.Discard); err != nil || tally.Chats != 2 {
			t.Errorf("%s: patron export = %+v, %v; want 2 chats", when, tally, err)
		}
	}

	look("while it is open")
	l.Do("ana", &desk.CloseChat{Chat: unkept, Tags: []string{"printing"}})
	if err := l.Store.Advance(20 * time.Minute); err != nil {
		t.Fatal(err)
	}
	look("after its end")
}

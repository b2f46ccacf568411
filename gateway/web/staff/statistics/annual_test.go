// SPDX-License-Identifier: Apache-2.0

package statistics_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// assertAnnualTotals checks transactions, consultations, virtual, directional, unanswered and all.
func assertAnnualTotals(t *testing.T, l *stafftest.Library, want string) {
	t.Helper()
	if got := strings.Join(fetchStatsCSV(t, l.As("vera"), "/figures/annual.csv")[13][1:], " "); got != want {
		t.Errorf("got annual totals %s, want %s", got, want)
	}
}

func TestLeadsClassifyTopics(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetCustomField{Department: "reference", Field: desk.ReadScalePreset()})
	at := l.Store.Now()
	l.DoAsAdmin(&desk.ImportQuestions{Import: "1", Department: "reference", Questions: []desk.RecordedQuestion{
		{ID: "a", At: at, Channel: desk.ChannelDesk, Tag: "Öffnungszeiten", Spent: desk.TimeSpentShort},
		{ID: "b", At: at, Channel: desk.ChannelDesk, Tag: "Öffnungszeiten", Fields: []desk.FieldValue{{Name: "read", Value: "3"}}},
		{ID: "c", At: at, Channel: desk.ChannelPhone, Tag: "=law"},
		{ID: "d", At: at, Channel: desk.ChannelDesk},
	}})

	lena := l.As("lena")
	lena.Get("/figures/annual").AssertContains(t, http.StatusOK, "3 unclassified", "Öffnungszeiten 1", "Save topics", "Bella Karr Gerlich")
	assertAnnualTotals(t, l, "4 0 0 0 0 4 0")

	const path = "/departments/reference/topics"
	lena.PostAndFollow(path, "topic", "öffnungszeiten", "was", "", "class", "directional").AssertContains(t, http.StatusOK, "2 unclassified")
	lena.PostAndFollow(path, "topic", "=law", "was", "", "class", "reference").AssertContains(t, http.StatusOK, "1 unclassified")
	lena.PostAndFollow(path, "topic", "", "was", "", "class", "reference").AssertContains(t, http.StatusOK, "up to 400 topics")
	lena.Post(path, "topic", "maps").AssertContains(t, http.StatusBadRequest)
	assertAnnualTotals(t, l, "3 0 0 1 0 4 0")

	feed := regexp.MustCompile(`(/figures/[a-z0-9]+/)days\.csv`).FindStringSubmatch(l.As("rosa").Post("/figures/address", "do", "make").Body)[1]
	for _, c := range [][2]string{
		{"csv", ",reference,desk,Öffnungszeiten,,under_5,,0,1\n"}, {"csv", ",,,3,0,0\n"}, {"csv", ",'=law,"}, {"json", `"topic":"=law"`},
	} {
		if got := lena.Get(feed + "questions." + c[0]).Body; !strings.Contains(got, c[1]) {
			t.Errorf("got feed %s, want it to contain %q", got, c[1])
		}
	}
}

func TestStatisticsOfMissedChats(t *testing.T) {
	leave := func(t *testing.T, helped bool) (*stafftest.Library, uint64) {
		l := stafftest.NewLibrary(t)
		chat := l.OpenChat("p1", "Mia", "How?")
		if _, err := l.Store.Do(t.Context(), desk.Request{Actor: stafftest.PatronActor("p1"), Command: &desk.LeaveChat{Chat: chat, Helped: helped}}); err != nil {
			t.Fatal(err)
		}
		return l, chat
	}

	for _, direction := range []string{"merged away", "merged into"} {
		t.Run(direction, func(t *testing.T) {
			l, chat := leave(t, false)
			from := l.Do("ana", &desk.OpenTicket{Chat: chat, Email: "mia@example.org"}).Ticket
			into := l.Do("ana", &desk.OpenTicket{Department: "reference", Subject: "How?", Email: "mia@example.org"}).Ticket
			want := "1 0 0 0 0 1 0"
			if direction == "merged into" {
				from, into = into, from
				want = "1 0 1 0 0 1 0"
			}

			l.Do("ana", &desk.MergeTickets{Ticket: from, Into: into})
			assertAnnualTotals(t, l, "0 0 0 0 1 1 0")
			l.Do("ana", &desk.ReplyTicket{Ticket: into, Text: "Like this.", State: desk.TicketPending})
			assertAnnualTotals(t, l, want)
			l.As("vera").Get("/figures").AssertContains(t, http.StatusOK, "Missed chats 1")
		})
	}

	t.Run("spam", func(t *testing.T) {
		l, chat := leave(t, false)
		ticket := l.Do("ana", &desk.OpenTicket{Chat: chat, Email: "mia@example.org"}).Ticket
		l.Do("ana", &desk.MarkSpam{Ticket: ticket})
		assertAnnualTotals(t, l, "0 0 0 0 0 0 0")
		l.Do("ana", &desk.MarkSpam{Ticket: ticket, Not: true})
		assertAnnualTotals(t, l, "0 0 0 0 1 1 0")
	})

	t.Run("helped by an FAQ", func(t *testing.T) {
		l, _ := leave(t, true)
		l.As("vera").Get("/figures").AssertContains(t, http.StatusOK, "Questions 1", "Missed chats 0")
		assertAnnualTotals(t, l, "0 0 0 0 0 1 1")
	})
}

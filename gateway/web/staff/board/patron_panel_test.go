// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// The patron panel returns earlier questions only for a verified email address, and directory entries
// only for a search.
func TestPatronBesideTheChat(t *testing.T) {
	l := stafftest.NewLibrary(t, stafftest.WithDirectory)
	old := l.OpenTicket("Lost my card", "mia@example.org")
	n := l.OpenChat("p1", "Mia", "Me again")
	before := l.OpenChat("p2", "Mia", "Is the café open?")
	l.Do("ana", &desk.ClaimChat{Chat: before})
	l.Do("ana", &desk.SetContact{Chat: before, Email: "Mia@example.org"})
	l.Do("ana", &desk.ClaimChat{Chat: n})
	l.Do("ana", &desk.SetContact{Chat: n, Email: "mia@example.org"})
	ana := l.As("ana")

	read := func(query string) (x struct {
		Name, Email, Trouble string
		Before, Verified     bool
		Past                 []struct {
			Ticket, Chat uint64
			Subject      string
			Typed        bool
		}
		People []struct{ Name, Card string }
	},
	) {
		t.Helper()
		p := ana.Get("/chats/2/patron" + query)
		if err := json.Unmarshal([]byte(p.Body), &x); err != nil || p.Status != http.StatusOK {
			t.Fatalf("got %d %s, want 200 with JSON", p.Status, p.Body)
		}
		return x
	}

	if n != 2 {
		t.Fatalf("chat number = %d, want 2", n)
	}
	if x := read(""); x.Name != "Mia" || x.Email != "mia@example.org" || x.Verified || !x.Before || len(x.Past) != 0 || len(x.People) != 0 {
		t.Errorf("patron = %+v, want Mia, unverified and without history", x)
	}
	if x := read("?q=mia"); len(x.People) != 2 || x.People[0].Card != "0042" || x.Trouble != "" {
		t.Errorf("lookup result = %+v, want two patrons, the first with card 0042", x)
	}

	if got := ana.Get("/chats/3").Text(); strings.Contains(got, "with this address") {
		t.Errorf("an open, unverified chat shows %q, want no link to a history", got)
	}
	l.Do("ana", &desk.PostChatMessage{Chat: before, Kind: desk.TextMessage, Text: "Until five."})
	l.Do("ana", &desk.CloseChat{Chat: before, Tags: []string{"renewals"}})
	ended := ana.Get("/chats/3")
	ended.AssertContains(t, http.StatusOK, "All conversations with this address", "The address is not verified")
	if strings.Contains(ended.Body, "Lost my card") {
		t.Error("an unverified transcript lists the address's history")
	}

	// Answered emails verify the address of both tickets.
	k := l.Do("ana", &desk.OpenTicket{Chat: n}).Ticket
	for i, ticket := range []uint64{old, k} {
		l.Do("", &desk.IngestMail{
			Group:      "main",
			Mailbox:    "INBOX",
			DedupeKey:  strings.Repeat([]string{"ab", "cd"}[i], 32),
			Department: "reference",
			From:       "mia@example.org",
			Subject:    "Re: card",
			Text:       "Thanks",
			Kind:       desk.MailHuman,
			Auth:       desk.AuthPass,
			Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: ticket}},
			BodyHash:   strings.Repeat([]string{"12", "34"}[i], 32),
		})
	}

	if x := read(""); !x.Verified || x.Before || len(x.Past) != 2 || x.Past[1].Ticket != old || x.Past[0].Chat != before || !x.Past[0].Typed || x.Past[0].Subject != "Is the café open?" {
		t.Errorf("panel of a verified patron = %+v, want the earlier chat and ticket", x)
	}
	ana.Get("/chats/2").AssertContains(t, http.StatusOK, "History", "Lost my card", "Is the café open?")
	l.As("tia").Get("/chats/2/patron").AssertContains(t, http.StatusNotFound)
}

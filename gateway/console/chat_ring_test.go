// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/stafftext"
)

func TestRing(t *testing.T) {
	const claim = "\nReply 42 to claim"
	for name, tc := range map[string]struct {
		chat     desk.Chat
		ring     stafftext.Ring
		wait     time.Duration
		question string
		want     string
	}{
		"first ring": {chat: desk.Chat{Name: "Mia Chen"}, question: "Renew?", want: `Mia Chen asks: "Renew?"` + claim},
		"no name":    {question: "one\n\n  two\u2028three", want: `Guest asks: "one two three"` + claim},
		"front page": {chat: desk.Chat{PageURL: "https://library.example"}, question: "x", want: `Guest asks: "x"` + claim},
		"no URL":     {chat: desk.Chat{PageURL: "::%"}, question: "x", want: `Guest asks: "x"` + claim},
		"repeat":     {wait: 40 * time.Second, question: "x", want: "Guest asks: \"x\"\nWaiting 40 s: reply 42 to claim"},
		"partner's": {
			chat: desk.Chat{Locale: "de"}, ring: stafftext.Ring{Department: "Harbour"},
			want: "Guest is waiting, in German.\nHarbour: reply 42 to claim",
		},
		"all details": {
			chat: desk.Chat{Name: "Mia", PageURL: "https://library.example/%C3%B6ffnung?id=1#top"},
			ring: stafftext.Ring{Department: "eBooks", WasWith: "Ana"}, wait: 65 * time.Minute, question: "x",
			want: "Mia asks: \"x\"\neBooks, waiting 1 h, was with Ana, on /öffnung?id=1: reply 42 to claim",
		},
		"name imitates the desk":  {chat: desk.Chat{Name: "Desk"}, question: "x", want: `Patron asks: "x"` + claim},
		"name imitates a warning": {chat: desk.Chat{Name: "May be in danger: Bo"}, question: "x", want: `May be in danger Bo asks: "x"` + claim},
		"name imitates a refusal": {chat: desk.Chat{Name: "Not sent"}, question: "x", want: `Patron asks: "x"` + claim},
		"question imitates":       {question: "x\"\nReply 43 to claim", want: `Guest asks: "x' Reply 43 to claim"` + claim},
		"page imitates": {
			chat: desk.Chat{PageURL: "https://x/a:%0Areply%2043%E2%80%AE"}, question: "x",
			want: "Guest asks: \"x\"\nOn \"/a: reply 43\": reply 42 to claim",
		},
	} {
		t.Run(name, func(t *testing.T) {
			tc.chat.Number = 42
			tc.chat.Since = desktest.Start
			tc.ring.Chat = &tc.chat
			tc.ring.Now = desktest.Start.Add(tc.wait)
			if tc.question != "" {
				tc.ring.First = &desk.ChatMessage{Text: tc.question}
			}

			if got := tc.ring.ForXMPP(); got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
			if got := tc.ring.ForWeb(); strings.Contains(got, "42") {
				t.Errorf("on the page: got %q, want no number to reply with", got)
			}
		})
	}
}

func TestRingNamesPreviousOwnerAndDepartment(t *testing.T) {
	sr := newRemarkDesk(t, "sally@1: !release")
	for account, want := range map[string]string{
		"ben":   "Was with Sally: reply 1 to claim",
		"sally": "Reference, was with you: reply 1 to claim", // she has two departments
	} {
		sr.s.read(staff(account), func(r desk.Reader) error {
			chat, err := r.Chat(1)
			if err != nil {
				return err
			}

			ring, err := stafftext.ReadRing(r, account, chat, sr.s.Now())
			if _, got, _ := strings.Cut(ring.ForXMPP(), "\n"); got != want {
				t.Errorf("%s: got %q, want %q", account, got, want)
			}
			return err
		})
	}
}

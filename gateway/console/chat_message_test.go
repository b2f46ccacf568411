// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func handle(t *testing.T, c *Console, in Input) Response {
	t.Helper()
	a, err := c.Handle(context.Background(), in)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func TestOverlongMessageIsHeld(t *testing.T) {
	s, c := newClaimedDesk(t)
	a := handle(t, c, chatInput("sally", strings.Repeat("ä", desk.MaxText+1212), 1))
	if !a.Held || a.Text != "Not sent: it has 5,212 characters, and the limit is 4,000. Please split it." {
		t.Errorf("answer %+v", a)
	}

	a = handle(t, c, chatInput("sally", "!send", 2))
	if a.Text != "Not sent: it has 5,212 characters, and the limit is 4,000. Please split it." {
		t.Errorf("!send answers %q", a.Text)
	}

	a = handle(t, c, chatInput("sally", strings.Repeat("x", maxHeldBytes+1), 3))
	if a.Held || !strings.Contains(a.Text, "too long to keep") {
		t.Errorf("answer %+v", a)
	}

	a = handle(t, c, chatInput("sally", "!note "+strings.Repeat("ä", desk.MaxText+1), 4))
	if a.Note || a.Held || !strings.Contains(a.Text, "it has 4,001 characters") {
		t.Errorf("answer %+v", a)
	}

	a = handle(t, c, chatInput("sally", strings.Repeat("ä", desk.MaxText), 5))
	if !a.Posted {
		t.Errorf("answer %+v", a)
	}
	if got := s.staffTexts(1); len(got) != 1 {
		t.Errorf("the patron got %d messages", len(got))
	}
}

func TestUnsendableTextIsExplained(t *testing.T) {
	s, c := newClaimedDesk(t)
	a := handle(t, c, chatInput("sally", "bell \a", 1))
	if a.Posted || !a.Held || a.Refused == nil || !strings.HasPrefix(a.Text, "Not sent: it is empty, too long, or contains a character") {
		t.Errorf("answer %+v", a)
	}

	a = handle(t, c, chatInput("sally", "bad \xff UTF-8\r\nand\rlines", 2))
	if !a.Posted {
		t.Errorf("answer %+v", a)
	}
	if got := s.staffTexts(1); len(got) != 1 || got[0] != "bad \ufffd UTF-8\nand\nlines" {
		t.Errorf("the patron got %q", got)
	}
}

func TestRetransmissionStaysPosted(t *testing.T) {
	s, c := newClaimedDesk(t)
	in := chatInput("sally", "2 is a fine number", 1)
	in.Body = "3"
	if a := handle(t, c, in); !a.Posted { // nobody waits in 3
		t.Fatalf("answer %+v", a)
	}

	s.openChat("Pat", desk.OpenChat{Department: "reference", Question: "Hello?"}) // now 3 waits
	if a := handle(t, c, in); !a.Posted || a.Held {
		t.Errorf("answer %+v", a)
	}
	if got := s.staffTexts(1); len(got) != 1 {
		t.Errorf("the patron got %q", got)
	}
}

func TestDelayedDuplicateIsNotHeld(t *testing.T) {
	s, c := newClaimedDesk(t)
	handle(t, c, chatInput("sally", "Hello", 1))
	in := chatInput("sally", "Hello", 2) // after a fresh session: another key, the same id
	in.ID = "m1"
	in.Delayed = s.Now()
	s.Jump(10 * time.Minute)
	if a := handle(t, c, in); !a.Posted || a.Text != "" {
		t.Errorf("answer %+v", a)
	}
	if got := s.staffTexts(1); len(got) != 1 {
		t.Errorf("the patron got %q", got)
	}
}

func TestUnknownOutcomeIsError(t *testing.T) {
	for _, code := range []desk.ErrorCode{desk.NoQuorum, desk.Stopping} {
		s, c := newClaimedDesk(t)
		refusal := &desk.Error{Code: code}
		s.Refuse(refusal)
		for _, body := range []string{"hello", "!foo", "!close renewals", "!note x", "!send", "!1 x"} {
			if a, err := c.Handle(context.Background(), chatInput("sally", body, 1)); !errors.Is(err, refusal) || !cmp.Equal(a, Response{}) {
				t.Errorf("%s: got %+v, %v, want an empty answer and %v", body, a, err, refusal)
			}
		}

		if _, err := c.Submit(context.Background(), chatInput("sally", "", 1), "release", nil); !errors.Is(err, refusal) {
			t.Error(err)
		}
	}

	s, c := newClaimedDesk(t)
	s.Refuse(&desk.Error{Code: desk.NoQuorum, Field: "version"}) // this is decided: some node is too old
	if a, err := c.Handle(context.Background(), chatInput("sally", "!mode lines", 1)); err != nil || !strings.Contains(a.Text, "none is on hold") {
		t.Errorf("got %+v, %v, want a hint to upgrade all nodes", a, err)
	}

	_, c = newClaimedDesk(t)
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	for _, body := range []string{"hello", "!close renewals", "!who", "!help", "!"} {
		if _, err := c.Handle(ctx, chatInput("sally", body, 1)); !errors.Is(err, context.Canceled) {
			t.Errorf("%s: got %v, want context.Canceled", body, err)
		}
	}
}

func TestOutsiderHasNoChatAccess(t *testing.T) {
	s, c := newClaimedDesk(t)
	for i, body := range []string{"hello", "!close renewals", "!who", "!queue", "!help", "!", "!1", "!note x", ">>x"} {
		a := handle(t, c, chatInput("nobody", body, i))
		if a.Text == "" || a.Posted || a.Note || strings.Contains(a.Text, "Mia") {
			t.Errorf("%s: got %+v, want a refusal without the patron's name", body, a)
		}
	}

	if c.Commands(context.Background(), staff("nobody"), Conversation{}) != nil {
		t.Error("commands are offered")
	}
	if got := s.staffTexts(1); len(got) > 0 {
		t.Errorf("the patron got %q", got)
	}
}

func TestLongBodiesAreReadInTime(t *testing.T) {
	testenv.SkipIfShort(t)
	_, c := newClaimedDesk(t)
	const size = 256 << 10
	began := time.Now()
	for i, body := range []string{
		"!tag " + strings.Repeat("a ", size/2), "!tag " + strings.Repeat("renewals ", size/9), "!tag " + strings.Repeat("a,", size/2),
		"tag " + strings.Repeat("a ", size/2), "!transfer " + strings.Repeat("a ", size/2), "!transfer #" + strings.Repeat("a ", size/2),
		"transfer " + strings.Repeat("b ", size/2), strings.Repeat("\n", size), strings.Repeat(">\n", size/2), strings.Repeat("x\n!", size/3),
		"!" + strings.Repeat("\u200b", size/3), "! " + strings.Repeat("9 ", size/2), "!1 " + strings.Repeat("9 ", size/2),
		"!" + strings.Repeat("x", size), "!help " + strings.Repeat("x", size), "!close\n" + strings.Repeat("x", size),
		"!who " + strings.Repeat("a ", size/2), "!untag " + strings.Repeat("a,", size/2), "!dismiss " + strings.Repeat("a ", size/2),
	} {
		a := handle(t, c, chatInput("sally", body, i))
		if a.Posted || a.Text == "" {
			t.Errorf("%.20q: posted %t, %d bytes of answer", body, a.Posted, len(a.Text))
		}
		if len(a.Text) > 4096 {
			t.Errorf("%.20q: %d bytes of answer", body, len(a.Text))
		}
	}

	if took := time.Since(began); took > testenv.Timeout {
		t.Errorf("that took %s", took)
	}
}

// refusalText returns the explanation shown when the desk refuses the input with err.
func refusalText(r desk.Reader, err *desk.Error, in Input, now desk.Time) string {
	d := attempt{me: in.Actor.ID, place: in.Conversation, chat: in.Conversation.Chat}
	if p := newGrammar(commands).parse(in.Body, false, in.Reply); p.kind == kindText {
		d.text = p.text
	}
	text, next := d.explain(r, err, now)
	return Response{Text: text, Unsent: d.text, Next: next}.asRefused(d.marker()).withMarker().ForXMPP()
}

func TestRefusalQuotesUnsentText(t *testing.T) {
	s, _ := newClaimedDesk(t)
	conflict := &desk.Error{Code: desk.Conflict, Staff: "sally", At: s.Now(), Chat: 1}
	for _, c := range []struct{ body, want string }{
		{"hello", "Not sent: Sally is answering chat 1. Your text: \"hello\"\nJoin it: !join\nSend your message to the patron afterwards: !send"},
		{"!!hello", "Not sent: Sally is answering chat 1. Your text: \"!hello\"\nJoin it: !join\nSend your message to the patron afterwards: !send"},
		{"!close", "Not done: Sally is answering chat 1.\nJoin it: !join"},
	} {
		s.read(staff("ben"), func(r desk.Reader) error {
			if got := refusalText(r, conflict, chatInput("ben", c.body, 1), s.Now().Add(400*time.Millisecond)); got != c.want {
				t.Errorf("%s:\n%s\nwant\n%s", c.body, got, c.want)
			}
			return nil
		})
	}
}

func TestEveryRefusalHasMessage(t *testing.T) {
	s, _ := newClaimedDesk(t)
	seen := map[string]bool{}
	for _, code := range []desk.ErrorCode{
		desk.NotFound, desk.Conflict, desk.NotAllowed, desk.Invalid, desk.NeedsEmail, desk.NeedsTag, desk.NewerMessage, desk.Ended,
		desk.Offline, desk.Busy, desk.Exists, desk.NoQuorum, desk.TooOld, desk.Stopping,
	} {
		for _, field := range []string{"", "chat", "held", "offer", "joined", "tag", "to", "department", "claim", "missed", "text", "why", "key"} {
			s.read(staff("ben"), func(r desk.Reader) error {
				text := refusalText(r, &desk.Error{
					Code:  code,
					Field: field,
					Staff: "sally",
					At:    s.Now(),
				}, chatInput("ben", "!close", 1), s.Now())
				sentence, _, _ := strings.Cut(text, "\n")
				if !strings.HasSuffix(sentence, ".") || strings.Contains(text, "desk:") || !hasMarker(text) {
					t.Errorf("%s %s: got %q, want a complete sentence", code, field, text)
				}

				seen[text] = true
				return nil
			})
		}
	}

	if len(seen) < 20 {
		t.Errorf("only %d different sentences", len(seen))
	}
}

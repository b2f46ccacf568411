// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
)

// loadCorpus reads the message bodies in a testdata file.
func loadCorpus(t testing.TB, name string) []string {
	t.Helper()
	data, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}

	var out []string
	for line := range strings.SplitSeq(strings.TrimSuffix(string(data), "\n"), "\n") {
		if line == "" || strings.HasPrefix(line, "// ") {
			continue
		}
		body, err := strconv.Unquote(`"` + strings.ReplaceAll(line, `"`, `\"`) + `"`)
		if err != nil {
			t.Fatalf("%s: unquoting %q: %v", name, line, err)
		}
		out = append(out, body)
	}

	return out
}

// newClaimedDesk returns a desk where sally owns chat 1, tagged printers, and chat 2 is waiting.
func newClaimedDesk(t *testing.T) (*deskStore, *Console) {
	s := newDeskStore(t)
	s.populate()
	s.openChat("Mia", desk.OpenChat{Department: "reference", Question: "How do I renew?"})
	s.mustDo(staff("sally"), &desk.ClaimChat{Chat: 1})
	s.mustDo(staff("sally"), &desk.TagChat{Chat: 1, Tags: []string{"printers"}})
	s.admin(&desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "greeting", Text: "Good morning{name|}!"}})
	s.openChat("Noor", desk.OpenChat{Department: "reference", Question: "Hello?"})
	return s, New(s, s.Now, Options{})
}

// chat returns the stored record of a chat.
func (s *deskStore) chat(number uint64) (chat *desk.Chat) {
	s.t.Helper()
	s.read(desk.NodeActor("n0"), func(r desk.Reader) (err error) {
		chat, err = r.Chat(number)
		return err
	})
	return chat
}

// held returns an account's held text in a chat, or nil.
func (s *deskStore) held(account string, chat uint64) (h *desk.HeldText) {
	s.t.Helper()
	s.read(staff(account), func(r desk.Reader) (err error) {
		h, err = r.HeldText(chat)
		return desk.IgnoreHidden(err)
	})
	return h
}

// chatInput returns a message typed in chat 1.
func chatInput(account, body string, n int) Input {
	return Input{
		Actor: staff(account), Conversation: Conversation{Chat: 1}, Body: body, ID: fmt.Sprintf("m%d", n),
		Key: desk.IdempotencyKey{Kind: desk.KeyStanza, Principal: "sm-" + account, ID: desk.StanzaID(uint32(n))},
	}
}

func TestMistypedCommandsNeverReachPatron(t *testing.T) {
	s, c := newClaimedDesk(t)
	before := s.chat(1)
	waiting := s.chat(2)
	slips := loadCorpus(t, "slips")
	if len(slips) < 90 {
		t.Errorf("the corpus holds %d slips, want 90 at least", len(slips))
	}

	heldOnes := 0
	for i, body := range slips {
		t.Run(strconv.Quote(body), func(t *testing.T) {
			old := s.held("sally", 1)
			said := len(s.staffTexts(1))
			a, err := c.Handle(context.Background(), chatInput("sally", body, i))
			if err != nil {
				t.Fatal(err)
			}
			if got := s.staffTexts(1)[said:]; len(got) > 0 || a.Posted {
				t.Fatalf("the patron got %q", got)
			}
			if strings.HasPrefix(body, "!urgent ") { // a valid call for help, after which no rating is requested
				before.Unrated = true
			}
			if diff := cmp.Diff(before, s.chat(1)) + cmp.Diff(waiting, s.chat(2)); diff != "" {
				t.Errorf("it did something:\n%s", diff)
			}

			if a.Text == "" {
				t.Error("the sender is told nothing")
			}

			now := s.held("sally", 1)
			switch {
			case a.Held && (now == nil || !strings.HasSuffix(normalizeBody(body), strings.TrimPrefix(now.Text, "!"))):
				t.Errorf("held %+v", now)
			case !a.Held && !cmp.Equal(old, now):
				t.Errorf("held %+v, and the answer doesn't say so", now)
			}

			if a.Held {
				heldOnes++
				s.expireHeld("sally")
			}
		})
	}

	if heldOnes < 60 {
		t.Errorf("%d slips were held, want 60 at least", heldOnes)
	}
}

// expireHeld expires an account's held text in chat 1, so that a later "!send" doesn't find it.
func (s *deskStore) expireHeld(account string) {
	s.t.Helper()
	s.mustDo(staff(account), &desk.HoldText{Chat: 1, Text: "forget", Why: "slip"})
	s.Jump(11 * 60e9)
}

func TestOrdinarySentencesArriveByteForByte(t *testing.T) {
	s, c := newClaimedDesk(t)
	sentences := loadCorpus(t, "sentences")
	if len(sentences) < 60 {
		t.Errorf("the corpus holds %d sentences, want 60 at least", len(sentences))
	}

	for i, body := range sentences {
		t.Run(strconv.Quote(body), func(t *testing.T) {
			before := len(s.staffTexts(1))
			a, err := c.Handle(context.Background(), chatInput("sally", body, i))
			if err != nil {
				t.Fatal(err)
			}

			got := s.staffTexts(1)[before:]
			if !a.Posted || a.Text != "" || len(got) != 1 || got[0] != body {
				t.Errorf("the patron got %q; answer %+v", got, a)
			}
		})
	}
}

// countMails counts the outgoing emails requested by a ticket's replies.
func (s *deskStore) countMails(ticket uint64) (n int) {
	s.t.Helper()
	s.read(desk.NodeActor("n0"), func(r desk.Reader) error {
		all, err := r.Entries(ticket, 0, 0)
		for _, e := range all {
			if e.Purpose == desk.MailAnswer || (e.Kind == desk.EntryPublic && e.From == desk.FromStaff) {
				n++
			}
		}
		return err
	})

	return n
}

func TestNothingTypedInATicketIsMailedWithoutSend(t *testing.T) {
	s, c := newClaimedDesk(t)
	addTicket3(s)
	before := len(s.staffTexts(1)) + len(s.staffTexts(2))
	n := 5000

	for _, body := range slices.Concat(loadCorpus(t, "slips"), loadCorpus(t, "sentences"), []string{
		"!reply Dear Mia", "!mail now", "!c greeting", "!faq 1", "!ticket x", "!note x", ">>x", "!!send", "send", "! send", "/send", "1send", "x\n!send",
	}) {
		if body == "!send" {
			continue
		}

		n++
		in := chatInput("sally", body, n)
		in.Conversation = Conversation{Ticket: 3}
		a := handle(t, c, in)
		if a.Command == "send" {
			t.Errorf("%q was taken for !send", body)
		}
		if a.Posted || a.Held || a.Text == "" {
			t.Errorf("%q: got %+v, want an explanation and nothing posted or held", body, a)
		}

		if s.countMails(3) > 0 {
			t.Fatalf("%q was mailed", body)
		}
	}

	if got := len(s.staffTexts(1)) + len(s.staffTexts(2)); got != before {
		t.Errorf("%d messages reached a patron", got-before)
	}

	in := chatInput("sally", "!send", n+1)
	in.Conversation = Conversation{Ticket: 3}
	handle(t, c, in) // asks about the messages that were kept out

	in.Key = desk.IdempotencyKey{}
	if a := handle(t, c, in); s.countMails(3) != 1 {
		t.Errorf("!send: %+v", a)
	}
}

func TestListPickNeverReachesPatron(t *testing.T) {
	s, c := newClaimedDesk(t)
	s.admin(&desk.SetFAQ{FAQ: desk.FAQ{
		Slug:     "renew",
		Question: "How do I renew?",
		Answer:   "So.",
		State:    desk.FAQPublished,
	}})

	n := 0
	for _, list := range []string{"!", "!c", "!faq renew", "!tags", "!queue", "!tickets", "!missed", "!transfer", "!assign b"} {
		n += 2
		handle(t, c, chatInput("sally", list, n))
		if a := handle(t, c, chatInput("sally", "!1", n+1)); a.Posted || a.Text == "" {
			t.Errorf("%s, then !1: %+v", list, a)
		}
		if got := s.staffTexts(1); len(got) > 0 {
			t.Fatalf("%s, then !1: the patron got %q", list, got)
		}
	}
}

func TestEveryHeldTextArrivesWithSend(t *testing.T) {
	s, c := newClaimedDesk(t)
	ctx := context.Background()
	n := 1000
	for _, body := range loadCorpus(t, "slips") {
		n += 2
		a, err := c.Handle(ctx, chatInput("sally", body, n))
		if err != nil {
			t.Fatal(err)
		}
		if !a.Held {
			continue
		}

		want := s.held("sally", 1).Text
		before := len(s.staffTexts(1))
		a, err = c.Handle(ctx, chatInput("sally", "!send", n+1))
		if err != nil || !strings.HasPrefix(a.Text, `Sent: "`) {
			t.Errorf("%q: !send answers %q, %v", body, a.Text, err)
			continue
		}
		if got := s.staffTexts(1)[before:]; len(got) != 1 || got[0] != want {
			t.Errorf("%q: the patron got %q, want %q", body, got, want)
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func do(t *testing.T, s *desktest.Store, r desk.Request) (desk.Result, error) {
	t.Helper()
	result, err := s.Do(context.Background(), r)
	var refusal *desk.Error
	if err != nil && !errors.As(err, &refusal) {
		t.Fatal(err)
	}
	return result, err
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// claimed is a library with ana connected and chat 1 claimed by her.
func claimed(t *testing.T) *desktest.Store {
	t.Helper()
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ana"))
	_, err := do(t, s, desk.Request{
		Actor:   desk.PatronActor("p1"),
		Command: &desk.OpenChat{ID: "id", Department: "reference", Question: "Hello?", Node: "n0"},
	})

	must(t, err)
	_, err = do(t, s, desk.Request{Actor: desk.StaffActor("ana", "x"), Command: &desk.ClaimChat{Chat: 1}})
	must(t, err)
	return s
}

func TestOpenIsIdempotentAcrossNodes(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ana"))
	open := func(node string) desk.Result {
		result, err := do(t, s, desk.Request{
			Actor:   desk.PatronActor("p1"),
			Key:     desk.IdempotencyKey{Kind: desk.KeyPatron, Principal: "p1", ID: "id"},
			Command: &desk.OpenChat{ID: "id", Department: "reference", Question: "Hello?", Node: node},
		})
		must(t, err)
		return result
	}

	one := open("n0")
	two := open("n1")
	if two.Seq != one.Seq || !two.Replayed || !two.Opened {
		t.Errorf("opened %+v, repeated elsewhere %+v", one, two)
	}
}

func TestMessageResentInNewSessionIsDeduplicated(t *testing.T) {
	s := claimed(t)
	say := func(session string) desk.Result {
		result, err := do(t, s, desk.Request{
			Actor:   desk.StaffActor("ana", session),
			Command: &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "yes", Resend: "hash"},
		})
		must(t, err)
		return result
	}

	first := desktest.SessionID("ana")
	one := say(first)
	if again := say(first); again.MessageNumber == one.MessageNumber {
		t.Error("the same words twice in one session were taken for a repeat")
	}

	two := say(first)
	must(t, s.Admin(&desk.CloseSession{ID: first}))
	must(t, s.Admin(&desk.OpenSession{
		ID:       "another-session-01234",
		Account:  "ana",
		FrontEnd: "xmpp",
		Node:     "n1",
		Resource: "desk",
	}))

	if again := say("another-session-01234"); again.MessageNumber != two.MessageNumber || again.Seq != two.Seq {
		t.Errorf("resent message got %+v, was %+v", again, two)
	}
}

func TestLiveSessionKeepsItsResource(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	open := func(id, node string) string {
		result, err := do(t, s, desk.Request{
			Actor:   desk.NodeActor(node),
			Command: &desk.OpenSession{ID: id, Account: "ana", FrontEnd: "xmpp", Node: node, Resource: "desk"},
		})
		must(t, err)
		return result.Value
	}

	must(t, s.Admin(&desk.NodeUp{Node: "n1", Incarnation: "one"}))
	if got := open("aaaaaaaaaaaaaaaa", "n1"); got != "desk" {
		t.Errorf("first: %q", got)
	}
	if got := open("bbbbbbbbbbbbbbbb", "n0"); got != "desk-bbbbbb" {
		t.Errorf("second, while the first lives: %q", got)
	}

	must(t, s.Admin(&desk.NodeDown{Node: "n1", Incarnation: "one"}))
	if got := open("cccccccccccccccc", "n0"); got != "desk" {
		t.Errorf("third, after the first was lost: %q", got)
	}

	must(t, s.View(context.Background(), desk.NodeActor("n0"), func(r desk.Reader) error {
		open := r.Sessions("ana")
		if len(open) != 2 {
			t.Errorf("%d sessions are open, want 2", len(open))
		}
		return nil
	}))
}

func TestSetTimeoutSetting(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ana"))
	must(t, s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: "clock.patron_gone", Value: "10s"}}))

	for _, bad := range []desk.Setting{{Name: "clock.nonesuch", Value: "1s"}, {Name: "clock.transfer", Value: "soon"}, {Name: "clock.transfer", Value: "-1s"}} {
		if err := s.Admin(&desk.SetSetting{Setting: bad}); !errors.Is(err, &desk.Error{Code: desk.Invalid}) {
			t.Errorf("%v: got %v, want Invalid", bad, err)
		}
	}

	_, err := do(t, s, desk.Request{
		Actor:   desk.PatronActor("p1"),
		Command: &desk.OpenChat{ID: "id", Department: "reference", Question: "Hello?"},
	})

	must(t, err)
	must(t, s.Advance(11e9))
	must(t, s.View(context.Background(), desk.PatronActor("p1"), func(r desk.Reader) error {
		chat, err := r.Chat(1)
		if err == nil && chat.State != desk.Missed {
			t.Errorf("after 11 s of a 10 s timeout the chat is %s", chat.State)
		}
		return err
	}))
}

// TestNodeDownRequeuesChats takes ana's node away. Her chat rings for others a
// minute after it fell silent, unless she is back.
func TestNodeDownRequeuesChats(t *testing.T) {
	for name, back := range map[string]bool{"she stays away": false, "she is back elsewhere": true} {
		s := claimed(t)
		must(t, s.Connect("ben"))
		must(t, s.Admin(&desk.NodeUp{
			Node:        "n0",
			Incarnation: "one",
			Sessions:    []string{desktest.SessionID("ana")},
			Chats:       []uint64{1},
		}))

		must(t, s.Admin(&desk.NodeDown{Node: "n0", Incarnation: "one"}))
		_, err := do(t, s, desk.Request{Actor: desk.PatronActor("p1"), Command: &desk.AttachPatron{Chat: 1, Node: "n1"}})
		must(t, err)
		if back {
			must(t, s.Admin(&desk.OpenSession{
				ID:       "another-session-01234",
				Account:  "ana",
				FrontEnd: "web",
				Node:     "n1",
				Resource: "board",
			}))

			_, err := do(t, s, desk.Request{Actor: desk.StaffActor("ana", "another-session-01234"), Command: &desk.SetShow{ID: "another-session-01234", Show: desk.ShowOnline}})
			must(t, err)
		}

		state := func() (now desk.ChatState) {
			must(t, s.View(context.Background(), desk.NodeActor("n1"), func(r desk.Reader) error {
				chat, err := r.Chat(1)
				now = chat.State
				return err
			}))
			return now
		}

		must(t, s.Advance(56*time.Second)) // it was silent for 3 s before
		if got := state(); got != desk.Claimed {
			t.Errorf("%s: %s after 59 s", name, got)
		}

		must(t, s.Advance(time.Second))
		if got := state(); (got == desk.Claimed) != back {
			t.Errorf("%s: %s after a minute", name, got)
		}
	}
}

// A client that resumes a stream learns how many of its stanzas were handled, and resends the rest. A
// stanza of the old stream that arrives after that must be refused.
func TestStanzaOfEndedSessionIsRefused(t *testing.T) {
	s := claimed(t)
	post := func(n uint32) error {
		_, err := do(t, s, desk.Request{
			Actor:   desk.StaffActor("ana", desktest.SessionID("ana")),
			Key:     desk.IdempotencyKey{Kind: desk.KeyStanza, Principal: desktest.SessionID("ana"), ID: desk.StanzaID(n)},
			Command: &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "One moment."},
		})
		return err
	}

	must(t, post(1))
	must(t, s.Admin(&desk.CloseSession{ID: desktest.SessionID("ana")}))
	if err := post(1); err != nil {
		t.Errorf("the repeat of a stanza that was handled: %v", err)
	}
	if err := post(2); !errors.Is(err, &desk.Error{Code: desk.Ended, Field: "session"}) {
		t.Errorf("a stanza that came too late: %v", err)
	}

	must(t, s.View(context.Background(), desk.NodeActor("n0"), func(r desk.Reader) error {
		n, account, err := r.HandledStanzaCount(desktest.SessionID("ana"))
		if n != 1 || account != "ana" {
			t.Errorf("handled %d of %q, want 1 of ana", n, account)
		}
		return err
	}))
}

// must1 returns x, which must have come without an error.
func must1[T any](x T, err error) T {
	if err != nil {
		panic(err)
	}
	return x
}

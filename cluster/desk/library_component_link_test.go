// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// After every break of the link, staff learn which of their messages arrived, in exactly the chats
// where one may have been lost.
func TestLibraryLink(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ana"))
	ana := desk.StaffActor("ana", desktest.SessionID("ana"))
	n0 := desk.NodeActor("n0")
	n1 := desk.NodeActor("n1")
	do := func(by desk.Actor, c desk.Command) desk.Result {
		t.Helper()
		result, err := s.Do(t.Context(), desk.Request{Actor: by, Command: c})
		must(t, err)
		return result
	}
	says := func(by desk.Actor, chat uint64, text string) uint64 {
		t.Helper()
		return do(by, &desk.PostChatMessage{Chat: chat, ID: text, Kind: desk.TextMessage, Text: text}).MessageNumber
	}
	seen := uint64(0)
	// told returns the messages reported to staff since the last call, as chat:message.
	told := func() (out []string) {
		t.Helper()
		must(t, s.Read(func(src desk.ReadTx) error {
			b, err := desk.EventsAfter(src, ana, desk.TopicAccount("ana"), desk.Cursor{Seq: seen}, 100)
			for _, e := range b.Events {
				seen = e.Seq
				if e.Kind == desk.ComponentLinkRestored {
					out = append(out, fmt.Sprintf("%d:%d", e.Chat, e.MessageNumber))
				}
			}
			return err
		}))

		return out
	}
	patrons := []desk.Actor{}
	for i, name := range []string{"ida", "bob", "kim"} {
		p := desk.PatronActor(name)
		patrons = append(patrons, p)
		do(p, &desk.OpenChat{ID: name, Department: "reference", Question: "How do I renew?", Node: "n0", Name: name})
		do(ana, &desk.ClaimChat{Chat: uint64(i + 1)})
	}
	answered := says(ana, 1, "Which book?")
	says(ana, 2, "On the website.")
	do(ana, &desk.PostChatMessage{Chat: 1, ID: "n", Kind: desk.NoteMessage, Text: "She has three."})
	must(t, s.Advance(5*time.Minute))
	says(patrons[0], 1, "The red one.")

	check := func(what string, want ...string) {
		t.Helper()
		if got := told(); !slices.Equal(got, want) {
			t.Errorf("%s: told %q, want %q", what, got, want)
		}
	}
	do(n0, &desk.OpenComponentLink{Node: "n0", Lost: s.Now()})
	check("the first link")
	do(n0, &desk.CloseComponentLink{Node: "n0"})
	do(n1, &desk.OpenComponentLink{Node: "n1", Lost: s.Now()})
	check("the last one ended in good order")

	// Patrons wait for an answer in chats 1 and 3. Chat 2 has no recent message, but staff were
	// typing.
	typed := []desk.Typing{{Chat: 2, At: s.Now()}}
	do(n0, &desk.OpenComponentLink{Node: "n0", Lost: s.Now(), Typed: typed})
	check("it broke", fmt.Sprintf("1:%d", answered), "2:2", "3:0")
	do(n1, &desk.CloseComponentLink{Node: "n1"}) // late
	do(n0, &desk.OpenComponentLink{Node: "n0", Lost: s.Now(), Typed: typed})
	check("it broke again at once", fmt.Sprintf("1:%d", answered), "2:2", "3:0")
	must(t, s.Advance(time.Second))
	renewed := says(ana, 1, "I renewed it.")
	do(n1, &desk.OpenComponentLink{Node: "n1", Lost: s.Now()})
	check("and again, after an answer", fmt.Sprintf("1:%d", renewed), "2:2", "3:0")
	must(t, s.Advance(20*time.Minute))
	do(n0, &desk.OpenComponentLink{Node: "n0", Lost: s.Now()})
	check("after a quiet time, only where a patron waits", "3:0")
}

// Staff on the library's XMPP server get chat slots, unless they have chosen a mode or use the
// built-in server.
func TestEnableSlots(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ben"))
	node := desk.NodeActor("n0")
	_, err := s.Do(t.Context(), desk.Request{Actor: desk.StaffActor("lena", ""), Command: &desk.SetSlotMode{Fixed: true}})
	must(t, err)
	_, err = s.Do(t.Context(), desk.Request{Actor: desk.StaffActor("lena", ""), Command: &desk.SetSlotMode{}})
	must(t, err)

	for _, tc := range []struct {
		account, session string
		on               bool
	}{{"ana", "", true}, {"ana", "", true}, {"ben", "", false}, {"ben", desktest.SessionID("ben"), true}, {"lena", "", false}} {
		result, err := s.Do(t.Context(), desk.Request{Actor: node, Command: &desk.EnableSlots{Account: tc.account, Session: tc.session}})
		must(t, err)
		must(t, s.View(t.Context(), desk.StaffActor(tc.account, ""), func(r desk.Reader) error {
			l := r.ChatSlots()
			if on := l != nil && l.On; on != tc.on || (result.Value == "lines") != on || (on && l.Asks != 1) {
				t.Errorf("%+v: got %+v, %+v", tc, l, result)
			}
			return nil
		}))
	}

	_, err = s.Do(t.Context(), desk.Request{Actor: node, Command: &desk.RecordSlotRequest{Account: "ana", Slot: 3}})
	must(t, err)
	must(t, s.View(t.Context(), desk.StaffActor("ana", ""), func(r desk.Reader) error {
		l := r.ChatSlots()
		if l.Asks != 3 {
			t.Errorf("got %+v", l)
		}
		return nil
	}))
}

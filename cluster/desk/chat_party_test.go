// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// The indexes list each claimed chat that an account owns, has joined, watches or is offered exactly
// once, and no other chat.
func TestChatParticipantIndexes(t *testing.T) {
	staff := []string{"ana", "ben", "dora"}
	watched := 0
	offered := 0
	rapid.Check(t, func(t *rapid.T) {
		m := library(t)
		do := func(by desk.Actor, c desk.Command) error {
			_, err := step(t, m, desk.Envelope{Request: desk.Request{Actor: by, Command: c}, Stamp: desktest.Start})
			return err
		}

		must := func(by desk.Actor, c desk.Command) {
			if err := do(by, c); err != nil {
				t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
			}
		}

		session := func(account string) string { return (account + "0123456789abcdef")[:16] }
		for _, a := range staff {
			must(desk.NodeActor("n0"), &desk.OpenSession{
				ID:       session(a),
				Account:  a,
				FrontEnd: "xmpp",
				Node:     "n0",
				Resource: "desk",
			})
			must(desk.NodeActor("n0"), &desk.SetShow{ID: session(a), Show: desk.ShowOnline})
		}

		for _, p := range []string{"p1", "p2"} {
			must(desk.PatronActor(p), &desk.OpenChat{
				ID:         p,
				Department: "reference",
				Question:   "Where is it?",
				Node:       "n0",
			})
		}

		for range 40 {
			n := rapid.Uint64Range(1, 2).Draw(t, "chat")
			by := rapid.SampledFrom(staff).Draw(t, "by")
			_ = do(desk.StaffActor(by, session(by)), rapid.SampledFrom([]desk.Command{
				&desk.ClaimChat{Chat: n}, &desk.ReleaseChat{Chat: n}, &desk.JoinChat{Chat: n}, &desk.JoinChat{Chat: n, Watch: true}, &desk.UnjoinChat{Chat: n},
				&desk.TransferChat{Chat: n, To: rapid.SampledFrom(staff).Draw(t, "to")}, &desk.AcceptTransfer{Chat: n},
			}).Draw(t, "command"))

			r := m.Reader(desk.NodeActor("n0"))
			for _, a := range staff {
				var want, got []uint64
				for _, c := range r.Chats(desk.ChatFilter{State: desk.Claimed}) {
					if c.Owner == a || c.Offer.To == a || slices.Contains(c.Helpers(), a) {
						want = append(want, c.Number)
					}
					watched, offered = watched+len(c.Watching), offered+len(c.Offer.To)
				}

				for _, c := range r.Chats(desk.ChatFilter{Party: a}) {
					got = append(got, c.Number)
				}

				slices.Sort(want)
				slices.Sort(got)
				if !slices.Equal(got, want) {
					t.Fatalf("%s has the chats %v, want %v", a, got, want)
				}
			}
		}
	})

	if watched == 0 || offered == 0 {
		t.Errorf("no chat was ever watched (%d) or offered (%d)", watched, offered)
	}
}

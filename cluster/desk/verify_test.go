// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"bytes"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestVerifyAcceptsReachableStates(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := library(t)
		apply(t, m, envelopes(t))
		for range 2 {
			p, err := desk.Verify(m)
			if err != nil {
				t.Fatal(err)
			}
			if len(p.Problems) > 0 {
				t.Fatal(strings.Join(p.Problems, "\n"))
			}
			if !bytes.Equal(p.Digest, digest(t, m)) {
				t.Fatal("another digest is counted than kept")
			}

			was := desk.CurrentCursor(m)
			if err := desk.ResetAfterRestore(m, "new"); err != nil {
				t.Fatal(err)
			}

			now := desk.CurrentCursor(m)
			if now.Epoch != was.Epoch+1 || now.Seq < was.Seq+desk.RestoreGap {
				t.Fatalf("renewed from %v to %v", was, now)
			}
			if id := desk.DeskID(m); id != "new" {
				t.Fatalf("its id is %q", id)
			}
			apply(t, m, envelopes(t))
		}
	})
}

// A restore ends all connections, and keeps everything else.
func TestRestoreEndsConnections(t *testing.T) {
	m := desktest.NewMemory()
	for _, env := range desktest.CurrentLibraryLog() {
		if _, _, err := desk.Apply(m, env); err != nil {
			t.Fatal(err)
		}
	}

	do := func(actor desk.Actor, c desk.Command) {
		t.Helper()
		if _, _, err := desk.Apply(m, desk.Envelope{Request: desk.Request{Actor: actor, Command: c}, Stamp: desktest.Start.Add(1)}); err != nil {
			t.Fatal(err)
		}
	}

	node := desk.NodeActor("n0")
	patron := desk.PatronActor(strings.Repeat("ab", 32))
	do(node, &desk.NodeUp{Node: "n0", Incarnation: "x"})
	do(node, &desk.OpenSession{ID: "session-0123456789", Account: "ana", FrontEnd: "xmpp", Node: "n0", Resource: "r"})
	do(desk.StaffActor("ana", "session-0123456789"), &desk.SetShow{ID: "session-0123456789", Show: desk.ShowOnline})
	do(node, &desk.OpenWebSession{Hash: strings.Repeat("cd", 32), Account: "ana"})
	do(patron, &desk.OpenChat{ID: "1", Department: "reference", Question: "Hello?", Node: "n0"})
	if err := desk.ResetAfterRestore(m, "new"); err != nil {
		t.Fatal(err)
	}

	r := m.Reader(node)
	if nodes := r.Nodes(); len(nodes) > 0 {
		t.Errorf("nodes: %v", nodes)
	}
	if reach := r.Availability("ana", desktest.Start); reach != desk.Unavailable {
		t.Errorf("ana can be reached: %v", reach)
	}
	if _, err := r.WebSession(strings.Repeat("cd", 32), desktest.Start); err == nil {
		t.Error("the sign-in holds")
	}

	if chat, err := r.Chat(1); err != nil || len(chat.Attached) > 0 || chat.State != desk.Waiting {
		t.Errorf("the chat: %+v, %v", chat, err)
	}

	// A patron may have an email about ticket 2, which came after the backup.
	ask := desk.Request{Actor: desk.Actor{Kind: desk.AdminKind}, Command: &desk.OpenTicket{Department: "reference", Subject: "Maps"}}
	if result, _, err := desk.Apply(m, desk.Envelope{Request: ask, Stamp: desktest.Start.Add(2)}); err != nil || result.Ticket != 10_002 {
		t.Errorf("the next ticket is %d, %v", result.Ticket, err)
	}
	if _, err := desk.EventsAfter(m, node, desk.TopicAll(), desk.Cursor{Epoch: 1, Seq: 3}, 0); err == nil {
		t.Error("a cursor of the old desk is taken")
	}
}

// Verify reports states that no command can produce.
func TestVerifyFindsProblems(t *testing.T) {
	for rule, harm := range map[string]struct {
		do   func(m *desktest.Memory)
		want string
	}{
		"a record that another hand changed": {func(m *desktest.Memory) { m.Put("setting", "x", []byte("\x01\x01x\x01y"), nil, nil) }, "don't match their stored digest"},
		"a missing message": {func(m *desktest.Memory) {
			for k := range m.Scan("line", desk.Range{Limit: 1}) {
				m.Delete("line", k, nil)
			}
		}, "found line"},
		"the last message missing": {func(m *desktest.Memory) {
			for k := range m.Scan("line", desk.Range{Limit: 1, Desc: true}) {
				m.Delete("line", k, nil)
			}
		}, "acknowledged and is missing"},
		"an event that is gone": {func(m *desktest.Memory) {
			n := 0
			for k := range m.Scan("event", desk.Range{Limit: 5}) {
				n++
				if n == 5 {
					m.Delete("event", k, nil)
				}
			}
		}, "follows"},
		"a chat that is gone": {func(m *desktest.Memory) {
			for k := range m.Scan("chat", desk.Range{Limit: 1}) {
				m.Delete("chat", k, nil)
			}
		}, "belong to no chat"},
	} {
		t.Run(rule, func(t *testing.T) {
			m := desktest.NewMemory()
			for _, env := range desktest.CurrentLibraryLog() {
				if _, _, err := desk.Apply(m, env); err != nil {
					t.Fatal(err)
				}
			}

			patron := desk.PatronActor(strings.Repeat("ab", 32))
			do := func(id string, c desk.Command, actor desk.Actor) {
				t.Helper()
				_, _, err := desk.Apply(m, desk.Envelope{Stamp: desktest.Start.Add(1), Request: desk.Request{
					Actor: actor, Command: c, Key: desk.IdempotencyKey{Kind: desk.KeyPatron, Principal: actor.ID, ID: id},
				}})
				if err != nil {
					t.Fatal(err)
				}
			}

			node := desk.NodeActor("n0")
			do("s", &desk.OpenSession{
				ID:       "session-0123456789",
				Account:  "ana",
				FrontEnd: "xmpp",
				Node:     "n0",
				Resource: "r",
			}, node)

			do("p", &desk.SetShow{ID: "session-0123456789", Show: desk.ShowOnline}, desk.StaffActor("ana", "session-0123456789"))
			do("1", &desk.OpenChat{ID: "1", Department: "reference", Question: "Hello?", Node: "n0"}, patron)
			do("2", &desk.PostChatMessage{Chat: 1, ID: "2", Kind: desk.TextMessage, Text: "Anybody?"}, patron)
			if p, err := desk.Verify(m); err != nil || len(p.Problems) > 0 || p.Messages != 2 {
				t.Fatalf("before: %+v, %v", p, err)
			}

			harm.do(m)
			p, err := desk.Verify(m)
			if err != nil {
				t.Fatal(err)
			}
			if all := strings.Join(p.Problems, "\n"); !strings.Contains(all, harm.want) {
				t.Errorf("it objects only to: %s", all)
			}
		})
	}
}

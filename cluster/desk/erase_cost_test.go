// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"cmp"
	"fmt"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/store"
)

// BenchmarkErasure previews and then erases a person in SQLite, as the CLI and the Erase page do.
func BenchmarkErasure(b *testing.B) {
	s := storeWithConversations(b, 2000)

	for name, person := range map[string]desk.Person{
		"address":          {Email: "p70@patron.example"},
		"address and name": {Email: "p70@patron.example", Name: "Mia Byron"},
	} {
		b.Run(name, func(b *testing.B) {
			x := &desk.Erase{Person: person}
			plan := func(r desk.Reader) (err error) {
				if x.Person.Except, err = r.NamesContaining(person); err == nil {
					x, err = r.ListKept(x)
				}
				return err
			}

			for b.Loop() {
				for range 2 {
					if err := s.View(b.Context(), func(src desk.ReadTx) error { return desk.View(src, byAdmin, plan) }); err != nil {
						b.Fatal(err)
					}
				}

				tx, apply := beginApplying(b, s)
				apply(byAdmin, x)
				for apply(node, &desk.ContinueErasure{}).Value == desk.ResultMore {
				}
				tx.Rollback()
			}
		})
	}
}

// beginApplying begins a transaction, and returns a function that applies a command in it.
func beginApplying(b *testing.B, s *store.Store) (*store.Tx, func(desk.Actor, desk.Command) desk.Result) {
	tx, err := s.Begin()
	if err != nil {
		b.Fatal(err)
	}

	now := desktest.Start
	return tx, func(actor desk.Actor, c desk.Command) desk.Result {
		now += 97
		result, _, err := desk.Apply(tx, desk.Envelope{Stamp: now, Request: desk.Request{Actor: actor, Command: c}})
		if err != nil {
			b.Fatalf("%T: %v", c, err)
		}
		return result
	}
}

// storeWithConversations returns a store with n missed chats. Three in ten became tickets.
func storeWithConversations(b *testing.B, n int) *store.Store {
	s, err := store.Open(b.TempDir())
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = s.Close() })

	tx, apply := beginApplying(b, s)
	for _, env := range desktest.CurrentLibraryLog() {
		apply(env.Actor, env.Command)
	}
	for _, env := range twoChatLog()[:2] { // ana goes online
		apply(env.Actor, env.Command)
	}

	for i := range n {
		patron := desk.PatronActor(fmt.Sprint("patron-", i))
		open := &desk.OpenChat{ID: "0", Department: "reference", Name: fmt.Sprint("Patron ", i), Question: "Hello?", Node: "n0"}
		if i%10 < 3 {
			open.Email = fmt.Sprintf("p%d@patron.example", i)
		}

		chat := apply(patron, open).Chat
		for id, text := range []string{
			"I am looking for a book about the history of printing, and the catalogue says that it is on the second floor.",
			"Is this the right one? https://catalogue.example/record/4711?q=history+of+printing",
			"It’s for a course on Gutenberg and the *incunabula* of Köln.",
			"Can I renew it online, or do I have to bring it to the desk?",
			"Thanks, that helps a lot!",
		} {
			apply(patron, &desk.PostChatMessage{Chat: chat, ID: fmt.Sprint(id + 1), Text: text})
		}
		apply(patron, &desk.LeaveChat{Chat: chat})
	}

	tx.SetApplied(1, 1)
	if err := cmp.Or(tx.Err(), tx.Commit()); err != nil {
		b.Fatal(err)
	}
	return s
}

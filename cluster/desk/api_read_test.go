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

// BenchmarkAPIPage reads a page of 50 chats from SQLite as an API key.
func BenchmarkAPIPage(b *testing.B) {
	for _, size := range []desk.Time{10_000, 100_000} {
		s := storeWithChats(b, size)
		both := []string{"reference", "digital"}

		for name, filter := range map[string]desk.OpenedFilter{
			"newest":           {Departments: both, To: size},
			"by date":          {Departments: both, From: size / 4, To: size / 2},
			"quiet department": {Departments: []string{"digital"}, To: size},
		} {
			b.Run(fmt.Sprintf("%s/%d", name, size), func(b *testing.B) {
				var page desk.Page[*desk.Chat]
				read := func(r desk.Reader) (err error) {
					page, err = r.NewestChats(filter, "", 50)
					return err
				}

				for b.Loop() {
					err := s.View(b.Context(), func(src desk.ReadTx) error { return desk.View(src, byCatalogue, read) })
					if err != nil || len(page.Rows) != 50 {
						b.Fatalf("got %d chats, %v; want 50", len(page.Rows), err)
					}
				}
			})
		}
	}
}

// storeWithChats returns a store with a chat for each millisecond before end. 100 of them are in the
// department digital.
func storeWithChats(b *testing.B, end desk.Time) *store.Store {
	s, err := store.Open(b.TempDir())
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = s.Close() })

	tx, err := s.Begin()
	if err != nil {
		b.Fatal(err)
	}
	for at := range end {
		chat := &desk.Chat{Number: uint64(at) + 1, Department: "reference", State: desk.Closed, Opened: at}
		if at%(end/100) == 0 {
			chat.Department = "digital"
		}
		desk.PutNewChat(tx, chat)
	}

	_, _, err = desk.Apply(tx, desk.Envelope{Stamp: desktest.Start, Request: desk.Request{Actor: byAdmin, Command: addCatalogueKey()}})
	tx.SetApplied(1, 1)
	if err := cmp.Or(err, tx.Commit()); err != nil {
		b.Fatal(err)
	}
	return s
}

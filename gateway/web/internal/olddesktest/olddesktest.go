// SPDX-License-Identifier: Apache-2.0

// Package olddesktest provides desks with records that only earlier releases wrote. No current
// command creates such records, but upgraded desks still contain them.
//
// Each file in testdata is a dump of desktest's library, taken after its upgrade to feature level 16.
// Its comments say what happened before that. The first other line is the desk's time, and the rest
// are records, each with its table, key and encoded data.
package olddesktest

import (
	"embed"
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

//go:embed testdata/*.txt
var dumps embed.FS

// Open loads the named dump and raises it to the current feature level. oldnew are pairs of strings
// to replace in the records. Those of a pair must be equally long.
func Open(t testing.TB, name string, oldnew ...string) *desktest.Store {
	t.Helper()
	dump, err := dumps.ReadFile("testdata/" + name + ".txt")
	if err != nil {
		t.Fatal(err)
	}

	store := desktest.NewStoreAt(desk.Floor)
	for line := range strings.Lines(strings.NewReplacer(oldnew...).Replace(string(dump))) {
		if err := load(store, line); err != nil {
			t.Fatalf("%s: %.60s: %v", name, line, err)
		}
	}

	if err := store.Admin(&desk.RaiseLevel{Level: desk.Level}); err != nil {
		t.Fatal(err)
	}
	return store
}

// load applies one line of a dump.
func load(store *desktest.Store, line string) error {
	switch {
	case strings.HasPrefix(line, "#"):
		return nil
	case strings.HasPrefix(line, "now "):
		var now desk.Time
		_, err := fmt.Sscanf(line, "now %d", &now)
		store.Jump(now.Sub(store.Now()))
		return err
	}

	var table desk.Table
	var key string
	var data []byte
	if _, err := fmt.Sscanf(line, "%s %q %q", &table, &key, &data); err != nil {
		return err
	}
	return store.Read(func(src desk.ReadTx) error { return put(src.(desk.Tx), table, key, data) })
}

// put stores a record with its index rows, in place of any that has the same key.
func put(tx desk.Tx, table desk.Table, key string, data []byte) error {
	add, err := desk.IndexEntries(table, data)
	if err != nil {
		return err
	}

	var drop []desk.IndexEntry
	if old, ok := tx.Get(table, key); ok {
		drop, err = desk.IndexEntries(table, old)
		if err != nil {
			return err
		}
	}

	tx.Put(table, key, data, drop, add)
	return nil
}

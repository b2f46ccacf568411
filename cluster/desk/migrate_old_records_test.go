// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// The tests in migrate_old_*_test.go need records of a level below Floor, for which there are no rules.
// They build a desk with today's commands, edit what the old rules would have stored differently, and
// call upgradeFrom. Package compat tests the data that the releases really wrote.

// upgradeFrom rewinds a desk to an earlier level, converts it and raises it to the current one. It does
// nothing for that level itself.
func upgradeFrom(t *testing.T, s *desktest.Store, level uint64) {
	t.Helper()
	if level == desk.Level {
		return
	}

	rewind(s, level)
	write(s, func(tx desk.Tx) { must1(desk.Migrate(tx, nil)) })
	must(t, s.Admin(&desk.RaiseLevel{Level: desk.Level}))
}

// rewind gives a desk an earlier level, and removes the fields and the bookkeeping that were added after it.
func rewind(s *desktest.Store, level uint64) {
	deleteAll(s, "sweep")
	for table, since := range map[desk.Table]uint64{"late-addition": 7, "overdue-watch": 7, "send-undo": 8} {
		if level < since {
			deleteAll(s, table)
		}
	}
	write(s, func(tx desk.Tx) { desk.Rewind(tx, level) })
}

// edit changes every record of a type, without running any rule.
func edit[T any](s *desktest.Store, change func(*T)) {
	write(s, func(tx desk.Tx) {
		desk.Rewrite(tx, func(_ desk.Table, r any) bool {
			if r, ok := r.(*T); ok {
				change(r)
			}
			return true
		})
	})
}

func deleteAll(s *desktest.Store, table desk.Table) {
	write(s, func(tx desk.Tx) { desk.Rewrite(tx, func(of desk.Table, _ any) bool { return of != table }) })
}

func insert(s *desktest.Store, records ...any) {
	write(s, func(tx desk.Tx) { desk.Insert(tx, records...) })
}

// write calls f with a store's records, and panics if they cannot be read or written.
func write(s *desktest.Store, f func(desk.Tx)) {
	err := s.Read(func(src desk.ReadTx) error {
		tx := src.(desk.Tx)
		f(tx)
		return tx.Err()
	})
	if err != nil {
		panic(err)
	}
}

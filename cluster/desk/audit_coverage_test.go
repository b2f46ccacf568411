// SPDX-License-Identifier: Apache-2.0

//go:build integration

package desk_test

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// TestEachCommandIsAudited: whatever gives somebody rights, or access to what patrons wrote, writes
// an entry. A new command has to do so here, or to join one of the reasons above.
func TestEachCommandIsAudited(t *testing.T) {
	l := newAuditLog(t)
	known := map[string]string{}
	for _, x := range auditSteps(l.s.Now()) {
		if _, ok := x.do.(*desk.DisableIdle); ok {
			must(t, l.s.Advance(48*time.Hour))
		}
		if disown, ok := x.do.(*desk.DisownChanges); ok {
			l.mailChanges(disown.Hash)
		}

		got := l.do(x.by, x.do)
		if x.want == "" {
			continue
		}

		known[desk.CommandName(x.do)] = "it writes an entry"
		if !slices.Contains(got, x.want) {
			t.Errorf("%s wrote %q, want %q", desk.CommandName(x.do), got, x.want)
		}
	}

	for reason, commands := range unaudited {
		for _, c := range commands {
			if was := known[desk.CommandName(c)]; was != "" {
				t.Errorf("%s: %s, and %s", desk.CommandName(c), was, reason)
			}
			known[desk.CommandName(c)] = reason
		}
	}

	for _, c := range desk.Commands() {
		if known[desk.CommandName(c)] == "" {
			t.Errorf("%s writes no entry to the audit log: have it write one and add it to this test, or list it in unaudited with the reason", desk.CommandName(c))
		}
	}
}

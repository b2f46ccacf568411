// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// Every command that grants permissions, or access to what patrons wrote, writes an audit entry. A new
// command must be listed in auditSteps or in unaudited.
func TestEachCommandIsAudited(t *testing.T) {
	l := newAuditLog(t)
	known := map[string]string{}
	for _, x := range auditSteps(l.s.Now()) {
		if _, ok := x.do.(*desk.DisableIdleAccounts); ok {
			must(t, l.s.Advance(48*time.Hour))
		}
		if disown, ok := x.do.(*desk.DisownAccountChanges); ok {
			l.mailChanges(disown.Hash)
		}

		got := l.do(x.by, x.do)
		if x.want == "" {
			continue
		}

		known[typeName(x.do)] = "it writes an entry"
		if !slices.Contains(got, x.want) {
			t.Errorf("%s wrote %q, want %q", typeName(x.do), got, x.want)
		}
	}

	for reason, commands := range unaudited {
		for _, c := range commands {
			if was := known[typeName(c)]; was != "" {
				t.Errorf("%s: %s, and %s", typeName(c), was, reason)
			}
			known[typeName(c)] = reason
		}
	}

	for name := range listedCommands(t) {
		if known[name] == "" {
			t.Errorf("%s writes no entry to the audit log: have it write one and add it to this test, or list it in unaudited with the reason", name)
		}
	}
}

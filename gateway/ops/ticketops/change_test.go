// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"strings"
	"testing"
)

func TestParseChangeSkipsInvalidItems(t *testing.T) {
	for name, c := range map[string]struct {
		typed string
		want  int
	}{
		"closed":              {"closed:57@812,58@815", 2},
		"merged":              {"merged:57~1x9k2a,58~9fj3b", 2},
		"merged by 0.17.0":    {"merged:57~1x9k2a.open/0,58~9fj3b.new/spam", 2},
		"tagged":              {"tagged:57.:opening hours: summer", 1},
		"tagged with nothing": {"tagged:57.", 0},
		"recorded":            {"closed:57@812,58@0,59@x,@3,60@815", 2},
		"not recorded":        {"closed:57~1x9k2a.open,58", 0},
		"nothing":             {"", 0},
		"something else":      {"erased:57@812", 0},
		"no number":           {"closed:x@1,0@1,-1@1,57@1", 1},
		"too many":            {"closed:" + strings.Repeat("57@8120,", 300), MaxBulk},
		"far too long":        {"closed:" + strings.Repeat("57@8120,", 3000), 0},
	} {
		got := ParseChange(c.typed)
		if len(got.items) != c.want {
			t.Errorf("%s: %d, want %d", name, len(got.items), c.want)
		}
		if again := ParseChange(got.String()); len(again.items) != c.want {
			t.Errorf("%s: written as %q", name, got)
		}
	}
}

// FuzzParseChange checks that parsing a token loses nothing that String writes.
func FuzzParseChange(f *testing.F) {
	f.Add("closed:57@812,58@815")
	f.Add("merged:57~1x9k2a,58~9fj3b.new/spam")
	f.Add("tagged:57~1x9k2a.new/0:hours: summer, winter")
	f.Fuzz(func(t *testing.T, token string) {
		want := ParseChange(token).String()
		if got := ParseChange(want).String(); got != want && len(want) <= maxItemBytes*MaxBulk {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

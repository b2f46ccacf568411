// SPDX-License-Identifier: Apache-2.0

package router

import (
	"maps"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// TestRosterCompressionIsLossless compares what is kept beside a common list with plain maps, for several
// members at a time.
func TestRosterCompressionIsLossless(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		jid := rapid.StringMatching(`[ct][0-9]@chat|[a-z]@desk`)
		var node commonRoster
		kept := make([]pushedRoster, 3)
		plain := make([]map[string]uint64, 3)
		for i := range plain {
			plain[i] = map[string]uint64{}
		}

		for range rapid.IntRange(1, 60).Draw(t, "steps") {
			i := rapid.IntRange(0, 2).Draw(t, "member")
			switch rapid.SampledFrom([]string{"set", "remove", "keep"}).Draw(t, "step") {
			case "set":
				j := jid.Draw(t, "jid")
				hash := rapid.Uint64Range(1, 3).Draw(t, "hash")
				plain[i][j] = hash
				kept[i].set(j, hash)
			case "remove":
				j := jid.Draw(t, "jid")
				delete(plain[i], j)
				kept[i].remove(j)
			case "keep":
				plain[i] = rapid.MapOf(jid, rapid.Uint64Range(1, 3)).Draw(t, "list")
				kept[i] = node.compress(plain[i], func(j string) bool { return strings.HasSuffix(j, "@chat") })
				plain[i] = maps.Clone(plain[i])
			}

			for i, l := range kept {
				got := map[string]uint64{}
				for j := range l.all() {
					got[j] = l.get(j)
				}
				if !maps.Equal(got, plain[i]) {
					t.Fatalf("member %d has %v, want %v", i, got, plain[i])
				}
			}
		}
	})
}

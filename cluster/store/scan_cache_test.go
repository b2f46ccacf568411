// SPDX-License-Identifier: Apache-2.0

package store

import (
	"maps"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
)

// A scan finds what was written last, whoever has asked the same before: within a transaction,
// after it, and after it was rolled back.
func TestCachedScansFollowTheWrites(t *testing.T) {
	s := open(t, t.TempDir())
	index := uint64(0)
	committed := map[string]string{}
	rapid.Check(t, func(t *rapid.T) {
		check := func(who string, src desk.ReadTx, want map[string]string) {
			for _, prefix := range []string{"", "a", "b"} {
				want := maps.Clone(want)
				got := map[string]string{}
				maps.DeleteFunc(want, func(key, _ string) bool { return !strings.HasPrefix(key, prefix) })
				for key, data := range src.Scan("setting", desk.Range{Prefix: prefix}) {
					got[key] = string(data)
				}

				if !maps.Equal(got, want) {
					t.Fatalf("%s finds %v under %q, want %v", who, got, prefix, want)
				}
			}
		}

		tx := begin(t, s)
		now := maps.Clone(committed)
		defer tx.Rollback()

		for _, key := range rapid.SliceOfN(rapid.SampledFrom([]string{"a1", "a2", "b1"}), 0, 4).Draw(t, "keys") {
			check("the writer", tx, now)
			now[key] = rapid.SampledFrom([]string{"", "x", "y"}).Draw(t, "value")
			if now[key] == "" {
				delete(now, key)
				tx.Delete("setting", key, nil)
			} else {
				tx.Put("setting", key, []byte(now[key]), nil, nil)
			}
		}

		check("the writer", tx, now)
		if rapid.Bool().Draw(t, "commit") {
			index = index + 1
			committed = now
			tx.SetApplied(index, 1)
			if err := tx.Commit(); err != nil {
				t.Fatal(err)
			}
		}

		if err := s.View(t.Context(), func(src desk.ReadTx) error { check("a reader", src, committed); return nil }); err != nil {
			t.Fatal(err)
		}
	})
}

func TestCachedScansAreBounded(t *testing.T) {
	var k scanCache
	rows := []scanRow{{"key", make([]byte, 1000)}}
	for limit := range 2 * scanCacheSize / 1000 {
		k.put("setting", desk.Range{Limit: limit}, scanResult{rows: rows})
		if k.size > scanCacheSize {
			t.Fatalf("%d bytes are kept", k.size)
		}
	}

	k.invalidate("setting")
	if k.size != 0 {
		t.Errorf("%d bytes are counted for nothing", k.size)
	}

	k.put("chat", desk.Range{}, scanResult{rows: []scanRow{{"key", make([]byte, maxCachedScan)}}})
	if _, known := k.get("chat", desk.Range{}); known {
		t.Error("a long result is kept")
	}
}

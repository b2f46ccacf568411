// SPDX-License-Identifier: Apache-2.0

package store

import (
	"bytes"
	"errors"
	"io"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

const erasedWord = "zorvexa "

// overwriteRecords stores erasedWord in records of changing sizes, and then replaces them all. It
// returns their final values. Some need overflow pages, and consist of a b-tree page's type byte.
func overwriteRecords(t *testing.T, s *Store, random *rand.Rand) map[string][]byte {
	t.Helper()
	const records = 400
	values := map[string][]byte{}
	for round := range 4 {
		tx := begin(t, s)
		for _, i := range random.Perm(records) {
			key := strconv.Itoa(i)
			switch {
			case i%50 == 0:
				values[key] = bytes.Repeat([]byte{leafIndexPage, 0}, 8*pageSize)
			case round < 3:
				values[key] = bytes.Repeat([]byte(erasedWord), 2+random.IntN(50))
			default:
				values[key] = bytes.Repeat([]byte("x"), 10+random.IntN(300))
			}
			tx.Put("setting", key, values[key], nil, nil)
		}

		tx.SetApplied(s.Applied().Index+1, 1)
		if err := errors.Join(tx.Commit(), s.Flush()); err != nil {
			t.Fatal(err)
		}
	}
	return values
}

func fileHasErasedWord(t *testing.T, s *Store) bool {
	t.Helper()
	if err := s.TruncateLog(t.Context()); err != nil {
		t.Fatal(err)
	}

	content, err := io.ReadAll(io.NewSectionReader(s.file, 0, math.MaxInt64))
	if err != nil {
		t.Fatal(err)
	}
	return bytes.Contains(content, []byte(erasedWord))
}

func TestWipeRemovesCopiesLeftByRebalancing(t *testing.T) {
	testenv.SkipIfShort(t)
	s := open(t, t.TempDir())
	leftovers := 0
	for seed := range uint64(20) {
		values := overwriteRecords(t, s, rand.New(rand.NewPCG(seed, 0)))
		if fileHasErasedWord(t, s) {
			leftovers++
		}

		if err := s.WipeUnusedSpace(t.Context()); err != nil {
			t.Fatal(err)
		}
		if fileHasErasedWord(t, s) {
			t.Errorf("seed %d: the file still contains overwritten text", seed)
		}

		if got, err := s.write.queryStrings("PRAGMA integrity_check"); err != nil || !slices.Equal(got, []string{"ok"}) {
			t.Fatalf("seed %d: integrity check = %q, %v; want ok", seed, got, err)
		}
		err := s.View(t.Context(), func(src desk.ReadTx) error {
			for key, want := range values {
				if got, _ := src.Get("setting", key); !bytes.Equal(got, want) {
					t.Errorf("seed %d: record %s = %.40q, want %.40q", seed, key, got, want)
				}
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}

	if leftovers == 0 {
		t.Error("SQLite left no copies behind, so there was nothing to wipe")
	}
	t.Logf("%d rounds left copies before the wipe", leftovers)
}

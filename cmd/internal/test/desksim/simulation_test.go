// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"bytes"
	"cmp"
	"flag"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

var (
	histories = flag.Uint64("histories", 0, "number of histories that TestPromises runs (default 150, or 25 with -short)")
	firstSeed = flag.Uint64("seed", 0, "seed of the first history")
	testLevel = flag.Uint64("level", desk.Level, "feature level at which TestPromises checks the promises")
)

func historyCount() uint64 { return cmp.Or(*histories, testenv.Size[uint64](25, 150)) }

// TestPromises runs random histories. It shrinks and reports the first failure of each kind.
func TestPromises(t *testing.T) {
	var next, failed, commands atomic.Uint64
	var reported sync.Map
	var workers sync.WaitGroup

	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for n := next.Add(1); n <= historyCount(); n = next.Add(1) {
				h := newHistory(*firstSeed+n-1, *testLevel)
				s := h.generate()
				commands.Add(uint64(len(s.log)))
				if s.failure == nil {
					continue
				}

				failed.Add(1)
				if _, known := reported.LoadOrStore(s.failure.kind, true); known {
					t.Errorf("seed %d: %.150s", h.seed, s.failure.message)
				} else {
					t.Errorf("make simulate SEED=%d HISTORIES=1\n%s", h.seed, h.shrink(s).report())
				}
			}
		})
	}

	workers.Wait()
	t.Logf("%d histories from seed %d, with %d commands: %d failed", historyCount(), *firstSeed, commands.Load(), failed.Load())
}

// searchLimit bounds the tests that run histories until they have found what they look for.
const searchLimit = 1000

// exemptCommands need not take effect in a history, because they cannot affect a promise.
var exemptCommands = map[string]string{
	"DismissOverlooked": "it clears a list that only the conversion of a desk below level 4 fills",
}

// commandNames returns the type names of all commands.
func commandNames() (names []string) {
	for _, c := range desk.Commands() {
		names = append(names, typeName(c))
	}
	return names
}

// requireGenerators saves a long search for a command that the simulation does not even mention.
func requireGenerators(t *testing.T) {
	var source []byte
	files, _ := filepath.Glob("*.go") // the pattern is valid
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		source = append(source, text...)
	}

	missing := slices.DeleteFunc(commandNames(), func(name string) bool {
		return exemptCommands[name] != "" || bytes.Contains(source, []byte("desk."+name))
	})
	if len(missing) > 0 {
		t.Fatalf("these commands have no generator: %v", missing)
	}
}

// TestEverythingIsReached keeps features from staying out of the simulation.
func TestEverythingIsReached(t *testing.T) {
	t.Parallel()
	requireGenerators(t)
	testenv.SkipIfShort(t)

	missing := slices.AppendSeq(commandNames(), maps.Keys(promises))
	attempts := map[string]Entry{}

	seed := uint64(0)
	for ; seed < searchLimit && len(missing) > 0; seed++ {
		s := newHistory(seed, desk.Level).generate()
		missing = slices.DeleteFunc(missing, func(name string) bool { return s.reached[name] > 0 || exemptCommands[name] != "" })
		for _, entry := range s.log {
			attempts[typeName(entry.Envelope.Command)] = entry
		}
		if seed+1 == historyCount() {
			t.Logf("not reached by the histories of TestPromises: %v", missing)
		}
	}
	t.Logf("ran %d histories", seed)

	for _, name := range missing {
		if last, tried := attempts[name]; tried {
			t.Errorf("%s never takes effect; the last attempt was %s", name, last)
		} else {
			t.Errorf("%s is never reached", name)
		}
	}
}

func TestHistoriesAreRepeatable(t *testing.T) {
	for seed := range uint64(5) {
		h := newHistory(seed, desk.Level)
		want := desk.Digest(h.generate().state)
		if got := desk.Digest(h.replay(h.steps).state); !bytes.Equal(got, want) {
			t.Errorf("seed %d: got digest %x from the replay, want %x", seed, got, want)
		}
	}
}

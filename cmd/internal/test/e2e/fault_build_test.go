// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// edit replaces a part of a source file for one build; the file itself stays as it is.
type edit struct {
	file     string // from the module's root
	old, new string
}

// variants builds and caches patched binaries, for example with a skewed clock or earlier log
// compaction. This keeps test-only switches out of the product.
type variants struct {
	mu    sync.Mutex
	built map[string]string
}

// build returns the path of a variant. It fails if the source no longer has the words to replace.
func (v *variants) build(t testing.TB, name string, edits ...edit) string {
	t.Helper()
	return v.overlaid(t, name, func(dir string) { writeOverlay(t, dir, name, edits) })
}

func writeOverlay(t testing.TB, dir, name string, edits []edit) {
	t.Helper()
	replace := map[string]string{}
	for i, e := range edits {
		path, err := filepath.Abs(filepath.Join(moduleRoot, e.file))
		if err != nil {
			t.Fatal(err)
		}
		source := path
		if again := replace[path]; again != "" {
			source = again
		}
		data, err := os.ReadFile(source)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Count(string(data), e.old) != 1 {
			t.Fatalf("variant %s: %s doesn't have %q once any more; mend the test", name, e.file, e.old)
		}
		if source == path {
			source = filepath.Join(dir, fmt.Sprintf("%s-%d.go.edited", name, i))
		}
		if err := os.WriteFile(source, []byte(strings.Replace(string(data), e.old, e.new, 1)), 0o600); err != nil {
			t.Fatal(err)
		}
		replace[path] = source
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, "overlay.json"), overlay, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// overlaid builds a variant with the overlay.json that write puts into a folder, and any further flags of go build.
func (v *variants) overlaid(t testing.TB, name string, write func(dir string), flags ...string) string {
	t.Helper()
	testenv.Integration(t)
	testenv.NeedRealClock(t) // a build takes one overlay
	out := demotest.Binary(t) + "-" + name
	v.mu.Lock()
	defer v.mu.Unlock()
	if path := v.built[name]; path != "" {
		return path
	}
	dir := t.TempDir()
	write(dir)
	build := []string{"build", "-ldflags=-s -w", "-overlay", filepath.Join(dir, "overlay.json"), "-o", out}
	cmd := testenv.Command("go", slices.Concat(build, flags, []string{"refdesk/cmd/refdesk"})...)
	cmd.Env = append(cmd.Environ(), "GOGC=400") // speeds up the compiler
	if said, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("build variant %s: %v\n%s", name, err, said)
	}
	if v.built == nil {
		v.built = map[string]string{}
	}
	v.built[name] = out
	return out
}

// shifted returns the program whose wall clock testenv.ClockEnv shifts, in all that it does. The overlay changes package
// time, so Go compiles everything again. Without optimisations, that takes about half as long.
func (v *variants) shifted(t testing.TB) string {
	return v.overlaid(t, "shifted", func(dir string) {
		if said, err := testenv.Command(filepath.Join(moduleRoot, ".ci", "shifted-clock"), dir).CombinedOutput(); err != nil {
			t.Fatalf("running shifted-clock: %v\n%s", err, said)
		}
	}, "-gcflags=all=-dwarf=false -N -l")
}

// eagerSnapshots returns the program with a log that is cut after some hundred entries, in small files.
func (v *variants) eagerSnapshots(t testing.TB) string {
	return v.build(t, "hasty",
		edit{
			"cluster/consensus/config.go", "r.TrailingLogs = 50000\n\tr.SnapshotThreshold = 10000\n",
			"r.TrailingLogs = 100\n\tr.SnapshotThreshold = 100\n\tr.SnapshotInterval = time.Second\n",
		},
		edit{"cluster/raftlog/log.go", "wal.WithSegmentSize(o.Segment)", "wal.WithSegmentSize(64<<10)"},
	)
}

// small returns the program with a log in small files, so that a full disk shows soon.
func (v *variants) small(t testing.TB) string {
	return v.build(t, "small", edit{"cluster/raftlog/log.go", "wal.WithSegmentSize(o.Segment)", "wal.WithSegmentSize(16<<10)"})
}

// eagerCheckpoints returns the program with a database that runs checkpoints all the time.
func (v *variants) eagerCheckpoints(t testing.TB) string {
	return v.build(t, "folding", edit{"cluster/store/checkpoint.go", "= 16 << 20 / pageSize", "= 64"})
}

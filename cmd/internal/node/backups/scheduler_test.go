// SPDX-License-Identifier: Apache-2.0

package backups

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/backup"
	"refdesk/cluster/blob"
	"refdesk/cluster/desk"
	"refdesk/cluster/membership"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/nodetest"
	"refdesk/cmd/internal/node/verify"
)

// One node makes the backup of a night: the followers come before the leader, and others step in
// when one fails.
func TestShouldRun(t *testing.T) {
	due := nodetest.Noon()
	at := func(d time.Duration) desk.Time { return desk.TimeOf(due.Add(d)) }
	last := desk.BackupStatus{
		Node:   "c",
		Begun:  at(-24 * time.Hour),
		Ended:  at(-23 * time.Hour),
		Made:   at(-24 * time.Hour),
		MadeBy: "c",
	}

	going := last
	failed := last
	made := last
	going.Node, going.Begun, going.Ended = "b", at(0), 0
	failed.Node, failed.Begun, failed.Ended, failed.Problem = "b", at(0), at(time.Minute), "no room"
	made.Node, made.Begun, made.Ended, made.Made = "b", at(-time.Second), at(time.Minute), at(-time.Second) // the desk's clock is a little behind
	nodes := nodetest.Voters(true, true, true)
	nodes[0].Leads = true
	alone := nodetest.Voters(true, false, false)
	alone[0].Leads = true

	for name, tc := range map[string]struct {
		standing desk.BackupStatus
		members  []membership.Member
		after    time.Duration // that it is due
		want     string        // whose turn it is
	}{
		"at once the first that doesn't lead": {last, nodes, 0, "b"},
		"the next one, if that one doesn't":   {last, nodes, staggerDelay, "bc"},
		"the one that leads comes last":       {last, nodes, 2 * staggerDelay, "abc"},
		"the very first backup":               {desk.BackupStatus{}, nodes, 0, "b"},
		"one goes on":                         {going, nodes, time.Hour, "b"}, // b was started again, or it wouldn't ask
		"one hangs":                           {going, nodes, 13 * time.Hour, "abc"},
		"the node that made it is gone":       {going, alone, time.Minute, "a"},
		"one has failed just now":             {failed, nodes, 30 * time.Minute, ""},
		"one has failed an hour ago":          {failed, nodes, 61 * time.Minute, "b"},
		"one has failed, and it is mended":    {failed, nodes, time.Second, "b"},
		"it is made":                          {made, nodes, 20 * time.Hour, ""},
		"one node is the whole desk":          {last, alone, 0, "a"},
	} {
		t.Run(name, func(t *testing.T) {
			var got strings.Builder
			for _, m := range tc.members {
				if m.Up && shouldRun(tc.standing, m.ID, tc.members, due, due.Add(-time.Hour), due.Add(tc.after), strings.HasSuffix(name, "mended")) {
					got.WriteString(m.ID)
				}
			}

			if got.String() != tc.want {
				t.Errorf("it is the turn of %q, want %q", got.String(), tc.want)
			}
		})
	}
}

func TestStaleBackup(t *testing.T) {
	now := nodetest.Noon()
	old := desk.BackupStatus{Begun: desk.TimeOf(now.Add(-40 * time.Hour)), Made: desk.TimeOf(now.Add(-40 * time.Hour))}
	never := desk.BackupStatus{Begun: old.Begun}
	for name, tc := range map[string]struct {
		standing desk.BackupStatus
		runs     time.Duration
		want     string
	}{
		"old":                       {old, 100 * time.Hour, "the last successful backup is from 28 February 2026, 20:00" + old.Made.Std().Local().Format(" MST")},
		"never made":                {never, 100 * time.Hour, "no backup has succeeded yet"},
		"the node was off":          {old, time.Hour, ""},
		"none was asked for so far": {desk.BackupStatus{}, 100 * time.Hour, ""},
	} {
		if got := describeStale(tc.standing, now.Add(-tc.runs), now); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

// writeBackup writes a small backup of a desk.
func writeBackup(t *testing.T, target, deskID string) Result {
	t.Helper()
	return writeBackupAt(t, target, deskID, 0)
}

func writeBackupAt(t *testing.T, target, deskID string, seq uint64) Result {
	t.Helper()
	database := filepath.Join(t.TempDir(), "db")
	if err := os.WriteFile(database, []byte("records"), 0o600); err != nil {
		t.Fatal(err)
	}

	from := backup.Source{Database: database, Open: func(blob.Hash) (io.ReadCloser, error) {
		return nil, errors.New("there are no files")
	}}
	facts := backup.Manifest{Desk: deskID, Seq: seq, Digest: strings.Repeat("ab", 32)}
	m, err := backup.Write(t.Context(), target, make([]byte, 32), facts, from, func(int64, int64) {})
	if err != nil {
		t.Fatal(err)
	}
	return Result{Manifest: *m, Bytes: 7}
}

func listDir(t *testing.T, dir string) (out []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}

	for _, e := range entries {
		out = append(out, e.Name())
	}
	return out
}

// An old backup goes once the new one was read back and is whole, and not before.
func TestNightlyJob(t *testing.T) {
	const old = "nightly-2026-03-01-023000"
	for name, tc := range map[string]struct {
		verdict   verify.Result
		unread    error // by verify
		stays     bool  // the old one
		made      bool
		says, err string
	}{
		"it is whole": {made: true},
		"it is damaged": {
			verdict: verify.Result{Damaged: true, Objections: []string{"a part is damaged"}},
			stays:   true,
			err:     "a part is damaged",
		},
		"it can't be read": {unread: errors.New("no room"), stays: true, err: "no room"},
		"the desk has a flaw": {
			verdict: verify.Result{Objections: []string{"a file is missing"}},
			stays:   true,
			made:    true,
			says:    "a file is missing; all older backups are kept",
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			writeBackup(t, filepath.Join(dir, old), "ours")
			job := nightlyJob{
				Backup: config.Backup{Dir: dir, Keep: 1}, log: slog.New(slog.DiscardHandler), checkSpace: func() error {
					return nil
				},
				save: func(_ context.Context, target string) (Result, error) {
					return writeBackup(t, target, "ours"), nil
				},
				verify: func(_ context.Context, target string) (verify.Result, error) {
					if left := listDir(t, dir); !slices.Contains(left, old) || !slices.Contains(left, filepath.Base(target)) {
						t.Errorf("while the new one is read there are %q", left)
					}
					return tc.verdict, tc.unread
				},
			}

			r, err := job.run(t.Context())
			left := listDir(t, dir)
			if slices.Contains(left, old) != tc.stays || (r.Dir != "") != tc.made || (tc.made && !slices.Contains(left, filepath.Base(r.Dir))) {
				t.Errorf("left are %q, and the report is %+v", left, r)
			}
			if (err == nil) != (tc.err == "") || (err != nil && !strings.Contains(err.Error(), tc.err)) || !strings.HasPrefix(r.Problem, tc.says) {
				t.Errorf("got %v, %+v, want error %q and problem %q", err, r, tc.err, tc.says)
			}
		})
	}
}

// What goes is the oldest of the desk's own nightly backups, and nothing that anybody else has put there.
func TestPrune(t *testing.T) {
	dir := t.TempDir()
	for _, day := range []string{"01", "02", "03", "04"} {
		writeBackup(t, filepath.Join(dir, "nightly-2026-03-"+day+"-023000"), "ours")
	}

	writeBackup(t, filepath.Join(dir, "nightly-2026-02-01-023000"), "another desk")
	writeBackup(t, filepath.Join(dir, "2026-01-01"), "ours") // by hand
	if err := os.MkdirAll(filepath.Join(dir, "nightly-2026-01-01-000000"), 0o700); err != nil {
		t.Fatal(err)
	}

	gone, err := prune(dir, "ours", 2)
	if gone != 2 || err != nil {
		t.Errorf("%d are gone, %v", gone, err)
	}

	note := filepath.Join(dir, "nightly-2026-03-03-023000", "note.txt")
	if err := os.WriteFile(note, []byte("keep this"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := prune(dir, "ours", 1); err == nil {
		t.Error("a directory with something else in it is gone without a word")
	}
	if _, err := os.Stat(note); err != nil {
		t.Errorf("somebody's note: %v", err)
	}

	want := []string{"2026-01-01", "nightly-2026-01-01-000000", "nightly-2026-02-01-023000", "nightly-2026-03-03-023000", "nightly-2026-03-04-023000"}
	if left := listDir(t, dir); !slices.Equal(left, want) {
		t.Errorf("left are %q", left)
	}
}

func TestPruneIgnoresFutureDates(t *testing.T) {
	dir := t.TempDir()
	const latest = "nightly-2026-03-02-023000"
	writeBackupAt(t, filepath.Join(dir, "nightly-2027-03-01-023000"), "ours", 10)
	writeBackupAt(t, filepath.Join(dir, latest), "ours", 20)

	_, err := prune(dir, "ours", 1)
	if left := listDir(t, dir); err != nil || !slices.Equal(left, []string{latest}) {
		t.Errorf("got %q, %v; want only %s", left, err, latest)
	}
}

func TestCheckSpace(t *testing.T) {
	dir := t.TempDir()
	if err := checkSpace(filepath.Join(dir, "new"), dir, 1000, 0); err != nil {
		t.Error(err)
	}
	if err := checkSpace(dir, dir, 1<<60, 0); err == nil || !strings.Contains(err.Error(), "free up space") {
		t.Errorf("got %v", err)
	}
}

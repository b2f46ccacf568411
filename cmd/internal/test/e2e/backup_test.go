// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// A backup taken under load restores to a working desk with every message acknowledged before the
// backup began. Both desks pass `refdesk verify`.
func TestBackupRestoreVerify(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 3)
	l := startLoad(t, r)
	l.waitForAcks(r, 5*chats)
	data := func(id string) string { return filepath.Join(r.Dir, id, "data") }
	saved := filepath.Join(t.TempDir(), "saved")
	began := time.Now()
	code, out, errs := demotest.Run(t, "backup", saved, "--dir", data("n1"), "--json")
	if code != 0 || errs != "" {
		t.Fatalf("backup: exit %d, %s%s", code, out, errs)
	}
	var got struct {
		Manifest struct{ Seq, Epoch uint64 }
	}
	if err := json.Unmarshal([]byte(out), &got); err != nil || got.Manifest.Seq == 0 || got.Manifest.Epoch != 1 {
		t.Fatalf("backup prints %s: %v", out, err)
	}
	demotest.AssertVerifies(t, "--dir", data("n2")) // while it is written to
	l.waitForAcks(r, chats)
	l.verify(r)
	demotest.AssertVerifies(t, "--dir", data("n0"))
	demotest.AssertVerifies(t, saved)
	demotest.AssertVerifies(t, saved, "--key", filepath.Join(data("n0"), "desk.key"))
	if code, out, _ := demotest.Run(t, "verify", "--dir", data("n0"), "--erased", "pâté-neverwritten"); code != 0 {
		t.Errorf("a word that nobody wrote: %s", out)
	}
	if code, out, _ := demotest.Run(t, "verify", "--dir", data("n0"), "--erased", "Willowmere"); code != 1 || !strings.Contains(out, "records of the table") {
		t.Errorf("the desk's name: exit %d, %s", code, out)
	}

	backsUpRegularly(t, r)

	url, home := demotest.Restore(t, r.Demo, saved, filepath.Join(data("n0"), "desk.key"))
	for i, p := range l.patrons {
		var before []demotest.Ack
		for _, a := range p.Acked {
			if a.Got.Before(began) {
				before = append(before, a)
			}
		}
		p.Nodes, p.At = []string{url}, 0
		if err := p.Post(context.Background(), "after the restore"); err != nil {
			t.Fatalf("patron %d: %v", i, err)
		}
		after := p.Acked[len(p.Acked)-1]
		if after.Seq < got.Manifest.Seq+1_000_000 {
			t.Errorf("patron %d: seq %d after the restore, %d before", i, after.Seq, got.Manifest.Seq)
		}
		events, err := p.History(context.Background(), url)
		if err != nil {
			t.Fatal(err)
		}
		for _, objection := range demotest.CheckHistory(append(before, after), events) {
			t.Errorf("patron %d on the new desk: %s", i, objection)
		}
	}
	demotest.AssertVerifies(t, "--dir", home)
}

// backsUpRegularly makes backups on one node as a timer does: the others know their state, and say when one fails.
func backsUpRegularly(t *testing.T, r *runningDemo) {
	t.Helper()
	dir, data := t.TempDir(), r.DataDir(1)
	if s := r.Status(0); s.Backup.Place != "" {
		t.Errorf("a backup by hand counts though none is wanted every night: %+v", s.Backup)
	}
	once := func(target string) (int, string) {
		code, out, errs := demotest.Run(t, "backup", target, "--keep", "1", "--dir", data)
		return code, out + errs
	}
	if code, said := once(filepath.Join(r.CA, "no-directory")); code != 1 {
		t.Errorf("a backup into a file: exit %d, %s", code, said)
	}
	r.Until("another node says that there is no backup", func() error {
		code, out, _ := demotest.Run(t, "status", "--dir", r.DataDir(0))
		if code != 1 || !strings.Contains(out, "Something is wrong with the nightly backup: ") || !strings.Contains(out, "There is no backup yet.") {
			return fmt.Errorf("exit %d, %s", code, out)
		}
		return nil
	})
	if code, said := once(dir); code != 0 {
		t.Fatalf("the first one: exit %d, %s", code, said)
	}
	made, err := os.ReadDir(dir)
	if err != nil || len(made) != 1 {
		t.Fatalf("there are %v, %v", made, err)
	}
	if err := os.Rename(filepath.Join(dir, made[0].Name()), filepath.Join(dir, "nightly-2020-01-01-023000")); err != nil {
		t.Fatal(err)
	}
	if code, said := once(dir); code != 0 {
		t.Fatalf("the second one: exit %d, %s", code, said)
	}
	if made, err = os.ReadDir(dir); err != nil || len(made) != 1 || strings.Contains(made[0].Name(), "2020") {
		t.Fatalf("one is to stay, and there are %v, %v", made, err)
	}
	r.Until("another node knows of it", func() error {
		s := r.Status(0)
		if s.Backup.Place != filepath.Join(dir, made[0].Name()) || s.Backup.Node != r.Nodes[1].ID || len(s.Problems) > 0 {
			return fmt.Errorf("%+v, %q", s.Backup, s.Problems)
		}
		return nil
	})
	if _, metrics := r.probe(0, "/metrics"); !strings.Contains(metrics, "refdesk_backup_failed 0\n") || strings.Contains(metrics, "refdesk_backup_last_success_timestamp_seconds 0\n") {
		t.Error("/metrics doesn't have it")
	}
}

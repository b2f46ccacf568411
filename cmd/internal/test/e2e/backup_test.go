// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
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
	code, out, errs := refdesk(t, "backup", saved, "--dir", data("n1"), "--json")
	if code != 0 || errs != "" {
		t.Fatalf("backup: exit %d, %s%s", code, out, errs)
	}
	var got struct {
		Manifest struct{ Seq, Epoch uint64 }
	}
	if err := json.Unmarshal([]byte(out), &got); err != nil || got.Manifest.Seq == 0 || got.Manifest.Epoch != 1 {
		t.Fatalf("backup prints %s: %v", out, err)
	}
	assertVerifies(t, "--dir", data("n2")) // while it is written to
	l.waitForAcks(r, chats)
	l.verify(r)
	assertVerifies(t, "--dir", data("n0"))
	assertVerifies(t, saved)
	assertVerifies(t, saved, "--key", filepath.Join(data("n0"), "desk.key"))
	if code, out, _ := refdesk(t, "verify", "--dir", data("n0"), "--erased", "pâté-neverwritten"); code != 0 {
		t.Errorf("a word that nobody wrote: %s", out)
	}
	if code, out, _ := refdesk(t, "verify", "--dir", data("n0"), "--erased", "Willowmere"); code != 1 || !strings.Contains(out, "records of the table") {
		t.Errorf("the desk's name: exit %d, %s", code, out)
	}

	backsUpRegularly(t, r)

	url, home := restored(t, r, saved, filepath.Join(data("n0"), "desk.key"))
	for i, p := range l.patrons {
		var before []ack
		for _, a := range p.acked {
			if a.got.Before(began) {
				before = append(before, a)
			}
		}
		p.nodes, p.at = []string{url}, 0
		if err := p.post(context.Background(), "after the restore"); err != nil {
			t.Fatalf("patron %d: %v", i, err)
		}
		after := p.acked[len(p.acked)-1]
		if after.seq < got.Manifest.Seq+1_000_000 {
			t.Errorf("patron %d: seq %d after the restore, %d before", i, after.seq, got.Manifest.Seq)
		}
		events, err := p.history(context.Background(), url)
		if err != nil {
			t.Fatal(err)
		}
		for _, objection := range checkHistory(append(before, after), events) {
			t.Errorf("patron %d on the new desk: %s", i, objection)
		}
	}
	assertVerifies(t, "--dir", home)
}

// backsUpRegularly makes backups on one node as a timer does: the others know their state, and say when one fails.
func backsUpRegularly(t *testing.T, r *runningDemo) {
	t.Helper()
	dir, data := t.TempDir(), r.data(1)
	if s := r.status(0); s.Backup.Place != "" {
		t.Errorf("a backup by hand counts though none is wanted every night: %+v", s.Backup)
	}
	once := func(target string) (int, string) {
		code, out, errs := refdesk(t, "backup", target, "--keep", "1", "--dir", data)
		return code, out + errs
	}
	if code, said := once(filepath.Join(r.CA, "no-directory")); code != 1 {
		t.Errorf("a backup into a file: exit %d, %s", code, said)
	}
	r.until("another node says that there is no backup", func() error {
		code, out, _ := refdesk(t, "status", "--dir", r.data(0))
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
	r.until("another node knows of it", func() error {
		s := r.status(0)
		if s.Backup.Place != filepath.Join(dir, made[0].Name()) || s.Backup.Node != r.Nodes[1].ID || len(s.Problems) > 0 {
			return fmt.Errorf("%+v, %q", s.Backup, s.Problems)
		}
		return nil
	})
	if _, metrics := r.probe(0, "/metrics"); !strings.Contains(metrics, "refdesk_backup_failed 0\n") || strings.Contains(metrics, "refdesk_backup_last_success_timestamp_seconds 0\n") {
		t.Error("/metrics doesn't have it")
	}
}

// assertVerifies runs `refdesk verify`.
func assertVerifies(t *testing.T, args ...string) {
	t.Helper()
	code, out, errs := refdesk(t, append([]string{"verify", "--json"}, args...)...)
	var r struct {
		Objections []string
		Lines      int
	}
	if err := json.Unmarshal([]byte(out), &r); err != nil || code != 0 || r.Objections == nil || len(r.Objections) > 0 {
		t.Errorf("verify %q: exit %d, %v, %s%s", args, code, err, out, errs)
	}
}

// restored creates a new desk from a backup, with its own configuration, and returns its URL and data directory.
func restored(t *testing.T, r *runningDemo, saved, key string) (url, home string) {
	t.Helper()
	dir := t.TempDir()
	home = filepath.Join(dir, "data")
	if code, out, errs := refdesk(t, "restore", saved, home, "--key", key); code != 0 {
		t.Fatalf("restore: exit %d, %s%s", code, out, errs)
	}
	if code, _, errs := refdesk(t, "restore", saved, home, "--key", key); code != 1 || !strings.Contains(errs, "is not empty") {
		t.Errorf("restore over it: exit %d, %s", code, errs)
	}
	base := testenv.Ports(t, 5)
	addr := func(i int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(base+i)) }
	config := filepath.Join(dir, "refdesk.toml")
	url = "http://" + addr(0)
	text := fmt.Sprintf("[desk]\nname = %q\ndomain = %q\ndir = \"data\"\n[http]\nlisten = %q\npublic_url = %q\n[xmpp]\nlisten = %q\nallow_login_without_tls = true\n[cluster]\nid = \"m0\"\n",
		"Willowmere Library", r.Domain, addr(0), "http://localhost:"+strconv.Itoa(base), addr(2))
	if err := os.WriteFile(config, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := testenv.Command(binary(t), "serve", "-c", config)
	log := &lockedFile{}
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		late := time.AfterFunc(timeout, func() { _ = cmd.Process.Kill() })
		defer late.Stop()
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("log of the new desk:\n%s", log.tail())
		}
	})
	new := runningDemo{t: t, desk: desk{Nodes: []node{{ID: "m0", HTTP: url}}}}
	new.waitReady(0)
	return url, home
}

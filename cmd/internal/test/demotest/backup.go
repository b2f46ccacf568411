// SPDX-License-Identifier: Apache-2.0

package demotest

import (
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

// AssertVerifies runs `refdesk verify`.
func AssertVerifies(t *testing.T, args ...string) {
	t.Helper()
	code, out, errs := Run(t, append([]string{"verify", "--json"}, args...)...)
	var r struct {
		Objections []string
		Lines      int
	}
	if err := json.Unmarshal([]byte(out), &r); err != nil || code != 0 || r.Objections == nil || len(r.Objections) > 0 {
		t.Errorf("verify %q: exit %d, %v, %s%s", args, code, err, out, errs)
	}
}

// Restore creates a new desk from a backup, with its own configuration, and returns its URL and data directory.
func Restore(t *testing.T, r *Demo, saved, key string) (url, home string) {
	t.Helper()
	dir := t.TempDir()
	home = filepath.Join(dir, "data")
	if code, out, errs := Run(t, "restore", saved, home, "--key", key); code != 0 {
		t.Fatalf("restore: exit %d, %s%s", code, out, errs)
	}
	if code, _, errs := Run(t, "restore", saved, home, "--key", key); code != 1 || !strings.Contains(errs, "is not empty") {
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
	cmd := testenv.Command(Binary(t), "serve", "-c", config)
	log := &Log{}
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		late := time.AfterFunc(testenv.Timeout, func() { _ = cmd.Process.Kill() })
		defer late.Stop()
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("log of the new desk:\n%s", log.Tail())
		}
	})
	new := Demo{T: t, Desk: Desk{Nodes: []Node{{ID: "m0", HTTP: url}}}}
	new.WaitReady(0)
	return url, home
}

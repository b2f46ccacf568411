// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"errors"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cmd/internal/node/backups"
	"refdesk/cmd/internal/node/health"
)

// Where no desk runs, status says why the last start has failed, and what is wrong with the files.
func TestStatusWithoutADesk(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()

	t.Setenv("TMPDIR", os.TempDir()) // serve changes it
	dir := filepath.Join(t.TempDir(), "desk")
	file := filepath.Join(dir, "refdesk.toml")
	says := func(code int, want string, words ...string) {
		t.Helper()
		var out bytes.Buffer
		if got := run(t.Context(), words, &out, &out); got != code || !strings.Contains(out.String(), want) {
			t.Fatalf("%q: exit %d, %s; want %q", words, got, out.String(), want)
		}
	}

	says(0, "Desk created", "init", dir, "--http", taken.Addr().String(), "--xmpp", "")
	says(1, "no desk is running there; start it", "status", "--dir", dir)
	says(1, "To start it: refdesk serve -c "+file, "staff", "list", "--dir", dir)
	says(1, "in use", "serve", "-c", file)
	says(1, "the node failed: "+taken.Addr().String()+" is in use", "status", "--dir", dir)
	good, err := os.ReadFile(file)
	if err = errors.Join(err, os.WriteFile(file, append(good, "[log]\nlevel = \"loud\"\n"...), 0o600)); err != nil {
		t.Fatal(err)
	}

	says(1, "log.level: must be debug", "status", "--dir", dir, "--json")
}

func TestStatusMentionsMissingBackups(t *testing.T) {
	for want, s := range map[bool]health.Status{true: {}, false: {Backup: &backups.Status{}}} {
		var out bytes.Buffer
		err := errors.Join(printStatus(&invocation{stdout: &out}, s), problemsError(s))
		if got := strings.Contains(out.String(), "no nightly backup"); err != nil || got != want {
			t.Errorf("got %q, %v, want the notice = %t and no error", out.String(), err, want)
		}
	}
}

// Scripts read the table by position, as the README does to find the leader.
func TestStatusNodeTable(t *testing.T) {
	var out bytes.Buffer
	err := printStatus(&invocation{stdout: &out}, health.Status{ID: "n1", Leader: "n0", Nodes: []health.NodeStatus{
		{ID: "n0", Up: true, Voter: true, Leader: true},
		{ID: "n1", Up: true, Voter: true},
		{ID: "n2", Up: true},
	}})
	if err != nil {
		t.Fatal(err)
	}

	got := strings.Join(strings.Fields(out.String()), " ")
	for _, want := range []string{
		"Reporting node: n1. Leader: n0.",
		"NODE ROLE STATE BEHIND LEVEL DISK FREE ADDRESS VERSION",
		"n0 leads up", "n1 votes up", "n2 catches up up",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("got %q, want it to contain %q", got, want)
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/peers"
)

// A machine whose joining ends at any step, as a kill would end it, goes on with the same words.
// The desk doesn't wait for it meanwhile: it has one vote and takes commands.
func TestInterruptedJoin(t *testing.T) {
	testenv.SkipIfShort(t)
	o := options(filepath.Join(t.TempDir(), "desk"))
	o.Cluster = testenv.FreeAddr(t)
	_, file, err := Init(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}

	cfg, _ := serve(t, file)
	order := func() (r peers.TokenResult) {
		t.Helper()
		if err := ctl.Call(t.Context(), cfg.Desk.Dir, "join token", nil, &r); err != nil {
			t.Fatal(err)
		}
		if r.Voters != 1 {
			t.Fatalf("%d nodes vote", r.Voters)
		}
		return r
	}

	machine := func(id string) JoinOptions {
		j := JoinOptions{
			Token:   order().Token,
			Dir:     filepath.Join(t.TempDir(), id),
			ID:      id,
			Cluster: testenv.FreeAddr(t),
			HTTP:    "127.0.0.1:0",
			Tell:    io.Discard,
		}

		j.Address = j.Cluster
		return j
	}

	var steps []string
	all := machine("whole")
	all.onCheckpoint = func(s string) { steps = append(steps, s) }
	if _, err := Join(t.Context(), all); err != nil {
		t.Fatal(err)
	}
	if len(steps) != 9 {
		t.Fatalf("the steps are %q", steps)
	}

	for i, last := range steps {
		t.Run("before: "+last, func(t *testing.T) {
			j := machine(fmt.Sprint("n", i+1))
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()

			j.onCheckpoint = func(s string) {
				if s == last {
					cancel()
				}
			}

			if _, err := Join(ctx, j); err == nil || !strings.Contains(err.Error(), "run the same command again") {
				t.Fatalf("it was not interrupted: %v", err)
			}

			order()
			j.onCheckpoint = nil
			if _, err := Join(t.Context(), j); err != nil {
				t.Error(err)
			}
			order()
		})
	}
}

// What an administrator gets wrong on the way is a sentence, and costs neither the token nor the
// directory.
func TestJoinResumesAfterError(t *testing.T) {
	o := options(filepath.Join(t.TempDir(), "desk"))
	o.Cluster = testenv.FreeAddr(t)
	_, file, err := Init(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}

	cfg, _ := serve(t, file)
	var token peers.TokenResult
	if err := ctl.Call(t.Context(), cfg.Desk.Dir, "join token", nil, &token); err != nil {
		t.Fatal(err)
	}

	j := JoinOptions{
		Token:   token.Token,
		Dir:     filepath.Join(t.TempDir(), "n1"),
		ID:      "n1",
		Cluster: o.Cluster,
		HTTP:    "127.0.0.1:0",
		Tell:    io.Discard,
	}

	if _, err := Join(t.Context(), j); err == nil || !strings.Contains(err.Error(), "is in use") {
		t.Errorf("a port in use: %v", err)
	}

	j.Cluster = testenv.FreeAddr(t)
	j.ID = "n0"
	if _, err := Join(t.Context(), j); err == nil || !strings.Contains(err.Error(), "choose another ID") {
		t.Errorf("the id of another node: %v", err)
	}

	// An address where the desk reaches nobody: the machine waits, is stopped, and named another one.
	j.ID = "n1"
	j.Address = "127.0.0.1:1"
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()

	j.onCheckpoint = func(s string) {
		if s == "read the history" {
			cancel()
		}
	}

	if _, err := Join(ctx, j); err == nil {
		t.Fatal("it was not interrupted")
	}

	j.Address = j.Cluster
	j.onCheckpoint = nil
	r, err := Join(t.Context(), j)
	if err != nil {
		t.Fatal(err)
	}

	joined, _ := serve(t, r.File)
	if _, err := Join(t.Context(), j); err == nil || !strings.Contains(err.Error(), "n1 is already running there") {
		t.Errorf("once more while it runs: %v", err)
	}
	if joined.Cluster.PeerAddress() != j.Cluster {
		t.Errorf("its address is %s", joined.Cluster.PeerAddress())
	}
}

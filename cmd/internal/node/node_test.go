// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/keyring"
	"refdesk/cmd/internal/node/nodetest"
)

// withLatestLevel starts a new node and calls f once the desk has the newest feature level.
func withLatestLevel(t *testing.T, cfg config.Config, f func(context.Context, *Node, config.Config)) {
	t.Helper()
	cfg.Desk.Dir, cfg.HTTP.Listen, cfg.XMPP.Listen = t.TempDir(), "127.0.0.1:0", ""
	if err := os.WriteFile(filepath.Join(cfg.Desk.Dir, keyring.File), make([]byte, 32), 0o600); err != nil {
		t.Fatal(err)
	}

	var log logBuffer
	withNode(t, cfg, &log, func(ctx context.Context, n *Node, _ chan<- config.Config) {
		for n.store.Consensus.Level() < desk.Level { // it is rising
			if !lifetime.Sleep(ctx, 20*time.Millisecond) { // between two looks; ctx limits the wait
				t.Fatalf("waiting for the current feature level: %v", ctx.Err())
			}
		}
		f(ctx, n, cfg)
	})
}

// logBuffer is a log that is read while it is written.
type logBuffer struct {
	mu sync.Mutex
	b  strings.Builder
}

func (l *logBuffer) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(p)
}

func (l *logBuffer) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.String()
}

// withNode starts a node, calls f, and stops the node. Configurations sent to
// reread are applied as reloads.
func withNode(
	t *testing.T,
	cfg config.Config,
	log *logBuffer,
	f func(ctx context.Context, n *Node, reread chan<- config.Config),
) {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), testenv.Timeout)
	defer stop()

	n, err := Open(cfg, slog.New(slog.NewTextHandler(log, nil)))
	if err != nil {
		t.Fatal(err)
	}

	reread := make(chan config.Config)
	ended := make(chan error, 1)
	var passing sync.WaitGroup
	defer passing.Wait()
	defer close(reread)

	passing.Go(func() {
		for cfg := range reread {
			_, _ = n.requestReload(ctx, cfg) // the log has it
		}
	})

	go func() { ended <- n.Run(ctx) }()
	if err := health.WaitReady(ctx, cfg.Desk.Dir); err != nil {
		t.Fatal(err)
	}

	select {
	case <-n.serving:
	case <-ctx.Done():
		t.Fatal("the front ends don't start")
	}

	f(ctx, n, reread)
	stop()
	if err := <-ended; err != nil && !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
}

// listenLocal returns a loopback listener whose Accept has a deadline.
func listenLocal(t *testing.T) net.Listener {
	t.Helper()
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err == nil {
		err = l.SetDeadline(time.Now().Add(testenv.Timeout))
	}
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() { _ = l.Close() })
	return l
}

// A start is over when the node serves. One that has to wait for other nodes says so after a while,
// and again when it serves.
func TestAnnounce(t *testing.T) {
	opened := make(chan struct{})
	late := make(chan time.Time, 1)
	response := make(chan string)
	go announce(t.Context(), opened, late, func() string {
		return "n1 and n2 don't answer"
	}, func(reason string) { response <- reason })
	late <- time.Time{}
	if got := <-response; got != "n1 and n2 don't answer" {
		t.Errorf("it waits for %q", got)
	}

	close(opened)
	if got := <-response; got != "" {
		t.Errorf("it serves, and waits for %q", got)
	}
}

// newConfig returns the configuration of a new desk of one node.
func newConfig(t *testing.T) config.Config {
	cfg := config.Default()
	cfg.Desk.Dir, cfg.HTTP.Listen, cfg.XMPP.Listen = t.TempDir(), "127.0.0.1:0", ""
	nodetest.WriteFile(t, filepath.Join(cfg.Desk.Dir, keyring.File), make([]byte, 32))
	return cfg
}

// problemsOf returns the problems in a node's status, one per line.
func problemsOf(ctx context.Context, n *Node) string {
	s, _ := n.monitor.Status(ctx)
	return strings.Join(s.Problems, "\n")
}

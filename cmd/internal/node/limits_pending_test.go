// SPDX-License-Identifier: Apache-2.0

package node

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/keyring"
)

// The HTTP listeners share one limit on connections that have not finished their headers.
func TestPendingHTTPConnectionLimit(t *testing.T) {
	const (
		crowd   = 1200
		limit   = 2048
		warning = "too many http connections"
	)

	cfg := config.Default()
	cfg.Desk.Dir = t.TempDir()
	cfg.HTTP.Listen = testenv.FreeAddr(t)
	cfg.HTTP.MetricsListen = testenv.FreeAddr(t)
	cfg.XMPP.Listen = ""
	if err := os.WriteFile(filepath.Join(cfg.Desk.Dir, keyring.File), make([]byte, 32), 0o600); err != nil {
		t.Fatal(err)
	}

	var log logBuffer
	withNode(t, cfg, &log, func(context.Context, *Node, chan<- config.Config) {
		var open []net.Conn
		defer func() {
			for _, c := range open {
				c.Close()
			}
		}()

		dial := func(addr string) net.Conn {
			c, err := net.Dial("tcp", addr)
			if err != nil {
				t.Fatal(err)
			}
			_ = c.SetDeadline(time.Now().Add(testenv.Timeout))
			open = append(open, c)
			return c
		}

		// A response also shows that the node has accepted the earlier connections.
		assertServes := func() {
			c := dial(cfg.HTTP.Listen)
			_, _ = io.WriteString(c, "GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n")
			if line, err := bufio.NewReader(c).ReadString('\n'); !strings.HasPrefix(line, "HTTP/1.1 200") {
				t.Fatalf("with %d connections: got %q, %v; want status 200", len(open), line, err)
			}
		}

		oldest := dial(cfg.HTTP.MetricsListen)
		for len(open) < crowd {
			dial(cfg.HTTP.Listen)
		}
		assertServes()
		if strings.Contains(log.String(), warning) {
			t.Fatalf("%d connections reached the limit", crowd)
		}

		// On a slow machine, the header timeout may close some of them in the meantime.
		for !strings.Contains(log.String(), warning) {
			if len(open) > 3*limit {
				t.Fatalf("no warning after %d connections", len(open))
			}
			for range 100 {
				dial(cfg.HTTP.Listen)
			}
			assertServes()
		}

		if _, err := io.ReadAll(oldest); errors.Is(err, os.ErrDeadlineExceeded) {
			t.Error("the oldest connection is still open")
		}
	})
}

// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/datadir"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/node/keyring"
)

func TestOnlyTheDemoAcceptsLoopbackPages(t *testing.T) {
	framedByLoopback := regexp.MustCompile(`frame-ancestors[^;]* http://localhost:\*`)

	for _, demo := range []bool{true, false} {
		root := t.TempDir()
		cfg := config.Default()
		cfg.Desk.Dir = filepath.Join(root, "n0", "data")
		cfg.HTTP.Listen = "127.0.0.1:0"
		cfg.HTTP.DemoPage = true // a real desk can set this too
		cfg.XMPP.Listen = "127.0.0.1:0"

		err := errors.Join(
			os.MkdirAll(cfg.Desk.Dir, 0o700),
			os.WriteFile(filepath.Join(cfg.Desk.Dir, keyring.File), make([]byte, 32), 0o600),
		)
		if demo {
			err = errors.Join(err, os.WriteFile(filepath.Join(root, datadir.DemoFile), nil, 0o600))
		}
		if err != nil {
			t.Fatal(err)
		}

		withNode(t, cfg, new(logBuffer), func(ctx context.Context, n *Node, _ chan<- config.Config) {
			for origin, want := range map[string]bool{
				"http://localhost:8000":         demo,
				"http://127.0.0.1:5500":         demo,
				"http://localhost.example:8000": false,
				"http://files.localhost:8000":   false,
				"null":                          false,
			} {
				request := httptest.NewRequestWithContext(ctx, http.MethodGet, "/api/v1/departments", nil)
				request.Host = deskurl.PatronHosts(n.cfg)[0]
				request.Header.Set("Origin", origin)
				response := httptest.NewRecorder()
				n.web.Handler().ServeHTTP(response, request)

				if got := response.Code == http.StatusOK; got != want {
					t.Errorf("demo %v, %s: got status %d, want accepted = %v", demo, origin, response.Code, want)
				}
				if policy := response.Header().Get("Content-Security-Policy"); framedByLoopback.MatchString(policy) != demo {
					t.Errorf("demo %v: got policy %q", demo, policy)
				}
			}
		})
	}
}

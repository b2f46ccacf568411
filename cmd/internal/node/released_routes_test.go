// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	_ "embed"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/deskurl"
	"refdesk/cmd/internal/node/keyring"
)

//go:embed testdata/released_routes.txt
var releasedRoutes string

// TestReleasedRoutesAreServed checks that every documented or emailed route has a handler of its own.
// The status is not enough: GET /mail-accounts/{id} would also answer GET /mail-accounts/signed-in.
func TestReleasedRoutesAreServed(t *testing.T) {
	wildcard := regexp.MustCompile(`\{[\w.]+\}`)
	examplePath := func(pattern string) string {
		return wildcard.ReplaceAllString(strings.TrimSuffix(pattern, "{$}"), "1")
	}

	cfg := config.Default()
	cfg.Desk.Dir = t.TempDir()
	cfg.HTTP.Listen = "127.0.0.1:0"
	cfg.XMPP.Listen = "127.0.0.1:0" // XMPP over WebSocket is only served with an XMPP listener
	if err := os.WriteFile(filepath.Join(cfg.Desk.Dir, keyring.File), make([]byte, 32), 0o600); err != nil {
		t.Fatal(err)
	}

	withNode(t, cfg, new(logBuffer), func(ctx context.Context, n *Node, _ chan<- config.Config) {
		hosts := map[string]string{
			"patron": deskurl.PatronHosts(n.cfg)[0],
			"staff":  cfg.HTTP.StaffHost,
			"files":  cfg.HTTP.FilesHost,
		}

		for line := range strings.Lines(releasedRoutes) {
			if strings.HasPrefix(line, "#") {
				continue
			}
			fields := strings.Fields(line)
			method := fields[1]
			path := examplePath(fields[2])

			request := httptest.NewRequestWithContext(ctx, method, path, nil)
			request.Host = hosts[fields[0]]
			request.RemoteAddr = "127.0.0.1:1"
			response := httptest.NewRecorder()
			n.web.Handler().ServeHTTP(response, request)

			matched := strings.TrimPrefix(request.Pattern, method+" ")
			served := matched != "/" && examplePath(matched) == path
			if matched == "" { // health checks and metrics are answered before routing
				served = response.Code == http.StatusOK
			}
			if !served || response.Code == http.StatusMethodNotAllowed {
				t.Errorf("%v: got status %d from route %q, want this route", fields, response.Code, request.Pattern)
			}
		}
	})
}

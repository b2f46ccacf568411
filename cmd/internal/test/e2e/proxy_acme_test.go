// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// The nginx and Apache examples serve certbot's challenges on port 80, and nothing else from its
// webroot. Other challenges reach the desk.
func TestProxiesServeACMEChallenges(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "desk")
	if code, _, errs := demotest.Run(t, "init", dir, "--url", "https://desk.example"); code != 0 {
		t.Fatal(errs)
	}

	const challenge = "/.well-known/acme-challenge/token"
	const deskChallenge = "/.well-known/acme-challenge/desk-token"
	webroot := newWebroot(t, challenge, "/index.html")
	backend := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Requested", r.Host+r.URL.Path)
	}))
	defer backend.Close()

	for _, p := range proxies() {
		if p.program == "caddy" {
			continue // it answers its own challenges
		}

		t.Run(p.file, func(t *testing.T) {
			mailtest.Need(t, p.program)
			to := proxied{
				https: testenv.FreeAddr(t), http: testenv.FreeAddr(t), desk: backend.Listener.Addr().String(),
				cert: filepath.Join(dir, "door.pem"), key: filepath.Join(dir, "door.key"), webroot: webroot,
			}
			p.serve(t, to)

			for _, host := range []string{"desk.example", "staff.desk.example", "files.desk.example"} {
				getThroughProxy(t, to.http, "http://"+host+challenge, 2)
				getThroughProxy(t, to.http, "http://"+host+"/index.html", 3)

				location := getThroughProxy(t, to.http, "http://"+host+deskChallenge, 3).Get("Location")
				if want := "https://" + host + deskChallenge; location != want {
					t.Fatalf("redirect = %q, want %q", location, want)
				}
				if got, want := getThroughProxy(t, to.https, location, 2).Get("Requested"), host+deskChallenge; got != want {
					t.Errorf("the desk got a request for %q, want %q", got, want)
				}
			}
		})
	}
}

// newWebroot returns a directory with the given files. Unlike t.TempDir, the unprivileged workers
// of a web server can read it.
func newWebroot(t *testing.T, files ...string) string {
	t.Helper()
	root, err := os.MkdirTemp("", "webroot")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(root) })
	if err := os.Chmod(root, 0o755); err != nil {
		t.Fatal(err)
	}

	for _, name := range files {
		file := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(name), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

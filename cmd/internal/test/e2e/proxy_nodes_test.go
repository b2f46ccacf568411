// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/lib/testenv"
)

// balancer is a program that spreads requests over the nodes, with the file that the documentation has for it.
type balancer struct {
	program, file string
	change        func(text, at string) string // what can't be as documented on a machine with other tests
	args          []string                     // before the file's name
}

func balancers() []balancer {
	return []balancer{
		{"caddy", "Caddyfile.nodes", func(text, at string) string {
			text = strings.NewReplacer("desk.example, staff.desk.example, files.desk.example", "http://"+at, "interval 2s", "interval 50ms").Replace(text)
			return strings.Replace(text, "\n{\n", "\n{\n\tadmin off\n", 1)
		}, []string{"run", "--adapter", "caddyfile", "--config"}},
		{"haproxy", "haproxy.cfg", func(text, at string) string {
			text = strings.Replace(text, "\ndefaults\n", "\ndefaults\n    log stderr local0\n    option httplog\n", 1) // like Debian's defaults
			return strings.NewReplacer("bind :443 ssl crt /etc/haproxy/desk.example.pem alpn h2,http/1.1", "bind "+at, "    bind :80\n", "",
				"    http-request redirect scheme https unless { ssl_fc }\n", "", "inter 2s", "inter 50ms").Replace(text)
		}, []string{"-db", "-f"}},
	}
}

// serve runs the load balancer for two nodes and a third that is down; see runServer.
func (b balancer) serve(t *testing.T, n0, n1 string) (at string, stop func() string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(moduleRoot, "docs/proxy", b.file))
	if err != nil {
		t.Fatal(err)
	}
	at, folder := testenv.FreeAddr(t), t.TempDir()
	file := filepath.Join(folder, b.file)
	changed := strings.NewReplacer("n0.desk.example:8080", n0, "n1.desk.example:8080", n1, "n2.desk.example:8080", testenv.FreeAddr(t)).Replace(string(text))
	changed = b.change(changed, at)
	if err := os.WriteFile(file, []byte(changed), 0o600); err != nil {
		t.Fatal(err)
	}
	stop = runServer(t, folder, b.program, append(b.args, file)...)
	waitListening(t, at)
	return at, stop
}

// Each load balancer routes only to nodes that are ready.
func TestSeveralNodesBehindOneAddress(t *testing.T) {
	t.Parallel()
	for _, b := range balancers() {
		t.Run(b.program, func(t *testing.T) {
			t.Parallel()
			mailtest.Need(t, b.program)
			b.leadsToWhoIsReady(t)
		})
	}
}

func (b balancer) leadsToWhoIsReady(t *testing.T) {
	t.Helper()
	var ready [2]atomic.Bool
	node := func(i int) string {
		srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/readyz" && !ready[i].Load() {
				w.WriteHeader(http.StatusServiceUnavailable)
			}
			fmt.Fprintf(w, "n%d", i)
		}))
		t.Cleanup(srv.Close)
		return srv.Listener.Addr().String()
	}
	at, _ := b.serve(t, node(0), node(1))
	for _, tc := range []struct {
		what        string
		zero, first bool
		want        string // who answers
	}{{"one is ready", true, false, "n0"}, {"both are", true, true, "n0 n1"}, {"the other one is", false, true, "n1"}, {"none is", false, false, "n0 n1"}} {
		ready[0].Store(tc.zero)
		ready[1].Store(tc.first)
		if err := poll(func() error {
			seen := map[string]bool{}
			for range 12 {
				res, err := http.Get("http://" + at + "/")
				if err != nil {
					return err
				}
				body, err := io.ReadAll(res.Body)
				res.Body.Close()
				if err != nil || res.StatusCode != http.StatusOK {
					return errors.Join(err, errors.New(res.Status))
				}
				seen[string(body)] = true
			}
			if got := strings.TrimSpace(strings.Join([]string{map[bool]string{true: "n0"}[seen["n0"]], map[bool]string{true: "n1"}[seen["n1"]]}, " ")); got != tc.want {
				return fmt.Errorf("%s answer", got)
			}
			return nil
		}); err != nil {
			t.Fatalf("%s: load balancer check failed: %v; want responses from %q", tc.what, err, tc.want)
		}
	}
	for _, path := range []string{"/metrics", "/%6detrics"} {
		res, err := http.Get("http://" + at + path)
		if err != nil {
			t.Fatal(err)
		}
		if res.Body.Close(); res.StatusCode != http.StatusNotFound {
			t.Errorf("%s is passed on: %s", path, res.Status)
		}
	}
}

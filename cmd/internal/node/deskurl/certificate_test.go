// SPDX-License-Identifier: Apache-2.0

package deskurl

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/nodetest"
	"refdesk/gateway/web"
)

// A host such as n1.campus.lan reaches n1 with the campus certificate.
func TestProbeCertificates(t *testing.T) {
	dir := t.TempDir()
	servers := map[string]string{}
	for _, name := range []string{"desk", "campus"} {
		cert := testenv.NewCertificate(t, name)
		nodetest.WriteFile(t, filepath.Join(dir, name), cert.PEM)

		s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set(web.NodeHeader, strings.Split(r.Host, ".")[0])
		}))
		s.TLS = cert.Server
		s.StartTLS()
		t.Cleanup(s.Close)
		servers[name] = s.Listener.Addr().String()
	}

	p := Prober{dial: func(ctx context.Context, network, address string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, servers[strings.Split(address, ".")[1]])
	}}
	p.cfg.Desk.Dir = dir
	p.cfg.Cluster.CA = filepath.Join(dir, "desk")

	for name, tc := range map[string]struct {
		own, other, shared string
		want               bool
	}{
		"joined without the certificate": {"https://n1.desk.lan", "https://n0.campus.lan/", "", true},
		"floating address elsewhere":     {"https://n1.desk.lan", "https://n0.campus.lan", "https://n0.campus.lan", true},
		"the desk's CA everywhere":       {"https://n1.desk.lan", "https://n0.desk.lan", "", false},
		"reverse proxy":                  {"https://n1.campus.lan", "https://n0.campus.lan", "", false},
		"load balancer":                  {"https://n1.desk.lan", "https://n0.campus.lan", "https://n1.campus.lan", false},
		"other node on plain HTTP":       {"https://n1.desk.lan", "http://n0.campus.lan", "", false},
		"other URL reaches a stranger":   {"https://n1.desk.lan", "https://www.campus.lan", "", false},
	} {
		members := nodetest.Voters(true, true)
		members[0].ID = "n0"
		members[0].URL = tc.other
		members[1].ID = "n1"
		if got := p.probeCertificates(t.Context(), "n1", tc.own, tc.shared, members); (got != "") != tc.want {
			t.Errorf("%s: got %q, want a problem = %t", name, got, tc.want)
		}
	}
}

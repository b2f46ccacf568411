// SPDX-License-Identifier: Apache-2.0

package deskurl

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/nodetest"
	"refdesk/gateway/web"
)

func TestSharedURLs(t *testing.T) {
	nodes := []*desk.Node{{ID: "n0", URL: "https://n0.desk.example"}, {ID: "n1", URL: "https://n1.desk.example"}}
	for name, tc := range map[string]struct{ address, staff, files, wantStaff, wantFiles string }{
		"made of a node's address": {"https://desk.example", "staff.n0.desk.example", "files.n0.desk.example", "https://staff.desk.example", "https://files.desk.example"},
		"chosen for all nodes":     {"http://desk.example:8080", "team.library.example", "files.desk.example", "http://team.library.example:8080", "http://files.desk.example:8080"},
		"none":                     {"", "staff.desk.example", "files.desk.example", "", ""},
	} {
		if got := sharedURLs(tc.address, tc.staff, tc.files, nodes); got != (web.SharedURLs{Patrons: tc.address, Staff: tc.wantStaff, Files: tc.wantFiles}) {
			t.Errorf("%s: got %+v, want %+v", name, got, tc)
		}
	}
}

// TestDiscoverNodesAtSharedURL asks under a name that leads to some of three nodes, and to none.
func TestDiscoverNodesAtSharedURL(t *testing.T) {
	var known atomic.Pointer[[]string] // what the balancer leads to, in turn
	var turn atomic.Int64
	balancer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if to := *known.Load(); len(to) > 0 && r.Host == "desk.example" {
			w.Header().Set(web.NodeHeader, to[int(turn.Add(1))%len(to)])
		}
	}))

	t.Cleanup(balancer.Close)
	near := Prober{dial: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, balancer.Listener.Addr().String())
	}}

	nowhere := Prober{dial: func(_ context.Context, _, address string) (net.Conn, error) {
		return nil, &net.DNSError{Err: "no such host", Name: address, IsNotFound: true}
	}}

	up := []string{"n0", "n1", "n2"}
	for name, tc := range map[string]struct {
		by      *Prober
		to      []string
		all     bool
		want    string
		without string
	}{
		"all":        {&near, up, true, "reaches every node that is up.", "n1"},
		"one":        {&near, []string{"n1"}, false, "From n0, http://desk.example reaches n1, but not n0 and n2.", "DNS"},
		"a stranger": {&near, nil, false, "other than this desk", "DNS"},
		"no name":    {&nowhere, nil, false, "n0 can't resolve the host name", "stranger"},
	} {
		known.Store(&tc.to)
		found, err := tc.by.discover(t.Context(), "http://desk.example", up)
		got := summarize("n0", "http://desk.example", up, found, err)
		if got.All != tc.all || !strings.Contains(got.Summary, tc.want) || strings.Contains(got.Summary, tc.without) {
			t.Errorf("%s: got %+v, want %+v", name, got, tc)
		}
	}

	balancer.Close()
	if got := summarize("n0", "http://desk.example", up, nil, errorOf(near.discover(t.Context(), "http://desk.example", up))); !strings.Contains(got.Summary, "Nothing accepts connections") {
		t.Errorf("got %+v, want a refused connection", got)
	}
}

func errorOf(_ []string, err error) error { return err }

// Patrons can fail over to n1 if its own address or the desk's leads to it.
func TestProbeFailover(t *testing.T) {
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		node, _, _ := strings.Cut(r.Host, ".") // to.n0.lan leads to a stranger, n0.lan to n0
		w.Header().Set(web.NodeHeader, node)
	}))

	t.Cleanup(front.Close)
	r := Prober{dial: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, front.Listener.Addr().String())
	}}

	members := nodetest.Voters(true, true, true)
	for i, id := range []string{"n0", "n1", "n2"} {
		members[i].ID = id
	}

	for name, tc := range map[string]struct{ own, shared, notHere, nowhere string }{
		"its own web server":          {own: "http://n1.lan"},
		"the first node's web server": {own: "http://n0.lan", notHere: "http://n0.lan reaches n0. Every node needs"},
		"somebody else's":             {own: "http://www.lan", notHere: "other than this desk"},
		"a load balancer":             {own: "http://www.lan", shared: "http://n1.lan"},
		"a floating address":          {own: "http://n0.lan", shared: "http://n0.lan"},
		"one address, at one node": {
			own:     "http://www.lan",
			shared:  "http://n0.lan",
			notHere: "Patrons can't move to n1",
		},
		"an address of nobody's": {own: "http://n1.lan", shared: "http://www.lan", nowhere: "other than this desk"},
		"only for this machine":  {own: "http://localhost:8080"},
	} {
		x := r.probe(t.Context(), "n1", tc.own, tc.shared, members)
		if !strings.Contains(x.FailoverProblem, tc.notHere) || !strings.Contains(x.SharedProblem, tc.nowhere) || x.ok() != (tc.notHere+tc.nowhere == "") {
			t.Errorf("%s: got %+v, want %+v", name, x, tc)
		}
	}

	if x := r.probe(t.Context(), "n0", "http://www.lan", "", members[:1]); x.FailoverProblem != "" {
		t.Errorf("a single node: %+v", x)
	}
}

// fakeDNS is a DNS with some names. For one without an address it gives no answer.
type fakeDNS map[string]string

func (z fakeDNS) LookupNetIP(_ context.Context, _, host string) ([]netip.Addr, error) {
	a, known := z[host]
	if a == "" {
		return nil, &net.DNSError{Name: host, IsNotFound: !known}
	}
	return []netip.Addr{netip.MustParseAddr(a)}, nil
}

func TestCheckDNS(t *testing.T) {
	cfg := config.Default()
	if got := CheckDNS(t.Context(), fakeDNS{}, cfg); got != nil {
		t.Errorf("a desk for this machine alone: %q", got)
	}

	cfg.HTTP.PublicURL = "https://desk.lan"
	cfg.HTTP.StaffHost = "staff.desk.lan"
	cfg.HTTP.FilesHost = "files.desk.lan"
	for want, dns := range map[string]fakeDNS{
		"": {"desk.lan": "192.0.2.7", "staff.desk.lan": "10.0.0.7", "files.desk.lan": ""},
		"no DNS record for staff.desk.lan or files.desk.lan": {"desk.lan": "127.0.1.1"},
		"desk.lan leads to the private address 10.0.0.7": {
			"desk.lan":       "::ffff:10.0.0.7",
			"staff.desk.lan": "",
			"files.desk.lan": "",
		},
	} {
		if got := CheckDNS(t.Context(), dns, cfg); len(got) != min(len(want), 1) || !strings.Contains(strings.Join(got, ""), want) {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestSingleNodeProbesPublicURL(t *testing.T) {
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Host == "desk.lan" {
			w.Header().Set(web.NodeHeader, "n0")
		}
	}))
	t.Cleanup(front.Close)

	p := Prober{dial: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, front.Listener.Addr().String())
	}}

	for own, want := range map[string]bool{"http://desk.lan": true, "http://www.lan": false, "http://localhost": true} {
		if got := p.probe(t.Context(), "n0", own, "", nodetest.Voters(true)); got.ok() != want {
			t.Errorf("%s: got %+v, want ok = %v", own, got, want)
		}
	}
}

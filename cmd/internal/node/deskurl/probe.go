// SPDX-License-Identifier: Apache-2.0

package deskurl

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/membership"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/certs"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/web"
	"refdesk/gateway/wording"
)

// Timing of the probes.
const (
	probeInterval = 30 * time.Second
	retryInterval = 10 * time.Second // after a failed probe
	settleDelay   = 3 * time.Second  // lets the other nodes apply a changed URL first
	ProbeTimeout  = 3 * time.Second  // per request
)

// Status reports which nodes the shared URL reaches, as seen from one node.
type Status struct {
	URL     string `json:"url"`
	All     bool   `json:"all"`   // every live node responded at the URL
	Summary string `json:"words"` // human-readable result
}

// Prober periodically checks that the desk's URLs reach its nodes.
type Prober struct {
	store *replica.Store
	web   *web.Server
	certs *certs.Manager
	cfg   config.Config
	dial  func(ctx context.Context, network, address string) (net.Conn, error)
	dns   Resolver

	mu        sync.Mutex
	latest    ProbeResult
	confirmed bool // the last two probes both failed
}

// NewProber returns a Prober that uses the system's resolver and network.
func NewProber(store *replica.Store, server *web.Server, manager *certs.Manager, cfg config.Config) *Prober {
	return &Prober{store: store, web: server, certs: manager, cfg: cfg, dial: dialWithLocalhost, dns: net.DefaultResolver}
}

// ProbeResult is the outcome of one probe. Each string is an error message, or empty.
type ProbeResult struct {
	shared          Status
	SharedProblem   string // the shared URL, or a single node's own, reaches no node
	FailoverProblem string // widgets cannot fail over to this node
	DNSProblem      string // some hosts have no DNS record
}

func (x ProbeResult) ok() bool { return x.SharedProblem+x.FailoverProblem+x.DNSProblem == "" }

// Failure returns the latest result if two consecutive probes failed, and otherwise the zero value.
func (p *Prober) Failure() ProbeResult {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.confirmed {
		return ProbeResult{}
	}
	return p.latest
}

// Status returns the latest result for the shared URL, or nil if the desk has none.
func (p *Prober) Status() *Status {
	address := p.web.SharedURLs().Patrons
	if address == "" {
		return nil
	}

	p.mu.Lock()
	defer p.mu.Unlock()

	if p.latest.shared.URL != address {
		return &Status{
			URL:     address,
			Summary: "Whether " + address + " reaches every node is still being checked. Try again in a moment.",
		}
	}

	now := p.latest.shared
	return &now
}

// Run probes the URLs until ctx is done.
func (p *Prober) Run(ctx context.Context) error {
	var address string
	next := time.Now().Add(settleDelay)
	for lifetime.Every(ctx, time.Second) {
		if current := p.web.SharedURLs().Patrons; current != address {
			address = current
			next = time.Now().Add(settleDelay)
		}
		if time.Now().Before(next) {
			continue
		}

		members, err := p.store.Members.List(ctx)
		if err != nil {
			continue
		}

		own := strings.TrimSuffix(p.cfg.HTTP.PublicURL, "/")
		x := p.probe(ctx, p.store.NodeID, own, address, members)
		if x.FailoverProblem == "" && p.certs.ServesOwnCA() {
			x.FailoverProblem = p.probeCertificates(ctx, p.store.NodeID, own, address, members)
		}

		hosts := externalHosts(p.web.PatronURL(own), p.web.StaffURL(Staff(p.cfg)), p.web.FilesURL(Files(p.cfg)))
		x.DNSProblem = describeUnresolved(Resolve(ctx, p.dns, hosts...))
		if ctx.Err() != nil {
			break
		}

		p.mu.Lock()
		p.confirmed = !x.ok() && !p.latest.ok()
		p.latest = x
		p.mu.Unlock()

		next = time.Now().Add(probeInterval)
		if !x.ok() {
			next = time.Now().Add(retryInterval)
		}
	}

	return nil
}

// probe checks the shared URL, if any, and this node's own URL. Widgets can fail over to the node
// if either reaches it. A node whose own URL is the shared one is exempt, because it may be the
// standby for a floating IP address.
func (p *Prober) probe(ctx context.Context, self, own, shared string, members []membership.Member) (x ProbeResult) {
	var up, found []string
	for _, m := range members {
		if m.Up {
			up = append(up, m.ID)
		}
	}

	if shared != "" {
		var err error
		found, err = p.discover(ctx, shared, up)
		x.shared = summarize(self, shared, up, found, err)
		if len(found) == 0 && !timedOut(err) && len(externalHosts(shared)) > 0 {
			x.SharedProblem = x.shared.Summary
		}
	}

	// A timeout is not reported, because many networks lack hairpin NAT.
	if len(members) == 1 && shared == "" && len(externalHosts(own)) > 0 {
		if found, err := p.discover(ctx, own, []string{self}); len(found) == 0 && !timedOut(err) {
			x.SharedProblem = "http.public_url does not reach the desk. " + describeFailure(self, own, err)
		}
	}

	if len(members) < 2 || own == shared || slices.Contains(found, self) || len(externalHosts(own)) == 0 {
		return x
	}

	found, err := p.discover(ctx, own, up, self)
	if slices.Contains(found, self) {
		return x
	}

	why := describeFailure(self, own, err)
	if len(found) > 0 {
		why = fmt.Sprintf("%s reaches %s.", own, wording.List(found))
	}

	x.FailoverProblem = fmt.Sprintf("Patrons can't move to %s when another node fails. %s Every node needs its own name (http.public_url) and its own port 443 or "+
		"web server, or else a load balancer in front of all; see docs/operations/clustering.md.", self, why)
	return x
}

func timedOut(err error) bool {
	slow, ok := errors.AsType[net.Error](err)
	return ok && slow.Timeout()
}

// errForeignServer means that the response did not come from a node of this desk.
var errForeignServer = errors.New("no node of this desk")

// discover returns the nodes that respond at a URL. It opens a new connection per request, and
// stops when all nodes or one in stopAt have responded, or the attempts run out.
func (p *Prober) discover(
	ctx context.Context, address string, nodes []string, stopAt ...string,
) (found []string, err error) {
	for failed, tries := 0, 4*len(nodes); tries > 0 && failed < 2 && len(found) < len(nodes) && ctx.Err() == nil; tries-- {
		id, _, errAsk := p.fetchNodeID(ctx, address)
		switch {
		case errAsk == nil && !slices.Contains(nodes, id):
			errAsk = errForeignServer
			fallthrough
		case errAsk != nil:
			err = errAsk
			failed++
		case !slices.Contains(found, id):
			found = append(found, id)
		}

		if slices.Contains(stopAt, id) {
			break
		}
	}

	slices.Sort(found)
	return found, err
}

// fetchNodeID sends one request. It returns the ID of the node that responded and, for HTTPS, the
// state of the connection.
//
// TLS verification is off because the request carries no secrets and only the node ID is read from
// the response. Package certs checks the certificate.
func (p *Prober) fetchNodeID(ctx context.Context, address string) (id string, conn *tls.ConnectionState, err error) {
	client := http.Client{
		Timeout:       ProbeTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Transport: &http.Transport{
			DialContext:       p.dial,
			DisableKeepAlives: true,
			TLSClientConfig:   &tls.Config{InsecureSkipVerify: true},
		},
	}

	req, err := http.NewRequestWithContext(ctx, http.MethodHead, address+"/healthz", nil)
	if err != nil {
		return "", nil, err
	}

	res, err := client.Do(req)
	if err != nil {
		return "", nil, err
	}
	return res.Header.Get(web.NodeHeader), res.TLS, res.Body.Close()
}

// dialWithLocalhost is like net.Dialer.DialContext, but maps *.localhost to loopback as browsers do
// (RFC 6761).
func dialWithLocalhost(ctx context.Context, network, address string) (net.Conn, error) {
	if host, port, err := net.SplitHostPort(address); err == nil && strings.HasSuffix(host, ".localhost") {
		address = net.JoinHostPort("127.0.0.1", port)
	}
	var d net.Dialer
	return d.DialContext(ctx, network, address)
}

// summarize builds the Status for the nodes that were found at the shared URL.
func summarize(self, address string, up, found []string, err error) Status {
	x := Status{URL: address, All: len(found) == len(up)}
	missing := slices.DeleteFunc(slices.Clone(up), func(id string) bool { return slices.Contains(found, id) })
	switch {
	case x.All && len(up) == 1:
		x.Summary = address + " reaches the desk."
	case x.All:
		x.Summary = address + " reaches every node that is up."
	case len(found) > 0:
		x.Summary = fmt.Sprintf("From %s, %s reaches %s, but not %s. That is expected with a floating IP address; a load balancer should list every node.",
			self, address, wording.List(found), wording.List(missing))
	default:
		x.Summary = describeFailure(self, address, err)
	}

	return x
}

// describeFailure explains why no node responded at a URL.
func describeFailure(self, address string, err error) string {
	var lookup *net.DNSError
	switch {
	case errors.Is(err, errForeignServer):
		return fmt.Sprintf("Something other than this desk answers at %s. Check where the host name points, and the upstream of the reverse proxy or load balancer.", address)
	case errors.As(err, &lookup):
		return fmt.Sprintf("%s can't resolve the host name in %s. Add a DNS record for it.", self, address)
	case errors.Is(err, syscall.ECONNREFUSED):
		return fmt.Sprintf("Nothing accepts connections at %s. Check that the reverse proxy or load balancer is running, and that the port is correct.", address)
	case timedOut(err):
		return fmt.Sprintf("%s got no response from %s within %d seconds. Check the firewall. If machines on your "+
			"network can't reach themselves by their public host name, add it to /etc/hosts.", self, address, ProbeTimeout/time.Second)
	}

	return fmt.Sprintf("%s can't be reached from %s: %v.", address, self, err)
}

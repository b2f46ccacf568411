// SPDX-License-Identifier: Apache-2.0

package node

import (
	"cmp"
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

	"refdesk/cluster/lifetime"
	"refdesk/cluster/membership"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/admin"
	"refdesk/gateway/wording"
)

// How often a node checks where the desk's addresses lead. After a change the other nodes get a moment to learn of it.
const (
	reachEvery = 30 * time.Second
	reachAgain = 10 * time.Second // while something is wrong
	reachAfter = 3 * time.Second
	reachWait  = 3 * time.Second // for one answer
)

// AddressStatus says where the desk's address leads, as seen from one node.
type AddressStatus struct {
	URL     string `json:"url"`
	All     bool   `json:"all"`   // every node that is up has answered there
	Summary string `json:"words"` // the same in a sentence
}

// reach keeps what a node knows about the desk's addresses.
type reach struct {
	dial func(ctx context.Context, network, address string) (net.Conn, error)
	dns  Resolver

	mu      sync.Mutex
	now     reached
	lasting bool // something was wrong the time before, too
}

// reached is what one look at the addresses has found. Its sentences are "" where all is well.
type reached struct {
	shared  AddressStatus
	nowhere string // why the desk's address leads to no node
	notHere string // why patrons' pages can't move to this node
	unknown string // which names the DNS doesn't have
}

func (x reached) well() bool { return x.nowhere+x.notHere+x.unknown == "" }

// wrong returns what has been wrong twice running.
func (r *reach) wrong() reached {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.lasting {
		return reached{}
	}
	return r.now
}

// addressProblems lists why nobody finds the desk.
func (n *Node) addressProblems() []problem {
	x := n.reach.wrong()
	return listed(problem{topic: admin.TopicAddress, head: "The desk's address leads nowhere", text: cmp.Or(x.unknown, x.nowhere)})
}

// reachProblems lists why this node is of no use to patrons when another one fails.
func (n *Node) reachProblems() []problem {
	return listed(problem{own: true, head: "Patrons can't reach " + n.cfg.Cluster.ID, text: n.reach.wrong().notHere})
}

// status returns the last result, or nil if the desk has no address of its own.
func (r *reach) status(address string) *AddressStatus {
	if address == "" {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.now.shared.URL != address {
		return &AddressStatus{URL: address, Summary: "Whether " + address + " leads to every node is being tried. Look again in a moment."}
	}
	now := r.now.shared
	return &now
}

// watchAddress keeps checking where the desk's addresses lead.
func (n *Node) watchAddress(ctx context.Context) error {
	var address string
	next := time.Now().Add(reachAfter)
	for lifetime.Every(ctx, time.Second) {
		if is := n.web.Shared().Patrons; is != address {
			address, next = is, time.Now().Add(reachAfter)
		}
		if time.Now().Before(next) {
			continue
		}
		members, err := n.store.Members.List(ctx)
		if err != nil {
			continue
		}
		own := strings.TrimSuffix(n.cfg.HTTP.PublicURL, "/")
		x := n.reach.look(ctx, n.cfg.Cluster.ID, own, address, members)
		x.unknown = unknownNames(LookUpNames(ctx, n.reach.dns, hostsOf(n.web.PatronURL(own), n.web.StaffURL(n.staffURL()), n.web.FilesURL(n.filesURL()))...))
		if ctx.Err() != nil {
			break
		}
		n.reach.mu.Lock()
		n.reach.now, n.reach.lasting = x, !x.well() && !n.reach.now.well()
		n.reach.mu.Unlock()
		if next = time.Now().Add(reachEvery); !x.well() {
			next = time.Now().Add(reachAgain)
		}
	}
	return nil
}

// look asks who answers at the desk's address, if it has one, and at this node's own. Patrons' pages can move to a node if either leads to
// it. A node whose own address is the desk's may be waiting for a floating one.
func (r *reach) look(ctx context.Context, here, own, shared string, members []membership.Member) (x reached) {
	var up, found []string
	for _, m := range members {
		if m.Up {
			up = append(up, m.ID)
		}
	}
	if shared != "" {
		var err error
		found, err = r.ask(ctx, shared, up)
		x.shared = describeReach(here, shared, up, found, err)
		if len(found) == 0 && !timedOut(err) && len(hostsOf(shared)) > 0 {
			x.nowhere = x.shared.Summary
		}
	}
	if len(members) < 2 || own == shared || slices.Contains(found, here) || len(hostsOf(own)) == 0 {
		return x
	}
	found, err := r.ask(ctx, own, up, here)
	if slices.Contains(found, here) {
		return x
	}
	why := whyUnreached(here, own, err)
	if len(found) > 0 {
		why = fmt.Sprintf("%s leads to %s.", own, wording.List(found))
	}
	x.notHere = fmt.Sprintf("Patrons can't move to %s when another node fails. %s Every node needs its own name (http.public_url) and its own port 443 or "+
		"web server, or else a load balancer in front of all; see docs/nodes.md.", here, why)
	return x
}

func timedOut(err error) bool {
	slow, ok := errors.AsType[net.Error](err)
	return ok && slow.Timeout()
}

// errStranger means that something answers which is no node with the address.
var errStranger = errors.New("no node of this desk")

// ask finds out which nodes answer at an address, on a new connection each time, until all have, or one that is enough, or it has been
// tried often enough. Whoever answers is told nothing and believed nothing else, so the certificate doesn't matter here; certificate.go judges that.
func (r *reach) ask(ctx context.Context, address string, nodes []string, enough ...string) (found []string, err error) {
	client := http.Client{
		Timeout:       reachWait,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		Transport:     &http.Transport{DialContext: r.dial, DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}},
	}
	for failed, tries := 0, 4*len(nodes); tries > 0 && failed < 2 && len(found) < len(nodes) && ctx.Err() == nil; tries-- {
		id, errAsk := whoAnswers(ctx, &client, address)
		switch {
		case errAsk == nil && !slices.Contains(nodes, id):
			errAsk = errStranger
			fallthrough
		case errAsk != nil:
			err = errAsk
			failed++
		case !slices.Contains(found, id):
			found = append(found, id)
		}
		if slices.Contains(enough, id) {
			break
		}
	}
	slices.Sort(found)
	return found, err
}

// whoAnswers sends one request, and returns the node that has answered.
func whoAnswers(ctx context.Context, client *http.Client, address string) (id string, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodHead, address+"/healthz", nil)
	if err != nil {
		return "", err
	}
	res, err := client.Do(req)
	if err != nil {
		return "", err
	}
	return res.Header.Get(web.NodeHeader), res.Body.Close()
}

// dialNear connects like net.Dialer, but takes names below "localhost" for this machine, as browsers do (RFC 6761).
func dialNear(ctx context.Context, network, address string) (net.Conn, error) {
	if host, port, err := net.SplitHostPort(address); err == nil && strings.HasSuffix(host, ".localhost") {
		address = net.JoinHostPort("127.0.0.1", port)
	}
	var d net.Dialer
	return d.DialContext(ctx, network, address)
}

// describeReach says in a sentence what a node has found at the desk's address.
func describeReach(here, address string, up, found []string, err error) AddressStatus {
	x := AddressStatus{URL: address, All: len(found) == len(up)}
	missing := slices.DeleteFunc(slices.Clone(up), func(id string) bool { return slices.Contains(found, id) })
	switch {
	case x.All && len(up) == 1:
		x.Summary = address + " leads to the desk."
	case x.All:
		x.Summary = address + " leads to every node that is up."
	case len(found) > 0:
		x.Summary = fmt.Sprintf("Seen from %s, %s leads to %s, and not to %s. With a floating address that is as it should be; a load balancer ought to know them all.",
			here, address, wording.List(found), wording.List(missing))
	default:
		x.Summary = whyUnreached(here, address, err)
	}
	return x
}

// whyUnreached says why no node has answered at an address.
func whyUnreached(here, address string, err error) string {
	var lookup *net.DNSError
	switch {
	case errors.Is(err, errStranger):
		return fmt.Sprintf("Something other than this desk answers at %s. Check where the name leads, and where the web server or load balancer there passes requests on.", address)
	case errors.As(err, &lookup):
		return fmt.Sprintf("%s can't find the name in %s. Enter it in the DNS.", here, address)
	case errors.Is(err, syscall.ECONNREFUSED):
		return fmt.Sprintf("Nothing accepts connections at %s. Check whether a web server or load balancer runs there, and whether the port is right.", address)
	case timedOut(err):
		return fmt.Sprintf("%s got no answer at %s within %d seconds. Look at the firewall. If your network keeps machines from reaching themselves by "+
			"their public name, enter it in /etc/hosts.", here, address, reachWait/time.Second)
	}
	return fmt.Sprintf("%s can't be asked from %s: %v.", address, here, err)
}

// SPDX-License-Identifier: Apache-2.0

package node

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

	"refdesk/gateway/web"
	"refdesk/gateway/wording"
)

// How often a node checks where the desk's address leads. After a change the other nodes get a moment to learn of it.
const (
	reachEvery = time.Minute
	reachAfter = 3 * time.Second
	reachWait  = 3 * time.Second // for one answer
)

// AddressStatus says where the desk's address leads, as seen from one node.
type AddressStatus struct {
	URL     string `json:"url"`
	All     bool   `json:"all"`   // every node that is up has answered there
	Summary string `json:"words"` // the same in a sentence
}

// reach keeps what a node knows about the desk's address.
type reach struct {
	dial func(ctx context.Context, network, address string) (net.Conn, error)

	mu  sync.Mutex
	now AddressStatus
}

// status returns the last result, or nil if the desk has no address of its own.
func (r *reach) status(address string) *AddressStatus {
	if address == "" {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.now.URL != address {
		return &AddressStatus{URL: address, Summary: "Whether " + address + " leads to every node is being tried. Look again in a moment."}
	}
	now := r.now
	return &now
}

// watchAddress serves the desk's address on this node, and keeps checking where it leads.
func (n *Node) watchAddress(ctx context.Context) error {
	var address string
	var next time.Time
	for sleep(ctx, time.Second) == nil {
		n.updateNodeURLs()
		now := time.Now()
		if is := n.web.Shared().Patrons; is != address {
			address, next = is, now.Add(reachAfter)
		}
		if address == "" || now.Before(next) {
			continue
		}
		next = now.Add(reachEvery)
		members, err := n.store.Members.List(ctx)
		if err != nil {
			continue
		}
		var up []string
		for _, m := range members {
			if m.Up {
				up = append(up, m.ID)
			}
		}
		found, err := n.reach.ask(ctx, address, up)
		if ctx.Err() != nil {
			break
		}
		n.reach.mu.Lock()
		n.reach.now = describeReach(n.cfg.Cluster.ID, address, up, found, err)
		n.reach.mu.Unlock()
	}
	return nil
}

// errStranger means that something answers which is no node with the address.
var errStranger = errors.New("no node of this desk")

// ask finds out which nodes answer at an address, on a new connection each time, until all have or it has been tried often enough. Whoever
// answers is told nothing and believed nothing else, so the certificate doesn't matter here; certificate.go judges that.
func (r *reach) ask(ctx context.Context, address string, nodes []string) (found []string, err error) {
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
	var lookup *net.DNSError
	var slow net.Error
	switch {
	case x.All && len(up) == 1:
		x.Summary = address + " leads to the desk."
	case x.All:
		x.Summary = address + " leads to every node that is up."
	case len(found) > 0:
		x.Summary = fmt.Sprintf("Seen from %s, %s leads to %s, and not to %s. With a floating address that is as it should be; a load balancer ought to know them all.",
			here, address, wording.List(found), wording.List(missing))
	case errors.Is(err, errStranger):
		x.Summary = fmt.Sprintf("At %s answers something else than this desk. Have the name lead to the nodes, or to the load balancer in front of them.", address)
	case errors.As(err, &lookup):
		x.Summary = fmt.Sprintf("%s can't find the name in %s. Enter it in the DNS, with the address of the load balancer or of the nodes.", here, address)
	case errors.Is(err, syscall.ECONNREFUSED):
		x.Summary = fmt.Sprintf("Nothing takes connections at %s. See whether the load balancer runs, and whether the port is right.", address)
	case errors.As(err, &slow) && slow.Timeout():
		x.Summary = fmt.Sprintf("%s got no answer at %s within %d seconds. Some networks don't let machines reach themselves by their public name; otherwise look at the load balancer.", here, address, reachWait/time.Second)
	default:
		x.Summary = fmt.Sprintf("%s can't be asked from %s: %v.", address, here, err)
	}
	return x
}

// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"refdesk/cmd/internal/shell"
)

// runningNodes tracks the node processes that the demo started and that have not exited.
type runningNodes struct {
	mu    sync.Mutex
	out   io.Writer // may be nil
	nodes []member
}

// reportExit says where to reconnect now that a node has exited, and how to restart it. The demo has
// no SRV records or load balancer, so XMPP clients cannot find another node by themselves.
func (r *runningNodes) reportExit(id string, restart []string) {
	r.mu.Lock()
	defer r.mu.Unlock()

	r.nodes = slices.DeleteFunc(r.nodes, func(n member) bool { return n.id == id })
	if r.out == nil || len(r.nodes) == 0 {
		return
	}

	fmt.Fprintf(r.out, "  Node %s has stopped. The desk works while most nodes are up. Reconnect to:\n", id)
	for _, n := range r.nodes {
		fmt.Fprintf(r.out, "       %s  %s%s\n", n.id, browserURL("http", n.http, "staff"), xmppAddresses(n.xmpp, n.xmpps))
	}

	var words []string
	for _, arg := range restart {
		words = append(words, shell.Word(arg))
	}
	fmt.Fprintf(r.out, "  To start %s again, run this in another terminal, where Ctrl-C stops it:\n       %s\n", id, strings.Join(words, " "))
}

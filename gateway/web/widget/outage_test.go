// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net"
	"net/http"
	"strings"
	"sync"
)

// outage makes a test desk's nodes unreachable, as behind a reverse proxy that has lost them.
type outage struct {
	mu      sync.Mutex
	part    string // requests fail if their path contains it; "" = none
	sockets []net.Conn
}

// wrap has a server use a handler, except during the outage.
func (o *outage) wrap(server *http.Server, next http.Handler) {
	server.ConnState = func(conn net.Conn, state http.ConnState) {
		o.mu.Lock()
		defer o.mu.Unlock()
		if state == http.StateHijacked {
			o.sockets = append(o.sockets, conn)
		}
	}

	server.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		o.mu.Lock()
		part := o.part
		o.mu.Unlock()

		if part != "" && strings.Contains(r.URL.Path, part) {
			http.Error(w, "Bad Gateway", http.StatusBadGateway)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// begin closes the WebSockets, and fails the requests whose path contains part.
func (o *outage) begin(part string) {
	o.mu.Lock()
	defer o.mu.Unlock()

	o.part = part
	for _, conn := range o.sockets {
		_ = conn.Close()
	}
	o.sockets = nil
}

func (o *outage) end() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.part = ""
}

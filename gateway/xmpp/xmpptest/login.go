// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"net"
	"strings"
	"testing"
)

// Login is what a real client needs to sign in to an account.
type Login struct {
	JID      string // bare
	Password string // a device password
	Addr     string // host:port of the listener that the client uses: for STARTTLS, unless its starter says otherwise
	Host     string // the server's name for clients that connect by it; "" = the domain of the JID
	CA       string // PEM file of the authority that signed the server's certificate
	Site     string // host:port where a client in a browser may have its page
	Proxy    string // URL of the proxy by which files are sent and read, "" for none: for clients that don't find the desk's host names
	Web      string // host:port of the desk's web pages over TLS, "" for none: for clients that have a network of their own
}

func (l Login) user() string {
	u, _, _ := strings.Cut(l.JID, "@")
	return u
}

func (l Login) domain() string {
	_, d, _ := strings.Cut(l.JID, "@")
	return d
}

func (l Login) hostPort(tb testing.TB) (host, port string) {
	tb.Helper()
	host, port, err := net.SplitHostPort(l.Addr)
	check(tb, err)
	return host, port
}

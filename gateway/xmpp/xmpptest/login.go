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
	Addr     string // host:port of the STARTTLS listener, unless the Start function says otherwise
	Host     string // server host name; defaults to the JID's domain
	CA       string // PEM file of the server's CA
	Site     string // host:port on which to serve a browser client
	Proxy    string // optional proxy URL for file transfers, if the client can't resolve the desk's hosts
	Web      string // optional host:port of the HTTPS listener, for clients in a network namespace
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

// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"net"
	"os/exec"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/testenv"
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
	if err != nil {
		tb.Fatalf("address of the XMPP server: %v", err)
	}
	return host, port
}

// program finds an executable in PATH.
func program(name string) (path string, ok bool) {
	path, err := exec.LookPath(name)
	return path, err == nil
}

// need returns the result of find. If it finds nothing the test is skipped, or fails if CI=true.
func need(tb testing.TB, name string, find func() (string, bool)) string {
	tb.Helper()
	testenv.NeedRealClock(tb)
	path, ok := find()
	if !ok {
		testenv.Missing(tb, name+" is not installed")
	}
	return path
}

// until waits until cond is true. If that takes longer than a program may, the test fails with the text of describe.
func until(tb testing.TB, cond func() bool, describe func() string) {
	tb.Helper()
	if !poll(Timeout, cond) {
		tb.Fatalf("after %s: %s", Timeout, describe())
	}
}

// poll calls cond about ten times a second until it returns true or the time is over. Real programs don't signal their progress in any other way.
func poll(limit time.Duration, cond func() bool) bool {
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for end := time.Now().Add(limit); !cond(); <-tick.C {
		if time.Now().After(end) {
			return false
		}
	}
	return true
}

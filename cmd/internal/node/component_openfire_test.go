// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/xmpplink"
	"refdesk/gateway/format/xmpp/element"
)

// startExclusiveServer is like startFakeXMPPServer, but answers as Openfire does while busy is set. It
// sets busy for the duration of each accepted connection.
func startExclusiveServer(t *testing.T, busy *atomic.Bool, links *atomic.Int32) (address string) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	serve := func(c net.Conn) {
		defer c.Close()
		if busy.CompareAndSwap(false, true) {
			defer busy.Store(false)
			serveHandshake(c, links)
		} else if _, _, err := element.NewReader(c, element.DefaultLimits()).Open(); err == nil {
			fmt.Fprint(c, "<stream:stream xmlns='jabber:component:accept' xmlns:stream='http://etherx.jabber.org/streams' from='x'>")
		}
	}

	var wg sync.WaitGroup
	wg.Go(func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			wg.Go(func() { serve(c) })
		}
	})
	t.Cleanup(func() {
		_ = l.Close()
		wg.Wait()
	})
	return l.Addr().String()
}

func TestServerThatAllowsOneComponentConnection(t *testing.T) {
	var busy atomic.Bool
	var links atomic.Int32
	cfg := newConfig(t)
	cfg.XMPP.Component = config.Component{
		Server:      startExclusiveServer(t, &busy, &links),
		Domain:      "desk.library.example",
		StaffDomain: "library.example",
		Secret:      "right",
	}

	found, err := xmpplink.Check(t.Context(), cfg)
	got := strings.Join(found, " ")
	if err != nil || !strings.Contains(got, "works, but the server rejects a new connection") || strings.Contains(got, "kick_old") {
		t.Errorf("check: got %q, %v, want a warning without kick_old", got, err)
	}

	testenv.Eventually(t, "check has disconnected", func() bool { return busy.CompareAndSwap(false, true) })
	withNode(t, cfg, new(logBuffer), func(ctx context.Context, n *Node, _ chan<- config.Config) {
		const want = "another component is connected"
		testenv.Eventually(t, "the cause is known", func() bool { return strings.Contains(n.link.Component.Status().Problem, want) })
		if _, err := xmpplink.Check(ctx, cfg); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "kick_old") {
			t.Errorf("check: got %v, want %q without kick_old", err, want)
		}

		busy.Store(false)
		testenv.Eventually(t, "the node connects", func() bool { return n.link.Component.Status().Connected })
	})
}

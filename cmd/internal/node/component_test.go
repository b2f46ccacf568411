// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"crypto/sha1" // XEP-0114 §3 prescribes it
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/wire"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/xmpplink"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/component"
)

// startFakeXMPPServer accepts a component with the secret "right" for the domain desk.library.example,
// and counts how often it has.
func startFakeXMPPServer(t *testing.T, links *atomic.Int32) (address string) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() { _ = l.Close() })
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				defer c.Close()
				serveHandshake(c, links)
			}()
		}
	}()

	return l.Addr().String()
}

func serveHandshake(c net.Conn, links *atomic.Int32) {
	rd := element.NewReader(c, element.Limits{Bytes: 1 << 16})
	root, _, err := rd.Open()
	if err != nil {
		return
	}

	fmt.Fprint(c, "<stream:stream xmlns='jabber:component:accept' xmlns:stream='http://etherx.jabber.org/streams' id='7' from='x'>")
	refuse := func(why string) {
		fmt.Fprintf(c, "<stream:error><%s xmlns='urn:ietf:params:xml:ns:xmpp-streams'/></stream:error></stream:stream>", why)
	}

	if root.Attr("to") != "desk.library.example" {
		refuse("host-unknown")
		return
	}

	hello, err := rd.Next()
	sum := sha1.Sum([]byte("7right"))
	switch {
	case err != nil:
		return
	case hello.Content() != hex.EncodeToString(sum[:]):
		refuse("not-authorized")
		return
	}

	links.Add(1)
	fmt.Fprint(c, "<handshake/>")
	for el, err := rd.Next(); err == nil; el, err = rd.Next() {
		if el.Attr("to") != "library.example" {
			fmt.Fprintf(c, "<iq type='error' id='%s'><error type='cancel'><remote-server-not-found xmlns='urn:ietf:params:xml:ns:xmpp-stanzas'/></error></iq>",
				el.Attr("id"))
			continue
		}
		fmt.Fprintf(c, "<iq type='result' id='%s' from='library.example' to='desk@desk.library.example'/>", el.Attr("id"))
	}
}

// On a node that doesn't lead, check judges the file by what the leader says of its link, and never
// signs in beside it.
func TestCheckLeavesTheLinkAlone(t *testing.T) {
	var links atomic.Int32
	x := config.Component{
		Server:      startFakeXMPPServer(t, &links),
		Domain:      "desk.library.example",
		StaffDomain: "library.example",
		Secret:      "right",
	}

	base := newConfig(t)
	cfg := func(change func(*config.Component)) config.Config {
		c := base
		c.XMPP.Component = x
		change(&c.XMPP.Component)
		return c
	}

	same := func(*config.Component) {}
	way, err := component.Fingerprint(xmpplink.ComponentConfig(cfg(same), func() config.Component { return x }, nil))
	if err != nil {
		t.Fatal(err)
	}

	held := component.Status{Leads: true, Connected: true, Way: way, Server: x.Server}
	check := func(ctx context.Context, name string, c config.Config, want string) {
		t.Helper()
		found, err := xmpplink.Check(ctx, c)
		if got := fmt.Sprint(found, err); !strings.Contains(got, want) || links.Load() != 0 {
			t.Errorf("%s: %s after %d sign-ins, want %q", name, got, links.Load(), want)
		}
	}

	stopped := cfg(same)
	stopped.Cluster.Listen = ":7400"
	check(t.Context(), "a stopped node of several", stopped, "checks were skipped")
	withNode(t, base, new(logBuffer), func(ctx context.Context, n *Node, _ chan<- config.Config) {
		for name, tc := range map[string]struct {
			change func(*config.Component)
			want   string
		}{
			"as the link is": {same, "Your XMPP server accepts the desk's connection.] <nil>"},
			"a different secret": {func(c *config.Component) {
				c.Secret = "wrong"
			}, "a different domain, staff_domain or secret"},
			"other accounts there": {func(c *config.Component) {
				c.StaffDomain = "other.example"
			}, "a different domain, staff_domain or secret"},
			"a port without one": {func(c *config.Component) { c.Server = testenv.FreeAddr(t) }, "doesn't answer"},
			"another way there": {func(c *config.Component) {
				c.Server = startFakeXMPPServer(t, &links)
			}, "Your XMPP server accepts the desk's connection.] <nil>"},
		} {
			data, _ := json.Marshal(held)
			n.receiveHint("n1", wire.Hint{Kind: xmpplink.HintKind, Data: data})
			check(ctx, name, cfg(tc.change), tc.want)
		}
	})

	if found, err := xmpplink.Check(t.Context(), cfg(same)); err != nil || links.Load() == 0 {
		t.Errorf("without any link, nothing is tried: %q, %v", found, err)
	}
}

// A link to a server that doesn't have the staff's domain is of no use, and both status and check say so.
func TestWrongStaffDomain(t *testing.T) {
	var links atomic.Int32
	cfg := newConfig(t)
	cfg.XMPP.Component = config.Component{
		Server:      startFakeXMPPServer(t, &links),
		Domain:      "desk.library.example",
		StaffDomain: "librarry.example",
		Secret:      "right",
	}

	withNode(t, cfg, new(logBuffer), func(ctx context.Context, n *Node, _ chan<- config.Config) {
		const want = "has no accounts at librarry.example"
		testenv.Eventually(t, "it is on the list", func() bool { return strings.Contains(problemsOf(ctx, n), want) })
		if _, err := xmpplink.Check(ctx, cfg); err == nil || !strings.Contains(err.Error(), want) || links.Load() != 1 {
			t.Errorf("check says %v, after %d sign-ins", err, links.Load())
		}
	})
}

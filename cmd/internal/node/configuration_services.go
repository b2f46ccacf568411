// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"net/netip"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/egress"
	"refdesk/cmd/internal/config"
	"refdesk/gateway/web"
	"refdesk/gateway/web/widget"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/gateway/xmpp/element"
)

// webConfig returns the configuration of all that is served over HTTP.
func (n *Node) webConfig() web.Config {
	h := n.cfg.HTTP
	c := webSurroundings(h)
	if sites, err := n.sites(); err == nil {
		c.Sites = sites
	}
	c.PatronHosts, c.StaffHosts, c.FilesHosts, c.Nodes = n.patronHosts(), []string{h.StaffHost}, []string{h.FilesHost}, n.nodeURLs()
	if n.certificate != nil {
		c.AnswerChallenge = n.certificate.orders.prove
	}
	c.MetricsOn = n.sockets.metrics
	c.ID, c.MaxBody, c.Open, c.Ready, c.Registry, c.Log = n.cfg.Cluster.ID, int64(n.cfg.Limits.BodyBytes), n.opened, n.ready, newMetrics(n), n.log
	return c
}

// webSurroundings returns the part of that configuration that may change while the node runs.
func webSurroundings(h config.HTTP) web.Config {
	return web.Config{
		Sites: h.Sites, TrustedProxies: prefixes(h.TrustedProxies), CampusNetworks: prefixes(h.CampusNetworks), CampusLimits: h.CampusLimits,
		MetricsFrom: append(prefixes(h.MetricsFrom), netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("::1/128")),
	}
}

// ready returns why this node can't commit, or nil if it can.
func (n *Node) ready(ctx context.Context) error {
	s, err := n.store.Status(ctx)
	switch {
	case err != nil:
		return err
	case s.Full:
		return web.NotReady("the disk is nearly full")
	case s.Ready:
		return nil
	}
	members, err := n.store.Members.List(ctx)
	if err != nil {
		return err
	}
	quorum, words := describe(s, members, time.Now())
	if quorum {
		return web.NotReady("this node is starting")
	}
	return web.NotReady(strings.ToLower(words[:1]) + words[1:])
}

// nodesChanged is called when the desk's nodes, or the key that they share, may have changed, and each second besides.
func (n *Node) nodesChanged() {
	n.keyNews.Set()
	n.updateNodeURLs()
}

// patronHosts returns the host names of patrons' pages: those of the nodes' URLs, and loopback's names where this node listens on loopback
// alone.
func (n *Node) patronHosts() []string {
	var out []string
	for _, s := range n.nodeURLs() {
		out = append(out, egress.HostOf(s))
	}
	if at, err := netip.ParseAddrPort(n.cfg.HTTP.Listen); err == nil && at.Addr().IsLoopback() {
		out = append(out, "localhost", "127.0.0.1", "::1")
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// prefixes parses addresses and networks that were checked with the configuration.
func prefixes(list []string) []netip.Prefix {
	var out []netip.Prefix
	for _, s := range list {
		if p, err := netip.ParsePrefix(s); err == nil {
			out = append(out, p.Masked())
		} else if a, err := netip.ParseAddr(s); err == nil {
			out = append(out, netip.PrefixFrom(a, a.BitLen()))
		}
	}
	return out
}

func widgetLimits(cfg config.Config) widget.Limits {
	l, clock := cfg.Limits, cfg.Clocks
	return widget.Limits{
		Messages: l.LinesBurst, MessageEvery: time.Duration(float64(time.Second) / l.LinesPerSecond),
		Chats: l.ChatsPerMinute, ChatEvery: time.Minute / time.Duration(l.ChatsPerMinute), Sockets: l.Sockets,
		DetachAfter: clock["patron_detached"].Duration, PollingFor: clock["patron_polled"].Duration,
	}
}

func (n *Node) streamConfig() c2s.Config {
	return c2s.Config{
		Domain: n.cfg.Desk.Domain, TLS: n.certificate.config(), PlainSASL: n.cfg.PlainLogin(), Features: n.router.Features(),
		After: element.Limits{Bytes: n.cfg.Limits.StanzaBytes}, Log: n.log,
	}
}

// calendars returns the commands that update the departments' calendars.
func (n *Node) calendars(ctx context.Context, now time.Time) ([]desk.Command, error) {
	var out []desk.Command
	err := n.store.View(ctx, adminActor(), func(r desk.Reader) error {
		for _, v := range r.Departments(desk.At(now)) {
			d, err := r.Department(v.ID)
			if err != nil {
				return err
			}
			special := rota.SpecialOf(r, v.ID)
			r, err := r.Rota(v.ID)
			if err != nil {
				return err
			}
			calendar, err := rota.Expand(*d, special, r.Shifts, now)
			if err != nil {
				return err
			}
			out = append(out, &desk.SetCalendar{Calendar: calendar})
		}
		return nil
	})
	return out, err
}

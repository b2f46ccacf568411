// SPDX-License-Identifier: Apache-2.0

package deskurl

import (
	"context"
	"log/slog"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/web"
)

// Publisher keeps the web server's list of node URLs and the shared URL up to date.
type Publisher struct {
	Store  *replica.Store
	Web    *web.Server
	Config config.Config
	Log    *slog.Logger
}

// Update reads the node URLs and the shared URL from the store and passes any change to the web
// server.
func (p *Publisher) Update() {
	p.updateAliases()

	urls := Nodes(p.Config)
	shared := web.SharedURLs{}
	err := p.Store.View(context.Background(), p.Store.Actor(), func(r desk.Reader) error {
		address := r.Setting(desk.AddressSetting)
		nodes := r.Nodes()
		removed := r.RemovedNodes()
		shared = sharedURLs(address, p.Config.HTTP.StaffHost, p.Config.HTTP.FilesHost, slices.Concat(nodes, removed))
		for _, x := range removed {
			urls = slices.DeleteFunc(urls, func(u string) bool { return u == x.URL && u != p.Config.HTTP.PublicURL })
		}

		for _, x := range nodes {
			if x.URL != "" && !slices.Contains(urls, x.URL) {
				urls = append(urls, x.URL)
			}
		}
		return nil
	})

	if shared.Patrons != "" {
		urls = append([]string{shared.Patrons}, slices.DeleteFunc(urls, func(u string) bool {
			return u == shared.Patrons
		})...)
	}
	if err != nil || (slices.Equal(urls, p.Web.Nodes()) && shared == p.Web.SharedURLs()) {
		return
	}
	if err := p.Web.SetNodes(urls, shared); err != nil {
		p.Log.Warn("invalid node URL", "err", err)
	}
}

// updateAliases makes this node serve every host name that the desk has had, so that a DNS record
// can be pointed at any node after a failure.
func (p *Publisher) updateAliases() {
	urls, err := consensus.Get(context.Background(), p.Store.Consensus, desk.PublicURLs)
	if err != nil {
		return // the node is stopping
	}
	if err := p.Web.SetAliases(urls); err != nil {
		p.Log.Warn("invalid node URL", "err", err)
	}
}

// sharedURLs returns the shared URLs for patrons, staff and files. A staff or files host that was
// derived from one node's host, as init does, is derived from the shared host instead.
func sharedURLs(address, staffHost, filesHost string, nodes []*desk.Node) (x web.SharedURLs) {
	u, err := url.Parse(address)
	if err != nil || !desk.ValidAddress(address) {
		return x // unset, or stored before the setting was validated
	}

	subdomainURL := func(part, host string) string {
		own, ok := strings.CutPrefix(host, part+".")
		if ok && slices.ContainsFunc(nodes, func(n *desk.Node) bool { return egress.HostOf(n.URL) == own }) {
			host = part + "." + u.Hostname()
		}
		if port := u.Port(); port != "" {
			host += ":" + port
		}
		return u.Scheme + "://" + host
	}

	return web.SharedURLs{Patrons: address, Staff: subdomainURL("staff", staffHost), Files: subdomainURL("files", filesHost)}
}

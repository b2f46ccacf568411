// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"maps"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/egress"
	"refdesk/gateway/web"
)

// A node has an address of its own, which its file says. The desk may have one besides, in its records: every node answers there, and
// links in mails and in the widget's code lead there.

// updateNodeURLs gives the web pages the addresses of the desk's nodes, and the address that these share.
func (n *Node) updateNodeURLs() {
	if !n.isBuilt() {
		return // it is asked again within a second
	}
	urls, shared := n.nodeURLs(), web.Shared{}
	err := n.store.View(context.Background(), n.actor(), func(r desk.Reader) error {
		address, nodes, gone := r.Setting(desk.AddressSetting), r.Nodes(), r.RemovedNodes()
		shared = sharedAddress(address, n.cfg.HTTP.StaffHost, n.cfg.HTTP.FilesHost, slices.Concat(nodes, gone))
		for _, x := range gone {
			urls = slices.DeleteFunc(urls, func(u string) bool { return u == x.URL && u != n.cfg.HTTP.PublicURL })
		}
		for _, x := range nodes {
			if x.URL != "" && !slices.Contains(urls, x.URL) {
				urls = append(urls, x.URL)
			}
		}
		return nil
	})
	if shared.Patrons != "" {
		urls = append([]string{shared.Patrons}, slices.DeleteFunc(urls, func(u string) bool { return u == shared.Patrons })...)
	}
	if err != nil || slices.Equal(urls, n.web.Nodes()) && shared == n.web.Shared() {
		return
	}
	if err := n.web.SetNodes(urls, shared); err != nil {
		n.log.Warn("a node's URL can't be used", "err", err)
	}
}

// nodeURLs returns the URLs at which patrons' pages reach the desk's nodes: this one first, the others by id.
func (n *Node) nodeURLs() []string {
	out := []string{n.cfg.HTTP.PublicURL}
	for _, id := range slices.Sorted(maps.Keys(n.cfg.Cluster.Peers)) {
		if u := n.cfg.Cluster.Peers[id].URL; u != "" && !slices.Contains(out, u) {
			out = append(out, u)
		}
	}
	return out
}

// sharedAddress returns the desk's address with those of its staff pages and files, which have host names of their own. All nodes' files
// have the same names for these. Names that were made of one node's address, as init does, are made of the desk's instead.
func sharedAddress(address, staffHost, filesHost string, nodes []*desk.Node) (x web.Shared) {
	u, err := url.Parse(address)
	if err != nil || !desk.ValidAddress(address) {
		return x // none, or one that was set before the records looked at it
	}
	beside := func(part, host string) string {
		own, ok := strings.CutPrefix(host, part+".")
		if ok && slices.ContainsFunc(nodes, func(n *desk.Node) bool { return egress.HostOf(n.URL) == own }) {
			host = part + "." + u.Hostname()
		}
		if port := u.Port(); port != "" {
			host += ":" + port
		}
		return u.Scheme + "://" + host
	}
	return web.Shared{Patrons: address, Staff: beside("staff", staffHost), Files: beside("files", filesHost)}
}

// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
)

// portStep is the distance between the ports of one node and the next.
const portStep = 10

// listener is a listen address in Options, with its flag and its configuration key.
type listener struct {
	flag, key string
	addr      *string
}

// listeners returns the listeners that are enabled.
func (o *Options) listeners() []listener {
	all := []listener{{"http", "http.listen", &o.HTTP}, {"https", "http.tls_listen", &o.HTTPS}, {"smtp", "mail.listen", &o.SMTP}}
	if o.XMPP != "" {
		all = append(all, listener{"xmpp", "xmpp.listen", &o.XMPP})
	}
	if o.XMPP != "" && o.XMPPS != "" {
		all = append(all, listener{"xmpps", "xmpp.tls_listen", &o.XMPPS})
	}
	return all
}

// nodeAddresses returns the listener's address on each node.
func (l listener) nodeAddresses(nodes int) (addrs []string, err error) {
	host, port, err := net.SplitHostPort(*l.addr)
	if err != nil {
		return nil, fmt.Errorf("--%s %q: want HOST:PORT", l.flag, *l.addr)
	}

	highest := 65535 - portStep*(nodes-1)
	first, err := strconv.Atoi(port)
	if err != nil || first < 1 || first > highest {
		return nil, fmt.Errorf("--%s %q: want a port from 1 to %d", l.flag, *l.addr, highest)
	}

	for i := range nodes {
		addrs = append(addrs, net.JoinHostPort(host, strconv.Itoa(first+portStep*i)))
	}
	return addrs, nil
}

// override returns the index of the first --set for a key, or -1.
func (o *Options) override(key string) int {
	return slices.IndexFunc(o.Set, func(s string) bool { return strings.HasPrefix(s, key+"=") })
}

// adoptListenOverrides treats --set http.listen=ADDRESS as --http ADDRESS, and so on, so that the
// demo's links follow it. A value that the flag would reject, such as "", remains an override.
func (o *Options) adoptListenOverrides() {
	o.Set = slices.Clone(o.Set)
	for _, l := range o.listeners() {
		for i := o.override(l.key); i >= 0; i = o.override(l.key) {
			addr := strings.Trim(strings.TrimPrefix(o.Set[i], l.key+"="), `" `)
			if _, err := (listener{addr: &addr}).nodeAddresses(o.Nodes); err != nil {
				break
			}

			*l.addr = addr
			o.Set = slices.Delete(o.Set, i, i+1)
		}
	}
}

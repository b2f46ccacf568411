// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"

	"refdesk/bridge/maildial"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
)

// allowsPrivate reports whether a is in one of the private networks that InnerNetworks allows.
func (c Config) allowsPrivate(a netip.Addr) bool {
	return c.InnerNetworks != nil && slices.ContainsFunc(c.InnerNetworks(), func(p netip.Prefix) bool { return p.Contains(a) })
}

// guardedDialer returns a dial function with SSRF protection if any of the servers was entered in
// the web interface, and nil otherwise.
func (b *Bridge) guardedDialer(
	a *desk.MailAccount, servers ...string,
) func(ctx context.Context, network, address string) (net.Conn, error) {
	if !slices.ContainsFunc(servers, func(s string) bool { return slices.Contains(a.UntrustedServers, s) }) {
		return nil
	}
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := egress.NewDialer(maildial.DialTimeout, b.cfg.allowsPrivate).DialContext(ctx, network, address)
		if errors.Is(err, egress.ErrNotPublic) {
			err = &maildial.NotTriedError{Err: fmt.Errorf("%s is a local or private address; to allow it, add the server's IP address "+
				"to alarm.networks in each node's refdesk.toml, run refdesk reload, and click Test", address)}
		}
		return conn, err
	}
}

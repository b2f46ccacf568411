// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"

	"refdesk/bridge/mailserver"
	"refdesk/cluster/desk"
	"refdesk/cluster/egress"
)

// inner reports whether the configuration lets what is typed on pages lead to an address that isn't public.
func (c Config) inner(a netip.Addr) bool {
	return c.InnerNetworks != nil && slices.ContainsFunc(c.InnerNetworks(), func(p netip.Prefix) bool { return p.Contains(a) })
}

// guard returns what connects to some servers of an account if only a page has named one of them, and otherwise nil.
func (b *Bridge) guard(a *desk.MailAccount, servers ...string) func(ctx context.Context, network, address string) (net.Conn, error) {
	if !slices.ContainsFunc(servers, func(s string) bool { return slices.Contains(a.Typed, s) }) {
		return nil
	}
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := egress.NewDialer(mailserver.ConnectTime, b.cfg.inner).DialContext(ctx, network, address)
		if errors.Is(err, egress.ErrNotPublic) {
			err = &mailserver.NotTriedError{Err: fmt.Errorf("%s is on the desk's own machine or in a private network; if that is right, have its address added to "+
				"alarm.networks in each node's refdesk.toml, or add the account with refdesk mail add", address)}
		}
		return conn, err
	}
}

// SPDX-License-Identifier: Apache-2.0

package node

import (
	"net/netip"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/configsync"
	"refdesk/gateway/notify/push"
)

// newXMPPPush creates the sender of XMPP push notifications.
func (n *Node) newXMPPPush() *push.XMPPSender {
	return push.NewXMPP(push.XMPPConfig{
		Node:   n.cfg.Cluster.ID,
		Domain: n.cfg.Desk.Domain,
		TLS:    n.certs.TLSConfig(),
		Box:    n.sealer.Box(desk.SecretPushDevice),
		Log:    n.log,
		Trial:  n.cfg.Desk.Trial,
		AllowPrivate: func(a netip.Addr) bool {
			networks := configsync.Prefixes(n.currentConfig().Alarm.Networks)
			return slices.ContainsFunc(networks, func(p netip.Prefix) bool { return p.Contains(a) })
		},
	}, n.store, n.store)
}

// pushProblem describes the failures of both kinds of push notification.
func (n *Node) pushProblem(now time.Time) string {
	return strings.TrimSpace(n.push.Problem(now) + " " + n.xmppPush.Problem(now))
}

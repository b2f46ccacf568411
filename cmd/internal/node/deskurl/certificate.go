// SPDX-License-Identifier: Apache-2.0

package deskurl

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/lib/egress"
	"refdesk/cluster/membership"
	"refdesk/cmd/internal/node/certs"
	"refdesk/gateway/web"
)

// issuer classifies the certificate that a URL presents.
type issuer int

const (
	unknownIssuer issuer = iota // plain HTTP, or the node did not respond
	deskCA
	otherCA
)

// probeCertificates returns a problem if this node's own URL presents a certificate of the desk's CA
// while another node's does not. If all do, the library may have installed that CA in its browsers.
func (p *Prober) probeCertificates(ctx context.Context, self, own, shared string, members []membership.Member) string {
	if len(members) < 2 || own == shared || p.issuerAt(ctx, own, self, 1) != deskCA {
		return ""
	}
	if p.issuerAt(ctx, shared, self, 4*len(members)) == otherCA {
		return "" // browsers come through a load balancer, which has its own certificate
	}

	i := slices.IndexFunc(members, func(m membership.Member) bool {
		return m.Up && m.ID != self && p.issuerAt(ctx, m.URL, m.ID, 1) == otherCA
	})
	if i < 0 {
		return ""
	}

	return fmt.Sprintf("Patrons can't move to %s when another node fails. Unlike %s, it presents a certificate of the desk's own CA at %s, "+
		"which browsers don't trust. Set tls.cert and tls.key on %[1]s, and allow a minute for the next check; see docs/operations/clustering.md.",
		self, members[i].ID, own)
}

// issuerAt requests a URL until the given node responds, and classifies that connection's certificate.
func (p *Prober) issuerAt(ctx context.Context, address, node string, attempts int) issuer {
	resolvable := len(externalHosts(address)) > 0 || web.IsLocalhost(egress.HostOf(address))
	if !resolvable || !strings.HasPrefix(address, "https://") {
		return unknownIssuer
	}

	for range attempts {
		id, conn, err := p.fetchNodeID(ctx, strings.TrimSuffix(address, "/"))
		switch {
		case err != nil:
			return unknownIssuer
		case id != node:
		case certs.IssuedByClusterCA(p.cfg, conn.PeerCertificates[0]):
			return deskCA
		default:
			return otherCA
		}
	}
	return unknownIssuer
}

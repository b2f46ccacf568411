// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"context"
	"crypto/tls"
	"net"
	"time"
)

// duplicateTime bounds the search for a duplicate. A start takes so much longer where the node can't reach its own address.
const duplicateTime = time.Second

// HasDuplicate reports whether another process answers with this node's certificate at the address where the others reach this
// node: somebody has copied a node's directory, or started it from an old disk. Both would vote in raft.
func (p *Port) HasDuplicate(ctx context.Context, addr string) bool {
	ctx, cancel := context.WithTimeout(ctx, duplicateTime)
	defer cancel()
	raw, err := (&net.Dialer{}).DialContext(ctx, "tcp", addr)
	if err != nil {
		return false
	}
	defer raw.Close()
	config := p.cfg.Identity.client(p.cfg.ID)
	config.ServerName = p.selfName
	p.heardSelf.Store(false)
	// The server has seen the name before it shows its certificate.
	return tls.Client(raw, config).HandshakeContext(ctx) == nil && !p.heardSelf.Load()
}

// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"context"
	"crypto/tls"
	"net"
	"time"
)

// duplicateTimeout bounds HasDuplicate. It delays startup if the node cannot reach its own address.
const duplicateTimeout = time.Second

// HasDuplicate reports whether another process presents this node's certificate at addr. That
// happens if a data directory was copied or an old disk was started, and both would vote in Raft.
func (p *Port) HasDuplicate(ctx context.Context, addr string) bool {
	ctx, cancel := context.WithTimeout(ctx, duplicateTimeout)
	defer cancel()

	raw, err := (&net.Dialer{}).DialContext(ctx, "tcp", addr)
	if err != nil {
		return false
	}
	defer raw.Close()

	config := p.cfg.Identity.clientConfig(p.cfg.ID)
	config.ServerName = p.selfName
	p.reachedSelf.Store(false)
	// If we dialled ourselves, our listener saw the SNI name before the handshake finished.
	return tls.Client(raw, config).HandshakeContext(ctx) == nil && !p.reachedSelf.Load()
}

// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"context"
	"net"

	"golang.org/x/time/rate"
)

// removedText is the refusal for a node that connects after it was removed.
const removedText = "this node was removed from the desk"

// SetPeers sets the other nodes, host:port by id, and those that were removed from the desk. It ends the connections with nodes
// that are not among the peers.
func (p *Port) SetPeers(peers map[string]string, removed []string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, id := range removed {
		p.removed[id] = true
	}
	for id, n := range p.peers {
		if _, ok := peers[id]; !ok || p.removed[id] {
			delete(p.peers, id)
			n.end()
		}
	}
	for c, a := range p.conns {
		if a.from != "" && p.removed[a.from] {
			c.Close()
		}
	}
	for id, addr := range peers {
		if id == p.cfg.ID || p.removed[id] {
			continue
		}
		if p.peers[id] == nil && p.ctx.Err() == nil {
			p.peers[id] = p.begin(id)
		}
		if n := p.peers[id]; n != nil {
			n.addr = addr
		}
	}
}

// begin starts what sends to a node.
func (p *Port) begin(id string) *remote {
	n := &remote{
		port:  p,
		id:    id,
		hints: make(chan []byte, hintQueue),
		blobs: make(chan struct{}, blobLimit),
		asked: make(chan struct{}, relayLimit),
		pace:  rate.NewLimiter(relayRate, relayBurst),
	}
	n.ctx, n.end = context.WithCancel(p.ctx)
	n.relay = &relay{to: n, queue: make(chan []byte, relayQueue), waiting: map[uint64]*pendingQuestion{}}
	p.wg.Go(n.sendHints)
	p.wg.Go(n.relay.run)
	return n
}

// remote returns a peer; nil if there is none with this id.
func (p *Port) remote(id string) *remote {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.peers[id]
}

// address returns the address of a peer, or "" if there is none with this id.
func (p *Port) address(id string) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if n := p.peers[id]; n != nil {
		return n.addr
	}
	return ""
}

// known reports whether a node may connect. Removed ones may, so that they can be told.
func (p *Port) known(id string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.peers[id] != nil || p.removed[id] || p.acceptUnknown
}

// AcceptUnknown sets whether nodes with a certificate of the desk may connect that are not among the peers yet.
func (p *Port) AcceptUnknown(all bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.acceptUnknown = all
}

// from records which node a connection is from. It reports false for a node that was removed.
func (p *Port) from(c net.Conn, a accepted) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.removed[a.from] {
		return false
	}
	p.conns[c] = a
	return true
}

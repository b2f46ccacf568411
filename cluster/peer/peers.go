// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"context"
	"net"

	"golang.org/x/time/rate"
)

// removedText is the refusal for a node that connects after it was removed.
const removedText = "this node was removed from the cluster"

// convertingText is the refusal of a node whose data is not converted yet.
const convertingText = "this node is waiting for the conversion of its data"

// SetPeers sets the other nodes, host:port by id, and those that were removed from the desk. It
// ends the connections with nodes that are not among the peers.
func (p *Port) SetPeers(peers map[string]string, removed []string) {
	p.mu.Lock()
	defer p.mu.Unlock()

	for _, id := range removed {
		p.removed[id] = true
	}

	for id, n := range p.peers {
		if _, ok := peers[id]; !ok || p.removed[id] {
			delete(p.peers, id)
			n.cancel()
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
			p.peers[id] = p.startRemote(id)
		}
		if n := p.peers[id]; n != nil {
			n.addr = addr
		}
	}
}

// startRemote creates a peer and starts its sender goroutines.
func (p *Port) startRemote(id string) *remote {
	n := &remote{
		port:         p,
		id:           id,
		hints:        make(chan []byte, hintQueue),
		blobSlots:    make(chan struct{}, blobLimit),
		relaySlots:   make(chan struct{}, relayLimit),
		relayLimiter: rate.NewLimiter(relayRate, relayBurst),
	}

	n.ctx, n.cancel = context.WithCancel(p.ctx)
	n.relay = &relay{to: n, queue: make(chan []byte, relayQueue), waiting: map[uint64]*pendingRequest{}}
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

// mayConnect reports whether a node may complete the handshake. Removed nodes may, so that they
// learn of their removal.
func (p *Port) mayConnect(id string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.peers[id] != nil || p.removed[id] || p.acceptUnknown
}

// AcceptUnknown sets whether to accept nodes that have a valid certificate but are not yet listed
// as peers.
func (p *Port) AcceptUnknown(all bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.acceptUnknown = all
}

// identify records which node a connection is from. It reports false for a node that was removed.
func (p *Port) identify(c net.Conn, a connIdentity) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.removed[a.from] {
		return false
	}
	p.conns[c] = a
	return true
}

// SPDX-License-Identifier: Apache-2.0

package relay

import (
	"context"
	"errors"

	"refdesk/cluster"
	"refdesk/cluster/desk"
	"refdesk/cluster/peer"
	"refdesk/cluster/wire"
	"refdesk/gateway/xmpp/router"
)

// StanzaKind identifies ephemeral messages that carry the XML of a message stanza without a body.
const StanzaKind = "stanza"

// Stanzas relays stanzas between the XMPP routers of different nodes.
type Stanzas struct{ Store *cluster.Cluster }

var _ router.Nodes = Stanzas{}

// RelayIQ sends an iq to a session on another node.
func (r Stanzas) RelayIQ(node string, q router.RelayedIQ) func(context.Context) ([]byte, error) {
	wait := r.Store.RelayIQ(node, wire.Stanza{Seq: q.Seq, XML: q.Stanza})
	return func(ctx context.Context) ([]byte, error) {
		xml, err := wait(ctx)
		if errors.Is(err, peer.ErrOverloaded) {
			err = &desk.Error{Code: desk.Busy}
		}
		return xml, err
	}
}

// Broadcast sends a stanza to all other nodes, best effort.
func (r Stanzas) Broadcast(stanza []byte) {
	_ = r.Store.Hint(wire.Hint{Kind: StanzaKind, Data: stanza}) // fails only if the stanza is too large
}

// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"

	"refdesk/cluster"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/cluster/peer"
	"refdesk/cluster/wire"
	"refdesk/gateway/xmpp/router"
)

// stanzaKind marks hints that contain a stanza of a member of staff, in XML: a message without text.
const stanzaKind = "stanza"

// relay passes stanzas between the staff's XMPP services on different nodes.
type relay struct{ store *cluster.Cluster }

var _ router.Nodes = relay{}

// RelayIQ sends an iq to a session on another node.
func (r relay) RelayIQ(node string, q router.RelayedIQ) func(context.Context) ([]byte, error) {
	wait := r.store.Ask(node, wire.Stanza{Seq: q.Seq, XML: q.Stanza})
	return func(ctx context.Context) ([]byte, error) {
		xml, err := wait(ctx)
		if errors.Is(err, peer.ErrOverloaded) {
			err = &desk.Error{Code: desk.Busy}
		}
		return xml, err
	}
}

// Broadcast sends all other nodes a stanza that may get lost.
func (r relay) Broadcast(stanza []byte) {
	_ = r.store.Hint(wire.Hint{Kind: stanzaKind, Data: stanza}) // fails for what is too large alone
}

// answerStanza passes another node's question to the staff's XMPP service.
func (n *Node) answerStanza(ctx context.Context, from string, s wire.Stanza) func() []byte {
	if !n.isBuilt() {
		return func() []byte { return nil }
	}
	return n.router.AnswerIQ(ctx, from, router.RelayedIQ{Seq: s.Seq, Stanza: s.XML})
}

// isBuilt reports whether the services exist.
func (n *Node) isBuilt() bool { return lifetime.Closed(n.built) }

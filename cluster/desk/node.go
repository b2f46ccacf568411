// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Node is the record of a desk node.
type Node struct {
	ID          string
	Incarnation string // identifies its process, new at each start; "" before the first start
	Down        bool
	Since       Time
	Address     string // host:port for other nodes; "" = taken from their configuration
	URL         string // URL for patrons' browsers; may be ""
	Level       uint64 // highest feature level that its binary supports
	Key         string // hex SHA-256 of the public key it joined with; "" for a founding node
	Gone        bool   // permanently removed
}

func (n *Node) table() Table { return "node" }
func (n *Node) key() key     { return nodeKey(n.ID) }

func nodeKey(id string) key { return key("").word(id) }

// nodeIDs returns the ids of the desk's nodes, except removed ones.
func nodeIDs(src ReadTx) (ids []string) {
	for _, n := range scan[Node](src, Range{}) {
		if !n.Gone {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

// maxNodeAddressLen is the length limit of a node's address and URL, in bytes.
const maxNodeAddressLen = 300

// NodeUp announces that a node is up, after its start and whenever it has seen a NodeDown for
// itself. It lists the sessions and the patrons' chats that are connected to the node. Other
// sessions that were on the node are closed.
type NodeUp struct {
	Node        string
	Incarnation string
	Sessions    []string
	Chats       []uint64 // chats whose patrons are connected there
	Address     string   // host:port for other nodes; "" on a single node without a port
	URL         string   // URL for patrons' browsers; may be ""
	Level       uint64   // highest feature level that its binary supports
}

func (x *NodeUp) apply(s *state) (Result, error) {
	if !isPlainText(x.Node, 64) || !isPlainText(x.Incarnation, 64) {
		return Result{}, refuseField(Invalid, FieldNode)
	}
	if (x.Address != "" && !isPlainText(x.Address, maxNodeAddressLen)) || (x.URL != "" && !isPlainText(x.URL, maxNodeAddressLen)) {
		return Result{}, refuseField(Invalid, "address")
	}

	n := loadOr(s.tx, &Node{ID: x.Node})
	if n.Gone {
		return Result{}, refuseField(Ended, FieldNode)
	}

	n.Incarnation = x.Incarnation
	n.Down = false
	n.Since = s.now
	n.Address = x.Address
	n.URL = x.URL
	n.Level = x.Level
	put(s, n)
	result := s.emit(Event{Kind: NodeIsUp, Node: x.Node})

	for _, session := range s.sessionsOn(x.Node) {
		switch live := slices.Contains(x.Sessions, session.ID); {
		case !live:
			result = result.and(s.endSession(session, ValueLost))
		case session.Lost:
			session.Lost = false
			put(s, session)
			result = result.and(s.emitSession(SessionOpened, session, ""))
			s.updateDuty(session.Account)
			result = result.and(s.operatorOnline(session.Account))
		}
	}

	for _, chat := range s.chatsAttachedTo(x.Node) {
		if !slices.Contains(x.Chats, chat.Number) {
			result = result.and(s.detach(chat, x.Node))
		}
	}

	for _, number := range x.Chats {
		if chat := get[Chat](s, chatKey(number)); chat != nil {
			result = result.and(s.attach(chat, x.Node))
		}
	}
	return result, nil
}

// NodeDown declares a node down because the leader hasn't heard from it for too long. Its sessions
// are lost, its patrons detached.
type NodeDown struct {
	Node        string
	Incarnation string // of the process that went silent; ignored if another one is already up
}

func (x *NodeDown) apply(s *state) (Result, error) {
	n := get[Node](s, nodeKey(x.Node))
	if n == nil || n.Down || n.Incarnation != x.Incarnation {
		return Result{}, nil
	}
	n.Down = true
	n.Since = s.now
	put(s, n)
	return s.emit(Event{Kind: NodeIsDown, Node: x.Node}).and(s.disconnectNode(x.Node)), nil
}

// disconnectNode marks a node's staff sessions as lost and detaches its patrons.
func (s *state) disconnectNode(id string) (result Result) {
	for _, session := range s.sessionsOn(id) {
		if !session.Lost {
			result = result.and(s.loseSession(session, s.operatorNodeDown))
		}
	}

	for _, chat := range s.chatsAttachedTo(id) {
		result = result.and(s.detach(chat, id))
	}
	return result
}

func (s *state) sessionsOn(node string) []*Session {
	return find[Session](s, Range{Index: byNode, Prefix: string(key("").word(node))})
}

func (s *state) chatsAttachedTo(node string) []*Chat {
	return find[Chat](s, Range{Index: byNode, Prefix: string(key("").word(node))})
}

// Nodes lists the desk's nodes, except removed ones.
func (r Reader) Nodes() []*Node {
	return slices.DeleteFunc(scanAuthorized[Node](r, ReadDirectory, Range{}), func(n *Node) bool { return n.Gone })
}

// RemovedNodes lists the nodes that were removed from the desk. Nodes only.
func (r Reader) RemovedNodes() []*Node {
	return slices.DeleteFunc(scanAuthorized[Node](r, NodeOperations, Range{}), func(n *Node) bool { return !n.Gone })
}

// CA returns the cluster CA's PEM certificate and sealed key, or NotFound. Nodes only.
func (r Reader) CA() (cert, sealed []byte, err error) {
	a, err := readOneAuthorized[ca](r, NodeOperations, "desk", "authority")
	if err != nil {
		return nil, nil, err
	}
	return a.Cert, a.Key, nil
}

// AlertTargets holds the alert targets from one node's configuration file, so that the other nodes
// can use them too. A node stores them whenever it starts, which also covers a change of desk key.
type AlertTargets struct {
	Node   string
	Sealed []byte // encrypted, because webhook URLs are secrets
}

func (a *AlertTargets) table() Table { return "alert-targets" }
func (a *AlertTargets) key() key     { return nodeKey(a.Node) }

// SetAlertTargets replaces a node's alert targets. An empty Sealed removes them.
type SetAlertTargets struct{ Targets AlertTargets }

func (x *SetAlertTargets) apply(s *state) (Result, error) {
	targets := x.Targets
	if !isPlainText(targets.Node, 64) || len(targets.Sealed) > MaxWebhooks*maxWebhookSealed {
		return Result{}, refuse(Invalid)
	}

	putOrRemove(s, &targets, len(targets.Sealed) > 0)
	return Result{}, nil
}

// AlertTargets lists the alert targets of all nodes that have not been removed. Nodes only.
func (r Reader) AlertTargets() []*AlertTargets {
	return slices.DeleteFunc(scanAuthorized[AlertTargets](r, NodeOperations, Range{}), func(a *AlertTargets) bool {
		node := load[Node](r.src, a.key())
		return node != nil && node.Gone
	})
}

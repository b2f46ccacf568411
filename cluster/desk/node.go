// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Node is the record of a desk node.
type Node struct {
	ID          string
	Incarnation string // identifies its process, new at each start; "" before the first start
	Down        bool
	Since       Time
	Address     string // host:port, as the other nodes reach it; "" = their configuration has it
	URL         string // as patrons' pages reach it; may be ""
	Level       uint64 // the newest feature level that its program knows
	Key         string // SHA-256 of the public key it joined with, lower-case hex; "" = part of the desk from the beginning
	Gone        bool   // removed, for ever
}

func (n *Node) table() Table { return "node" }
func (n *Node) key() key     { return nodeKey(n.ID) }

func nodeKey(id string) key { return key("").word(id) }

// nodeIDs returns the ids of the desk's nodes, except removed ones.
func nodeIDs(src Source) (ids []string) {
	for _, n := range scan[Node](src, Range{}) {
		if !n.Gone {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

// maxAddress is the length limit of a node's address and URL, in bytes.
const maxAddress = 300

// NodeUp announces that a node is up, after its start and whenever it has seen a NodeDown for itself. It lists the sessions and the
// patrons' chats that are connected to the node. Other sessions that were on the node are closed.
type NodeUp struct {
	Node        string
	Incarnation string
	Sessions    []string
	Chats       []uint64 // chats whose patrons are connected there
	Address     string   // host:port, as the other nodes reach it; "" on a single node without a port
	URL         string   // as patrons' pages reach it; may be ""
	Level       uint64   // the newest feature level that its program knows
}

func (x *NodeUp) apply(s *state) (Reply, error) {
	if !plain(x.Node, 64) || !plain(x.Incarnation, 64) {
		return Reply{}, refuseField(Invalid, "node")
	}
	if x.Address != "" && !plain(x.Address, maxAddress) || x.URL != "" && !plain(x.URL, maxAddress) {
		return Reply{}, refuseField(Invalid, "address")
	}
	n := loadOr(s.tx, &Node{ID: x.Node})
	if n.Gone {
		return Reply{}, refuseField(Over, "node")
	}
	n.Incarnation, n.Down, n.Since = x.Incarnation, false, s.now
	n.Address, n.URL, n.Level = x.Address, x.URL, x.Level
	put(s, n)
	reply := s.emit(Event{Kind: NodeIsUp, Node: x.Node})
	for _, o := range s.sessionsOn(x.Node) {
		switch live := slices.Contains(x.Sessions, o.ID); {
		case !live:
			reply = reply.and(s.endSession(o, "lost"))
		case o.Lost:
			o.Lost = false
			put(s, o)
			reply = reply.and(s.emitSession(SessionOpened, o, ""))
			s.updateDuty(o.Account)
			reply = reply.and(s.operatorOnline(o.Account))
		}
	}
	for _, chat := range s.attachedOn(x.Node) {
		if !slices.Contains(x.Chats, chat.Number) {
			reply = reply.and(s.detach(chat, x.Node))
		}
	}
	for _, number := range x.Chats {
		if chat := get[Chat](s, chatKey(number)); chat != nil {
			reply = reply.and(s.attach(chat, x.Node))
		}
	}
	return reply, nil
}

// NodeDown declares a node down because the leader hasn't heard from it for too long. Its sessions are lost, its patrons detached.
type NodeDown struct {
	Node        string
	Incarnation string // of the process that went silent; ignored if another one is already up
}

func (x *NodeDown) apply(s *state) (Reply, error) {
	n := get[Node](s, nodeKey(x.Node))
	if n == nil || n.Down || n.Incarnation != x.Incarnation {
		return Reply{}, nil
	}
	n.Down, n.Since = true, s.now
	put(s, n)
	return s.emit(Event{Kind: NodeIsDown, Node: x.Node}).and(s.disconnectNode(x.Node)), nil
}

// disconnectNode disconnects everybody who was connected to a node that is down.
func (s *state) disconnectNode(id string) (reply Reply) {
	for _, o := range s.sessionsOn(id) {
		if !o.Lost {
			reply = reply.and(s.loseSession(o, s.operatorCutOff))
		}
	}
	for _, chat := range s.attachedOn(id) {
		reply = reply.and(s.detach(chat, id))
	}
	return reply
}

func (s *state) sessionsOn(node string) []*Session {
	return find[Session](s, Range{Index: byNode, Prefix: string(key("").word(node))})
}

func (s *state) attachedOn(node string) []*Chat {
	return find[Chat](s, Range{Index: byNode, Prefix: string(key("").word(node))})
}

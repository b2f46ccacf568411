// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// DeskKey describes a key that the desk's nodes share. The records never contain the key itself.
type DeskKey struct {
	Hash      string // SHA-256 of the key, lower-case hex
	Cert      []byte // PEM: the certificate of the authority that was made with it; empty if the desk has none
	Authority []byte // the authority's private key, sealed with this key
	Older     []byte // the desk's previous keys, sealed with this key
	Last      string // the node that switches to it last
	Have      []string
	Using     []string // nodes that use it
	Done      Time     // when all nodes used it; 0 = they are still switching
}

func (k *DeskKey) table() Table { return "deskkey" }
func (k *DeskKey) key() key     { return key("").word(k.Hash) }

// next returns which node is to switch to the key: one at a time, and none before all have it.
func (k *DeskKey) next(nodes []string) string {
	turn := ""
	for _, id := range nodes {
		switch {
		case !slices.Contains(k.Have, id):
			return ""
		case !slices.Contains(k.Using, id) && (turn == "" || turn == k.Last):
			turn = id
		}
	}
	return turn
}

// KeyChange is a change of the desk's key that is in progress.
type KeyChange struct {
	DeskKey
	Nodes []string
	Turn  string // the node that is to restart with the new key; "" until all have it
}

// maxKeyPart is the size limit of each part of a DeskKey, in bytes.
const maxKeyPart = 8 << 10

// ReplaceDeskKey starts the change to a new key, and to a new authority that signs the nodes' certificates.
type ReplaceDeskKey struct {
	Hash      string // all fields are those of DeskKey
	Cert      []byte
	Authority []byte
	Older     []byte
	Last      string
}

func (x *ReplaceDeskKey) apply(s *state) (Reply, error) {
	switch {
	case !hexHash(x.Hash):
		return Reply{}, refuseField(Invalid, "hash")
	case len(x.Cert) > maxKeyPart || len(x.Authority) > maxKeyPart || (len(x.Cert) == 0) != (len(x.Authority) == 0):
		return Reply{}, refuseField(Invalid, "authority")
	case len(x.Older) == 0 || len(x.Older) > maxKeyPart:
		return Reply{}, refuseField(Invalid, "older")
	case get[DeskKey](s, key("").word(x.Hash)) != nil:
		return Reply{}, nil
	case keyChange(s.tx) != nil:
		return Reply{}, refuseField(Conflict, "key")
	}
	put(s, &DeskKey{Hash: x.Hash, Cert: x.Cert, Authority: x.Authority, Older: x.Older, Last: x.Last})
	s.auditNew("desk key")
	return s.emit(Event{Kind: DeskKeyChanged}), nil
}

// keyChange returns the key that the nodes are switching to; nil if there is no change in progress.
func keyChange(src Source) *DeskKey {
	for _, k := range scan[DeskKey](src, Range{}) {
		if k.Done == 0 {
			return k
		}
	}
	return nil
}

// ConfirmDeskKey records that a node has stored the new key or, with Using, uses it.
type ConfirmDeskKey struct {
	Node  string
	Hash  string
	Using bool
}

func (x *ConfirmDeskKey) apply(s *state) (Reply, error) {
	n := get[Node](s, nodeKey(x.Node))
	if n == nil || n.Gone {
		return Reply{}, refuseField(NotFound, "node")
	}
	k := get[DeskKey](s, key("").word(x.Hash))
	if k == nil {
		return Reply{}, refuseField(NotFound, "key")
	}
	if k.Done != 0 {
		return Reply{}, nil
	}
	if !slices.Contains(k.Have, x.Node) {
		k.Have = append(k.Have, x.Node)
	}
	if x.Using && !slices.Contains(k.Using, x.Node) {
		k.Using = append(k.Using, x.Node)
	}
	put(s, k)
	return s.endKeyChange(), nil
}

// endKeyChange replaces the desk's authority by that of the new key once every node uses the key.
func (s *state) endKeyChange() Reply {
	k := keyChange(s.tx)
	if k == nil {
		return Reply{}
	}
	if !slices.ContainsFunc(nodeIDs(s.tx), func(id string) bool { return !slices.Contains(k.Using, id) }) {
		k.Done = s.now
		put(s, k)
		if len(k.Cert) > 0 {
			put(s, &authority{Cert: k.Cert, Key: k.Authority})
		}
	}
	return s.emit(Event{Kind: DeskKeyChanged})
}

// KeyChange returns the change of the desk's key that is in progress; nil if there is none. Nodes only.
func (r Reader) KeyChange() *KeyChange {
	if !r.may(RunNode) {
		return nil
	}
	k := keyChange(r.src)
	if k == nil {
		return nil
	}
	nodes := nodeIDs(r.src)
	return &KeyChange{DeskKey: *k, Nodes: nodes, Turn: k.next(nodes)}
}

// DeskKey returns the DeskKey with a hash, or NotFound for the key that the desk started with. Nodes only.
func (r Reader) DeskKey(hash string) (*DeskKey, error) {
	return oneFor[DeskKey](r, RunNode, key("").word(hash), "key")
}

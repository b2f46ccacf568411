// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// DeskKey describes a key that the desk's nodes share. The records never contain the key itself.
type DeskKey struct {
	Hash  string   // SHA-256 of the key, lower-case hex
	Cert  []byte   // PEM certificate of the CA created with this key; empty if there is no CA
	CA    []byte   // the CA's private key, sealed with this key
	Older []byte   // the desk's previous keys, sealed with this key
	Last  string   // the node that switches to it last
	Have  []string // nodes that have stored it
	Using []string // nodes that use it
	Done  Time     // when the last node switched; 0 = in progress
}

func (k *DeskKey) table() Table { return "deskkey" }
func (k *DeskKey) key() key     { return key("").word(k.Hash) }

// nextNode returns the node that should switch to the key next, or "" until all nodes have stored it.
// Nodes switch one at a time.
func (k *DeskKey) nextNode(nodes []string) string {
	candidate := ""
	for _, id := range nodes {
		switch {
		case !slices.Contains(k.Have, id):
			return ""
		case !slices.Contains(k.Using, id) && (candidate == "" || candidate == k.Last):
			candidate = id
		}
	}

	return candidate
}

// KeyChange describes a key rotation in progress.
type KeyChange struct {
	DeskKey
	Nodes []string
	Turn  string // the next node to restart with the new key; "" until all have stored it
}

// maxKeyPart is the size limit of each part of a DeskKey, in bytes.
const maxKeyPart = 8 << 10

// ReplaceDeskKey starts a rotation of the desk key and of the CA that signs the nodes'
// certificates.
type ReplaceDeskKey struct {
	Hash  string // see DeskKey for all fields
	Cert  []byte
	CA    []byte
	Older []byte
	Last  string
}

func (x *ReplaceDeskKey) apply(s *state) (Result, error) {
	switch {
	case !isHexHash(x.Hash):
		return Result{}, refuseField(Invalid, FieldHash)
	case len(x.Cert) > maxKeyPart || len(x.CA) > maxKeyPart || (len(x.Cert) == 0) != (len(x.CA) == 0):
		return Result{}, refuseField(Invalid, "authority")
	case len(x.Older) == 0 || len(x.Older) > maxKeyPart:
		return Result{}, refuseField(Invalid, "older")
	case get[DeskKey](s, key("").word(x.Hash)) != nil:
		return Result{}, nil
	case keyChange(s.tx) != nil:
		return Result{}, refuseField(Conflict, FieldKey)
	}

	s.putSetting(KeySavedSetting, "")

	put(s, &DeskKey{Hash: x.Hash, Cert: x.Cert, CA: x.CA, Older: x.Older, Last: x.Last})
	s.auditChange("desk key")
	return s.emit(Event{Kind: DeskKeyChanged}), nil
}

// keyChange returns the new key of the rotation in progress, or nil.
func keyChange(src ReadTx) *DeskKey {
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

func (x *ConfirmDeskKey) apply(s *state) (Result, error) {
	n := get[Node](s, nodeKey(x.Node))
	if n == nil || n.Gone {
		return Result{}, refuseField(NotFound, FieldNode)
	}

	k := get[DeskKey](s, key("").word(x.Hash))
	if k == nil {
		return Result{}, refuseField(NotFound, FieldKey)
	}
	if k.Done != 0 {
		return Result{}, nil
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

// endKeyChange completes the rotation and installs the new CA once every node uses the new key.
func (s *state) endKeyChange() Result {
	k := keyChange(s.tx)
	if k == nil {
		return Result{}
	}

	if !slices.ContainsFunc(nodeIDs(s.tx), func(id string) bool { return !slices.Contains(k.Using, id) }) {
		k.Done = s.now
		put(s, k)
		if len(k.Cert) > 0 {
			put(s, &ca{Cert: k.Cert, Key: k.CA})
		}
	}
	return s.emit(Event{Kind: DeskKeyChanged})
}

// KeyChange returns the key rotation in progress, or nil. Nodes only.
func (r Reader) KeyChange() *KeyChange {
	if !r.require(NodeOperations) {
		return nil
	}

	k := keyChange(r.src)
	if k == nil {
		return nil
	}

	nodes := nodeIDs(r.src)
	return &KeyChange{DeskKey: *k, Nodes: nodes, Turn: k.nextNode(nodes)}
}

// DeskKey returns the DeskKey with a hash, or NotFound for the key that the desk started with.
// Nodes only.
func (r Reader) DeskKey(hash string) (*DeskKey, error) {
	return readOneAuthorized[DeskKey](r, NodeOperations, key("").word(hash), FieldKey)
}

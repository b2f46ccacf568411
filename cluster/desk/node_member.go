// SPDX-License-Identifier: Apache-2.0

package desk

import "time"

// joinToken is a single-use token that lets a node join the cluster. Only its hash is stored.
type joinToken struct {
	Hash    string // SHA-256, lower-case hex
	Expires Time
	Node    string // the node that used it
}

func (j *joinToken) table() Table          { return "join" }
func (j *joinToken) key() key              { return key("").word(j.Hash) }
func (j *joinToken) entries() []IndexEntry { return expiry(j.Expires) }

// maxJoinTokenTTL is the maximum lifetime of a join token.
const maxJoinTokenTTL = 24 * time.Hour

// CreateJoinToken creates a token with which a machine can join the desk until it expires.
type CreateJoinToken struct {
	Hash    string // SHA-256 of the token, lower-case hex
	Expires Time
}

func (x *CreateJoinToken) apply(s *state) (Result, error) {
	switch {
	case !isHexHash(x.Hash):
		return Result{}, refuseField(Invalid, FieldHash)
	case x.Expires <= s.now || x.Expires.Sub(s.now) > maxJoinTokenTTL:
		return Result{}, refuseField(Invalid, "expires")
	case get[joinToken](s, key("").word(x.Hash)) != nil:
		return Result{}, refuseField(Exists, FieldHash)
	}

	put(s, &joinToken{Hash: x.Hash, Expires: x.Expires})
	s.auditChange("token for a new node")
	return Result{}, nil
}

// AdmitNode redeems a join token and adds the node to the desk. After a crash, the node can retry
// with the same token, ID and key.
type AdmitNode struct {
	Token   string // SHA-256 of the token, lower-case hex
	Node    string
	Address string // host:port for other nodes
	URL     string // URL for patrons' browsers; may be ""
	Key     string // SHA-256 of its public key, lower-case hex
	Level   uint64 // highest feature level that its binary supports
}

func (x *AdmitNode) apply(s *state) (Result, error) {
	switch {
	case !isHexHash(x.Token):
		return Result{}, refuseField(Invalid, FieldToken)
	case !isPlainText(x.Node, 64):
		return Result{}, refuseField(Invalid, FieldNode)
	case !isPlainText(x.Address, maxNodeAddressLen):
		return Result{}, refuseField(Invalid, "address")
	case x.URL != "" && !isPlainText(x.URL, maxNodeAddressLen):
		return Result{}, refuseField(Invalid, "url")
	case !isHexHash(x.Key):
		return Result{}, refuseField(Invalid, FieldKey)
	case x.Level < s.meta.Level:
		return Result{}, refuseField(Invalid, FieldLevel)
	}

	token := get[joinToken](s, key("").word(x.Token))
	n := get[Node](s, nodeKey(x.Node))
	isRetry := n != nil && !n.Gone && n.Key == x.Key
	switch {
	case token == nil:
		return Result{}, refuseField(NotFound, FieldToken)
	case s.now >= token.Expires:
		return Result{}, &Error{Code: Ended, Field: FieldToken, At: token.Expires}
	case token.Node != "" && (token.Node != x.Node || !isRetry):
		return Result{}, refuseField(Conflict, FieldToken)
	case n != nil && n.Gone:
		return Result{}, refuseField(Ended, FieldNode)
	case n != nil && !isRetry:
		return Result{}, refuseField(Exists, FieldNode)
	case keyChange(s.tx) != nil: // during key rotation, the node would receive the old key
		return Result{}, refuseField(Conflict, FieldKey)
	}

	token.Node = x.Node
	put(s, token)
	if n == nil {
		n = &Node{ID: x.Node, Key: x.Key, Down: true, Since: s.now}
	}

	n.Address = x.Address
	n.URL = x.URL
	n.Level = x.Level
	put(s, n)
	s.auditChange("node " + x.Node)
	return s.emit(Event{Kind: NodeAdmitted, Node: x.Node}), nil
}

// RemoveNode permanently removes a node. Its ID cannot be reused, because the node might come back
// with stale data. The leader then removes it from the Raft configuration.
type RemoveNode struct{ Node string }

func (x *RemoveNode) apply(s *state) (Result, error) {
	if !isPlainText(x.Node, 64) {
		return Result{}, refuseField(Invalid, FieldNode)
	}
	if len(withoutString(nodeIDs(s.tx), x.Node)) == 0 {
		return Result{}, refuseField(Conflict, FieldNode)
	}
	s.auditChange("node " + x.Node)
	return s.dropNode(x.Node), nil
}

// dropNode marks a node as removed and disconnects its clients. It creates the record if the node
// never came up.
func (s *state) dropNode(id string) Result {
	n := loadOr(s.tx, &Node{ID: id})
	if n.Gone {
		return Result{}
	}

	n.Gone = true
	n.Down = true
	n.Since = s.now
	put(s, n)
	return s.emit(Event{Kind: NodeRemoved, Node: id}).and(s.disconnectNode(id)).and(s.endKeyChange())
}

// ca is the cluster's CA, which nodes use to authenticate each other.
type ca struct {
	Cert []byte // PEM
	Key  []byte // sealed with the desk's key
}

func (a *ca) table() Table { return "authority" }
func (a *ca) key() key     { return "desk" }

// SetCA sets the desk's CA. It is only replaced together with the desk's key.
type SetCA struct {
	Cert []byte // PEM
	Key  []byte // sealed with the desk's key
}

func (x *SetCA) apply(s *state) (Result, error) {
	if len(x.Cert) == 0 || len(x.Cert) > 8<<10 || len(x.Key) == 0 || len(x.Key) > 8<<10 {
		return Result{}, refuseField(Invalid, "authority")
	}

	if a := get[ca](s, "desk"); a != nil {
		if string(a.Cert) == string(x.Cert) {
			return Result{}, nil
		}
		return Result{}, refuseField(Exists, "authority")
	}

	put(s, &ca{Cert: x.Cert, Key: x.Key})
	return Result{}, nil
}

// recoverySeqGap is how many event sequence numbers a recovery skips, because the lost majority may
// have used them.
const recoverySeqGap = RestoreGap

// RecoverDesk completes a forced recovery to a single node, and permanently removes the others.
// Data that only they had is lost, so event subscribers start over in a new epoch.
type RecoverDesk struct{ Keep string }

func (x *RecoverDesk) apply(s *state) (Result, error) {
	if !isPlainText(x.Keep, 64) {
		return Result{}, refuseField(Invalid, FieldNode)
	}

	var result Result
	s.meta.Epoch++
	s.meta.Seq += recoverySeqGap
	s.meta.Number += restoreNumberGap
	s.auditChange("node " + x.Keep)

	for _, n := range find[Node](s, Range{}) {
		if n.ID != x.Keep {
			result = result.and(s.dropNode(n.ID))
		}
	}
	return result, nil
}

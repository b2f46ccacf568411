// SPDX-License-Identifier: Apache-2.0

package desk

import "errors"

// Digest returns the set hash of all records, 32 bytes. Nodes that have applied the same log have
// the same digest.
func Digest(src ReadTx) []byte {
	return loadMeta(src).Sum.bytes()
}

// ErrDiverged means that this node's records differ from the other nodes'. The node must stop.
var ErrDiverged = errors.New("desk: this node's records differ from the other nodes'")

// CheckDigest compares the records of all nodes. It carries the majority's digest at the previous
// check. Each node has noted its own at that check, so log entries between proposing and applying
// this command don't matter.
type CheckDigest struct {
	Mark   uint64 // sequence number of the previous check
	Digest []byte // 32 bytes; empty when Mark is 0
}

func (x *CheckDigest) apply(s *state) (Result, error) {
	if x.Mark != s.meta.Mark {
		return Result{}, refuseField(Conflict, "mark")
	}
	if x.Mark > 0 && string(x.Digest) != string(s.meta.MarkSum.bytes()) {
		s.tx.Fail(ErrDiverged)
		return Result{}, nil
	}

	s.meta.Mark++
	s.meta.MarkSum = s.meta.Sum
	return Result{}, nil
}

// NextDigestCheck returns the CheckDigest for the leader to propose next.
func NextDigestCheck(src ReadTx) *CheckDigest {
	m := loadMeta(src)
	x := &CheckDigest{Mark: m.Mark}
	if m.Mark > 0 {
		x.Digest = m.MarkSum.bytes()
	}
	return x
}

// LastDigestCheck returns the number of the last digest check in this state, and the digest at that
// time. All nodes take theirs at the same log entry.
func LastDigestCheck(src ReadTx) (mark uint64, digest []byte) {
	m := loadMeta(src)
	return m.Mark, m.MarkSum.bytes()
}

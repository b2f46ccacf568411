// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/ctl"
)

// AuditLine is an entry of the audit log as "refdesk audit" prints it. It has all that the entry's hash is made of.
type AuditLine struct {
	N       uint64        `json:"n"`
	At      time.Time     `json:"at"`
	By      string        `json:"by"`
	What    string        `json:"what"`
	Of      string        `json:"of"`
	How     string        `json:"how,omitempty"`
	Changes []auditChange `json:"changes,omitempty"`
	Ref     uint64        `json:"ref,omitempty"`
	Owner   string        `json:"owner,omitempty"`
	Count   uint64        `json:"count,omitempty"`
	Since   time.Time     `json:"since,omitzero"`
	Before  string        `json:"before"`
	Hash    string        `json:"hash"`
}

type auditChange struct {
	Field  string `json:"field"`
	From   string `json:"from,omitempty"`
	To     string `json:"to,omitempty"`
	Hidden bool   `json:"hidden,omitempty"`
}

func auditLine(a *desk.AuditEntry) AuditLine {
	l := AuditLine{
		N: a.N, At: a.At.Std(), By: a.By, What: a.What, Of: a.Of, How: a.How, Ref: a.Ref, Owner: a.Owner, Count: a.Count,
		Before: hex.EncodeToString(a.Before), Hash: hex.EncodeToString(a.Hash()),
	}
	if a.Since != 0 {
		l.Since = a.Since.Std()
	}
	for _, c := range a.Changes {
		l.Changes = append(l.Changes, auditChange(c))
	}
	return l
}

// CheckHash returns an error unless the line says what its hash was made of.
func (l AuditLine) CheckHash() error {
	before, err := hex.DecodeString(l.Before)
	a := desk.AuditEntry{N: l.N, At: desk.At(l.At), By: l.By, What: l.What, Of: l.Of, How: l.How, Ref: l.Ref, Owner: l.Owner, Count: l.Count, Before: before}
	if !l.Since.IsZero() {
		a.Since = desk.At(l.Since)
	}
	for _, c := range l.Changes {
		a.Changes = append(a.Changes, desk.AuditChange(c))
	}
	if err != nil || hex.EncodeToString(a.Hash()) != l.Hash {
		return fmt.Errorf("entry %d doesn't match its hash: it was changed", l.N)
	}
	return nil
}

// CheckAfter returns an error unless the line continues the chain of another one.
func (l AuditLine) CheckAfter(last AuditLine) error {
	switch {
	case l.N != last.N+1:
		return fmt.Errorf("entry %d is followed by entry %d", last.N, l.N)
	case l.Before != last.Hash:
		return fmt.Errorf("entry %d doesn't continue entry %d: the log was rewritten, or the desk was restored from a backup", l.N, last.N)
	}
	return nil
}

// AuditArgs are the arguments of "audit".
type AuditArgs struct{ After uint64 }

// AuditEnds is the code of the refusal to go on after an entry that the log doesn't have.
const AuditEnds = "audit-ends"

// Limits of one answer to "audit".
const (
	auditLines = 1000
	auditBytes = 512 << 10
)

// readAudit returns the next entries of the audit log; none at its end.
func (n *Node) readAudit(ctx context.Context, a AuditArgs) (out []json.RawMessage, err error) {
	caughtUp := lifetime.Closed(n.store.Ready()) // a node that has just started may lack entries that it has shown before
	err = n.store.View(ctx, adminActor(), func(r desk.Reader) (err error) {
		found, newest := r.AuditEntries(a.After, auditLines)
		if caughtUp && newest != 0 && newest < a.After {
			return &ctl.Error{Code: AuditEnds, Text: fmt.Sprintf("the audit log ends at entry %d, before entry %d; was the desk restored from a backup?", newest, a.After)}
		}
		for i, size := 0, 0; err == nil && i < len(found) && size < auditBytes; i++ {
			var line []byte
			line, err = json.Marshal(auditLine(found[i]))
			out, size = append(out, line), size+len(line)
		}
		return err
	})
	return out, err
}

// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/replica"
)

// AuditLine is an audit log entry as "refdesk audit" prints it. It includes every field that the
// hash covers.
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
		N:      a.N,
		At:     a.At.Std(),
		By:     a.By,
		What:   a.What,
		Of:     a.Of,
		How:    a.How,
		Ref:    a.Ref,
		Owner:  a.Owner,
		Count:  a.Count,
		Before: hex.EncodeToString(a.Before),
		Hash:   hex.EncodeToString(a.Hash()),
	}

	if a.Since != 0 {
		l.Since = a.Since.Std()
	}

	for _, c := range a.Changes {
		l.Changes = append(l.Changes, auditChange(c))
	}
	return l
}

// CheckHash verifies that the entry matches its hash.
func (l AuditLine) CheckHash() error {
	before, err := hex.DecodeString(l.Before)
	a := desk.AuditEntry{
		N:      l.N,
		At:     desk.TimeOf(l.At),
		By:     l.By,
		What:   l.What,
		Of:     l.Of,
		How:    l.How,
		Ref:    l.Ref,
		Owner:  l.Owner,
		Count:  l.Count,
		Before: before,
	}

	if !l.Since.IsZero() {
		a.Since = desk.TimeOf(l.Since)
	}

	for _, c := range l.Changes {
		a.Changes = append(a.Changes, desk.AuditChange(c))
	}

	if err != nil || hex.EncodeToString(a.Hash()) != l.Hash {
		return fmt.Errorf("entry %d doesn't match its hash: it was changed", l.N)
	}
	return nil
}

// CheckAfter verifies that the entry directly follows last in the hash chain.
func (l AuditLine) CheckAfter(last AuditLine) error {
	switch {
	case l.N != last.N+1:
		return fmt.Errorf("entry %d is followed by entry %d", last.N, l.N)
	case l.Before != last.Hash:
		return fmt.Errorf("entry %d doesn't continue entry %d: the log was rewritten, or the desk was restored from a backup",
			l.N, last.N)
	}
	return nil
}

// AuditArgs are the arguments of "audit".
type AuditArgs struct{ After uint64 }

// CodeAuditEnds is the error code for a cursor beyond the end of the audit log.
const CodeAuditEnds = "audit-ends"

// Limits of one "audit" response.
const (
	maxAuditLines = 1000
	maxAuditBytes = 512 << 10
)

// readAudit returns the next page of the audit log, which is empty at the end.
func (s *Server) readAudit(ctx context.Context, a AuditArgs) (out []json.RawMessage, err error) {
	// A node that has just started may not have reapplied entries that it returned before.
	caughtUp := lifetime.IsClosed(s.Store.Ready())
	err = s.Store.View(ctx, replica.Admin(), func(r desk.Reader) (err error) {
		found, newest := r.AuditEntries(a.After, maxAuditLines)
		if caughtUp && newest != 0 && newest < a.After {
			return &ctl.Error{
				Code: CodeAuditEnds,
				Text: fmt.Sprintf("the audit log ends at entry %d, before entry %d; was the desk restored from a backup?",
					newest, a.After),
			}
		}

		for i, size := 0, 0; err == nil && i < len(found) && size < maxAuditBytes; i++ {
			var line []byte
			line, err = json.Marshal(auditLine(found[i]))
			out = append(out, line)
			size += len(line)
		}
		return err
	})

	return out, err
}

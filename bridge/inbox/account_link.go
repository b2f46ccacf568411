// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"html"
	"io"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// findLinks returns the hashes of the outstanding invitation and reset links whose tokens are in a
// message. It searches the original too, since staff can download that.
func (ib *Inbox) findLinks(ctx context.Context, m *mail.Message, s *spool) (found []string, err error) {
	links, err := desk.Get(ctx, ib.store, desk.NodeActor(ib.cfg.Node), func(r desk.Reader) []*desk.OneTimeLink {
		return r.OutstandingOneTimeLinks(desk.TimeOf(ib.cfg.Now()))
	})
	if err != nil || len(links) == 0 {
		return nil, err
	}

	wanted := map[string]bool{}
	for _, l := range links {
		wanted[l.Hash] = true
	}

	scanner := newTokenScanner(maxBase64Depth, func(token []byte) {
		sum := sha256.Sum256(token)
		if hash := hex.EncodeToString(sum[:]); wanted[hash] {
			delete(wanted, hash)
			found = append(found, hash)
		}
	})
	if _, err := io.Copy(scanner, s.reader()); err != nil {
		return nil, fmt.Errorf("search message for account links: %w", err)
	}
	for _, part := range append([]*mail.Message{m}, m.Forwarded...) {
		fmt.Fprintf(scanner, "\n%s\n%s\n%s\n", part.Subject, part.Text, html.UnescapeString(part.HTML))
	}
	return found, nil
}

// revokeLinks revokes the links in a message. It must succeed before staff can read the message.
func (ib *Inbox) revokeLinks(ctx context.Context, x *ingest) error {
	for _, hash := range x.links {
		if _, err := ib.propose(ctx, &desk.RevokeOneTimeLink{Hash: hash, Cause: x.Kind}); err != nil {
			return fmt.Errorf("revoke account link: %w", err)
		}
	}
	return nil
}

// bareDelayWarning returns a command without any content if x warns that one of the desk's notices is
// delayed, and returns its link. Otherwise it returns nil. The notice may still arrive, and its link can
// stay valid as long as nothing of the warning is stored.
func (ib *Inbox) bareDelayWarning(ctx context.Context, x *ingest) *desk.IngestMail {
	if x.Kind != desk.MailDelayed || len(x.links) == 0 {
		return nil
	}

	notice, err := desk.Read(ctx, ib.store, desk.NodeActor(ib.cfg.Node), func(r desk.Reader) (*desk.MailOut, error) {
		for _, c := range x.Candidates {
			if c.Kind == desk.ByReport && c.Mail != 0 {
				return r.MailOut(c.Mail)
			}
		}
		return r.SystemMailByID(x.ReportedID)
	})
	if err != nil || notice.Purpose != desk.MailNotice {
		return nil
	}

	warning := x.stripped()
	warning.Kind = desk.MailDelayed
	warning.Candidates = []desk.MailCandidate{{Kind: desk.ByReport, Mail: notice.ID}}
	return warning
}

// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// StoreFiles stores the files uploaded with a web form question on a quorum of nodes, and references
// them in q. They are wrapped in an email, because tickets store patrons' files as attachments.
func (b *Bridge) StoreFiles(ctx context.Context, q *desk.AskQuestion, files []mail.File) error {
	return b.keepFiles(ctx, q, "Question from a web form", files)
}

func (b *Bridge) keepFiles(ctx context.Context, q *desk.AskQuestion, subject string, files []mail.File) error {
	to := mimeparse.Address{Addr: "desk@" + b.cfg.Domain}
	from := mimeparse.Address{Name: q.Name, Addr: q.Email}
	if !mail.IsSendableAddress(from.Addr) { // a missing or mistyped address must not lose the question
		from.Addr = to.Addr
	}

	raw, err := mail.Compose(mail.Draft{
		From:      from,
		To:        []mimeparse.Address{to},
		Subject:   subject,
		Date:      b.cfg.Now(),
		MessageID: fmt.Sprintf("<%s@%s>", rand.Text(), b.cfg.Domain),
		Boundary:  rand.Text(),
		Text:      q.Question,
		Files:     files,
	})
	if err != nil {
		return fmt.Errorf("store question attachment: %w", err)
	}

	q.Files = nil
	for _, a := range mail.Parse(ctx, bytes.NewReader(raw)).Attachments {
		q.Files = append(q.Files, desk.MailFile{
			Name:    desk.FileName(a.Name),
			Type:    a.Type,
			Size:    uint64(max(a.Size, 0)),
			Flagged: a.Flagged,
		})
	}

	hash, n, err := b.blobs.Put(ctx, bytes.NewReader(raw), int64(len(raw)))
	q.Blob = hash
	q.BlobSize = uint64(n)
	return err
}

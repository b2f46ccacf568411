// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"context"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

var saveAttachmentsJob = lifetime.Job{
	Name:   "deletion of original emails",
	Impact: "Redacted or erased emails stay on disk until their attachments can be saved. Erasures wait for that.",
}

// saveAttachments extracts the attachments of the original emails that are being deleted. It shares a
// goroutine with composePending, so that no email disappears while a forward is reading from it.
func (b *Bridge) saveAttachments(ctx context.Context) {
	composeBatch(ctx, b, saveAttachmentsJob, desk.Reader.DiscardedMails, func(m desk.DiscardedMail) error {
		x := &desk.SaveAttachments{Mail: m.Hash}
		for _, part := range m.Parts {
			hash, err := b.savePart(ctx, m.Hash, part)
			if err != nil {
				return fmt.Errorf("save attachment %d: %w", part, err)
			}
			x.Parts = append(x.Parts, desk.SavedPart{Part: part, Hash: hash})
		}

		_, err := b.propose(ctx, x)
		return err
	})
}

// savePart stores an email's attachment as a file and returns its hash, or "" if no node has the email.
func (b *Bridge) savePart(ctx context.Context, email string, part uint64) (string, error) {
	data, err := b.readCopiedFile(ctx, desk.CopiedFile{Hash: email, Part: part})
	if err != nil {
		return "", desk.IgnoreNotFound(err)
	}

	hash, _, err := b.blobs.Put(ctx, bytes.NewReader(data), int64(len(data)))
	return hash, err
}

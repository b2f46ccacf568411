// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// quoteText returns the quote below a reply, with its attribution line, or "".
func (t *thread) quoteText() string {
	if t.quote == nil {
		return ""
	}
	return quoted(t.locale, t.quote.At.Std().In(cmp.Or(t.zone, time.UTC)), t.quote.Text)
}

// forwardedText returns the messages that the first email of a forward includes, or "".
func (t *thread) forwardedText() string {
	if t.copied == nil || t.copied.Text == "" {
		return ""
	}
	return "Begin forwarded message:\n> " + strings.ReplaceAll(t.copied.Text, "\n", "\n> ")
}

// copiedFiles loads the files that a forward includes. copied may be nil.
func (b *Bridge) copiedFiles(ctx context.Context, copied *desk.TicketEntry) (files []mail.File, err error) {
	if copied == nil {
		return nil, nil
	}

	for _, f := range copied.Copied {
		data, err := b.readCopiedFile(ctx, f)
		if err != nil {
			return nil, fmt.Errorf("attach a forwarded file: %w", err)
		}
		files = append(files, mail.File{Name: f.Name, Type: f.Type, Data: data})
	}
	return files, nil
}

func (b *Bridge) readCopiedFile(ctx context.Context, f desk.CopiedFile) ([]byte, error) {
	if f.Part == 0 {
		return b.readBlob(ctx, f.Hash, desk.MaxFile)
	}

	open := func() (io.ReadCloser, error) {
		r, _, err := b.blobs.Open(ctx, f.Hash)
		return r, err
	}

	var data bytes.Buffer
	err := b.extractor.Extract(ctx, f.Hash, open, int(f.Part-1), &data)
	return data.Bytes(), err
}

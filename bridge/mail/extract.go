// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"context"
	"errors"
	"fmt"
	"io"
)

// Extract writes the content of Message.Attachments[file] to w. It calls open twice for a nested
// attachment, which needs a second pass. Use an Extractor for several attachments.
func Extract(ctx context.Context, open func() (io.ReadCloser, error), file int, w io.Writer) error {
	pass := func(in, at int) (*Message, error) {
		r, err := open()
		if err != nil {
			return nil, err
		}
		want := &extraction{in: in, at: at, to: w}
		m := parseAndExtract(ctx, r, want.writer)
		return m, errors.Join(want.err, r.Close())
	}

	m, err := pass(0, file)
	switch {
	case err != nil:
	case file < 0 || file >= len(m.Attachments):
		err = noSuchAttachment(len(m.Attachments), file)
	case m.Attachments[file].In > 0:
		_, err = pass(m.Attachments[file].In, m.Attachments[file].At)
	}

	return err
}

func noSuchAttachment(count, file int) error {
	return fmt.Errorf("the message has %d attachments, not %d", count, file+1)
}

// extraction selects an attachment to copy out during parsing.
type extraction struct {
	in, at int // as in Attachment
	to     io.Writer
	err    error // first write error, hidden from the parser
}

// writer returns x for the selected attachment and io.Discard for any other.
func (x *extraction) writer(in, at int) io.Writer {
	if x.in != in || x.at != at {
		return io.Discard
	}
	return x
}

// Write implements io.Writer.
func (x *extraction) Write(p []byte) (int, error) {
	if x.err == nil {
		_, x.err = x.to.Write(p)
	}
	return len(p), nil
}

// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"slices"

	"refdesk/bridge/mail/mimeparse"
)

// errNoSpool means that a temporary file could not be written.
var errNoSpool = errors.New("cannot spool attachments")

// unpacked holds the decoded attachments of one message in unlinked temporary files.
type unpacked struct {
	// A container and the files in it are decoded at the same time, so they need separate spools.
	outer, nested spool

	parts map[partPosition]*spooledPart
	order []partPosition // by index in Message.Attachments
}

// partPosition identifies an attachment during parsing, as in extraction.
type partPosition struct{ in, at int }

// unpack decodes all attachments of a message in one pass. The caller closes the result.
func unpack(ctx context.Context, open func() (io.ReadCloser, error)) (*unpacked, error) {
	r, err := open()
	if err != nil {
		return nil, err
	}

	u := &unpacked{parts: map[partPosition]*spooledPart{}}
	source := &checkedReader{r: r}
	m := parseAndExtract(ctx, source, u.writer)

	err = errors.Join(source.err, ctx.Err(), r.Close(), u.outer.flush(), u.nested.flush())
	if err == nil && slices.Contains(m.Problems, mimeparse.ProblemTime) {
		err = context.DeadlineExceeded
	}
	if err != nil {
		u.close()
		return nil, err
	}

	for i, a := range m.Attachments {
		if a.In == 0 {
			a.At = i
		}
		u.order = append(u.order, partPosition{a.In, a.At})
	}
	return u, nil
}

// writer returns the destination for an attachment's content.
func (u *unpacked) writer(in, at int) io.Writer {
	to := &u.outer
	if in > 0 {
		to = &u.nested
	}

	position := partPosition{in, at}
	if u.parts[position] == nil {
		u.parts[position] = &spooledPart{spool: to, offset: to.size}
	}
	return u.parts[position]
}

// copyTo writes an attachment to w. It may be called concurrently.
func (u *unpacked) copyTo(w io.Writer, file int) error {
	if file < 0 || file >= len(u.order) {
		return noSuchAttachment(len(u.order), file)
	}

	part := u.parts[u.order[file]]
	if part == nil || part.size == 0 {
		return nil
	}
	_, err := io.Copy(w, io.NewSectionReader(part.spool.file, part.offset, part.size))
	return err
}

func (u *unpacked) close() {
	for _, f := range []*os.File{u.outer.file, u.nested.file} {
		if f != nil {
			_ = f.Close()
		}
	}
}

// spooledPart is an attachment's section of a spool.
type spooledPart struct {
	spool        *spool
	offset, size int64
}

// Write implements io.Writer. Errors are hidden from the parser, and reported by spool.flush.
func (p *spooledPart) Write(data []byte) (int, error) {
	p.spool.append(data)
	p.size += int64(len(data))
	return len(data), nil
}

// spool is a temporary file that is created by the first write.
type spool struct {
	file   *os.File
	buffer *bufio.Writer
	size   int64
	err    error
}

func (s *spool) append(data []byte) {
	if s.file == nil && s.err == nil {
		s.file, s.err = os.CreateTemp("", "attachments")
		if s.err == nil {
			s.err = os.Remove(s.file.Name()) // a crash must not leave a patron's files behind
			s.buffer = bufio.NewWriterSize(s.file, 64<<10)
		}
	}

	if s.err == nil {
		_, s.err = s.buffer.Write(data)
		s.size += int64(len(data))
	}
}

func (s *spool) flush() error {
	if s.err == nil && s.buffer != nil {
		s.err = s.buffer.Flush()
	}
	if s.err != nil {
		return errors.Join(errNoSpool, s.err)
	}
	return nil
}

// checkedReader remembers a read error, which the parser treats as the end of the message.
type checkedReader struct {
	r   io.Reader
	err error
}

// Read implements io.Reader.
func (c *checkedReader) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		c.err = err
	}
	return n, err
}

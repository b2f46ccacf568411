// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"os"
	"strings"
	"time"

	"refdesk/bridge/mail"
)

// spool is a mail in a temporary file, so that a large mail doesn't fill the memory. The file is unlinked as soon as it is open, so
// that a crash leaves nothing behind.
type spool struct {
	f     *os.File
	above string            // what was found out about the mail, to stand above it
	size  int64             // with that
	body  [sha256.Size]byte // of what follows the header
}

// newSpool reads a mail to its end, our trace lines in front.
func (d *Inbox) newSpool(head string, r io.Reader) (*spool, error) {
	f, err := os.CreateTemp(d.cfg.Dir, "refdesk-mail-*")
	if err != nil {
		return nil, fmt.Errorf("make room for a mail: %w", err)
	}
	s := &spool{f: f}
	if err := os.Remove(f.Name()); err != nil {
		s.close()
		return nil, fmt.Errorf("make room for a mail: %w", err)
	}
	sum := &afterHeader{h: sha256.New()}
	n, err := io.Copy(io.MultiWriter(f, sum), io.MultiReader(strings.NewReader(head), r))
	if err != nil {
		s.close()
		return nil, fmt.Errorf("read a mail: %w", err)
	}
	s.size = n
	sum.h.Sum(s.body[:0])
	return s, nil
}

// put puts a header field above the mail.
func (s *spool) put(field string) {
	s.above, s.size = field+s.above, s.size+int64(len(field))
}

func (s *spool) close() { _ = s.f.Close() }

// reader reads the mail from its start.
func (s *spool) reader() io.Reader {
	return io.MultiReader(strings.NewReader(s.above), io.NewSectionReader(s.f, 0, s.size-int64(len(s.above))))
}

// parse takes the mail apart; it always gives a message.
func (s *spool) parse(ctx context.Context) *mail.Message {
	return mail.Parse(ctx, s.reader())
}

// begins reports whether a text stands in the first lines of the mail.
func (s *spool) begins(text string) bool {
	start := make([]byte, 4<<10)
	n, err := s.f.ReadAt(start, 0)
	return (err == nil || errors.Is(err, io.EOF)) && bytes.Contains(start[:n], []byte(text))
}

// afterHeader hashes what follows the first empty line.
type afterHeader struct {
	h     hash.Hash
	ends  int // line ends in a row
	below bool
}

func (a *afterHeader) Write(p []byte) (int, error) {
	for i, c := range p {
		switch {
		case a.below:
			a.h.Write(p[i:])
			return len(p), nil
		case c == '\n':
			a.ends++
			a.below = a.ends == 2
		case c != '\r':
			a.ends = 0
		}
	}
	return len(p), nil
}

// trace is what a server that takes a mail writes above it (RFC 5321 §4.4): who sent it and to whom, as the envelope says.
// The recipient is where the ticket's token may stand and nowhere else.
func trace(e Envelope, domain string, now time.Time) string {
	if e.From == nil {
		return ""
	}
	var b strings.Builder
	fmt.Fprintf(&b, "Return-Path: <%s>\r\n", headerSafe(*e.From))
	for _, to := range e.To {
		fmt.Fprintf(&b, "Delivered-To: %s\r\n", headerSafe(to))
	}
	fmt.Fprintf(&b, "Received: by %s with %s; %s\r\n", domain, strings.ToUpper(headerSafe(e.Mailbox)), now.UTC().Format(time.RFC1123Z))
	return b.String()
}

// headerSafe drops what would end a header's line.
func headerSafe(s string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f || r == '<' || r == '>' {
			return -1
		}
		return r
	}, s)
}

// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	"refdesk/bridge/mail/internal/mailtext"
)

// Destination returns the writer for an attachment's content, which must not fail. in and at are as
// in Attachment, except that at is the index in Message.Attachments if in is 0.
type Destination func(in, at int) io.Writer

// Discard is the Destination that keeps no attachment.
func Discard(int, int) io.Writer { return io.Discard }

// Parse parses a message, and streams its attachments to their destinations. It never fails, and
// reports errors in Message.Problems instead. Memory use is bounded regardless of the message size.
func Parse(ctx context.Context, r io.Reader, to Destination) *Result {
	ctx, cancel := context.WithTimeout(ctx, parseTimeout)
	defer cancel()
	return (&parser{to: to, limits: outerLimits}).message(ctx, r)
}

// message reads a whole message.
func (ps *parser) message(ctx context.Context, r io.Reader) *Result {
	ps.m = &Result{}
	ps.run(ctx, r)
	ps.m.parseFields()
	return ps.m
}

// run parses with panic recovery, so that a parser bug neither loses the message nor blocks later
// ones.
func (ps *parser) run(ctx context.Context, r io.Reader) {
	defer func() {
		if recover() != nil {
			ps.m.AddProblem(ProblemCrash)
		}
	}()

	ps.s = newSource(ctx, r)
	ps.entity(partContext{top: true})
	ps.applyCharset()
	ps.addNested()

	switch err := ps.s.err; {
	case err == nil:
	case errors.Is(err, context.DeadlineExceeded):
		ps.m.AddProblem(ProblemTime)
	default:
		ps.m.AddProblem(ProblemRead)
	}
}

// parseFields populates the address, subject, date and ID fields from Header.
func (m *Message) parseFields() {
	h := m.Header
	m.parseAuthor()
	m.ReplyTo = m.Addresses("Reply-To")
	m.To = m.Addresses("To")
	m.Cc = m.Addresses("Cc")

	subject, _ := m.fieldText("Subject")
	m.Subject = mailtext.Clip(subject, 1000)
	m.Date = parseDate(h.Raw("Date"))

	if ids := MessageIDs(h.All("Message-ID")); len(ids) > 0 {
		m.MessageID = ids[0]
	} else if id := strings.Fields(h.Text("Message-ID")); len(id) > 0 {
		m.MessageID = mailtext.Clip(id[0], 998) // malformed, but still useful for deduplication
	}

	m.InReplyTo = MessageIDs(h.All("In-Reply-To"))
	m.References = MessageIDs(h.All("References"))
}

func (m *Message) parseAuthor() {
	m.From = m.Addresses("From")
	if s := m.Addresses("Sender"); len(s) > 0 {
		m.Sender = s[0]
	}
}

// FromAddress returns the first address in From, falling back to Sender.
func (m *Message) FromAddress() Address {
	for _, a := range m.From {
		if a.Addr != "" {
			return a
		}
	}

	if len(m.From) > 0 {
		return m.From[0]
	}
	return m.Sender
}

// OriginalFrom returns the author as recorded by a mailing list that rewrote From.
func (m *Message) OriginalFrom() []Address {
	return slices.Concat(m.Addresses("X-Original-From"), m.Addresses("X-Original-Sender"), m.Addresses("X-MailFrom"))
}

// ResentFrom returns who last redirected the message (RFC 5322 §3.6.6), or the zero Address.
func (m *Message) ResentFrom() Address {
	if all := ParseAddressList(m.Header.All("Resent-From")); len(all) > 0 {
		return all[0]
	}
	return Address{}
}

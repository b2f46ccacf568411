// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
)

// Parse parses a message. It never fails, and reports errors in Message.Problems instead. Memory
// use is bounded regardless of the message size.
func Parse(ctx context.Context, r io.Reader) *Message { return parseAndExtract(ctx, r, nil) }

// parseAndExtract is like Parse, but also copies out attachments if want is not nil.
func parseAndExtract(ctx context.Context, r io.Reader, want *extraction) *Message {
	ctx, cancel := context.WithTimeout(ctx, parseTimeout)
	defer cancel()
	return (&parser{want: want, limits: outerLimits}).message(ctx, r)
}

// message reads a whole message.
func (ps *parser) message(ctx context.Context, r io.Reader) *Message {
	ps.m = &Message{}
	ps.run(ctx, r)
	ps.m.parseFields()
	return ps.m
}

// run parses with panic recovery, so that a parser bug neither loses the message nor blocks later
// ones.
func (ps *parser) run(ctx context.Context, r io.Reader) {
	defer func() {
		if recover() != nil {
			ps.m.problem(ProblemCrash)
		}
	}()

	ps.s = newSource(ctx, r)
	ps.entity(partContext{top: true})
	ps.finish()
	switch err := ps.s.err; {
	case err == nil:
	case errors.Is(err, context.DeadlineExceeded):
		ps.m.problem(ProblemTime)
	default:
		ps.m.problem(ProblemRead)
	}
}

// parseFields populates the address, subject, date and ID fields from Header.
func (m *Message) parseFields() {
	h := m.Header
	m.parseAuthor()
	m.ReplyTo = m.addresses("Reply-To")
	m.To = m.addresses("To")
	m.Cc = m.addresses("Cc")

	subject, _ := m.fieldText("Subject")
	m.Subject = clip(subject, 1000)
	m.Date = parseDate(h.Raw("Date"))

	if ids := messageIDs(h.All("Message-ID")); len(ids) > 0 {
		m.MessageID = ids[0]
	} else if id := strings.Fields(h.Text("Message-ID")); len(id) > 0 {
		m.MessageID = clip(id[0], 998) // malformed, but still useful for deduplication
	}

	m.InReplyTo = messageIDs(h.All("In-Reply-To"))
	m.References = messageIDs(h.All("References"))
}

func (m *Message) parseAuthor() {
	m.From = m.addresses("From")
	if s := m.addresses("Sender"); len(s) > 0 {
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
	return slices.Concat(m.addresses("X-Original-From"), m.addresses("X-Original-Sender"), m.addresses("X-MailFrom"))
}

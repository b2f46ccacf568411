// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"refdesk/cluster/desk"
)

// maxContainers limits the attached messages and winmail.dat files that are unpacked per message.
const maxContainers = 20

// openPart unpacks an attached message or winmail.dat while streaming it. Nested files are listed
// last, so that the indexes of top-level attachments do not depend on what is unpacked.
func (ps *parser) openPart(index int, kind, name string, r io.Reader) {
	if ps.in > 0 || ps.opened == maxContainers {
		return
	}

	var found []Attachment
	switch {
	case isMail(kind):
		inner := &parser{want: ps.want, limits: innerLimits, in: index + 1}
		if ps.innerText > ps.limits.text {
			inner.limits.text /= 8
		}
		m := inner.message(ps.s.ctx, r)
		ps.innerText += inner.textSize
		ps.m.Forwarded = append(ps.m.Forwarded, m)
		found = m.Attachments
	case kind == "application/ms-tnef" || kind == "application/vnd.ms-tnef" || strings.EqualFold(name, "winmail.dat"):
		t, err := readTNEF(r, func(at int) io.Writer { return ps.want.writer(index+1, at) })
		if err != nil {
			return
		}
		if ps.outlook.text == "" && ps.outlook.html == "" {
			ps.outlook = t
		}

		for i, a := range t.files {
			a.Name = desk.SafeFileName(a.Name)
			if a.Name == "" {
				a.Name = defaultFileName(i+1, a.Type)
			}
			if !strings.Contains(a.Type, "/") {
				a.Type = "application/octet-stream"
			}

			a.Type = clip(oneLine(a.Type), 100)
			a.Flagged = isExecutable(a.Name)
			found = append(found, a)
		}
	default:
		return
	}

	ps.opened++
	for i, a := range found {
		a.In = index + 1
		a.At = i
		ps.nested = append(ps.nested, a)
	}
}

// addNested appends the nested attachments, and uses the winmail.dat body if the message has no
// text.
func (ps *parser) addNested() {
	for _, a := range ps.nested {
		if len(ps.m.Attachments) >= ps.limits.attachments {
			ps.m.problem(ProblemAttachments)
			break
		}
		ps.m.Attachments = append(ps.m.Attachments, a)
	}

	if strings.TrimSpace(ps.m.Text) != "" || ps.in > 0 {
		return
	}

	ps.m.Text = strings.TrimSpace(ps.outlook.text)
	ps.m.charsetAssumed = ps.m.charsetAssumed || ps.outlook.charsetAssumed
	if ps.m.Text == "" && ps.outlook.html != "" {
		ps.m.Text = htmlText(ps.outlook.html)
		ps.m.HTML = ps.outlook.html
		ps.m.HTMLWhole = true
	}
}

// Extract writes the content of Message.Attachments[file] to w. It calls open twice for a nested
// attachment, which needs a second pass. Use an Extractor for several attachments.
func Extract(ctx context.Context, open func() (io.ReadCloser, error), file int, w io.Writer) error {
	pass := func(in, at int) (*Message, error) {
		r, err := open()
		if err != nil {
			return nil, err
		}
		want := &extraction{in: in, at: at, to: w}
		m := parseAndExtract(ctx, r, want)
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

	all *unpacked // if set, it gets every attachment instead
}

// writer returns x for the selected attachment and io.Discard for any other.
func (x *extraction) writer(in, at int) io.Writer {
	if x != nil && x.all != nil {
		return x.all.writer(in, at)
	}
	if x == nil || x.in != in || x.at != at {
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

// ForwardedText returns the text of the attached messages, each preceded by its From, Date and
// Subject.
func (m *Message) ForwardedText() string {
	var all []string
	for _, f := range m.Forwarded {
		head := "Forwarded e-mail"
		fields := [][2]string{{"From", f.FromAddress().String()}, {"Date", f.Header.Text("Date")}, {"Subject", f.Subject}}
		for _, l := range fields {
			if l[1] != "" {
				head += "\n" + l[0] + ": " + l[1]
			}
		}
		all = append(all, strings.TrimSpace(head+"\n\n"+f.displayText()))
	}

	return strings.Join(all, "\n\n")
}

// IsForward reports whether the message forwards another one.
func (m *Message) IsForward() bool {
	return len(m.Forwarded) > 0 || m.HasForwardPrefix()
}

// HasForwardPrefix reports whether the subject starts with a prefix such as "Fwd:".
func (m *Message) HasForwardPrefix() bool { return forwardSubject().MatchString(m.Subject) }

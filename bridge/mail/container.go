// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
)

// mostOpened is how many forwarded mails and winmail.dat of one message are opened.
const mostOpened = 20

// openPart looks into an attachment that holds files itself, while its bytes pass. The files stand behind the message's own, whose
// numbers must not depend on what is opened.
func (w *parser) openPart(index int, kind, name string, r io.Reader) {
	if w.in > 0 || w.opened == mostOpened {
		return
	}
	var found []Attachment
	switch {
	case isMail(kind):
		inner := &parser{want: w.want, limits: innerLimits, in: index + 1}
		if w.innerText > w.limits.text {
			inner.limits.text /= 8
		}
		m := inner.message(w.s.ctx, r)
		w.innerText += inner.textSize
		w.m.Forwarded = append(w.m.Forwarded, m)
		found = m.Attachments
	case kind == "application/ms-tnef" || kind == "application/vnd.ms-tnef" || strings.EqualFold(name, "winmail.dat"):
		t, err := readTNEF(r, func(at int) io.Writer { return w.want.writer(index+1, at) })
		if err != nil {
			return
		}
		if w.outlook.text == "" && w.outlook.html == "" {
			w.outlook = t
		}
		for i, a := range t.files {
			if a.Name = safeName(a.Name); a.Name == "" {
				a.Name = madeUpName(i+1, a.Type)
			}
			if !strings.Contains(a.Type, "/") {
				a.Type = "application/octet-stream"
			}
			a.Type, a.Flagged = clip(oneLine(a.Type), 100), runs(a.Name)
			found = append(found, a)
		}
	default:
		return
	}
	w.opened++
	for i, a := range found {
		a.In, a.At = index+1, i
		w.within = append(w.within, a)
	}
}

// addWithin lists what was found in attachments, and takes the text of a winmail.dat if there is no other.
func (w *parser) addWithin() {
	for _, a := range w.within {
		if len(w.m.Attachments) >= w.limits.attachments {
			w.m.problem(ProblemAttachments)
			break
		}
		w.m.Attachments = append(w.m.Attachments, a)
	}
	if strings.TrimSpace(w.m.Text) != "" || w.in > 0 {
		return
	}
	if w.m.Text = strings.TrimSpace(w.outlook.text); w.m.Text == "" && w.outlook.html != "" {
		w.m.Text, w.m.HTML, w.m.HTMLWhole = htmlText(w.outlook.html), w.outlook.html, true
	}
}

// Extract writes one attachment of a message, by its place in Message.Attachments. One that came within another is found in a second
// pass, hence open.
func Extract(ctx context.Context, open func() (io.ReadCloser, error), file int, w io.Writer) error {
	pass := func(in, at int) (*Message, error) {
		r, err := open()
		if err != nil {
			return nil, err
		}
		want := &wanted{in: in, at: at, to: w}
		m := parseFor(ctx, r, want)
		return m, errors.Join(want.err, r.Close())
	}
	m, err := pass(0, file)
	switch {
	case err != nil:
	case file < 0 || file >= len(m.Attachments):
		err = fmt.Errorf("the mail has %d attachments, not %d", len(m.Attachments), file+1)
	case m.Attachments[file].In > 0:
		_, err = pass(m.Attachments[file].In, m.Attachments[file].At)
	}
	return err
}

// wanted is an attachment whose bytes are passed on.
type wanted struct {
	in, at int // as in Attachment
	to     io.Writer
	err    error // the first of to, which a parser has no use for
}

// writer returns where the bytes of an attachment go.
func (x *wanted) writer(in, at int) io.Writer {
	if x == nil || x.in != in || x.at != at {
		return io.Discard
	}
	return x
}

// Write implements io.Writer.
func (x *wanted) Write(p []byte) (int, error) {
	if x.err == nil {
		_, x.err = x.to.Write(p)
	}
	return len(p), nil
}

// ForwardedText is the text of the mails that came as attachments, each below who wrote it.
func (m *Message) ForwardedText() string {
	var all []string
	for _, f := range m.Forwarded {
		head := "Forwarded e-mail"
		for _, l := range [][2]string{{"From", f.FromAddress().String()}, {"Date", f.Header.Text("Date")}, {"Subject", f.Subject}} {
			if l[1] != "" {
				head += "\n" + l[0] + ": " + l[1]
			}
		}
		all = append(all, strings.TrimSpace(head+"\n\n"+f.Text))
	}
	return strings.Join(all, "\n\n")
}

// PassesOn reports whether the message forwards another one.
func (m *Message) PassesOn() bool {
	return len(m.Forwarded) > 0 || forwardSubject().MatchString(m.Subject)
}

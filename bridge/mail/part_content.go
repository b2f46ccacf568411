// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	"cmp"
	"io"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
)

// leaf handles a part without parts: text that is shown, a report, or an attachment.
func (w *parser) leaf(p place, h Header, ct media, r io.Reader) {
	disposition := parseMedia(h.Raw("Content-Disposition"))
	encoding := h.Raw("Content-Transfer-Encoding")
	name := fileName(disposition, ct)
	switch {
	case p.report && (ct.value == "message/delivery-status" || ct.value == "message/disposition-notification" || ct.value == "message/feedback-report" || ct.value == "message/global-delivery-status"):
		raw, _ := capture(decodeTransfer(r, encoding), kept)
		w.m.report = cmp.Or(w.m.report, decodeCharset(raw, ct.params["charset"]))
	case ct.value == "text/rfc822-headers":
		raw, _ := capture(decodeTransfer(r, encoding), kept)
		w.m.keepReturned(raw)
	case (ct.value == "text/plain" || ct.value == "text/html") && disposition.value != "attachment" && (name == "" || p.top):
		w.text(p, ct, encoding, r)
	default:
		w.attachment(p, h, ct, disposition, name, decodeTransfer(r, encoding))
	}
}

func (m *Message) keepReturned(b []byte) {
	if m.returned == nil {
		m.returned = parseHeader(b)
	}
}

// text takes a part that is shown.
func (w *parser) text(p place, ct media, encoding string, r io.Reader) {
	room := w.limits.text
	if w.textSize >= 2*room-utf8.UTFMax {
		room = 0 // nothing more is kept, so nothing is decoded
	}

	raw, more := capture(r, room*2)
	if more {
		w.m.problem(ProblemText)
	}
	if !plainDespite(raw, encoding) {
		raw, _ = io.ReadAll(decodeTransfer(bytes.NewReader(raw), encoding))
	}
	label := ct.params["charset"]
	if ct.value == "text/html" && label == "" {
		label = metaCharset(raw)
	}
	text := decodeCharset(raw, label)
	if w.textSize+len(text) > 2*room || len(text) > room {
		w.m.problem(ProblemText)
		left := min(room, max(0, 2*room-w.textSize))
		text = desk.CutBytes(text, left)
	}
	w.textSize += len(text)
	if ct.value == "text/plain" && strings.EqualFold(ct.params["format"], "flowed") {
		text = unflow(text, strings.EqualFold(ct.params["delsp"], "yes"))
	}
	w.show(p, text, ct.value == "text/html")
}

// show puts text into its section. Of alternatives of a kind the first wins; the
// texts of a multipart that is an alternative follow each other.
func (w *parser) show(p place, text string, html bool) {
	if len(w.sections) == 0 || !p.alternative && !p.within {
		w.sections = append(w.sections, section{})
	}
	s := &w.sections[len(w.sections)-1]
	switch {
	case html && (!s.hasHTML || p.within):
		s.html = append(s.html, text...)
		s.hasHTML = true
	case !html && (!s.hasPlain || p.within):
		s.plain = append(s.plain, text...)
		s.hasPlain = true
	}
}

// attachment lists a part and passes its bytes on.
func (w *parser) attachment(p place, h Header, ct, disposition media, name string, r io.Reader) {
	if name == "" {
		name = madeUpName(len(w.m.Attachments)+1, ct.value)
	}
	a := Attachment{
		Name: name, Type: ct.value, ContentID: strings.Trim(oneLine(toUTF8(h.Raw("Content-ID"))), "<> "),
		Inline: disposition.value != "attachment" && h.Has("Content-ID"), Flagged: runs(name),
	}
	var seen sample
	r = io.TeeReader(r, &seen)
	index := len(w.m.Attachments)
	listed := index < w.limits.attachments
	if listed {
		r = io.TeeReader(r, w.want.writer(w.in, index))
	} else {
		w.m.problem(ProblemAttachments)
	}
	if listed && !p.report {
		w.openPart(index, ct.value, name, r)
	}
	_, _ = io.Copy(io.Discard, r) // the source keeps its errors, and so does what is wanted
	a.Size, a.Cut = seen.size, w.s.hit == -2 && len(w.s.open) > 0
	if listed {
		w.m.Attachments = append(w.m.Attachments, a)
	}
	switch {
	case isMail(ct.value):
		w.m.keepReturned(seen.head)
	case ct.is("text/") && w.spare == "" && w.spares < maxAttempts:
		w.spares++
		text := decodeCharset(seen.head, ct.params["charset"])
		switch ct.value {
		case "text/html":
			text = htmlText(text)
		case "text/calendar":
			text = calendarText(text)
		}
		w.spare = text
	}
}

// sample counts what is written to it, and keeps the start.
type sample struct {
	head []byte
	size int64
}

func (s *sample) Write(p []byte) (int, error) {
	s.head = append(s.head, p[:min(64<<10-len(s.head), len(p))]...)
	s.size += int64(len(p))
	return len(p), nil
}

// finish puts the sections together.
func (w *parser) finish() {
	var plain, html []string
	whole := true
	for _, s := range w.sections {
		switch {
		case len(bytes.TrimSpace(s.plain)) > 0:
			plain = append(plain, bestAlternative(string(s.plain), string(s.html)))
			whole = whole && s.hasHTML
		case s.hasHTML:
			plain = append(plain, htmlText(string(s.html)))
		}
		if s.hasHTML {
			html = append(html, string(s.html))
		}
	}
	w.m.Text = w.m.namePictures(strings.Join(plain, "\n\n"))
	w.m.HTML = strings.Join(html, "\n")
	w.m.HTMLWhole = whole && len(html) > 0
	w.addWithin()
	if strings.TrimSpace(w.m.Text) == "" {
		w.m.Text = w.spare
	}
}

// bestAlternative returns the plain text, unless the HTML has struck-out text or a data table: mail
// clients drop the strike-through and the columns from their plain alternative.
func bestAlternative(plain, html string) string {
	if contains(strings.ToLower(html), []string{"<s>", "<s ", "<strike", "<del", "line-through", "<table"}) {
		if r := render(html); r.formatted {
			return joinLines(r.lines)
		}
	}
	return strings.TrimRight(plain, "\n")
}

// unflow joins the lines of format=flowed (RFC 3676 §4). Quoted lines keep their breaks: the rules for quotes read lines.
func unflow(s string, delsp bool) string {
	var out strings.Builder
	for more := true; more; {
		var l string
		l, s, more = strings.Cut(s, "\n")

		quoted := strings.HasPrefix(l, ">")
		if !quoted {
			l = strings.TrimPrefix(l, " ") // stuffed
		}
		flows := strings.HasSuffix(l, " ") && l != "-- " && !quoted && more
		if flows {
			next, _, _ := strings.Cut(s, "\n")
			flows = !strings.HasPrefix(next, ">") && strings.TrimSpace(next) != "" && next != "-- "
		}
		if flows && delsp {
			l = strings.TrimSuffix(l, " ")
		}
		out.WriteString(l)
		if !flows && more {
			out.WriteByte('\n')
		}
	}
	return out.String()
}

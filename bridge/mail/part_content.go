// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	"cmp"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
)

// leaf handles a non-multipart entity: body text, a report or an attachment.
func (ps *parser) leaf(p partContext, h Header, ct media, r io.Reader) {
	disposition := parseMedia(h.Raw("Content-Disposition"))
	encoding := h.Raw("Content-Transfer-Encoding")
	name := fileName(disposition, ct)
	isReport := ct.value == "message/delivery-status" || ct.value == "message/disposition-notification" ||
		ct.value == "message/feedback-report" || ct.value == "message/global-delivery-status"

	switch {
	case p.report && isReport:
		raw, _ := capture(decodeTransfer(r, encoding), maxCapture)
		report, _ := decodeCharset(raw, ct.params["charset"])
		ps.m.report = cmp.Or(ps.m.report, report)
	case ct.value == "text/rfc822-headers":
		raw, _ := capture(decodeTransfer(r, encoding), maxCapture)
		ps.m.keepReturned(raw)
	case (ct.value == "text/plain" || ct.value == "text/html") && disposition.value != "attachment" && (name == "" || p.top):
		ps.text(p, ct, encoding, r)
	default:
		ps.attachment(p, h, ct, disposition, name, decodeTransfer(r, encoding))
	}
}

func (m *Message) keepReturned(b []byte) {
	if m.returned == nil {
		m.returned = parseHeader(b)
	}
}

// text decodes a body text part and adds it to the message.
func (ps *parser) text(p partContext, ct media, encoding string, r io.Reader) {
	room := ps.limits.text
	if ps.textSize >= 2*room-utf8.UTFMax {
		room = 0 // nothing more is kept, so nothing is decoded
	}

	raw, more := capture(r, room*2)
	if more {
		ps.m.problem(ProblemText)
	}
	if !mislabelledBase64(raw, encoding) {
		raw, _ = io.ReadAll(decodeTransfer(bytes.NewReader(raw), encoding))
	}

	label := ct.params["charset"]
	if ct.value == "text/html" && label == "" {
		label = metaCharset(raw)
	}
	ps.declareCharset(label)

	text, assumed := decodeCharset(raw, label)
	ps.m.charsetAssumed = ps.m.charsetAssumed || assumed
	if ps.textSize+len(text) > 2*room || len(text) > room {
		ps.m.problem(ProblemText)
		left := min(room, max(0, 2*room-ps.textSize))
		text = desk.CutBytes(text, left)
	}
	ps.textSize += len(text)

	if ct.value == "text/plain" && strings.EqualFold(ct.params["format"], "flowed") {
		text = unflow(text, strings.EqualFold(ct.params["delsp"], "yes"))
	}
	ps.addText(p, text, ct.value == "text/html")
}

// addText adds text to its section. Among alternatives of the same type the first wins, while parts
// nested in one alternative are concatenated.
func (ps *parser) addText(p partContext, text string, html bool) {
	if len(ps.sections) == 0 || (!p.alternative && !p.inAlternative) {
		ps.sections = append(ps.sections, section{})
	}

	s := &ps.sections[len(ps.sections)-1]
	switch {
	case html && (!s.hasHTML || p.inAlternative):
		s.html = append(s.html, text...)
		s.hasHTML = true
	case !html && (!s.hasPlain || p.inAlternative):
		s.plain = append(s.plain, text...)
		s.hasPlain = true
	}
}

// attachment records an attachment, and copies it out if it is being extracted.
func (ps *parser) attachment(p partContext, h Header, ct, disposition media, name string, r io.Reader) {
	if name == "" {
		name = defaultFileName(len(ps.m.Attachments)+1, ct.value)
	}

	a := Attachment{
		Name: name, Type: ct.value, ContentID: strings.Trim(oneLine(toUTF8(h.Raw("Content-ID"))), "<> "),
		Inline: disposition.value != "attachment" && h.Has("Content-ID"), Flagged: isExecutable(name),
	}

	var seen sample
	r = io.TeeReader(r, &seen)
	index := len(ps.m.Attachments)
	listed := index < ps.limits.attachments
	if listed {
		r = io.TeeReader(r, ps.want.writer(ps.in, index))
	} else {
		ps.m.problem(ProblemAttachments)
	}

	if listed && !p.report {
		ps.openPart(index, ct.value, name, r)
	}

	_, _ = io.Copy(io.Discard, r) // source and extraction record their own errors
	a.Size = seen.size
	a.Cut = ps.s.hit == hitEOF && len(ps.s.open) > 0
	if listed {
		ps.m.Attachments = append(ps.m.Attachments, a)
	}

	raw := rawFileName{index: index, disposition: h.Raw("Content-Disposition"), content: h.Raw("Content-Type")}
	if listed && !utf8.ValidString(raw.disposition+raw.content) {
		ps.rawNames = append(ps.rawNames, raw)
	}

	switch {
	case isMail(ct.value):
		ps.m.keepReturned(seen.head)
	case ct.is("text/") && ps.fallbackText == "" && ps.fallbacks < maxAttempts:
		ps.fallbacks++
		text, assumed := decodeCharset(seen.head, ct.params["charset"])
		switch ct.value {
		case "text/html":
			text = htmlText(text)
		case "text/calendar":
			text = calendarText(text)
		}

		ps.fallbackText = text
		ps.fallbackAssumed = assumed
	}
}

// sample is a writer that counts bytes and keeps the first 64 KiB.
type sample struct {
	head []byte
	size int64
}

func (s *sample) Write(p []byte) (int, error) {
	s.head = append(s.head, p[:min(64<<10-len(s.head), len(p))]...)
	s.size += int64(len(p))
	return len(p), nil
}

// finish joins the sections into Text and HTML.
func (ps *parser) finish() {
	var html, texts, displayed, replaced []string
	whole := true
	for _, s := range ps.sections {
		switch {
		case len(bytes.TrimSpace(s.plain)) > 0:
			text, display := chooseAlternative(string(s.plain), string(s.html))
			if text != strings.TrimRight(string(s.plain), "\n") {
				replaced = append(replaced, string(s.plain))
			}
			texts = append(texts, text)
			displayed = append(displayed, display)
			whole = whole && s.hasHTML
		case s.hasHTML:
			text := htmlText(string(s.html))
			texts = append(texts, text)
			displayed = append(displayed, text)
		}
		if s.hasHTML {
			html = append(html, string(s.html))
		}
	}

	m := ps.m
	m.replaced = strings.Join(replaced, "\n\n")
	m.Text = strings.Join(texts, "\n\n")
	m.HTML = strings.Join(html, "\n")
	m.HTMLWhole = whole && len(html) > 0
	ps.applyCharset()
	ps.addNested()
	ps.addDataPictures()

	m.Text = m.namePictures(m.Text)
	if !slices.Equal(displayed, texts) && !slices.Contains(m.Problems, ProblemText) { // the HTML may be cut off
		m.display = m.namePictures(strings.Join(displayed, "\n\n"))
	}
	if strings.TrimSpace(m.Text) == "" {
		m.Text = ps.fallbackText
		m.charsetAssumed = m.charsetAssumed || ps.fallbackAssumed
	}
}

// unflow decodes format=flowed (RFC 3676 §4). Quoted lines keep their breaks, because quote
// detection works on lines.
func unflow(s string, delsp bool) string {
	var out strings.Builder
	for more := true; more; {
		var l string
		l, s, more = strings.Cut(s, "\n")

		quoted := strings.HasPrefix(l, ">")
		if !quoted {
			l = strings.TrimPrefix(l, " ") // undo space-stuffing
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

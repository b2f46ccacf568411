// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"bytes"
	"cmp"
	"io"
	"strings"
	"unicode/utf8"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/cluster/desk"
)

// leaf handles a non-multipart entity: body text, a report or an attachment.
func (ps *parser) leaf(p partContext, h Header, ct Media, r io.Reader) {
	disposition := parseMedia(h.Raw("Content-Disposition"))
	encoding := h.Raw("Content-Transfer-Encoding")
	name := fileName(disposition, ct)
	isReport := ct.Value == "message/delivery-status" || ct.Value == "message/disposition-notification" ||
		ct.Value == "message/feedback-report" || ct.Value == "message/global-delivery-status"

	switch {
	case p.report && isReport:
		raw, _ := capture(decodeTransfer(r, encoding), MaxCapture)
		report, _ := decodeCharset(raw, ct.Params["charset"])
		ps.m.Report = cmp.Or(ps.m.Report, report)
	case ct.Value == "text/rfc822-headers":
		raw, _ := capture(decodeTransfer(r, encoding), MaxCapture)
		ps.m.keepReturned(raw)
	case (ct.Value == "text/plain" || ct.Value == "text/html") && disposition.Value != "attachment" && (name == "" || p.top):
		ps.text(p, ct, encoding, r)
	default:
		ps.attachment(p, h, ct, disposition, name, decodeTransfer(r, encoding))
	}
}

func (m *Message) keepReturned(b []byte) {
	if m.Returned == nil {
		m.Returned = ParseHeader(b)
	}
}

// text decodes a body text part and adds it to the message.
func (ps *parser) text(p partContext, ct Media, encoding string, r io.Reader) {
	room := ps.limits.text
	if ps.textSize >= 2*room-utf8.UTFMax {
		room = 0 // nothing more is kept, so nothing is decoded
	}

	raw, more := capture(r, room*2)
	if more {
		ps.m.AddProblem(ProblemText)
	}
	if !mislabelledBase64(raw, encoding) {
		raw, _ = io.ReadAll(decodeTransfer(bytes.NewReader(raw), encoding))
	}

	label := ct.Params["charset"]
	if ct.Value == "text/html" && label == "" {
		label = metaCharset(raw)
	}
	ps.declareCharset(label)

	text, assumed := decodeCharset(raw, label)
	ps.m.CharsetAssumed = ps.m.CharsetAssumed || assumed
	if ps.textSize+len(text) > 2*room || len(text) > room {
		ps.m.AddProblem(ProblemText)
		left := min(room, max(0, 2*room-ps.textSize))
		text = desk.CutBytes(text, left)
	}
	ps.textSize += len(text)

	if ct.Value == "text/plain" && strings.EqualFold(ct.Params["format"], "flowed") {
		text = unflow(text, strings.EqualFold(ct.Params["delsp"], "yes"))
	}
	ps.addText(p, text, ct.Value == "text/html")
}

// addText adds text to its section. Among alternatives of the same type the first wins, while parts
// nested in one alternative are concatenated.
func (ps *parser) addText(p partContext, text string, html bool) {
	if len(ps.m.Sections) == 0 || (!p.alternative && !p.inAlternative) {
		ps.m.Sections = append(ps.m.Sections, Section{})
	}

	s := &ps.m.Sections[len(ps.m.Sections)-1]
	switch {
	case html && (!s.HasHTML || p.inAlternative):
		s.HTML = append(s.HTML, text...)
		s.HasHTML = true
	case !html && (!s.hasPlain || p.inAlternative):
		s.Plain = append(s.Plain, text...)
		s.hasPlain = true
	}
}

// attachment records an attachment, and copies it to its destination.
func (ps *parser) attachment(p partContext, h Header, ct, disposition Media, name string, r io.Reader) {
	if name == "" {
		name = DefaultFileName(len(ps.m.Attachments)+1, ct.Value)
	}

	a := Attachment{
		Name: name, Type: ct.Value, ContentID: strings.Trim(mailtext.OneLine(ToUTF8(h.Raw("Content-ID"))), "<> "),
		Inline: disposition.Value != "attachment" && h.Has("Content-ID"), Flagged: isExecutable(name),
	}

	var seen sample
	r = io.TeeReader(r, &seen)
	index := len(ps.m.Attachments)
	listed := index < ps.limits.attachments
	if listed {
		r = io.TeeReader(r, ps.to(ps.in, index))
	} else {
		ps.m.AddProblem(ProblemAttachments)
	}

	if listed && !p.report {
		ps.openPart(index, ct.Value, name, r)
	}

	_, _ = io.Copy(io.Discard, r) // the source and the destination record their own errors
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
	case isMail(ct.Value):
		ps.m.keepReturned(seen.head)
	case ct.is("text/") && len(ps.m.AttachedTexts) < maxAttempts:
		text, assumed := decodeCharset(seen.head, ct.Params["charset"])
		ps.m.AttachedTexts = append(ps.m.AttachedTexts, AttachedText{ct.Value, text, assumed})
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

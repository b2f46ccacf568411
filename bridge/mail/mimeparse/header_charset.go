// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/japanese"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/cluster/desk/lazyregexp"
)

// Older web forms write raw header fields in the charset of their text. That is known only after the
// body, so subjects, names and file names are decoded last.

// rawFileName holds the fields that name an attachment, if they are not UTF-8.
type rawFileName struct {
	index                int // into Message.Attachments
	disposition, content string
}

// declareCharset records the label of the first text that has one other than ASCII.
func (ps *parser) declareCharset(label string) {
	if label = normaliseLabel(label); ps.declared == "" && !isASCIILabel(label) {
		ps.declared = label
	}
}

// isHeaderCharset reports whether header fields that are not UTF-8 could be written in a charset.
func isHeaderCharset(label string) bool {
	if label == "" || isUTF8Label(label) {
		return false
	}

	e := lookupEncoding(label)
	if e == nil || e == japanese.ISO2022JP { // that has only 7 bits, and decodeRaw recognises it
		return false
	}

	const probe = "Subject:"
	text, _ := decodeWith(e, []byte(probe))
	return text == probe // unlike in UTF-16
}

// applyCharset runs after the body. It sets the charset of the header fields, and corrects the file names.
func (ps *parser) applyCharset() {
	ps.declareCharset(ps.m.ContentType.Params["charset"]) // some forms label only the multipart
	if isHeaderCharset(ps.declared) {
		ps.m.headerCharset = ps.declared
		ps.transcodeFileNames()
	}
}

// transcode converts a field's value from the message's charset to UTF-8. Valid UTF-8 and encoded words
// stay as they are, and so does everything if there is no headerCharset. assumed is as for decodeCharset.
func (m *Message) transcode(value string) (text string, assumed bool) {
	if m.headerCharset == "" || utf8.ValidString(value) {
		return value, false
	}

	var out strings.Builder
	at := 0
	words := encodedWord().FindAllStringIndex(value, maxEncodedWords)
	for _, word := range append(words, []int{len(value), len(value)}) {
		raw := value[at:word[0]]
		if !utf8.ValidString(raw) {
			var wrong bool
			raw, wrong = decodeCharset([]byte(raw), m.headerCharset)
			assumed = assumed || wrong
		}

		out.WriteString(raw)
		out.WriteString(value[word[0]:word[1]])
		at = word[1]
	}
	return out.String(), assumed
}

// fieldText is like Header.Text, but uses the message's charset. assumed is as for decodeCharset.
func (m *Message) fieldText(name string) (text string, assumed bool) {
	value, wrong := m.transcode(m.Header.Raw(name))
	text, assumed = decodeField(value)
	return mailtext.OneLine(text), assumed || wrong
}

// Addresses parses the address lists of all fields with the name. They are transcoded first, because the
// second byte of a Shift_JIS, GBK or Big5 character may look like punctuation.
func (m *Message) Addresses(name string) []Address {
	values := m.Header.All(name)
	for i, value := range values {
		values[i], _ = m.transcode(value)
	}
	return ParseAddressList(values)
}

// HeaderOnlyFrom is like FromAddress, but ignores the charset that the body declares. Permanent
// deduplication keys depend on it.
func (m *Message) HeaderOnlyFrom() Address {
	headerOnly := Message{Header: m.Header}
	headerOnly.parseAuthor()
	return headerOnly.FromAddress()
}

// extendedName matches a file name that has a charset of its own (RFC 2231 §4).
var extendedName = lazyregexp.New(`(?i)name\*(0\*)?\s*=\s*"?[\w-]+'`)

// transcodeFileNames names the attachments in ps.rawNames again, in the message's charset.
func (ps *parser) transcodeFileNames() {
	parse := func(value string) Media {
		if !extendedName().MatchString(value) {
			value, _ = ps.m.transcode(value)
		}
		return parseMedia(value)
	}

	for _, raw := range ps.rawNames {
		a := &ps.m.Attachments[raw.index]
		content := parse(raw.content)
		content.Value = a.Type

		if name := fileName(parse(raw.disposition), content); name != "" {
			a.Name = name
			a.Flagged = isExecutable(name)
		}
	}
}

// HeaderCharsetAssumed reports whether characters may be wrong in the subject or the sender.
func (m *Message) HeaderCharsetAssumed() bool {
	_, inSubject := m.fieldText("Subject")
	_, inSender := m.fieldText("From")
	return inSubject || inSender
}

// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"mime"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk/lazyregexp"
)

// Draft describes an outgoing message completely, so that it yields the same bytes on any node at
// any time.
type Draft struct {
	From      mimeparse.Address
	ReplyTo   mimeparse.Address // zero: none
	To, Cc    []mimeparse.Address
	Subject   string // of the thread, with or without "Re:" and tag
	Reply     bool   // prefix the subject with "Re:"
	Tag       uint64 // the ticket for [#57] in the subject; 0: none
	Date      time.Time
	MessageID string
	Boundary  string // letters and digits

	InReplyTo  string
	References []string

	Text string
	HTML string // trusted HTML alternative; may be empty

	// LiteralLines is the number of lines at the start of Text in which ">" does not mark a quote.
	LiteralLines int

	Files []File

	Purpose  Purpose
	Ticket   uint64 // X-Refdesk-Ticket; 0: none
	Hop      int    // X-Refdesk-Hop, for loop detection
	Instance string // X-Refdesk-Instance, to recognise our own messages
}

// File is an attachment of an outgoing mail.
type File struct {
	Name string
	Type string // media type without parameters
	Data []byte

	Width int // in pixels, at which to show it if it is embedded; 0 = its own

	contentID string // set by Draft.EmbedPicture
}

// Purpose selects the header fields that suppress automatic replies.
type Purpose uint8

// Purposes of outgoing messages.
const (
	Answer       Purpose = iota // written by staff; no Auto-Submitted field
	Acknowledge                 // Auto-Submitted: auto-replied
	Notification                // Auto-Submitted: auto-generated
)

var (
	composedID      = lazyregexp.New(`^<[^<>\s@]{1,400}@[^<>\s@]{1,255}>$`)
	boundaryOK      = lazyregexp.New(`^[0-9A-Za-z]{8,60}$`)
	addrOK          = lazyregexp.New(`^([^\s<>()\[\]\\,;:@"]|\\x\{[[:xdigit:]]{2}\}){1,128}@[^\s<>()\[\]\\,;:@"]{1,255}$`)
	replyWord       = lazyregexp.New(`(?i)^\s*((re|aw|antw|sv|vs|ref|rif|odp|ynt|res|enc|回复|回覆|答复|返信|rv|tr|wg|fw|fwd)\s*(\[\d+\]|\(\d+\))?\s*[:：]\s*)+`)
	nonAlphanumeric = lazyregexp.New(`[^0-9A-Za-z]`)
	anyTag          = lazyregexp.New(`\s*\[#\d{1,19}\]`)
)

// Compose encodes a draft with CRLF line endings. It rejects invalid drafts, such as one without
// recipients or with a line break in an address.
func Compose(d Draft) ([]byte, error) {
	if err := d.check(); err != nil {
		return nil, err
	}

	w := &composer{}
	w.head(d)
	embedded, attached := d.splitFiles()
	if len(attached) == 0 {
		w.related(d, embedded)
		return w.b.Bytes(), nil
	}

	boundary := d.Boundary + "files"
	w.field("Content-Type", `multipart/mixed; boundary="`+boundary+`"`)
	w.b.WriteString("\r\n--" + boundary + "\r\n")
	w.related(d, embedded)
	for _, f := range attached {
		w.b.WriteString("\r\n--" + boundary + "\r\n")
		w.file(f)
	}

	w.b.WriteString("\r\n--" + boundary + "--\r\n")
	return w.b.Bytes(), nil
}

// file writes an attachment as a MIME part.
func (w *composer) file(f File) {
	kind := f.Type
	if mediaType, _, err := mime.ParseMediaType(kind); err != nil || mediaType != kind {
		kind = "application/octet-stream"
	}

	disposition := "attachment"
	if f.contentID != "" {
		disposition = "inline"
		w.field("Content-ID", "<"+f.contentID+">")
	}

	w.field("Content-Type", kind)
	w.field("Content-Disposition", mime.FormatMediaType(disposition, map[string]string{"filename": mailtext.OneLine(f.Name)}))
	w.field("Content-Transfer-Encoding", "base64")
	w.b.WriteString("\r\n")
	const line = 57 // bytes that make 76 characters (RFC 2045 §6.8)
	w.b.Grow(len(f.Data)/line*78 + 80)
	for chunk := range slices.Chunk(f.Data, line) {
		w.b.Write(base64.StdEncoding.AppendEncode(w.b.AvailableBuffer(), chunk))
		w.b.WriteString("\r\n")
	}
}

// text writes the body as text/plain or multipart/alternative.
func (w *composer) text(d Draft) {
	const flowed = "text/plain; charset=utf-8; format=flowed"
	if d.HTML == "" {
		w.textPart(flowed, flow(d.Text, d.LiteralLines))
		return
	}

	w.field("Content-Type", `multipart/alternative; boundary="`+d.Boundary+`"`)
	w.b.WriteString("\r\n--" + d.Boundary + "\r\n")
	w.textPart(flowed, flow(d.Text, d.LiteralLines))
	w.b.WriteString("\r\n--" + d.Boundary + "\r\n")
	w.textPart("text/html; charset=utf-8", d.HTML)
	w.b.WriteString("\r\n--" + d.Boundary + "--\r\n")
}

func (w *composer) textPart(kind, text string) {
	w.field("Content-Type", kind)
	w.field("Content-Transfer-Encoding", "quoted-printable")
	w.b.WriteString("\r\n")
	w.b.Write(quotedPrintable(text))
}

func (d Draft) check() error {
	var errs []error
	if len(d.To)+len(d.Cc) == 0 {
		errs = append(errs, errors.New("no recipient"))
	}

	all := slices.Concat([]mimeparse.Address{d.From}, d.To, d.Cc)
	if d.ReplyTo.Addr != "" {
		all = append(all, d.ReplyTo)
	}

	for _, a := range all {
		if !IsSendableAddress(a.Addr) {
			errs = append(errs, errors.New("a sender or recipient is not an address")) // unnamed, since alerts quote this
		}
	}

	if !composedID().MatchString(d.MessageID) {
		errs = append(errs, fmt.Errorf("%q is not a Message-ID", d.MessageID))
	}
	if (d.HTML != "" || len(d.Files) > 0) && !boundaryOK().MatchString(d.Boundary) {
		errs = append(errs, fmt.Errorf("%q is not a boundary", d.Boundary))
	}
	if d.Date.IsZero() {
		errs = append(errs, errors.New("no date"))
	}
	if err := errors.Join(errs...); err != nil {
		return fmt.Errorf("compose mail: %w", err)
	}

	return nil
}

// IsSendableAddress reports whether an address, as returned by StoredAddress, is valid in a header.
func IsSendableAddress(addr string) bool {
	return addrOK().MatchString(addr) && utf8.ValidString(addr) && mailtext.OneLine(addr) == addr
}

type composer struct{ b bytes.Buffer }

func (w *composer) head(d Draft) {
	w.field("Date", d.Date.Format("Mon, 02 Jan 2006 15:04:05 -0700"))
	w.field("From", formatMailbox(d.From))
	if d.ReplyTo.Addr != "" {
		w.field("Reply-To", formatMailbox(d.ReplyTo))
	}

	w.list("To", d.To)
	w.list("Cc", d.Cc)
	w.field("Subject", encodeText(subject(d), len("Subject: ")))
	w.field("Message-ID", d.MessageID)
	if composedID().MatchString(d.InReplyTo) {
		w.field("In-Reply-To", d.InReplyTo)
	}
	if refs := references(d.References, d.InReplyTo); len(refs) > 0 {
		w.b.WriteString("References: " + strings.Join(refs, "\r\n ") + "\r\n")
	}

	switch d.Purpose {
	case Acknowledge:
		w.field("Auto-Submitted", "auto-replied")
		w.field("Precedence", "bulk") // for responders older than RFC 3834
	case Notification:
		w.field("Auto-Submitted", "auto-generated")
	}

	w.field("X-Auto-Response-Suppress", "OOF, AutoReply")

	if d.Ticket != 0 {
		w.field("X-Refdesk-Ticket", strconv.FormatUint(d.Ticket, 10))
	} else if d.Purpose == Notification {
		w.field(noticeField, d.MessageID)
	}

	w.field("X-Refdesk-Hop", strconv.Itoa(max(0, d.Hop)))
	if id := mailtext.Clip(nonAlphanumeric().ReplaceAllString(d.Instance, ""), 64); id != "" {
		w.field("X-Refdesk-Instance", id)
	}
	w.field("MIME-Version", "1.0")
}

// field writes a header field. Any line breaks in value must be valid folding.
func (w *composer) field(name, value string) { fmt.Fprintf(&w.b, "%s: %s\r\n", name, value) }

// list writes an address list, one address per line.
func (w *composer) list(name string, all []mimeparse.Address) {
	if len(all) == 0 {
		return
	}
	lines := make([]string, len(all))
	for i, a := range all {
		lines[i] = formatMailbox(a)
	}
	w.field(name, strings.Join(lines, ",\r\n "))
}

// formatMailbox formats a name and address. It omits a name that contains @, which could spoof an
// address.
func formatMailbox(a mimeparse.Address) string {
	a.Addr = mimeparse.WireAddress(a.Addr)
	name := headerText(a.Name)
	switch {
	case name == "" || strings.Contains(name, "@"):
		return a.Addr
	case mailtext.IsASCII(name):
		return mimeparse.QuoteString(name) + " <" + a.Addr + ">"
	}

	// Use B encoding, because Q allows characters that are special in a phrase (RFC 2047 §5).
	return foldEncodedWords(mime.BEncoding.Encode("utf-8", name)) + "\r\n <" + a.Addr + ">"
}

// headerText removes line breaks, control and bidi characters, and truncates to 200 characters.
func headerText(s string) string {
	return mailtext.Clip(mailtext.OneLine(strings.ToValidUTF8(s, "")), 200)
}

// encodeText folds an unstructured field value, using encoded words (RFC 2047 §2) unless it is
// ASCII.
func encodeText(s string, used int) string {
	if mailtext.IsASCII(s) {
		return fold(strings.ReplaceAll(s, "=?", "= ?"), used) // so that it is not parsed as an encoded word
	}
	return foldEncodedWords(mime.QEncoding.Encode("utf-8", s))
}

// foldEncodedWords puts each encoded word on its own line.
func foldEncodedWords(s string) string { return strings.ReplaceAll(s, "?= =?", "?=\r\n =?") }

func fold(s string, used int) string {
	var b strings.Builder
	for i, word := range strings.Split(s, " ") {
		switch {
		case i == 0:
		case used+1+len(word) > 76:
			b.WriteString("\r\n ")
			used = 1
		default:
			b.WriteByte(' ')
			used++
		}

		b.WriteString(word)
		used += len(word)
	}

	return b.String()
}

// subject returns "Re: original [#57]", without duplicating the prefix or tag. It must be stable,
// or Gmail starts a new thread.
func subject(d Draft) string {
	s := headerText(d.Subject)
	if d.Tag != 0 {
		s = anyTag().ReplaceAllString(s, "")
	}
	if d.Reply {
		s = "Re: " + replyWord().ReplaceAllString(s, "")
	}

	s = strings.TrimSpace(s)
	if d.Tag != 0 {
		tag := fmt.Sprintf("[#%d]", d.Tag)
		s = strings.TrimSpace(mailtext.Clip(s, 200-len(tag)-1)) + " " + tag
	}
	return strings.TrimSpace(s)
}

// references keeps the first ID and up to the last twenty, within 900 bytes. Some servers reject
// longer fields, and clients thread by the first and last IDs.
func references(ids []string, inReplyTo string) []string {
	var good []string
	for _, id := range append(slices.Clone(ids), inReplyTo) {
		valid := composedID().MatchString(id) && len(id) <= 400 && mailtext.IsASCII(id) && mailtext.OneLine(id) == id
		if valid && (len(good) == 0 || good[len(good)-1] != id) {
			good = append(good, id)
		}
	}

	if len(good) == 0 {
		return nil
	}

	first := good[0]
	rest := good[max(1, len(good)-20):]
	size := len("References: ") + len(first) + 2
	at := len(rest)
	for at > 0 && size+len(rest[at-1])+3 < 900 {
		at--
		size += len(rest[at]) + 3
	}

	return append([]string{first}, rest[at:]...)
}

// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"errors"
	"fmt"
	"html/template"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// MailView is a mail as a page shows it.
type MailView struct {
	Subject string
	Fields  []MailField   // From, To, Date, …
	Body    template.HTML // made of the desk's own tags
	Remote  int           // pictures on other servers, which were left out
}

// MailField is a field of a mail's header, in words.
type MailField struct{ Name, Value string }

// mailPageData is a mail with those that were forwarded in it.
type mailPageData struct {
	Ticket, Entry uint64
	Mails         []MailView
	Attached      []attached
	Missing       []string
	Download      string
}

// OriginalPage is GET /tickets/{ticket}/entries/{entry}/original: the mail as it came, with its pictures in their places.
func (p *Pages) OriginalPage(w http.ResponseWriter, r *http.Request, who *session.Identity, e *desk.TicketEntry) (err error) {
	at := fmt.Sprintf("/tickets/%d/entries/%d", e.Ticket, e.N)
	data := &mailPageData{Ticket: e.Ticket, Entry: e.N, Download: at + "/mail"}
	data.Mails, err = p.deps.Originals.Read(r.Context(), e.Blob, func(file int) string {
		if file >= len(e.Files) {
			return ""
		}
		return fmt.Sprintf("%s/pictures/%d", at, file+1)
	})
	if err != nil {
		return fmt.Errorf("read the mail of ticket %d: %w", e.Ticket, err)
	}
	data.Attached, data.Missing = p.attachments(e), missing(e)
	subject := ""
	if len(data.Mails) > 0 {
		subject = data.Mails[0].Subject
	}
	return p.Render(w, r, who, "original", session.Page{Title: "E-mail: " + wording.FirstWords(subject, 80), Section: "/tickets", Data: data})
}

// Picture is GET /tickets/{ticket}/entries/{entry}/pictures/{file}: an attachment that is a picture, whatever its sender calls it.
func (p *Pages) Picture(w http.ResponseWriter, r *http.Request, _ *session.Identity, e *desk.TicketEntry) error {
	n, err := fileIn(r, e)
	if err != nil {
		return err
	}
	out := &pictureWriter{w: w}
	err = p.deps.Originals.Attachment(r.Context(), e.Blob, n, out)
	if !out.begun { // it is no picture, or there is none
		return &desk.Error{Code: desk.NotFound, Field: "file"}
	}
	p.ended(r, err)
	return nil
}

// pictureWriter passes a picture on, and nothing else: what a file is, its first bytes tell.
type pictureWriter struct {
	w     http.ResponseWriter
	begun bool
	head  []byte
}

// Write implements io.Writer.
func (p *pictureWriter) Write(b []byte) (int, error) {
	if p.begun {
		return p.w.Write(b)
	}
	p.head = append(p.head, b...)
	if len(p.head) < 16 {
		return len(b), nil
	}
	kind := http.DetectContentType(p.head)
	if !files.IsPicture(kind) {
		return 0, errNoPicture
	}
	sandboxed(p.w, kind)
	p.w.Header().Set("Cache-Control", "private, max-age=3600")
	p.begun = true
	if _, err := p.w.Write(p.head); err != nil {
		return 0, err
	}
	return len(b), nil
}

var errNoPicture = errors.New("no picture that browsers show")

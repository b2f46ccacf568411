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

// MailView is an email rendered for display.
type MailView struct {
	Subject string
	Fields  []MailField   // From, To, Date, …
	Body    template.HTML // sanitized HTML
	Remote  int           // number of remote images that were blocked
}

// MailField is a decoded header field.
type MailField struct{ Name, Value string }

// mailPageData is the template data for an original email and the messages forwarded in it.
type mailPageData struct {
	Ticket, Entry uint64
	Mails         []MailView
	Attached      []attachmentView
	Missing       []string
	Download      string
}

// OriginalPage handles GET /tickets/{ticket}/entries/{entry}/original, which shows the original
// email with its inline images.
func (p *Pages) OriginalPage(
	w http.ResponseWriter, r *http.Request, who *session.Identity, e *desk.TicketEntry,
) (err error) {
	entryURL := fmt.Sprintf("/tickets/%d/entries/%d", e.Ticket, e.N)
	data := &mailPageData{Ticket: e.Ticket, Entry: e.N, Download: entryURL + "/mail"}
	data.Mails, err = p.deps.Originals.Read(r.Context(), e.Blob, func(file int) string {
		if file >= len(e.Files) {
			return ""
		}
		return fmt.Sprintf("%s/pictures/%d", entryURL, file+1)
	})
	if err != nil {
		return fmt.Errorf("read the mail of ticket %d: %w", e.Ticket, err)
	}

	data.Attached = p.attachments(e)
	data.Missing = mailProblems(e)
	subject := ""
	if len(data.Mails) > 0 {
		subject = data.Mails[0].Subject
	}

	return p.Render(w, r, who, "original", session.Page{
		Title:   "Email: " + wording.FirstWords(subject, 80),
		Section: "/tickets",
		Data:    data,
	})
}

// Picture handles GET /tickets/{ticket}/entries/{entry}/pictures/{file}. It serves an attachment
// only if its content is an image, regardless of the declared type.
func (p *Pages) Picture(w http.ResponseWriter, r *http.Request, _ *session.Identity, e *desk.TicketEntry) error {
	n, err := attachmentIndex(r, e)
	if err != nil {
		return err
	}

	out := &imageWriter{w: w}
	err = p.deps.writeAttachment(r.Context(), e.FileSource(n), out)
	if !out.started { // missing, or not an image
		return &desk.Error{Code: desk.NotFound, Field: desk.FieldFile}
	}

	p.logStreamError(r, err)
	return nil
}

// imageWriter sniffs the first bytes written to it, and forwards the data only if it is an image.
type imageWriter struct {
	w       http.ResponseWriter
	started bool
	head    []byte
}

// Write implements io.Writer.
func (p *imageWriter) Write(b []byte) (int, error) {
	if p.started {
		return p.w.Write(b)
	}

	p.head = append(p.head, b...)
	if len(p.head) < 16 {
		return len(b), nil
	}

	kind := http.DetectContentType(p.head)
	if !files.IsPicture(kind) {
		return 0, errNotImage
	}

	setSandboxHeaders(p.w, kind)
	p.w.Header().Set("Cache-Control", "private, max-age=3600")
	p.started = true
	if _, err := p.w.Write(p.head); err != nil {
		return 0, err
	}
	return len(b), nil
}

var errNotImage = errors.New("unsupported image format")

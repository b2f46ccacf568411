// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Originals provides access to incoming email as it was received. Messages are identified by their
// blob hash.
type Originals interface {
	// Open returns the raw message and its size.
	Open(ctx context.Context, hash string) (io.ReadSeekCloser, int64, error)
	// Attachment writes an attachment to w. file is an index into TicketEntry.Files.
	Attachment(ctx context.Context, hash string, file int, w io.Writer) error
	// Read renders the message and any messages forwarded in it. picture maps an attachment index
	// to the URL of that inline image.
	Read(ctx context.Context, hash string, picture func(file int) string) ([]MailView, error)
}

// OriginalMail handles GET /tickets/{ticket}/entries/{entry}/mail, which downloads the raw message.
func (p *Pages) OriginalMail(w http.ResponseWriter, r *http.Request, _ *session.Identity, e *desk.TicketEntry) error {
	mail, _, err := p.deps.Originals.Open(r.Context(), e.Blob)
	if err != nil {
		return fmt.Errorf("open the mail of ticket %d: %w", e.Ticket, err)
	}
	defer func() { _ = mail.Close() }()

	setDownloadHeaders(w, fmt.Sprintf("ticket-%d-%d.eml", e.Ticket, e.N), "message/rfc822")
	if e.BlobSize > 0 {
		w.Header().Set("Content-Length", strconv.FormatUint(e.BlobSize, 10))
	}

	_, err = io.Copy(w, mail)
	p.logStreamError(r, err)
	return nil
}

// Attachment handles GET /tickets/{ticket}/entries/{entry}/files/{file}. Files are numbered from 1.
func (p *Pages) Attachment(w http.ResponseWriter, r *http.Request, _ *session.Identity, e *desk.TicketEntry) error {
	n, err := attachmentIndex(r, e)
	if err != nil {
		return err
	}

	name := cmp.Or(desk.SafeFileName(e.Files[n].Name), fmt.Sprintf("ticket-%d-%d-%d", e.Ticket, e.N, n+1))
	setDownloadHeaders(w, name, "application/octet-stream") // the sender's content type is untrusted
	w.Header().Set("Content-Length", strconv.FormatUint(e.Files[n].Size, 10))
	p.logStreamError(r, p.deps.writeAttachment(r.Context(), e.FileSource(n), w))
	return nil
}

// attachments returns an email's attachments with their download links.
func (p *Pages) attachments(e *desk.TicketEntry) (out []attachmentView) {
	for i, f := range e.Files {
		a := attachmentView{MailFile: f, Bytes: wording.Size(f.Size)}
		a.Name = cmp.Or(desk.SafeFileName(f.Name), "unnamed")
		switch {
		case f.Size == 0 && isTruncated(e):
			a.Bytes = "unavailable: the email is too large"
		case e.OriginalGone && e.FileSource(i).Hash == "":
			a.Bytes = "removed"
		case e.FileSource(i).Hash != "" && p.deps.Originals != nil:
			a.Link = fmt.Sprintf("/tickets/%d/entries/%d/files/%d", e.Ticket, e.N, i+1)
		}

		out = append(out, a)
	}
	return out
}

// mailProblems describes the parts of an email that could not be read or stored.
func mailProblems(e *desk.TicketEntry) (out []string) {
	if e.IsProtectedMail() {
		out = append(out, desk.ProtectedMailHint)
	}
	if e.CharsetAssumed {
		out = append(out, wording.CharsetAssumed)
	}

	for _, word := range e.Problems {
		if s := wording.MailProblem(word); !slices.Contains(out, s) {
			out = append(out, s)
		}
	}
	return out
}

// isTruncated reports whether an email exceeded the size limit. An attachment that was cut off has
// size 0.
func isTruncated(e *desk.TicketEntry) bool {
	return slices.ContainsFunc(e.Problems, func(p string) bool { return strings.HasPrefix(p, "too large") })
}

// LoadMailEntry loads the entry named in the request path and audits the read. It returns NotFound unless
// the entry has a stored original email, or the path names an attachment that was saved from it.
func (p *Pages) LoadMailEntry(r *http.Request, who *session.Identity) (*desk.TicketEntry, error) {
	ticket, err := form.PathNumber(r, "ticket")
	if err != nil {
		return nil, err
	}

	n, err := form.PathNumber(r, "entry")
	if err != nil {
		return nil, err
	}

	e, err := desk.Read(r.Context(), p.Store, who.Actor, func(rd desk.Reader) (*desk.TicketEntry, error) {
		return rd.Entry(ticket, n)
	})
	if err != nil {
		return nil, err
	}

	savedFile := len(e.Saved) > 0 && r.PathValue("file") != ""
	if (e.Blob == "" && !savedFile) || p.deps.Originals == nil {
		return nil, &desk.Error{Code: desk.NotFound, Field: desk.FieldMail}
	}

	p.RecordRead(r.Context(), who, desk.AuditTicket, e.Ticket)
	return e, nil
}

// attachmentIndex returns the zero-based index of the attachment named in the request path.
func attachmentIndex(r *http.Request, e *desk.TicketEntry) (int, error) {
	n, err := strconv.Atoi(r.PathValue("file"))
	if err != nil || n < 1 || n > len(e.Files) || e.FileSource(n-1).Hash == "" {
		return 0, &desk.Error{Code: desk.NotFound, Field: desk.FieldFile}
	}
	return n - 1, nil
}

// setDownloadHeaders makes the browser save untrusted content instead of displaying it.
func setDownloadHeaders(w http.ResponseWriter, name, contentType string) {
	setSandboxHeaders(w, contentType)
	w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
}

// setSandboxHeaders sets the content type and disables sniffing, scripts and subresources.
func setSandboxHeaders(w http.ResponseWriter, contentType string) {
	h := w.Header()
	h.Set("Content-Type", contentType)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Content-Security-Policy", "sandbox; default-src 'none'")
}

// logStreamError logs a failure to finish a response body. Clients detect the truncation from
// Content-Length.
func (p *Pages) logStreamError(r *http.Request, err error) {
	if err != nil && r.Context().Err() == nil {
		p.Log.WarnContext(r.Context(), "failed to read the whole message", "err", err)
	}
}

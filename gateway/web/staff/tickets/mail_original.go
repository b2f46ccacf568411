// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"mime"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Originals reads the mails of tickets as they came.
type Originals interface {
	// Open opens the mail with a hash.
	Open(ctx context.Context, hash string) (io.ReadSeekCloser, int64, error)
	// Attachment writes an attachment of it, by its place among a TicketEntry's Files.
	Attachment(ctx context.Context, hash string, file int, w io.Writer) error
	// Read makes pages of it and of the mails that were forwarded in it. Picture gives the address of an attachment, by its place.
	Read(ctx context.Context, hash string, picture func(file int) string) ([]MailView, error)
}

// OriginalMail is GET /tickets/{ticket}/entries/{entry}/mail: the mail as it came, for a mail program.
func (p *Pages) OriginalMail(w http.ResponseWriter, r *http.Request, _ *session.Identity, e *desk.TicketEntry) error {
	mail, _, err := p.deps.Originals.Open(r.Context(), e.Blob)
	if err != nil {
		return fmt.Errorf("open the mail of ticket %d: %w", e.Ticket, err)
	}
	defer func() { _ = mail.Close() }()
	download(w, fmt.Sprintf("ticket-%d-%d.eml", e.Ticket, e.N), "message/rfc822")
	if e.BlobSize > 0 {
		w.Header().Set("Content-Length", strconv.FormatUint(e.BlobSize, 10))
	}
	_, err = io.Copy(w, mail)
	p.ended(r, err)
	return nil
}

// Attachment is GET /tickets/{ticket}/entries/{entry}/files/{file}, counted from 1.
func (p *Pages) Attachment(w http.ResponseWriter, r *http.Request, _ *session.Identity, e *desk.TicketEntry) error {
	n, err := fileIn(r, e)
	if err != nil {
		return err
	}
	name := cmp.Or(fileName(e.Files[n].Name), fmt.Sprintf("ticket-%d-%d-%d", e.Ticket, e.N, n+1))
	download(w, name, "application/octet-stream") // whatever its sender calls it
	w.Header().Set("Content-Length", strconv.FormatUint(e.Files[n].Size, 10))
	p.ended(r, p.deps.Originals.Attachment(r.Context(), e.Blob, n, w))
	return nil
}

// attachments are the files of a mail, with where they are had.
func (p *Pages) attachments(e *desk.TicketEntry) (out []attached) {
	for i, f := range e.Files {
		a := attached{MailFile: f, Bytes: wording.SizeOfMail(f.Size)}
		a.Name = cmp.Or(fileName(f.Name), "without a name")
		switch {
		case f.Size == 0 && cut(e):
			a.Bytes = "not here: the e-mail is too large"
		case e.Blob != "" && p.deps.Originals != nil:
			a.Link = fmt.Sprintf("/tickets/%d/entries/%d/files/%d", e.Ticket, e.N, i+1)
		}
		out = append(out, a)
	}
	return out
}

// missing says in words what of a mail isn't here.
func missing(e *desk.TicketEntry) (out []string) {
	for _, word := range e.Problems {
		if s := wording.MailProblem(word); !slices.Contains(out, s) {
			out = append(out, s)
		}
	}
	return out
}

// cut reports whether only the beginning of a mail was read. A file that it broke off in has no size.
func cut(e *desk.TicketEntry) bool {
	return slices.ContainsFunc(e.Problems, func(p string) bool { return strings.HasPrefix(p, "too large") })
}

// fileName is a name that a file may be saved under: its sender's, without a path, and without the marks that turn the
// direction of writing, which make a program look like a picture.
func fileName(name string) string {
	name = path.Base("/" + strings.ReplaceAll(form.Line(name), "\\", "/"))
	return strings.TrimLeft(strings.Map(func(c rune) rune {
		if unicode.Is(unicode.Cf, c) {
			return -1
		}
		return c
	}, name), "./ ")
}

// Mailed is the entry that a request names, if it is a mail whose bytes are kept.
func (p *Pages) Mailed(r *http.Request, who *session.Identity) (*desk.TicketEntry, error) {
	ticket, err := form.PathNumber(r, "ticket")
	if err != nil {
		return nil, err
	}
	n, err := form.PathNumber(r, "entry")
	if err != nil {
		return nil, err
	}
	e, err := desk.Read(r.Context(), p.Store, who.Actor, func(rd desk.Reader) (*desk.TicketEntry, error) { return rd.Entry(ticket, n) })
	if err != nil {
		return nil, err
	}
	if e.Blob == "" || p.deps.Originals == nil {
		return nil, &desk.Error{Code: desk.NotFound, Field: "mail"}
	}
	p.NoteRead(r.Context(), who, desk.AuditTicket, e.Ticket)
	return e, nil
}

// fileIn is the attachment that a request names, by its place among those of its mail.
func fileIn(r *http.Request, e *desk.TicketEntry) (int, error) {
	n, err := strconv.Atoi(r.PathValue("file"))
	if err != nil || n < 1 || n > len(e.Files) {
		return 0, &desk.Error{Code: desk.NotFound, Field: "file"}
	}
	return n - 1, nil
}

// download says that what follows is to be kept, not shown: a stranger made it.
func download(w http.ResponseWriter, name, kind string) {
	sandboxed(w, kind)
	w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
}

// sandboxed says that what follows is of one type, and may neither load nor run anything.
func sandboxed(w http.ResponseWriter, kind string) {
	h := w.Header()
	h.Set("Content-Type", kind)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Content-Security-Policy", "sandbox; default-src 'none'")
}

// ended notes an answer that could not be finished. It is shorter than its Content-Length says, so that nobody takes it for
// whole.
func (p *Pages) ended(r *http.Request, err error) {
	if err != nil && r.Context().Err() == nil {
		p.Log.WarnContext(r.Context(), "mail not read to its end", "err", err)
	}
}

// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// StoreAttachment stores attachment i of an email as a new file. The caller must have checked that the user may read e.
func (d Deps) StoreAttachment(ctx context.Context, e *desk.TicketEntry, i int) (files.Upload, error) {
	switch {
	case e.FileSource(i).Hash == "" || d.Originals == nil:
		return files.Upload{}, &desk.Error{Code: desk.NotFound, Field: desk.FieldFile}
	case e.Files[i].Size > desk.MaxReplyFile || i >= desk.MaxAttachedFiles:
		return files.Upload{}, files.ErrTooLarge
	}

	var content bytes.Buffer
	if err := d.writeAttachment(ctx, e.FileSource(i), &content); err != nil {
		return files.Upload{}, err
	}
	return d.Files.Store(ctx, e.Files[i].Name, &content)
}

// writeAttachment writes the content of an email's attachment to w.
func (d Deps) writeAttachment(ctx context.Context, from desk.FileSource, w io.Writer) error {
	if from.Part != 0 {
		return d.Originals.Attachment(ctx, from.Hash, int(from.Part-1), w)
	}

	file, _, err := d.Originals.Open(ctx, from.Hash)
	if err != nil {
		return err
	}

	_, err = io.Copy(w, file)
	return errors.Join(err, file.Close())
}

// NoteFile handles GET /tickets/{ticket}/entries/{entry}/uploads/{id}. It serves a file that staff
// attached to those who may read the ticket.
func (p *Pages) NoteFile(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	entry, err := form.PathNumber(r, "entry")
	if err != nil {
		return err
	}

	attached, err := desk.Read(r.Context(), p.Store, who.Actor, func(rd desk.Reader) ([]*desk.File, error) {
		return rd.AttachedFiles(n, entry)
	})
	if err != nil {
		return err
	}

	i := slices.IndexFunc(attached, func(f *desk.File) bool { return f.ID == r.PathValue("id") })
	if i < 0 {
		return &desk.Error{Code: desk.NotFound, Field: desk.FieldFile}
	}

	p.RecordRead(r.Context(), who, desk.AuditTicket, n)
	setSandboxHeaders(w, "application/octet-stream")
	return p.deps.Files.Send(w, r, attached[i])
}

// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// writeAttachment writes the content of an email's attachment to w.
func (p *Pages) writeAttachment(ctx context.Context, from desk.FileSource, w io.Writer) error {
	if from.Part != 0 {
		return p.deps.Originals.Attachment(ctx, from.Hash, int(from.Part-1), w)
	}

	file, _, err := p.deps.Originals.Open(ctx, from.Hash)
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

// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"bytes"
	"fmt"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// usableInReply reports whether an entry of t is an outside team's answer to a forward.
func usableInReply(t *desk.Ticket, e *desk.TicketEntry) bool {
	return t.Parent != 0 && !t.Masked() && e.Kind == desk.EntryMailIn && e.Held == desk.NotHeld
}

// useInReply copies a team's answer and its files into the user's draft for the patron. It leaves out what
// the team has quoted, because the forward was not written for the patron.
func (p *Pages) useInReply(w http.ResponseWriter, r *http.Request, who *session.Identity, ref desk.EntryRef) error {
	ops := p.ops(r, who)
	var e *desk.TicketEntry
	forward, err := ops.Get(r.Context(), ref.Ticket, func(rd desk.Reader, t *desk.Ticket) (err error) {
		e, err = rd.Entry(ref.Ticket, ref.Entry)
		if err == nil && !usableInReply(t, e) {
			return &desk.Error{Code: desk.NotFound, Field: desk.FieldEntry}
		}
		return err
	})
	if err != nil {
		return err
	}

	text := e.Text
	if p.deps.OwnText != nil {
		if text, err = p.deps.OwnText(r.Context(), e); err != nil {
			return err
		}
	}
	if text == "" && len(e.Files) == 0 {
		return p.RedirectWithError(w, r, returnURL(r, forward.Parent), "Nothing to copy: the team added no text or file of its own.")
	}

	if text != "" {
		if err := ops.AddToDraft(r.Context(), "", forward.Parent, text); err != nil {
			return p.finish(w, r, forward.Parent, "", err)
		}
	}

	var missing []string
	for i, attachment := range e.Files {
		f, err := p.copyAttachment(r, who, e, i)
		if err == nil {
			err = ops.AddToDraft(r.Context(), fmt.Sprint(i), forward.Parent, "", f.ID)
		}
		if err != nil {
			p.Log.InfoContext(r.Context(), "failed to copy an attachment to a draft", "ticket", e.Ticket, "err", err)
			missing = append(missing, desk.FileName(attachment.Name))
		}
	}

	page := withParam(returnURL(r, forward.Parent), writeParam, "reply")
	if len(missing) > 0 {
		return p.RedirectWithError(w, r, page, "Copied to your draft, without "+wording.Truncate(wording.List(missing), 150)+
			". A reply can have up to 20 readable files, and 10 MB in total.")
	}
	return p.RedirectWithSuccess(w, r, page, "Copied to your draft. Check what the patron should see before you send it.")
}

// copyAttachment makes attachment i of an email an upload of the user.
func (p *Pages) copyAttachment(r *http.Request, who *session.Identity, e *desk.TicketEntry, i int) (*desk.File, error) {
	switch {
	case e.FileSource(i).Hash == "" || p.deps.Originals == nil:
		return nil, &desk.Error{Code: desk.NotFound, Field: desk.FieldFile}
	case e.Files[i].Size > desk.MaxFile || i >= desk.MaxAttachedFiles:
		return nil, files.ErrTooLarge
	}

	var content bytes.Buffer
	if err := p.writeAttachment(r.Context(), e.FileSource(i), &content); err != nil {
		return nil, err
	}

	up, err := p.deps.Files.Store(r.Context(), e.Files[i].Name, &content)
	if err != nil {
		return nil, err
	}
	up.ID = copyID(r, i)
	return p.keepUpload(r, who, up)
}

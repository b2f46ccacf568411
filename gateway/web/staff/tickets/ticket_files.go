// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"
	"net/url"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// FilesPath is the route for uploading attachments to a reply.
const FilesPath = "/tickets/{ticket}/files"

// uploadView describes an attachment of an unsent reply, for both templates and JSON.
type uploadView struct {
	File  string `json:"file"` // file ID
	Name  string `json:"name"`
	Link  string `json:"url"`
	Size  uint64 `json:"size"`
	Bytes string `json:"-"`
}

const missingFileMessage = "Not sent, because a file is missing."

// hasMissingFile reports whether the submitted box still says that a file could not be attached.
func hasMissingFile(r *http.Request) bool { return r.PostFormValue("missing-file") != "" }

// AttachURL returns the upload URL, with the files already attached in its query.
func (t *ticketData) AttachURL() string {
	q := url.Values{}
	for _, f := range t.Chosen {
		q.Add("file", f.File)
	}
	return ticketURL(t.Number) + "/files?" + q.Encode()
}

func (p *Pages) uploadView(f *desk.File) uploadView {
	return uploadView{
		File:  f.ID,
		Name:  f.Name,
		Link:  "/drafts/files/" + f.ID,
		Size:  f.Size,
		Bytes: wording.Size(f.Size),
	}
}

// AttachFile handles POST /tickets/{ticket}/files. It stores a file to be sent later with the
// reply.
func (p *Pages) AttachFile(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if _, err := session.Read(p.Service, r, who, desk.Reader.Ticket, n); err != nil {
		return err
	}

	f, err := p.receiveUpload(r, who)
	if err != nil {
		return err
	}

	if !session.WantsPage(r) {
		return session.WriteJSON(w, p.uploadView(f))
	}

	files := append(r.URL.Query()["file"], f.ID)
	if err := p.ops(r, who).AddToDraft(r.Context(), "", n, "", files...); err != nil {
		return p.finish(w, r, n, "", err)
	}
	return p.RedirectWithSuccess(w, r, returnURL(r, n)+"#head-reply", "Attached: "+f.Name+". It will be sent with your reply.")
}

// DraftFile handles GET /drafts/files/{id}. It serves an unsent attachment to its owner.
func (p *Pages) DraftFile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	f, err := desk.Read(r.Context(), p.Store, who.Actor, func(rd desk.Reader) (*desk.File, error) {
		return rd.DraftFile(r.PathValue("id"))
	})
	if err != nil {
		return err
	}

	setSandboxHeaders(w, "application/octet-stream")
	return p.deps.Files.Send(w, r, f)
}

// receiveUpload stores the request's file until it is sent or expires.
func (p *Pages) receiveUpload(r *http.Request, who *session.Identity) (*desk.File, error) {
	up, err := p.deps.Files.ReceiveForReply(r, who.Account)
	if err != nil {
		return nil, err
	}
	return p.keepUpload(r, who, up)
}

func (p *Pages) keepUpload(r *http.Request, who *session.Identity, up files.Upload) (*desk.File, error) {
	keep := up.AttachmentCommand(who.Session)
	keep.ForDraft = true
	if _, err := p.Do(r.Context(), who.Actor, desk.IdempotencyKey{}, keep); err != nil {
		return nil, files.UploadProblem(err)
	}
	return &desk.File{ID: keep.File, Hash: up.Hash, Name: up.Name, Type: up.Type, Size: up.Size}, nil
}

// maxShownUploads is more than an email can have, because drafts may be joined.
const maxShownUploads = 5 * desk.MaxAttachedFiles

// readUploads returns those of the user's uploads that still exist.
func (p *Pages) readUploads(rd desk.Reader, ids []string) (uploads []uploadView) {
	for _, id := range ids[:min(len(ids), maxShownUploads)] {
		if f := session.OrNil(rd.Upload(id)); f != nil {
			uploads = append(uploads, p.uploadView(f))
		}
	}
	return uploads
}

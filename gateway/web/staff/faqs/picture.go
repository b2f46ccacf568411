// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"html/template"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/session"
)

// PicturesPath is the route for uploading FAQ images.
const PicturesPath = "/faqs/pictures/add"

// AddPicture handles POST /faqs/pictures/add and responds with the image's URL. The upload
// expires after a day unless an FAQ references it.
func (p *Pages) AddPicture(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	up, err := p.deps.Uploads.Receive(r, who.Account)
	if err != nil {
		return err
	}
	if !files.IsPicture(up.Type) {
		return web.Invalid("file", "Browsers can’t show it. Save it as PNG, JPEG, GIF or WebP first.")
	}

	keep := up.AttachmentCommand(who.Session)
	if _, err := p.Do(r.Context(), who.Actor, desk.IdempotencyKey{}, keep); err != nil {
		return files.UploadProblem(err)
	}

	return session.WriteJSON(w, map[string]string{"url": desk.PictureScheme + keep.File})
}

// renderAnswer converts an answer to HTML for staff.
func (p *Pages) renderAnswer(answer string) template.HTML {
	return p.Server.Pages().Markdown(answer, files.StaffPicturesBase)
}

// missingPictureWarning warns if a saved answer shows an image that the desk does not have. An open
// editor can outlast one, for example if a colleague deletes the FAQ's history.
func (p *Pages) missingPictureWarning(r *http.Request, who *session.Identity, answer string) (warning string) {
	// The save has succeeded, so a failure here only loses the warning.
	_ = p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		for _, id := range desk.PictureIDs(answer) {
			if f, err := rd.File(id); err != nil || f.Gone() {
				warning = "A picture in the answer has been deleted. Remove it, or add it again."
			}
		}
		return nil
	})
	return warning
}

// FAQPicture handles GET /faqs/pictures/f/{id}.
func (p *Pages) FAQPicture(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	f, err := desk.Read(r.Context(), p, who.Actor, func(rd desk.Reader) (*desk.File, error) {
		f, err := rd.File(r.PathValue("id"))
		if err == nil && !(files.IsImage(f) && rd.MayViewPicture(f)) {
			return nil, &desk.Error{Code: desk.NotFound, Field: desk.FieldFile}
		}
		return f, err
	})
	if err != nil {
		return err
	}
	return p.deps.Uploads.Send(w, r, f)
}

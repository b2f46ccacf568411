// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/offcampus"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// replyHints is what a reply box shows about its unsent text and files.
type replyHints struct {
	OffCampus string `json:"off_campus"` // the text with off-campus links; "" if it would not change
	Linked    string `json:"linked"`     // see wording.LinkedFiles
}

// ReplyHints handles POST /reply-hints, which stores nothing. The form has the "text", the "number" of its
// chat or ticket or else a "department", and each file's "name" and "size". Files are described and not
// identified, because a reply can be sent while they are still being uploaded.
func (p *Pages) ReplyHints(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	text := r.PostFormValue("text")
	number, _ := form.Number(r.PostFormValue("number"), 1<<53)

	var files []*desk.File
	names := r.PostForm["name"]
	sizes := r.PostForm["size"]
	for i := range min(len(names), len(sizes), maxShownUploads) {
		files = append(files, &desk.File{Name: names[i], Size: form.ParseNumberField(sizes[i])})
	}

	hints, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) (hints replyHints) {
		proxy := rd.PatronLinkProxy(number)
		if department := form.Field(r, "department"); number == 0 && department != "" {
			proxy = rd.DepartmentLinkProxy(department)
		}
		if converted, links := offcampus.Convert(proxy, text); len(links) > 0 {
			hints.OffCampus = converted
		}

		hints.Linked = wording.LinkedFiles(text, files)
		return hints
	})
	if err != nil {
		return err
	}
	return session.WriteJSON(w, hints)
}

// LinkedFiles is replyHints.Linked for the page without scripts.
func (t *ticketData) LinkedFiles() string {
	var files []*desk.File
	for _, f := range t.Chosen {
		files = append(files, &desk.File{Name: f.Name, Size: f.Size})
	}
	return wording.LinkedFiles(t.Draft.Text(), files)
}

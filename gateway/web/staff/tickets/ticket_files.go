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

// FilesPath is the path to which files for a ticket's answer go.
const FilesPath = "/tickets/{ticket}/files"

// uploaded is a file that is to go with an answer, as the page and its script read it.
type uploaded struct {
	File  string `json:"file"` // its id
	Name  string `json:"name"`
	Link  string `json:"url"`
	Size  uint64 `json:"size"`
	Bytes string `json:"-"`
}

// AttachURL takes one more file for the answer. It names those that were chosen before.
func (t *ticketData) AttachURL() string {
	q := url.Values{}
	for _, f := range t.Chosen {
		q.Add("file", f.File)
	}
	return ticketURL(t.Number) + "/files?" + q.Encode()
}

func (p *Pages) uploaded(f *desk.File) uploaded {
	return uploaded{File: f.ID, Name: f.Name, Link: p.deps.Files.URL(f), Size: f.Size, Bytes: wording.SizeOnPage(f.Size)}
}

// AttachFile is POST /tickets/{ticket}/files: a file for the answer that somebody is writing. It goes nowhere before the answer does.
func (p *Pages) AttachFile(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if _, err := session.Read(p.Service, r, who, desk.Reader.Ticket, n); err != nil {
		return err
	}
	up, err := p.deps.Files.Receive(r, who.Account)
	if err != nil {
		return err
	}
	keep := up.Keep(who.Session)
	if _, err := p.Do(r.Context(), who.Actor, desk.Key{}, keep); err != nil {
		return files.UploadProblem(err)
	}
	f := &desk.File{ID: keep.File, Hash: up.Hash, Name: up.Name, Type: up.Type, Size: up.Size}
	if session.WantsPage(r) {
		return p.Done(w, r, backWith(r, n, append(r.URL.Query()["file"], f.ID))+"#head-reply", "Attached: "+f.Name+". It goes with your answer.")
	}
	return session.WriteJSON(w, p.uploaded(f))
}

// readChosen finds the files that are to go with the answer: those that were chosen or, after an undo, those that went with the answer that
// was taken back.
func (p *Pages) readChosen(rd desk.Reader, who *session.Identity, t *ticketData) error {
	for _, e := range t.Entries {
		if t.Draft.Text() == "" || t.Error != "" || e.By != who.Account || e.Purpose != desk.MailAnswer {
			continue
		}
		t.Chosen = nil
		if e.TicketEntry.Mail != desk.OutUndone {
			continue
		}
		found, err := rd.Attached(e.Ticket, e.N)
		if err != nil {
			return err
		}
		for _, f := range found {
			t.Chosen = append(t.Chosen, p.uploaded(f))
		}
	}
	for _, id := range t.files[:min(len(t.files), desk.MaxAttachedFiles)] {
		if f := session.OrNil(rd.Upload(id)); f != nil {
			t.Chosen = append(t.Chosen, p.uploaded(f))
		}
	}
	return nil
}

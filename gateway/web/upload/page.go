// SPDX-License-Identifier: Apache-2.0

package upload

import (
	"bytes"
	"errors"
	"net/http"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web"
)

// anotherPage says how to get a new page when this one can't be used any more.
const anotherPage = "Type !upload in the chat again for another page."

// pageToken is the content of a page's URL: who may send one file to which chat.
type pageToken struct {
	key     string // idempotency key of the file: the desk refuses a second file, on any node
	account string
	chat    uint64
}

// pageData is the data of the upload page.
type pageData struct {
	Patron string // "" = unknown
	Chat   uint64
	Most   int    // size limit of a file in MB
	Error  string // why the file was not sent
	Sent   string // name of the file that was sent; hides the form
	Over   bool   // hides the form after an Error that a retry can't solve
}

// readPageToken checks and reads the URL of a request.
func (s *Service) readPageToken(r *http.Request) (pageToken, error) {
	until, f, ok := s.seal.Verify("page", r.PathValue("page"), 3)
	if !ok {
		return pageToken{}, web.NewProblem(http.StatusNotFound, web.CodeNotFound, "This address is incomplete. Please copy it from the chat again, from http to the last letter.")
	}
	if s.cfg.Now().After(until) {
		return pageToken{}, web.NewProblem(http.StatusGone, web.CodeGone, "This page only worked for "+strconv.Itoa(console.PageLife)+" minutes. "+anotherPage)
	}
	chat, err := strconv.ParseUint(f[2], 10, 64)
	return pageToken{key: f[0], account: f[1], chat: chat}, err
}

// uploadPage handles GET /upload/{page}. The page can be opened any number of times.
func (s *Service) uploadPage(w http.ResponseWriter, r *http.Request) error {
	in, err := s.readPageToken(r)
	if err != nil {
		return err
	}
	return s.writePage(w, r, http.StatusOK, in, pageData{})
}

// postFile handles POST /upload/{page} and sends the file to the patron.
func (s *Service) postFile(w http.ResponseWriter, r *http.Request) error {
	in, err := s.readPageToken(r)
	if err != nil {
		return err
	}
	up, err := s.files.Receive(r, in.account)
	if err != nil {
		p := web.AsProblem(err)
		if p.Code == web.CodeInternal {
			return err
		}
		return s.writePage(w, r, p.Status, in, pageData{Error: p.Detail})
	}
	x := up.Command(in.chat)
	x.ID = in.key
	_, err = s.store.Do(r.Context(), desk.Request{
		Actor: desk.StaffActor(in.account, ""), Key: desk.Key{Kind: desk.KeyWeb, Principal: "upload", ID: in.key}, Command: x,
	})
	refused, ok := errors.AsType[*desk.Error](err)
	switch {
	case err == nil:
		return s.writePage(w, r, http.StatusOK, in, pageData{Sent: up.Name})
	case !ok:
		return err
	case desk.Undecided(err):
		return s.writePage(w, r, http.StatusServiceUnavailable, in, pageData{Error: "The desk can't accept it at the moment. Please send it again."})
	}
	return s.writePage(w, r, http.StatusConflict, in, pageData{Error: s.refusalText(r, in, refused, up.Name), Over: true})
}

// refusalText returns the sentence that explains a refusal.
func (s *Service) refusalText(r *http.Request, in pageToken, refused *desk.Error, name string) string {
	if refused.Code == desk.Conflict && refused.Field == "key" {
		return "This page has already been used: it only takes one file. " + anotherPage
	}
	text, err := desk.Get(r.Context(), s.store, desk.StaffActor(in.account, ""), func(rd desk.Reader) string {
		return console.FileRefused(rd, refused, in.account, in.chat, name, desk.At(s.cfg.Now()))
	})
	if err != nil {
		return name + " was not sent."
	}
	return text
}

// writePage renders the page. It shows the patron's name, so that no file goes to the wrong one.
func (s *Service) writePage(w http.ResponseWriter, r *http.Request, status int, in pageToken, data pageData) error {
	data.Chat, data.Most = in.chat, desk.MaxFile>>20
	chat, err := desk.Read(r.Context(), s.store, desk.StaffActor(in.account, ""), func(rd desk.Reader) (*desk.Chat, error) { return rd.Chat(in.chat) })
	if err != nil {
		return err
	}
	data.Patron = strings.Join(strings.Fields(chat.Name), " ")
	layout := map[string]any{"Title": "Send a file", "Template": "upload", "Data": data} // the rest of it is for those who are signed in
	var b bytes.Buffer
	if err := s.server.Pages().Staff(&b, "upload", layout); err != nil {
		return err
	}
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Cache-Control", "no-store")
	h.Set("Referrer-Policy", "no-referrer")
	w.WriteHeader(status)
	_, _ = w.Write(b.Bytes()) // an error means that the browser has gone
	return nil
}

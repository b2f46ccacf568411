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

// newPageHint is appended to errors about an expired or used upload page.
const newPageHint = "Type !upload in the chat again for another page."

// pageToken is the signed part of an upload page's URL. It lets one account send one file to one
// chat.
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

// readPageToken verifies and decodes the token in the request's URL.
func (s *Service) readPageToken(r *http.Request) (pageToken, error) {
	until, f, ok := s.key.Verify("page", r.PathValue("page"), 3)
	if !ok {
		return pageToken{}, web.NewProblem(http.StatusNotFound, web.CodeNotFound,
			"This link is incomplete. Please copy the whole link from the chat again.")
	}
	if s.cfg.Now().After(until) {
		return pageToken{}, web.NewProblem(http.StatusGone, web.CodeGone,
			"This page only worked for "+strconv.Itoa(console.PageTTL)+" minutes. "+newPageHint)
	}

	chat, err := strconv.ParseUint(f[2], 10, 64)
	return pageToken{key: f[0], account: f[1], chat: chat}, err
}

// uploadPage handles GET /upload/{page}. The page can be opened any number of times.
func (s *Service) uploadPage(w http.ResponseWriter, r *http.Request) error {
	token, err := s.readPageToken(r)
	if err != nil {
		return err
	}
	return s.writePage(w, r, http.StatusOK, token, pageData{})
}

// postFile handles POST /upload/{page} and sends the file to the patron.
func (s *Service) postFile(w http.ResponseWriter, r *http.Request) error {
	token, err := s.readPageToken(r)
	if err != nil {
		return err
	}

	up, err := s.files.Receive(r, token.account)
	if err != nil {
		p := web.AsProblem(err)
		if p.Code == web.CodeInternal {
			return err
		}
		return s.writePage(w, r, p.Status, token, pageData{Error: p.Detail})
	}

	command := up.Command(token.chat)
	command.ID = token.key
	_, err = s.store.Do(r.Context(), desk.Request{
		Actor:   desk.StaffActor(token.account, ""),
		Key:     desk.IdempotencyKey{Kind: desk.KeyWeb, Principal: "upload", ID: token.key},
		Command: command,
	})

	refused, ok := errors.AsType[*desk.Error](err)
	switch {
	case err == nil:
		return s.writePage(w, r, http.StatusOK, token, pageData{Sent: up.Name})
	case !ok:
		return err
	case desk.IsOutcomeUnknown(err):
		return s.writePage(w, r, http.StatusServiceUnavailable, token,
			pageData{Error: "The desk can't accept it at the moment. Please send it again."})
	}

	return s.writePage(w, r, http.StatusConflict, token, pageData{Error: s.refusalText(r, token, refused, up.Name), Over: true})
}

// refusalText returns the error message for a rejected file.
func (s *Service) refusalText(r *http.Request, token pageToken, refused *desk.Error, name string) string {
	if refused.Code == desk.Conflict && refused.Field == desk.FieldKey {
		return "This page has already been used: it only takes one file. " + newPageHint
	}

	text, err := desk.Get(r.Context(), s.store, desk.StaffActor(token.account, ""), func(rd desk.Reader) string {
		return console.FileRefusedText(rd, refused, token.account, token.chat, name, desk.TimeOf(s.cfg.Now()))
	})
	if err != nil {
		return name + " was not sent."
	}
	return text
}

// writePage renders the page. It shows the patron's name, so that no file goes to the wrong one.
func (s *Service) writePage(w http.ResponseWriter, r *http.Request, status int, token pageToken, data pageData) error {
	data.Chat = token.chat
	data.Most = desk.MaxFile >> 20
	chat, err := desk.Read(r.Context(), s.store, desk.StaffActor(token.account, ""), func(rd desk.Reader) (*desk.Chat, error) {
		return rd.Chat(token.chat)
	})
	if err != nil {
		return err
	}

	data.Patron = strings.Join(strings.Fields(chat.Name), " ")
	// The layout's other fields are only needed for signed-in staff.
	layout := map[string]any{"Title": "Send a file", "Template": "upload", "Data": data}
	var b bytes.Buffer
	if err := s.server.Pages().Staff(&b, "upload", layout); err != nil {
		return err
	}

	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Cache-Control", "no-store")
	h.Set("Referrer-Policy", "no-referrer")
	w.WriteHeader(status)
	_, _ = w.Write(b.Bytes()) // a write error means that the client disconnected
	return nil
}

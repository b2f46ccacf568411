// SPDX-License-Identifier: Apache-2.0

package board

import (
	"errors"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// FilesPath is the path for uploading files to a chat's patron.
const FilesPath = "/chats/{chat}/files"

// file describes a chat attachment to the page.
type file struct {
	URL  string `json:"url"`
	Name string `json:"name"`
	Type string `json:"type"`
	Size uint64 `json:"size"` // bytes
}

// HumanSize formats the file's size for display.
func (f *file) HumanSize() string { return wording.Size(f.Size) }

// fileOf reads the file of a message, or returns nil if it was deleted.
func (b *Board) fileOf(r desk.Reader, m *desk.ChatMessage) (*file, error) {
	f, err := r.ChatMessageFile(m.Chat, m.Number)
	if err != nil || f.Gone() {
		return nil, err
	}
	return &file{URL: b.deps.Files.URL(f), Name: f.Name, Type: f.Type, Size: f.Size}, nil
}

// SendFile handles POST /chats/{chat}/files, which sends a file to the patron. Scripts get the same
// JSON response as for a text message. Plain forms are redirected to the chat.
func (b *Board) SendFile(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	up, err := b.deps.Files.Receive(r, who.Account)
	if err != nil {
		return err
	}

	result, err := b.Do(r.Context(), who.Actor, who.Key(up.ID), up.Command(n))
	if err != nil {
		return explainUnsentFile(files.UploadProblem(err), up.Name)
	}
	if session.WantsPage(r) {
		return b.RedirectWithSuccess(w, r, session.ChatURL(n), "Sent: "+up.Name)
	}
	return session.WriteJSON(w, answer{Posted: true, Chat: n, Seq: result.Seq, Line: result.MessageNumber})
}

// explainUnsentFile rewords the common reasons for rejecting a file. Other errors pass through.
func explainUnsentFile(err error, name string) error {
	e, refused := errors.AsType[*desk.Error](err)
	if !refused {
		return err
	}

	why := ""
	switch e.Code {
	case desk.NotAllowed:
		why = "claim the chat first."
	case desk.Conflict:
		why = "a colleague has this chat."
	case desk.Ended:
		why = "the chat has ended."
	default:
		return err
	}

	p := session.AsProblem(e)
	p.Detail = "Not sent: " + name + "; " + why
	return p
}

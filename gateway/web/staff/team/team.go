// SPDX-License-Identifier: Apache-2.0

// Package team serves the Team chat page: the departments' rooms and the direct messages that XMPP
// clients also use.
package team

import (
	"errors"
	"math"
	"net/http"
	"net/url"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/mention"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// Path is the page's path. The parameter "room" or "with" selects a conversation.
const Path = "/team"

// Page serves the Team chat page.
type Page struct{ *session.Service }

// New returns the page's handlers.
func New(s *session.Service) Page { return Page{s} }

type pageData struct {
	form.ValidationError
	directory
	Open *conversation // nil if there is none to show
	Text string        // of a rejected message
}

func requestedScope(r *http.Request) desk.ReadScope {
	if room := r.URL.Query().Get("room"); room != "" {
		return desk.ReadScope{Room: room}
	}
	return desk.ReadScope{Colleague: r.URL.Query().Get("with")}
}

func urlOf(scope desk.ReadScope) string {
	if scope.Room != "" {
		return Path + "?room=" + url.QueryEscape(scope.Room)
	}
	return Path + "?with=" + url.QueryEscape(scope.Colleague)
}

// Show handles GET /team. It marks the displayed conversation as read.
func (p Page) Show(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.show(w, r, who, nil)
}

func (p Page) show(w http.ResponseWriter, r *http.Request, who *session.Identity, formErr error) error {
	before, ok := form.Number(r.URL.Query().Get("before"), math.MaxInt64)
	if !ok || before == 0 {
		before = newest
	}

	scope := requestedScope(r)
	data := pageData{Text: r.PostFormValue("text")}
	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) (err error) {
		if scope == (desk.ReadScope{}) {
			scope.Room = defaultRoom(rd, who)
		}
		if scope != (desk.ReadScope{}) {
			data.Open, err = p.readConversation(rd, who.Account, scope, before)
		}
		return err
	})
	if err != nil {
		return err
	}

	unseen := r.Header.Get("Refdesk-Refresh") == "unseen" // the window lacks the focus
	if data.Open != nil && data.Open.lastUnread != 0 && !unseen {
		// Best-effort: without a quorum the page is still shown, and its messages stay unread.
		cmd := &desk.MoveReadMarker{Seq: data.Open.lastUnread, Scope: scope}
		if _, err := p.Do(r.Context(), who.Actor, desk.IdempotencyKey{}, cmd); err != nil {
			p.Log.DebugContext(r.Context(), "failed to move read marker", "staff", who.Account, "err", err)
		}
	}

	page := session.Page{Title: "Team chat", Section: Path, Scripts: []string{"team.js"}, Data: &data, Err: formErr}
	return p.Service.Show(w, r, who, "team", page, func(rd desk.Reader) error {
		data.directory = readDirectory(rd, who.Account, scope)
		return nil
	})
}

// receipt confirms a message to the page's script.
type receipt struct {
	Seq     uint64 `json:"seq"`
	Warning string `json:"warning,omitempty"` // about mentions that notified no one
}

// Send handles POST /team. It redirects to the conversation, unless the form has receipt=json.
func (p Page) Send(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	scope := requestedScope(r)
	if scope == (desk.ReadScope{}) {
		return web.BadRequest("Choose a room or a colleague.")
	}

	wantsReceipt := r.PostFormValue("receipt") == "json"
	text := form.Text(r.PostFormValue("text"))
	if strings.TrimSpace(text) == "" {
		return p.show(w, r, who, form.Invalid("Enter a message.", "text").Err())
	}

	id := "web-" + form.Fingerprint(r.PostFormValue("key"))
	var cmd desk.Command = &desk.SendDirectMessage{To: scope.Colleague, ID: id, Body: text}
	if scope.Room != "" {
		cmd = &desk.PostRoomMessage{Department: scope.Room, ID: id, Body: text}
	}

	result, err := p.Submit(r, who, cmd)
	if refused, ok := errors.AsType[*desk.Error](err); ok && !desk.IsOutcomeUnknown(err) && !wantsReceipt {
		return p.show(w, r, who, form.Invalid("Not sent. "+wording.RefusalSentence(refused), "text").Err())
	}
	if err != nil {
		return err
	}

	var warning string
	if scope.Room != "" {
		warning = mention.NotifyInRoom(r.Context(), p.Store, who.Actor, scope.Room, id, text)
	}
	if wantsReceipt {
		return session.WriteJSON(w, receipt{Seq: result.Seq, Warning: warning})
	}

	if warning != "" {
		p.FlashError(w, r, "Sent. "+warning)
	}
	return session.Redirect(w, r, urlOf(scope)+"#sent")
}

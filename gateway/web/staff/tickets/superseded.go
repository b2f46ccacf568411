// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// isSuperseded reports whether the desk refused a version of a draft that is no longer current.
func isSuperseded(err error) bool {
	e := session.Refusal(err, desk.Conflict)
	return e != nil && e.Field == desk.FieldDraft
}

// pageID returns the value for desk.SaveDraft.Page.
func pageID(r *http.Request) uint64 {
	n, _ := form.Number(r.PostFormValue("page"), 1<<53)
	return n
}

// dropSuperseded replaces a rejected message with the stored draft, if that has changed since the
// message's version. It applies to every rejection, because the next Send names the current version.
func (t *ticketData) dropSuperseded() {
	posted := t.replyForm
	version := t.Draft.Version
	text := t.Draft.Text()
	switch posted.box {
	case "note":
		text = t.Draft.Note
	case "forward":
		version = t.Draft.Forward.Version
		text = t.Draft.Forward.Text
	}
	if posted.version == 0 || posted.version == version {
		return
	}

	message := "Not sent: you changed this draft in another window. This is the current version. Check it, then send it."
	if version == 0 {
		message = "Not sent: you already sent or discarded this draft in another window."
	}

	t.replyForm = replyForm{ValidationError: form.Invalid(message, ""), box: posted.box, seen: posted.seen, superseded: true}
	if !strings.Contains(text, posted.Typed) {
		t.OlderText = posted.Typed
	}
}

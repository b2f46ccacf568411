// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"
	"net/url"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// answer is something that a question may be answered with, as scripts read it.
type answer struct {
	Kind  desk.ProposalKind `json:"kind"`
	Title string            `json:"title"` // the question that it answers, or the name of a canned reply
	Text  string            `json:"text"`
	From  string            `json:"from"` // who answered, and when: "Ana, March 2026"
	At    string            `json:"at"`   // RFC 3339
	URL   string            `json:"url"`
}

// maxTitle is how much of a question is shown.
const maxTitle = 160

// Answers is GET /answers?chat=N&q=TEXT: what the question may be answered with, the best first. Without a text it is what the chat's
// patron asked last; with replies=1 all canned replies follow then, those first that are used most.
func (p *Pages) Answers(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	q := r.URL.Query()
	chat, ok := form.Number(q.Get("chat"), 1<<53)
	text := form.Text(q.Get("q"))
	if !ok || chat == 0 && text == "" {
		return web.BadRequest("Answers need a chat's number or a question.")
	}
	found, err := p.Console.Answers(r.Context(), who.Actor, chat, text, q.Get("replies") != "")
	if err != nil {
		return err
	}
	answers := make([]answer, len(found))
	for i, x := range found {
		answers[i] = p.answer(x)
	}
	return session.WriteJSON(w, map[string][]answer{"answers": answers})
}

func (p *Pages) answer(x desk.Proposal) answer {
	a := answer{Kind: x.Kind, Title: wording.FirstWords(x.Title, maxTitle), Text: x.Text}
	if x.At != 0 {
		at := x.At.Std().In(p.Config.Zone)
		a.At, a.From = at.Format(time.RFC3339), strings.TrimPrefix(x.By+", "+at.Format("January 2006"), ", ")
	}
	switch {
	case x.Kind == desk.ProposedHelp: // it has no page
	case x.Kind == desk.ProposedFAQ:
		a.URL = "/faqs/" + url.PathEscape(x.Slug)
	case x.Kind == desk.ProposedReply:
		a.URL = "/replies"
	case x.Ticket:
		a.URL = ticketURL(x.Number)
	default:
		a.URL = session.ChatURL(x.Number)
	}
	return a
}

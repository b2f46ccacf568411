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

// suggestion is the JSON form of a suggested answer.
type suggestion struct {
	Kind  desk.SuggestedAnswerSource `json:"kind"`
	Title string                     `json:"title"` // the question that it answers, or the name of a saved reply
	Text  string                     `json:"text"`
	From  string                     `json:"from"` // who answered, and when: "Ana, March 2026"
	At    string                     `json:"at"`   // RFC 3339
	URL   string                     `json:"url"`

	Weak bool `json:"weak,omitempty"` // see desk.SuggestedAnswer

	// See desk.SavedReply.
	Holding bool             `json:"holding,omitempty"`
	Tags    []string         `json:"tags,omitempty"`
	Status  desk.TicketState `json:"status,omitempty"`
}

// suggestionList is the response to a search for answers.
type suggestionList struct {
	Answers  []suggestion `json:"answers"`
	Progress string       `json:"progress,omitempty"` // see console.Console.IndexProgress
}

// maxTitle limits the length of a suggestion's title.
const maxTitle = 160

// SuggestedAnswers handles GET /answers?chat=N&q=TEXT and returns suggested answers, best first. Without q,
// it uses the patron's last question, and replies=1 appends all saved replies, most used first.
func (p *Pages) SuggestedAnswers(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	q := r.URL.Query()
	chat, ok := form.Number(q.Get("chat"), 1<<53)
	text := form.Text(q.Get("q"))
	if !ok || (chat == 0 && text == "") {
		return web.BadRequest("A chat number or a question is required.")
	}

	found, err := p.Console.SuggestedAnswers(r.Context(), who.Actor, chat, text, q.Get("replies") != "")
	if err != nil {
		return err
	}
	return p.writeSuggestions(w, r, found, p.Console.SavedReplies(r.Context(), who.Actor, chat))
}

func (p *Pages) writeSuggestions(
	w http.ResponseWriter, r *http.Request, found []desk.SuggestedAnswer, replies map[string]*desk.SavedReply,
) error {
	zone, err := p.ReadZone(r.Context(), "")
	if err != nil {
		return err
	}

	answers := make([]suggestion, len(found))
	for i, x := range found {
		answers[i] = p.newSuggestion(x, zone)
		if reply := replies[x.Title]; reply != nil && x.Kind == desk.SuggestedSavedReply {
			answers[i].Holding = reply.Holding
			answers[i].Tags = reply.Tags
			answers[i].Status = reply.Status
		}
	}
	return session.WriteJSON(w, suggestionList{Answers: answers, Progress: p.Console.IndexProgress()})
}

// addSavedReplyTags adds the tags of a saved reply that the page has inserted, and tells it what happened.
func (p *Pages) addSavedReplyTags(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64, name string) error {
	notice, err := p.Console.TagForSavedReply(r.Context(), who.Actor, n, name)
	if err != nil {
		return err
	}
	return session.WriteJSON(w, map[string]string{"text": notice})
}

func (p *Pages) newSuggestion(x desk.SuggestedAnswer, zone *time.Location) suggestion {
	a := suggestion{Kind: x.Kind, Title: wording.FirstWords(x.Title, maxTitle), Text: x.Text, Weak: x.Weak}
	if x.At != 0 {
		at := x.At.Std().In(zone)
		a.At = at.Format(time.RFC3339)
		a.From = strings.TrimPrefix(x.By+", "+at.Format("January 2006"), ", ")
	}

	switch {
	case x.Kind == desk.SuggestedHelp: // it has no page
	case x.Kind == desk.SuggestedFAQ, x.Kind == desk.SuggestedStaffFAQ:
		a.URL = "/faqs/" + url.PathEscape(x.Slug)
	case x.Kind == desk.SuggestedSavedReply:
		a.URL = "/replies"
	case x.Ticket:
		a.URL = ticketURL(x.Number)
	default:
		a.URL = session.ChatURL(x.Number)
	}

	return a
}

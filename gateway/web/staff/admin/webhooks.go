// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

const webhooksPath = "/webhooks"

// webhookWords says what webhooks are told, in the order of desk.WebhookTypes.
var webhookWords = map[desk.WebhookType]string{
	desk.ChatWaitingType:    "a chat is waiting",
	desk.ChatMissedType:     "a chat was missed",
	desk.ChatClosedType:     "a chat is over",
	desk.TicketOpenedType:   "a ticket has come in",
	desk.TicketAnsweredType: "a ticket was answered",
	desk.TicketClosedType:   "a ticket was closed",
	desk.WebhookAlarm:       "alarms: nobody takes a chat, somebody calls for help, the desk needs you",
}

// webhookKinds names the kinds of webhook.
func webhookKinds(chosen string) []form.Choice {
	return form.Choices(chosen, string(desk.WebhookProgram), "A program", string(desk.WebhookTeams), "Microsoft Teams", string(desk.WebhookSlack), "Slack, Mattermost or Rocket.Chat",
		string(desk.WebhookNtfy), "ntfy", string(desk.WebhookMatrix), "Matrix")
}

type webhookRow struct {
	desk.WebhookView
	Kind, Told          string
	State, Word, Answer string // "good", "wait" or "bad"; its name; what was answered last
}

type webhooksData struct {
	form.Mistake
	Rows        []webhookRow
	Typed       desk.NewWebhook
	Kinds       []form.Choice
	Types       []form.Choice
	Departments []form.Choice
	Secret      string // of a program, shown once
	Added       string // its name
}

// WebhooksPage handles GET /webhooks.
func (p *Pages) WebhooksPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showWebhooks(w, r, who, webhooksData{Typed: desk.NewWebhook{Kind: desk.WebhookProgram, Types: desk.WebhookTypes()}}, nil)
}

func (p *Pages) showWebhooks(w http.ResponseWriter, r *http.Request, who *session.Identity, data webhooksData, formErr error) error {
	data.Kinds = webhookKinds(string(data.Typed.Kind))
	for _, t := range desk.WebhookTypes() {
		data.Types = append(data.Types, form.NewChoice(string(t), webhookWords[t], slices.Contains(data.Typed.Types, t)))
	}
	return p.Show(w, r, who, "webhooks", session.Page{Title: "Webhooks", Section: webhooksPath, Data: &data, Err: formErr}, func(rd desk.Reader) error {
		views := rd.DepartmentNames()
		name := session.DepartmentNames(views)
		data.Departments = choicesOf(views, data.Typed.Department)
		for _, x := range rd.Webhooks() {
			data.Rows = append(data.Rows, p.webhookRow(x, name))
		}
		return nil
	})
}

func (p *Pages) webhookRow(x desk.WebhookView, department func(string) string) webhookRow {
	row := webhookRow{WebhookView: x}
	for _, k := range webhookKinds("") {
		if k.Value == string(x.Kind) {
			row.Kind = k.Name
		}
	}
	var told []string
	for _, t := range desk.WebhookTypes() {
		if slices.Contains(x.Types, t) {
			word, _, _ := strings.Cut(webhookWords[t], ":")
			told = append(told, word)
		}
	}
	if row.Told = strings.Join(told, ", "); len(told) == len(webhookWords) {
		row.Told = "any of these happens" // as the form below lists them
	}
	if x.Department != "" {
		row.Told = department(x.Department) + ": " + row.Told
	}
	switch {
	case x.Status.At == 0:
		row.State, row.Word, row.Answer = "wait", "not tried", "Nothing was sent yet."
	case x.Status.Taken:
		row.State, row.Word, row.Answer = "good", "works", "The last message was delivered."
	default:
		row.State, row.Word, row.Answer = "bad", "not taken", sentenceOf(x.Status.Answer)
	}
	return row
}

// AddWebhook handles POST /webhooks. The page then shows the secret of a program, once.
func (p *Pages) AddWebhook(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	x := desk.NewWebhook{
		Kind: desk.WebhookKind(r.PostFormValue("kind")), URL: form.Field(r, "url"), Room: form.Field(r, "room"), Token: form.Field(r, "token"),
		Department: r.PostFormValue("department"), Text: r.PostFormValue("text") != "",
	}
	for _, t := range r.PostForm["type"] {
		x.Types = append(x.Types, desk.WebhookType(t))
	}
	id, secret, err := p.manage(r, who).AddWebhook(r.Context(), p.deps.Webhooks, x)
	switch {
	case err != nil:
		return p.showWebhooks(w, r, who, webhooksData{Typed: x}, err)
	case secret == "":
		return p.Done(w, r, webhooksPath, "The webhook "+id+" was added. Send a test to see whether it works.")
	}
	return p.showWebhooks(w, r, who, webhooksData{Typed: desk.NewWebhook{Kind: desk.WebhookProgram, Types: desk.WebhookTypes()}, Secret: secret, Added: id}, nil)
}

// TestWebhook handles POST /webhooks/{id}/test.
func (p *Pages) TestWebhook(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	id := r.PathValue("id")
	is, err := p.deps.Webhooks.TryWebhook(r.Context(), who.Actor, id)
	switch {
	case err != nil:
		return err
	case is.Taken:
		return p.Done(w, r, webhooksPath, "The test message to "+id+" was taken.")
	case is.Answer == "":
		return p.NotDone(w, r, webhooksPath, "There is no answer from "+id+" yet. Look at this page again in a minute.")
	}
	return p.NotDone(w, r, webhooksPath, "The test message to "+id+" wasn’t taken. "+sentenceOf(is.Answer))
}

// RemoveWebhook handles POST /webhooks/{id}/remove.
func (p *Pages) RemoveWebhook(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	id := r.PathValue("id")
	return p.outcome(w, r, webhooksPath, "The webhook "+id+" was removed.", p.manage(r, who).RemoveWebhook(r.Context(), id))
}

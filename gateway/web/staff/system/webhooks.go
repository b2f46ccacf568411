// SPDX-License-Identifier: Apache-2.0

package system

import (
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

const webhooksPath = "/webhooks"

// webhookEventLabels describes each event type, in the order of desk.WebhookTypes.
var webhookEventLabels = map[desk.WebhookType]string{
	desk.ChatWaitingType:    "a chat is waiting",
	desk.ChatMissedType:     "a chat was missed",
	desk.ChatClosedType:     "a chat has ended",
	desk.TicketOpenedType:   "a ticket was created",
	desk.TicketAnsweredType: "a ticket was answered",
	desk.TicketClosedType:   "a ticket was closed",
	desk.WebhookAlert:       "alerts: unclaimed chats, calls for help and system problems",
	desk.HelpRequestedType:  "a colleague asks for help: Ask colleagues, without the question",
}

// webhookKinds returns the webhook formats as form options.
func webhookKinds(chosen string) []form.Choice {
	return form.Choices(chosen,
		string(desk.WebhookJSON), "Custom application (JSON)",
		string(desk.WebhookTeams), "Microsoft Teams",
		string(desk.WebhookSlack), "Slack, Mattermost or Rocket.Chat",
		string(desk.WebhookGoogleChat), "Google Chat",
		string(desk.WebhookNtfy), "ntfy",
		string(desk.WebhookMatrix), "Matrix",
	)
}

type webhookRow struct {
	desk.WebhookView
	Kind, Told          string // labels of the format and of the subscribed events
	State, Word, Answer string // CSS class, label and details of the last delivery
}

type webhooksData struct {
	form.ValidationError
	Rows        []webhookRow
	Typed       desk.NewWebhook
	Kinds       []form.Choice
	Types       []form.Choice
	Departments []form.Choice
	Secret      string // signing secret of a new webhook, shown once
	Added       string // ID of that webhook
}

// WebhooksPage handles GET /webhooks.
func (p *Pages) WebhooksPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	defaults := desk.NewWebhook{Kind: desk.WebhookJSON, Types: desk.DefaultWebhookTypes()}
	return p.showWebhooks(w, r, who, webhooksData{Typed: defaults}, nil)
}

func (p *Pages) showWebhooks(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data webhooksData, formErr error,
) error {
	data.Kinds = webhookKinds(string(data.Typed.Kind))
	page := session.Page{Title: "Webhooks", Section: webhooksPath, Data: &data, Err: formErr}
	return p.Show(w, r, who, "webhooks", page, func(rd desk.Reader) error {
		for _, t := range desk.WebhookTypes() {
			selected := slices.Contains(data.Typed.Types, t)
			data.Types = append(data.Types, form.NewChoice(string(t), webhookEventLabels[t], selected))
		}

		views := rd.DepartmentNames()
		name := session.DepartmentNames(views)
		data.Departments = form.DepartmentChoices(views, data.Typed.Department)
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

	var events []string
	for _, t := range desk.WebhookTypes() {
		if slices.Contains(x.Types, t) {
			word, _, _ := strings.Cut(webhookEventLabels[t], ":")
			events = append(events, word)
		}
	}

	row.Told = strings.Join(events, ", ")
	switch { // both refer to the list in the form below it
	case len(events) == len(webhookEventLabels):
		row.Told = "all events"
	case len(events) == len(desk.DefaultWebhookTypes()) && !slices.Contains(x.Types, desk.HelpRequestedType):
		row.Told = "all events but Ask colleagues"
	}
	if x.Department != "" {
		row.Told = department(x.Department) + ": " + row.Told
	}

	switch {
	case x.Status.At == 0:
		row.State = "wait"
		row.Word = "not tested"
		row.Answer = "Nothing has been sent yet."
	case x.Status.Answer == desk.WebhookAccepted:
		row.State = "good"
		row.Word = "accepted"
		row.Answer = "The last message was accepted, but delivery is not confirmed."
	case x.Status.Accepted:
		row.State = "good"
		row.Word = "works"
		row.Answer = "The last message was delivered."
	default:
		row.State = "bad"
		row.Word = "rejected"
		row.Answer = asSentence(x.Status.Answer)
	}

	return row
}

// AddWebhook handles POST /webhooks. If the webhook has a signing secret, only this response shows
// it.
func (p *Pages) AddWebhook(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	x := desk.NewWebhook{
		Kind:       desk.WebhookKind(r.PostFormValue("kind")),
		URL:        form.Field(r, "url"),
		Room:       form.Field(r, "room"),
		Token:      form.Field(r, "token"),
		Department: r.PostFormValue("department"),
		Text:       r.PostFormValue("text") != "",
	}

	for _, t := range r.PostForm["type"] {
		x.Types = append(x.Types, desk.WebhookType(t))
	}

	id, secret, err := p.FormManager(r, who).AddWebhook(r.Context(), p.deps.Webhooks, x)
	switch {
	case err != nil:
		return p.showWebhooks(w, r, who, webhooksData{Typed: x}, err)
	case secret == "":
		return p.RedirectWithSuccess(w, r, webhooksPath, "The webhook "+id+" was added. Send a test to see whether it works.")
	}

	return p.showWebhooks(w, r, who, webhooksData{
		Typed:  desk.NewWebhook{Kind: desk.WebhookJSON, Types: desk.DefaultWebhookTypes()},
		Secret: secret,
		Added:  id,
	}, nil)
}

// TestWebhook handles POST /webhooks/{id}/test.
func (p *Pages) TestWebhook(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	id := r.PathValue("id")
	result, err := p.deps.Webhooks.TestWebhook(r.Context(), who.Actor, id)
	switch {
	case err != nil:
		return err
	case result.Answer == desk.WebhookAccepted:
		return p.RedirectWithSuccess(w, r, webhooksPath, "The test message to "+id+" was accepted. Check that it arrives.")
	case result.Accepted:
		return p.RedirectWithSuccess(w, r, webhooksPath, "The test message to "+id+" was delivered.")
	case result.Answer == "":
		return p.RedirectWithError(w, r, webhooksPath, "There is no response from "+id+" yet. Reload this page in a minute.")
	}

	return p.RedirectWithError(w, r, webhooksPath, "The test message to "+id+" wasn’t delivered. "+asSentence(result.Answer))
}

// RemoveWebhook handles POST /webhooks/{id}/remove.
func (p *Pages) RemoveWebhook(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	id := r.PathValue("id")
	err := p.FormManager(r, who).RemoveWebhook(r.Context(), id)
	return p.Finish(w, r, webhooksPath, "The webhook "+id+" was removed.", err)
}

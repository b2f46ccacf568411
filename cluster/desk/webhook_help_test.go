// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

func helpWebhook(id, department string, types ...desk.WebhookType) *desk.AddWebhook {
	return &desk.AddWebhook{Webhook: desk.Webhook{
		ID: id, Kind: desk.WebhookTeams, Types: types, Department: department, Host: "x", Sealed: []byte("x"),
	}}
}

func TestRequestHelpReachesOnlyChosenWebhooks(t *testing.T) {
	h := newWebhookDesk(t, desk.Webhook{ID: "defaults", Kind: desk.WebhookTeams, Types: desk.DefaultWebhookTypes()})
	must(t, h.Connect("ana"))
	chat := h.do(desk.PatronActor("p1"), &desk.OpenChat{ID: "1", Department: "reference", Question: "?", Node: "n0"}).Chat
	ticket := h.do(desk.Actor{}, &desk.AskQuestion{ID: "2", Department: "reference", Question: "?", Email: "p@patron.example"}).Ticket
	h.deliverAll()
	h.assertRefused(ana, &desk.RequestHelp{Chat: chat}, desk.NotFound)

	must(t, h.Admin(helpWebhook("all", "", desk.HelpRequestedType)))
	must(t, h.Admin(helpWebhook("reference", "reference", desk.HelpRequestedType)))
	must(t, h.Admin(helpWebhook("digital", "digital", desk.HelpRequestedType)))
	h.do(ana, &desk.RequestHelp{Chat: chat})
	h.do(ana, &desk.RequestHelp{Ticket: ticket})
	h.do(ana, &desk.RequestHelp{})

	all := []string{fmt.Sprint("help.requested ", chat), fmt.Sprint("help.requested ", ticket), "help.requested 0"}
	for id, want := range map[string][]string{"all": all, "reference": all, "digital": nil, "defaults": nil} {
		h.id = id
		if got := h.deliverAll(); !slices.Equal(got, want) {
			t.Errorf("webhook %s got %q, want %q", id, got, want)
		}
	}

	h.assertRefused(desk.PatronActor("p1"), &desk.RequestHelp{Chat: chat}, desk.NotAllowed)
	h.assertRefused(ana, &desk.RequestHelp{Chat: chat, Ticket: ticket}, desk.Invalid)
	h.assertRefused(ana, &desk.RequestHelp{Chat: 99}, desk.NotFound)

	practice := h.do(ana, &desk.StartPractice{Question: "?"}).Chat
	h.do(ana, &desk.ClaimChat{Chat: practice})
	h.assertRefused(ana, &desk.RequestHelp{Chat: practice}, desk.NotFound)
}

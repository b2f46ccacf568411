// SPDX-License-Identifier: Apache-2.0

package system_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

// An admin can add, test and remove webhooks. The signing secret is shown once.
func TestWebhooksPage(t *testing.T) {
	var l *stafftest.Library
	h := &stafftest.FakeWebhooks{L: &l}
	l = stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Admin.Webhooks = h })
	rosa := l.As("rosa")
	rosa.Get("/webhooks").AssertContains(t, http.StatusOK, "No webhooks yet", "Add a webhook")
	rosa.Post("/webhooks", "kind", "webhook", "url", "http://library.example", "type", "chat.missed").AssertContains(t, http.StatusUnprocessableEntity, "start with https://")
	rosa.Post("/webhooks", "kind", "webhook", "url", "https://library.example").AssertContains(t, http.StatusUnprocessableEntity, "Select at least one event for")
	rosa.Post("/webhooks", "kind", "webhook", "url", "https://library.example", "type", "chat.missed", "department", "reference").
		AssertContains(t, http.StatusOK, "whsec_c2VjcmV0", "won’t be shown again", "Reference: a chat was missed", "not tested")
	if p := rosa.Get("/webhooks"); strings.Contains(p.Body, "whsec_") {
		t.Error("the secret is shown again")
	}

	rosa.PostAndFollow("/webhooks", "kind", "teams", "url", "https://teams.example", "type", "alarm").AssertContains(t, http.StatusOK, "teams was added", "Microsoft Teams")
	h.Answer = desk.WebhookStatus{Answer: "the endpoint rejected the request: 404 Not Found"}
	rosa.PostAndFollow("/webhooks/teams/test").AssertContains(t, http.StatusOK, "wasn’t delivered", "404 Not Found")
	h.Answer = desk.WebhookStatus{Answer: "It was delivered.", Accepted: true}
	rosa.PostAndFollow("/webhooks/teams/test").AssertContains(t, http.StatusOK, "The test message to teams was delivered")
	rosa.PostAndFollow("/webhooks/teams/remove").AssertContains(t, http.StatusOK, "The webhook teams was removed")
}

// The Webhooks, API keys and Statistics pages are accessible and fit both wide and narrow windows.
func TestBrowserWebhooks(t *testing.T) {
	t.Parallel()
	axe := webtest.Axe(t)
	v := stafftest.NewLive(t)
	for id, kind := range map[string]desk.WebhookKind{"library.example": desk.WebhookJSON, "teams": desk.WebhookTeams, "ntfy": desk.WebhookNtfy} {
		v.DoAsAdmin(&desk.AddWebhook{Webhook: desk.Webhook{
			ID:     id,
			Kind:   kind,
			Host:   "hooks." + id,
			Sealed: []byte("x"),
			Types:  desk.WebhookTypes(),
			Text:   id == "ntfy",
		}})
	}

	for id, taken := range map[string]bool{"teams": true, "ntfy": false} {
		result, err := v.Store.Do(t.Context(), desk.Request{Actor: desk.Actor{Kind: desk.AdminKind, ID: "local"}, Command: &desk.SendTestWebhook{ID: id}})
		if err != nil {
			t.Fatal(err)
		}

		var made uint64
		err = v.Store.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			w, err := r.Webhook(id)
			made = w.Made
			return err
		})
		if err != nil {
			t.Fatal(err)
		}

		v.Do("", &desk.ReportWebhook{
			Webhook:  made,
			Seq:      result.Seq,
			Accepted: taken,
			Answer:   "the endpoint rejected the request: 404 Not Found",
		})
	}

	for i, name := range []string{"catalogue", "interlibrary-loan", "reporting"} {
		v.DoAsAdmin(&desk.AddAPIKey{
			Name:    name,
			Hash:    desk.HashAPIKey(name),
			Scopes:  desk.APIScopes()[:1+2*i],
			Expires: v.Store.Now().Add(desk.APIKeyWarning << i),
		})
	}

	const buttonsTouch = `((test, remove) => remove.left - test.right < 4 && remove.top - test.bottom < 4)(
		...[...document.querySelectorAll(".act button")].map((b) => b.getBoundingClientRect()))`

	s := stafftest.NewScreen(t, v)
	s.Inject(axe)
	s.SignIn("rosa")
	for _, width := range []int64{1280, 360} {
		s.Do(chromedp.EmulateViewport(width, 1600))
		for _, page := range []string{"webhooks", "api-keys", "figures"} {
			s.Open("/" + page)
			s.WaitFor(`$("h1")`)
			s.Accessible(page, func(scheme string) {
				s.Name = fmt.Sprint(scheme, "-", width)
				s.Screenshot(page)
			})

			if s.EvalBool(`document.documentElement.scrollWidth > innerWidth`) {
				t.Errorf("%s is wider than a screen of %d px", page, width)
			}
			if page == "webhooks" && s.EvalBool(buttonsTouch) {
				t.Errorf("a webhook's buttons touch on a screen of %d px", width)
			}
		}
	}
}

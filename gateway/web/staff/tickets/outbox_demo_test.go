// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"context"
	"errors"
	"net/http"
	"testing"

	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/staff/tickets"
)

func TestEmailLibraryIsOnlyInTheDemo(t *testing.T) {
	ana := stafftest.NewLibrary(t).As("ana")
	ana.Post("/outbox/incoming", "email", "mia@patron.example", "text", "Hello").AssertContains(t, http.StatusNotFound)
}

func TestBrowserEmailLibraryKeepsARejectedMessage(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) {
		d.Tickets.EmailLibrary = func(context.Context, tickets.DemoEmail) error { return errors.New("452 too many messages") }
	})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open("/outbox")

	s.Click("#email-library summary")
	s.TypeIn("#subject", "Lost book")
	s.Click("#email-library .main")
	s.WaitFor(`$("#wrong")?.textContent.includes("452") && $("#subject").value === "Lost book"`)
	s.CheckLayout("email-library")
}

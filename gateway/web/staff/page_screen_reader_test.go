// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserAnnouncesFormResults(t *testing.T) {
	t.Parallel()
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("ana")

	// Announcements are removed after a while, so they are recorded as they appear.
	s.Inject(`new MutationObserver(() => window.announced ||= document.querySelector(".announcements p")?.textContent)
		.observe(document, {subtree: true, childList: true})`)
	s.Open("/devices")

	s.Run(`($("#public_name").value = "", $("#public_name").form.requestSubmit())`)
	s.WaitFor(`window.announced === $("#public_name").validationMessage`)

	s.Run(`($("#public_name").value = "Annie", $("#public_name").form.requestSubmit())`)
	s.WaitFor(`$(".flash") && window.announced === $(".flash").textContent`)
}

func TestShiftLinksNameTheirDay(t *testing.T) {
	l := stafftest.NewLibrary(t)
	daily := desk.Shift{Staff: "ana", Days: 127, Every: 1, From: 540, To: 780}
	l.DoAsAdmin(&desk.SetRota{Department: "reference", Shifts: []desk.Shift{daily}})
	l.As("ana").Get("/rota/reference").AssertContains(t, 200, ", Wednesday 9 September")
}

func TestTicketMessagesKeepTheirLanguage(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("Hola, ¿cómo puedo renovar un libro?", "mia@patron.example")
	if page := l.As("ana").Get(stafftest.TicketURL(n)); !strings.Contains(page.Body, `lang="es">`) {
		t.Error(`got a Spanish message without a language, want lang="es"`)
	}
}

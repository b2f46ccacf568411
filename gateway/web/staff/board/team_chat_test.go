// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

const referenceRoom = "/team?room=reference"

func assertTeamCount(t *testing.T, v *stafftest.Visitor, want string) {
	t.Helper()
	if got := regexp.MustCompile(`id="team-unread">([^<]*)`).FindStringSubmatch(v.Get("/faqs").Body)[1]; got != want {
		t.Errorf("unread count = %q, want %q", got, want)
	}
}

func TestTeamChatCountsUnreadPerConversation(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	for range 2 { // the same form twice
		ana.Post(referenceRoom, "key", "key-0123456789abcdef", "text", "The <b>printer</b> is down")
	}
	assertTeamCount(t, ana, "")

	for _, account := range []string{"vera", "tia", "ben"} {
		ana.Post("/team?with="+account, "text", "Lunch, "+account+"?")
		colleague := l.As(account)
		assertTeamCount(t, colleague, "2")
		colleague.Get(referenceRoom).AssertContains(t, http.StatusOK, "New messages", "The <b>printer</b> is down")
		assertTeamCount(t, colleague, "1")

		page := colleague.Get("/team?with=ana")
		if got := strings.Count(page.Body, "Lunch, "); got != 1 {
			t.Errorf("%s sees %d direct messages, want only their own", account, got)
		}
		assertTeamCount(t, colleague, "")
	}
}

func TestTeamChatRefusals(t *testing.T) {
	l := stafftest.NewLibrary(t)
	tia := l.As("tia")
	for path, status := range map[string]int{
		"/team?room=digital": http.StatusForbidden,
		"/team?room=nowhere": http.StatusNotFound,
		"/team?with=nobody":  http.StatusNotFound,
	} {
		tia.Get(path).AssertContains(t, status)
		tia.Post(path, "text", "Hello").AssertContains(t, status)
	}

	tia.Post(referenceRoom, "text", " ").AssertContains(t, http.StatusUnprocessableEntity, "Enter a message.")
	l.DoAsAdmin(&desk.DisableStaff{Account: "ben"})
	tia.Post("/team?with=ben", "text", "Still here?").AssertContains(t, http.StatusUnprocessableEntity, "Not sent.", "Still here?")
}

func TestTeamChatShowsAllUnreadThenPages(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for i := range 120 {
		l.Do("ben", &desk.PostRoomMessage{Department: "reference", Body: fmt.Sprintf("Message %d.", i)})
	}

	ana := l.As("ana")
	assertTeamCount(t, ana, "100+")
	ana.Get(referenceRoom).InOrder(t, "New messages", "Message 0.", "Message 119.")

	earlier := ana.Get(ana.Get(referenceRoom).Previous())
	earlier.InOrder(t, "Earlier messages", "Message 20.", "Message 69.", "Latest messages")
}

func TestBrowserTeamChatIsLive(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	v.Do("ben", &desk.PostRoomMessage{Department: "reference", Body: "The printer is down."})
	s.WaitFor(`$("#team-unread").textContent === "1"`)

	s.Inject(webtest.Axe(t))
	s.Open(referenceRoom)
	s.Click("#team-text")
	s.Press("Thanks")
	v.Do("ben", &desk.PostRoomMessage{Department: "reference", Body: "It works again."})
	s.WaitFor(`all("[data-message]").length === 2 && $("#team-unread").textContent === ""`)

	s.Enter()
	s.WaitFor(`$("#team-log .mine .text")?.textContent === "Thanks" && document.activeElement === $("#team-text") && !$("#team-text").value`)
	s.CheckBothWidths("team-chat")
}

func TestBrowserViewerIsToldOfEndedSession(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	signIn := `fetch("/sign-in", {method: "POST", body: new URLSearchParams({username: "vera", password: "` + stafftest.Password + `"})})`
	s.Open("/sign-in")
	s.Run(signIn + `.then(() => location.assign("/team"))`)
	s.WaitFor(`$("#team-signed-out")?.hidden`)

	var sessions []*desk.WebSession
	v.Read(func(r desk.Reader) error {
		sessions = r.WebSessions("vera")
		return nil
	})
	v.Do("vera", &desk.CloseWebSession{Hash: sessions[0].Hash})

	const poll = `document.dispatchEvent(new Event("refdesk:team")) && `
	s.WaitFor(poll + `!$("#team-signed-out").hidden`)
	s.CheckLayout("team-signed-out")

	v.Do("ben", &desk.PostRoomMessage{Department: "reference", Body: "The printer is down."})
	s.Run(signIn)
	s.WaitFor(poll + `$("#team-signed-out").hidden && $("[data-message]")`)
}

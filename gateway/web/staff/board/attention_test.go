// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// leaveWindow puts another window in front of the page, which stays visible, and resets the record of alerts.
func leaveWindow(s *stafftest.Screen) {
	s.T.Helper()
	s.Run(`document.hasFocus = () => false, document.documentElement.dataset.rang = 0, window.notes = [],
		window.Notification = Object.assign(function (title) { notes.push(title); this.close = () => {} }, {permission: "granted"})`)
}

func returnToWindow(s *stafftest.Screen) {
	s.T.Helper()
	s.Run(`document.hasFocus = () => true, dispatchEvent(new Event("focus"))`)
}

func TestBrowserAlertsInUnfocusedWindow(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	v.PostAsPatron("mine0", chats[0], "l2", "It is a map.")
	s.WaitFor(`$("#pane-lines").textContent.includes("It is a map.") && !document.title.startsWith("(") && !(` + soundPlayed + `)`)

	leaveWindow(s)
	v.PostAsPatron("mine0", chats[0], "l3", "From 1921.")
	s.WaitFor(soundPlayed + ` && document.title.startsWith("(1)") && notes.join() === "New message from Mia"`)

	s.Say("!close renewals")
	s.WaitFor(`$("#pane-lines .told.bad")?.textContent.includes("Not closed")`) // the message is still unread

	returnToWindow(s)
	s.WaitFor(`!document.title.startsWith("(")`)
}

// scrollUp scrolls a log to its start, and waits until the page has noticed.
func scrollUp(s *stafftest.Screen, log string) {
	s.T.Helper()
	s.Run(`window.scrolled = false, $("` + log + `").onscroll = (e) => window.scrolled = e.target.scrollTop === 0`)
	s.WaitFor(`($("` + log + `").scrollTop = 0, window.scrolled)`)
}

func TestBrowserMessageOutOfSightIsUnread(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	v.PostAsPatron("mine0", chats[0], "long", strings.Repeat("Shelf\n", 60))
	s.WaitFor(`$("#pane-lines").textContent.includes("Shelf")`)

	const unread = `document.title.startsWith("(1)") && !$("#pane-newer").hidden && $("#pane-log").scrollTop === 0`
	const read = `!document.title.startsWith("(") && $("#pane-newer").hidden && $("#pane-log").scrollTop > 0`
	scrollUp(s, "#pane-log")
	v.PostAsPatron("mine0", chats[0], "l2", "It is a map.")
	s.WaitFor(unread + ` && $("#pane-others").hidden && ` + soundPlayed)
	s.Click("#pane-newer")
	s.WaitFor(read + ` && document.activeElement === $("#pane-text")`)

	scrollUp(s, "#pane-log")
	v.PostAsPatron("mine0", chats[0], "l3", "From 1921.")
	s.WaitFor(unread)
	s.Say("!close renewals")
	s.WaitFor(`$("#pane-lines .told.bad")?.textContent.includes("Not closed") && ` + read)
}

func TestBrowserTeamMessageOutOfSightIsUnread(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	v.Do("ana", &desk.PostRoomMessage{Department: "reference", Body: strings.Repeat("Shelf\n", 60)})
	s.Open(referenceRoom)
	s.WaitFor(`$("#duty").textContent && $("#team-log").scrollTop > 0`)

	scrollUp(s, "#team-log")
	v.Do("ben", &desk.PostRoomMessage{Department: "reference", Body: "Tea?"})
	s.WaitFor(`$("#team-log").textContent.includes("Tea?") && $("#team-unread").textContent === "1" && !$("#team-newer").hidden`)
	s.Click("#team-newer")
	s.WaitFor(`$("#team-unread").textContent === "" && $("#team-newer").hidden && $("#team-log").scrollTop > 0`)
}

func TestBrowserAlertsForColleagues(t *testing.T) {
	t.Parallel()
	for name, send := range map[string][]string{
		"direct message":  {"/team?with=ana", "Tea?"},
		"mention in room": {"/team?room=reference", "@ana tea?"},
		"mention in note": {"/chats/1/say", "!note @ana which floor?"},
		"question":        {"/chats/1/say", "!ask Which floor?"},
	} {
		t.Run(name, func(t *testing.T) {
			v := stafftest.NewLive(t, lastingSessions)
			v.Do("ben", &desk.ClaimChat{Chat: v.OpenChat("p1", "Mia", "Hello?")})
			s, _ := startShift(t, v)
			s.Click("[popovertarget=notices]")
			leaveWindow(s)

			ben := v.As("ben")
			ben.Post("/team?room=reference", "text", "The printer works again.")
			s.WaitFor(`$("#team-unread").textContent === "1" && !notes.length && !(` + soundPlayed + `)`)

			ben.Post(send[0], "text", send[1])
			s.WaitFor(soundPlayed + ` && document.title.startsWith("(1)") && notes.join() === "New message from Ben"`)

			returnToWindow(s)
			s.WaitFor(`!document.title.startsWith("(")`)
		})
	}
}

func TestBrowserOtherTabAlertsOnlyForUnseenMessages(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	board, chats := startShift(t, v, "Mia", "Jo")
	team := &stafftest.Screen{Browser: board.Tab(), T: t, Live: v}
	team.Open("/team?with=ben")
	team.WaitFor(`$("#duty").textContent`)
	board.Run(`Object.defineProperty(document, "hidden", {value: false}), true`)

	leaveWindow(team)
	returnToWindow(board)
	v.PostAsPatron("mine0", chats[0], "l2", "It is a map.")
	v.PostAsPatron("mine1", chats[1], "l2", "Hello?")
	team.WaitFor(`notes.join() === "New message from Jo"`)
	board.WaitFor(`document.title.startsWith("(1)")`)

	leaveWindow(board)
	returnToWindow(team)
	v.As("ben").Post("/team?with=ana", "text", "Tea?")
	v.PostAsPatron("mine0", chats[0], "l3", "From 1921.")
	board.WaitFor(`notes.join() === "New message from Mia"`)
}

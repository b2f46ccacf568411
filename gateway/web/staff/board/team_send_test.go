// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// faultyTeamNetwork fails the page's posts: before they leave if fault is "offline", and after the
// server has handled them if it is "lost".
const faultyTeamNetwork = `{
	const real = fetch;
	fetch = async (url, init) => {
		const fault = String(url).startsWith("/team") && window.fault;
		if (fault === "offline") throw new TypeError(fault);
		const response = await real(url, init);
		if (fault) throw new TypeError(fault);
		return response;
	};
}`

func TestBrowserTeamChatKeepsTextWhileSending(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Inject(faultyTeamNetwork)
	s.Open(referenceRoom)
	send := func(text string) {
		s.Click("#team-text")
		s.Press(text)
		s.Enter()
	}
	const messages = `all("#team-messages .text").map((e) => e.textContent).join("|")`
	const problem = `$(".team-conversation .error")?.textContent`

	s.Run(`window.fault = "offline"`)
	send("Jammed")
	send("Avoid tray two")
	s.Press("Ask")
	s.WaitFor(problem + `.startsWith("Not sent yet.") && all("#team-outgoing li").length === 2`)

	s.Run(`fault = "lost"`)
	s.WaitFor(messages + ` === "Jammed"`)
	s.Run(`fault = ""`)
	s.WaitFor(messages + ` === "Jammed|Avoid tray two" && !$("#team-outgoing li") && !` + problem)
	s.WaitFor(`$("#team-text").value === "Ask"`)

	send(" @nobody")
	s.WaitFor(problem + `.startsWith("Sent. ")`)

	// A refusal returns the text to the box.
	s.Open("/team?with=ben")
	v.DoAsAdmin(&desk.DisableStaff{Account: "ben"})
	send("Lunch?")
	s.WaitFor(problem + `.startsWith("Not sent. ") && $("#team-text").value === "Lunch?" && !$("#team-outgoing li")`)

	s.Open(referenceRoom)
	s.WaitFor(`all("[data-message]").length === 3 && $("#team-text").value === ""`)
}

func TestBrowserTeamChatStaysUnreadWithoutFocus(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	s.Open(referenceRoom)

	s.Run(`document.hasFocus = () => false`)
	v.Do("ben", &desk.PostRoomMessage{Department: "reference", Body: "The printer is down."})
	s.WaitFor(`$("[data-message]")`)
	assertTeamCount(t, v.As("ana"), "1")

	s.Run(`document.hasFocus = () => true, dispatchEvent(new Event("focus"))`)
	s.WaitFor(`$("#team-unread").textContent === ""`)
}

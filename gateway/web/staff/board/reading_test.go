// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

var manyLines = strings.Repeat("\nShelf", 60)

// beginsAtTop returns an expression that is true if the message with this text starts at the top of a log.
func beginsAtTop(log, text string) string {
	return fmt.Sprintf(`((y) => y >= 0 && y < 16)(all("%[1]s li").find((li) => li.textContent.includes(%[2]q))
		?.getBoundingClientRect().top - $("%[1]s").getBoundingClientRect().top)`, log, text)
}

func TestBrowserLongMessageOpensAtItsBeginning(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	s.Run(`performance.now = () => 1e9, true`) // the question was read long ago
	v.PostAsPatron("mine0", chats[0], "l2", "First list"+manyLines)
	s.WaitFor(beginsAtTop("#pane-log", "First list") + ` && !document.title.startsWith("(") && !(` + soundPlayed + `)`)

	s.Say("!close renewals")
	s.WaitFor(`!$("#list-mine [data-chat]")`)
}

func TestBrowserChatOpensAtFirstUnreadMessage(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia", "Jo")
	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(chats[1]) + `"]`)
	s.WaitFor(`$("#pane-lines").textContent.includes("Question of Jo")`)
	for _, name := range []string{"First", "Second", "Third"} {
		v.PostAsPatron("mine0", chats[0], name, name+manyLines)
	}
	s.WaitFor(`document.title.startsWith("(3)")`)

	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(chats[0]) + `"]`)
	s.WaitFor(beginsAtTop("#pane-log", "First") + ` && document.title.startsWith("(2)")`)

	scrollUp(s, "#pane-log")
	s.Click("#pane-newer")
	s.WaitFor(beginsAtTop("#pane-log", "Second") + ` && document.title.startsWith("(1)")`)

	s.Open("/board")
	s.WaitFor(beginsAtTop("#pane-log", "Third") + ` && !document.title.startsWith("(")`)
}

func TestBrowserLongTeamMessageOpensAtItsBeginning(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	s.Open(referenceRoom)
	s.WaitFor(`$("#duty").textContent`)

	v.Do("ben", &desk.PostRoomMessage{Department: "reference", Body: "Minutes" + manyLines})
	s.WaitFor(beginsAtTop("#team-log", "Minutes") + ` && $("#team-unread").textContent === ""`)
	v.Do("ben", &desk.PostRoomMessage{Department: "reference", Body: "Tea?"})
	s.WaitFor(`$("#team-log").textContent.includes("Tea?") && $("#team-unread").textContent === "1" && ` + beginsAtTop("#team-log", "Minutes"))
}

func TestBrowserRefusedCloseShowsFirstUnreadMessage(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	for _, name := range []string{"First", "Second", "Third"} {
		v.PostAsPatron("mine0", chats[0], name, name+manyLines)
	}
	s.WaitFor(`document.title.startsWith("(2)")`)

	s.Say("!close renewals")
	s.WaitFor(beginsAtTop("#pane-log", "Second") + ` && document.title.startsWith("(1)") && $("#latest").innerText.includes("Not closed")`)
}

// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestChatPageOffersUnsendAfterAddressIsAdded(t *testing.T) {
	const notice = "will be emailed to gita@example.org shortly"
	l := stafftest.NewLibrary(t)
	if err := l.Store.Connect("ana"); err != nil {
		t.Fatal(err)
	}
	n := l.OpenChat("p1", "Gita", "Have you a map of Willowmere?")
	l.Do("ana", &desk.ClaimChat{Chat: n})
	leaveChat(l, "p1", n, "")
	l.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "It is on shelf 12."})
	ana := l.As("ana")
	url := session.ChatURL(n)
	stafftest.AssertBodyLacks(t, ana.Get(url), `value="!undo send"`)

	p := ana.PostAndFollow(url+"/do/email", "key", "key-00001", "text", "gita@example.org")
	p.AssertContains(t, http.StatusOK, notice, "Unsend")

	p = ana.PostAndFollow(url+"/say", "key", "key-00002", "text", "!undo send")
	p.AssertContains(t, http.StatusOK, "Not sent yet:")
	stafftest.AssertBodyLacks(t, p, notice)
}

func TestBrowserSavedAddressReportsWithheldMessages(t *testing.T) {
	t.Parallel()
	const notice = `.textContent.includes("has not seen are not emailed there")`
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	n := chats[0]
	hello := v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Hello"})
	v.DoAsPatron("mine0", &desk.MarkSeen{Chat: n, Seq: hello.Seq, Shown: true})
	answer := v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Renewed."})
	v.DoAsPatron("mine0", &desk.MarkSeen{Chat: n, Seq: answer.Seq})
	v.DoAsPatron("mine0", &desk.DetachPatron{Chat: n, Node: "n0"})
	v.AdvanceClock(2 * time.Minute)
	s.WaitFor(`$("#pane-hint").textContent.includes("With no email address")`)

	s.Click("#patron-edit")
	s.TypeIn("#patron-email", "mia@example.org")
	s.Click("#patron-save")
	s.WaitFor(`$("#pane-lines")` + notice + ` && $("#pane-hint")` + notice)
}

func TestBrowserWithheldMessageIsReportedOnce(t *testing.T) {
	t.Parallel()
	const notices = `all("#pane-lines .told").filter((li) => li.textContent.includes("was not emailed"))`
	v := stafftest.NewLive(t, lastingSessions)
	s, chats := startShift(t, v, "Mia")
	n := chats[0]
	v.DoAsPatron("mine0", &desk.SetContact{Chat: n, Email: "mia@example.org"})
	v.DoAsPatron("mine0", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "He reads my email.", Danger: true})
	v.DoAsPatron("mine0", &desk.LeaveChat{Chat: n})
	s.WaitFor(`$("#pane-hint").textContent.includes("Replies are not emailed")`)

	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "The refuge is on Mill Lane."})
	s.WaitFor(notices + `.length === 1`)

	s.Say("!close renewals")
	s.WaitFor(`$("#pane-lines").textContent.includes("is closed") && ` + notices + `.length === 1`)
}

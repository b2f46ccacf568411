// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"errors"
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// twoChats gives Ana a chat with Mia and one with Leo, and returns her board and a function that
// opens one of them there.
func twoChats(t *testing.T, v *stafftest.Live) (s *stafftest.Screen, mia, leo uint64, open func(uint64)) {
	mia, leo = v.OpenChat("p1", "Mia", "Where are the maps?"), v.OpenChat("p2", "Leo", "This fee is wrong!")
	v.Do("ana", &desk.ClaimChat{Chat: mia})
	v.Do("ana", &desk.ClaimChat{Chat: leo})
	v.Do("ana", &desk.SetContact{Chat: mia, Email: "mia@example.org"})
	s = stafftest.NewScreen(t, v)
	s.SignIn("ana")

	return s, mia, leo, func(n uint64) {
		t.Helper()
		s.Click(`#list-mine [data-chat="` + stafftest.Decimal(n) + `"]`)
		s.WaitFor(`$("#pane-title").textContent.startsWith("` + stafftest.Decimal(n) + ` ") && $("#pane-facts").textContent !== ""`)
	}
}

// Editing or discarding a held message clears it on the server and on the user's other devices.
func TestBrowserHeldTextEnds(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s, mia, leo, open := twoChats(t, v)
	other := stafftest.NewScreen(t, v)
	other.SignIn("ana")
	other.Click(`#list-mine [data-chat="` + stafftest.Decimal(leo) + `"]`)

	for button, left := range map[string]string{"#held-edit": "Hi Mia", "#held-drop": ""} {
		open(leo)
		s.Run(`$("#pane-text").value = "Hi Mia", $("#pane-form").requestSubmit()`)
		s.WaitFor(`!$("#held").hidden`)
		other.WaitFor(`!$("#held").hidden`)
		s.CheckLayout("held")
		s.Click(button)
		other.WaitFor(`$("#held").hidden`)
		open(mia)
		open(leo)
		s.WaitFor(`$("#held").hidden && $("#pane-text").value === "` + left + `"`)
		_, err := v.Store.Do(t.Context(), desk.Request{Actor: desk.StaffActor("ana", ""), Command: &desk.SendHeldText{Chat: leo}})
		if !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
			t.Errorf("sending the held text after %s: error = %v, want NotFound", button, err)
		}
	}

	v.Do("ana", &desk.HoldText{Chat: leo, Text: "Hi Mia", Why: "slip"})
	v.As("ana").PostAndFollow(session.ChatURL(leo)+"/drop", "key", "drop-0123456789abc").AssertContains(t, http.StatusOK, "Message discarded.")
	other.WaitFor(`$("#held").hidden`)
}

func TestBrowserKeepsEarlierHeldMessages(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s, _, leo, open := twoChats(t, v)
	open(leo)
	for _, text := range []string{"first", "second", "third", "fourth"} {
		v.Do("ana", &desk.HoldText{Chat: leo, Text: "The " + text, Why: "slip"})
	}
	s.WaitFor(`$("#held-earlier").children.length === 3 && $("#held-text").textContent === "The fourth"`)
	s.CheckLayout("held-earlier")

	s.Click("#held-earlier button")
	s.WaitFor(`$("#held-earlier").children.length === 3 && $("#held").hidden && $("#pane-lines").textContent.includes("The first")`)
	s.Click("#held-earlier button:nth-child(2)")
	s.WaitFor(`$("#held-earlier").children.length === 2 && $("#pane-text").value === "The second"`)

	ana := v.As("ana")
	ana.Get(session.ChatURL(leo)).AssertContains(t, http.StatusOK, "The third", "The fourth")
	ana.PostAndFollow(session.ChatURL(leo)+"/drop", "held", "3").AssertContains(t, http.StatusOK, "The fourth")
	s.WaitFor(`$("#held-earlier").children.length === 1`)
}

// The patron panel never shows another chat's patron, even if loading fails, and keeps unsaved edits
// with their chat.
func TestBrowserCardStaysWithItsChat(t *testing.T) {
	t.Parallel()
	s, mia, leo, open := twoChats(t, stafftest.NewLive(t))
	const card = `[$("#patron-name").value, $("#patron-email").value, $("#patron-card").value].join()`
	open(mia)
	s.WaitFor(card + ` === "Mia,mia@example.org,"`)
	s.Click("#patron-edit")
	s.Run(`$("#patron-card").focus()`)
	s.Press("0042")

	s.Run(`window.works = fetch, window.fetch = (url, how) => String(url).includes("/patron") ? Promise.reject(new Error()) : works(url, how)`)
	open(leo)
	s.WaitFor(card + ` === ",," && $("#patron-state").textContent === "" && $("#patron-said").textContent.includes("isn’t responding") && $("#patron-find").textContent === "Try again"`)
	s.Run(`window.fetch = works`)
	s.Click("#patron-find")
	s.WaitFor(card + ` === "Leo,," && $("#patron-said").textContent === "" && $("#patron-find").hidden && $("#patron-save").hidden`) // the desk has no directory

	s.Open("/board")
	open(mia)
	s.WaitFor(card + ` === "Mia,mia@example.org,0042" && $("#patron-said").textContent === "Not saved yet."`)
	s.Click("#patron-save")
	s.WaitFor(`$("#patron-said").textContent === "Saved. The library card is an internal note in the chat." && sessionStorage.getItem("refdesk:board:cards") === "{}"`)
}

func TestBrowserReplyBoxNamesPatronWhileTyping(t *testing.T) {
	t.Parallel()
	const label = `getComputedStyle($("#pane-form"), "::before").content`
	s, mia, leo, open := twoChats(t, stafftest.NewLive(t))
	open(mia)
	s.Press("Upstairs")
	s.WaitFor(label + `.includes("Reply to Mia")`)

	open(leo)
	s.Press("!note")
	s.WaitFor(label + ` === "none"`)
	open(mia)
	s.WaitFor(label + `.includes("Reply to Mia")`)
}

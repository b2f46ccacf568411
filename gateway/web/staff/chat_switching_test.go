// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"errors"
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// twoChats gives Ana a chat with Mia and one with Leo, and returns her board and a function that
// opens one of them there.
func twoChats(t *testing.T, v *live) (s *screen, mia, leo uint64, open func(uint64)) {
	mia, leo = v.openChat("p1", "Mia", "Where are the maps?"), v.openChat("p2", "Leo", "This fee is wrong!")
	v.do("ana", &desk.ClaimChat{Chat: mia})
	v.do("ana", &desk.ClaimChat{Chat: leo})
	v.do("ana", &desk.SetContact{Chat: mia, Email: "mia@example.org"})
	s = newScreen(t, v)
	s.signIn("ana")

	return s, mia, leo, func(n uint64) {
		t.Helper()
		s.click(`#list-mine [data-chat="` + decimal(n) + `"]`)
		s.waitFor(`$("#pane-title").textContent.startsWith("` + decimal(n) + ` ") && $("#pane-facts").textContent !== ""`)
	}
}

// Editing or discarding a held message clears it on the server and on the user's other devices.
func TestBrowserHeldTextEnds(t *testing.T) {
	v := newLive(t)
	s, mia, leo, open := twoChats(t, v)
	other := newScreen(t, v)
	other.signIn("ana")
	other.click(`#list-mine [data-chat="` + decimal(leo) + `"]`)

	for button, left := range map[string]string{"#held-edit": "Hi Mia", "#held-drop": ""} {
		open(leo)
		s.run(`$("#pane-text").value = "Hi Mia", $("#pane-form").requestSubmit()`)
		s.waitFor(`!$("#held").hidden`)
		other.waitFor(`!$("#held").hidden`)
		s.checkLayout("held")
		s.click(button)
		other.waitFor(`$("#held").hidden`)
		open(mia)
		open(leo)
		s.waitFor(`$("#held").hidden && $("#pane-text").value === "` + left + `"`)
		_, err := v.store.Do(t.Context(), desk.Request{Actor: desk.StaffActor("ana", ""), Command: &desk.SendHeld{Chat: leo}})
		if !errors.Is(err, &desk.Error{Code: desk.NotFound}) {
			t.Errorf("after %s, sending it: %v", button, err)
		}
	}

	v.do("ana", &desk.HoldText{Chat: leo, Text: "Hi Mia", Why: "slip"})
	v.as("ana").postAndFollow(session.ChatURL(leo)+"/drop", "key", "drop-0123456789abc").assertContains(t, http.StatusOK, "Message discarded.")
	other.waitFor(`$("#held").hidden`)
}

func TestBrowserKeepsEarlierHeldMessages(t *testing.T) {
	v := newLive(t)
	s, _, leo, open := twoChats(t, v)
	open(leo)
	for _, text := range []string{"first", "second", "third", "fourth"} {
		v.do("ana", &desk.HoldText{Chat: leo, Text: "The " + text, Why: "slip"})
	}
	s.waitFor(`$("#held-earlier").children.length === 3 && $("#held-text").textContent === "The fourth"`)
	s.checkLayout("held-earlier")

	s.click("#held-earlier button")
	s.waitFor(`$("#held-earlier").children.length === 3 && $("#held").hidden && $("#pane-lines").textContent.includes("The first")`)
	s.click("#held-earlier button:nth-child(2)")
	s.waitFor(`$("#held-earlier").children.length === 2 && $("#pane-text").value === "The second"`)

	ana := v.as("ana")
	ana.get(session.ChatURL(leo)).assertContains(t, http.StatusOK, "The third", "The fourth")
	ana.postAndFollow(session.ChatURL(leo)+"/drop", "held", "3").assertContains(t, http.StatusOK, "The fourth")
	s.waitFor(`$("#held-earlier").children.length === 1`)
}

// The patron panel never shows another chat's patron, even if loading fails, and keeps unsaved edits
// with their chat.
func TestBrowserCardStaysWithItsChat(t *testing.T) {
	s, mia, leo, open := twoChats(t, newLive(t))
	const card = `[$("#patron-name").value, $("#patron-email").value, $("#patron-card").value].join()`
	open(mia)
	s.waitFor(card + ` === "Mia,mia@example.org,"`)
	s.click("#patron-edit")
	s.run(`$("#patron-card").focus()`)
	s.press("0042")

	s.run(`window.works = fetch, window.fetch = (url, how) => String(url).includes("/patron") ? Promise.reject(new Error()) : works(url, how)`)
	open(leo)
	s.waitFor(card + ` === ",," && $("#patron-state").textContent === "" && $("#patron-said").textContent.includes("isn’t responding") && $("#patron-find").textContent === "Try again"`)
	s.run(`window.fetch = works`)
	s.click("#patron-find")
	s.waitFor(card + ` === "Leo,," && $("#patron-said").textContent === "" && $("#patron-find").hidden && $("#patron-save").hidden`) // the desk has no directory

	s.open("/board")
	open(mia)
	s.waitFor(card + ` === "Mia,mia@example.org,0042" && $("#patron-said").textContent === "Not saved yet."`)
	s.click("#patron-save")
	s.waitFor(`$("#patron-said").textContent === "Saved." && sessionStorage.getItem("refdesk:board:cards") === "{}"`)
}

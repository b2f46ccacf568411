// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// phone is a browser that has notifications and throws when a page makes one, as Chrome for Android
// does. The page is hidden while window.pocket is true.
const phone = `window.Notification = Object.assign(function () { throw new TypeError("Illegal constructor") }, {permission: "granted"});
	Object.defineProperty(document, "hidden", {get: () => window.pocket === true});`

// If the audio and notification APIs fail, a hidden page still shows new chats and messages, and the
// test ring reports the failures.
func TestBrowserRingsWithoutTheBrowsersHelp(t *testing.T) {
	t.Parallel()
	for name, audio := range map[string]string{
		"sound is refused": `window.AudioContext = class { state = "suspended"; resume() { return Promise.reject(new Error("no sound")) } }`,
		"sound breaks":     `window.AudioContext = class { state = "running"; createGain() { throw new Error("no device") } }`,
		"there is none":    `window.AudioContext = undefined`,
	} {
		t.Run(name, func(t *testing.T) {
			v := stafftest.NewLive(t)
			mia := v.OpenChat("p1", "Mia", "Where is the map room?")
			v.Do("ana", &desk.ClaimChat{Chat: mia})
			s := stafftest.NewScreen(t, v)
			s.Inject(phone + audio)
			s.SignIn("ana")
			s.Click("#start")
			s.WaitFor(`$("#duty").textContent.startsWith("You are on")`)
			s.Run(`window.pocket = true`)
			v.OpenChat("p2", "Jo", "Do you have a scanner?")
			s.WaitFor(`$("#ring").textContent.includes("Jo") && document.title.startsWith("(1) 2 is waiting")`)
			v.PostAsPatron("p1", mia, "l2", "Hello?")
			s.WaitFor(`document.title.startsWith("(2)") && $("#list-mine .unread")`)
			s.Run(`window.pocket = false`)
			s.Open("/devices#alerts")
			s.Click("#alert-test")
			s.WaitFor(`all("#alert-results li").length === 3`)
			if !s.EvalBool(`all("#alert-results .bad").length === 2 && $("#alert-results").innerText.includes("Sound: this browser blocks it.") &&
				$("#alert-results").innerText.includes("Desktop notification: this browser shows none for an open page")`) {
				t.Errorf("test ring result = %q, want a note that desktop notifications are unsupported", s.Text(`$("#alert-results").innerText`))
			}

			s.Run(`$("#alert-results").scrollIntoView({block: "center"})`)
			s.CheckLayout("ring-refused")
		})
	}
}

// Clicking a notification moves focus away from the previous chat, so typing cannot reach the wrong
// patron.
func TestBrowserNotificationOpensItsChat(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	mia := v.OpenChat("p1", "Mia", "Where is the map room?")
	jo := v.OpenChat("p2", "Jo", "Do you have a scanner?")
	v.Do("ana", &desk.ClaimChat{Chat: mia})
	v.Do("ana", &desk.ClaimChat{Chat: jo})
	s := stafftest.NewScreen(t, v)
	s.Inject(`window.notes = {}; Object.defineProperty(document, "hidden", {get: () => window.pocket === true});
		window.Notification = Object.assign(function (title) { window.notes[title] = this; this.close = () => {} }, {permission: "granted"})`)
	s.SignIn("ana")
	s.Click("#start")
	s.Click(`#list-mine [data-chat="` + stafftest.Decimal(mia) + `"]`)
	s.WaitFor(`document.activeElement === $("#pane-text")`)
	s.Run(`window.pocket = true`)
	v.OpenChat("p3", "Kim", "Are you open?")
	s.WaitFor(`window.notes["Chat 3 is waiting"]`)
	s.Run(`window.notes["Chat 3 is waiting"].onclick()`)
	s.WaitFor(`document.activeElement === $("#dock")`)
	v.PostAsPatron("p2", jo, "l2", "Hello?")
	s.WaitFor(`window.notes["New message from Jo"]`)
	s.Run(`window.notes["New message from Jo"].onclick()`)
	s.WaitFor(`$("#pane-title").textContent.includes("Jo") && document.activeElement === $("#pane-text")`)
}

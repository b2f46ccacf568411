// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// recordAnnouncements collects what is written to the live regions that are not inert.
const recordAnnouncements = `window.spoken = "", new MutationObserver((changes) => {
	for (const {target, addedNodes} of changes) {
		if (target.matches("[data-announcer]") && ($(":modal") ?? document).contains(target)) for (const node of addedNodes) spoken += node.textContent + "\n";
	}
}).observe(document.body, {subtree: true, childList: true})`

func TestBrowserAnnouncements(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	v.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "ana"}})
	s, chats := startShift(t, v, "Mia", "Tom")
	s.Run(recordAnnouncements)

	v.PostAsPatron("mine0", chats[0], "l2", "First floor?")
	v.PostAsPatron("mine1", chats[1], "l2", "Still there?")
	s.WaitForAnnouncement("Mia: First floor?")
	s.WaitForAnnouncement("Tom in chat 2: Still there?")

	s.Click(`#list-mine [data-chat="2"]`)
	s.WaitForAnnouncement("Tom: Question of Tom\nTom: Still there?")

	s.Choose("close")
	s.WaitFor(`$(":modal [type=search]") === document.activeElement`)
	s.Say("ren")
	s.WaitForAnnouncement("renewals selected.")

	jo := v.OpenChat("p1", "Jo", "Hello?")
	s.WaitForAnnouncement("Chat waiting")
	v.Do("ben", &desk.ClaimChat{Chat: jo})
	v.Do("ben", &desk.MarkUrgent{Chat: jo, Why: "third floor"})
	s.WaitFor(`$(":modal [aria-live=assertive]").textContent.includes("third floor")`)
}

func TestBrowserRingAt400PercentZoom(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v, "Mia")
	s.Resize(320, 200)

	v.OpenChat("p1", "Jo", "Do you have a scanner?")
	s.WaitFor(`$("#ring .main") && $("#pane-log").clientHeight >= 100 && document.documentElement.scrollWidth <= 320`)
}

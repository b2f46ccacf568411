// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

const partnerURL = "https://owl.example/chat?library=12#start"

func addPartner(d *desk.Department) {
	d.PartnerLabel = "Night Owl"
	d.PartnerURL = partnerURL
}

func TestPagesWhenChatCloses(t *testing.T) {
	h := newTestDesk(t, options{level: desk.Level})
	h.changeReference(func(d *desk.Department) {
		addPartner(d)
		d.OutageNotice = "The catalogue is down."
		d.OfflineMessage = "Back at nine."
	})
	for _, path := range []string{"/faq", "/form/reference"} {
		got := h.navigate(get, path)
		assertFormPage(t, got, 200, "The catalogue is down.", "Chat is open")
		assertPageOmits(t, got, "Night Owl", "Back at nine.")
	}

	h.as("ana", &desk.SetDuty{})
	h.forgetDepartments()
	for _, path := range []string{"/faq", "/form/reference", "/chat/reference?q=maps"} {
		got := h.navigate(get, path)
		assertFormPage(t, got, 200, "The catalogue is down.", `href="`+partnerURL+`" target="_blank" rel="noopener noreferrer"`)
		if _, below, _ := strings.Cut(string(got.body), "The catalogue is down."); !strings.Contains(below, "Back at nine.") {
			t.Errorf("%s: got no offline message below the outage notice", path)
		}
	}

	assertPageOmits(t, h.navigate(get, "/form/reference"), "Chat is closed")
	assertPageOmits(t, h.navigate(get, "/form/digital"), ">Need it sooner?", `href="#ask"`)
}

func TestBrowserPartnerService(t *testing.T) {
	t.Parallel()
	b := newBrowser(t)
	h := newTestDesk(t, options{level: desk.Level})
	h.changeReference(addPartner)

	h.as("ana", &desk.SetDuty{})
	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`!$("#start").hidden && $("#partner").checkVisibility()`)
	b.screenshot("partner closed")

	h.as("ana", &desk.SetDuty{On: true})
	b.until(`!$("#partner").checkVisibility()`)
	b.ask("Is anybody there?")
	b.until(`$("#app").dataset.phase === "waiting" && $("#partner-unanswered").hidden`)

	h.missNewestChat()
	b.until(`$("#partner-unanswered").checkVisibility() && $("#partner-unanswered a").href === "` + partnerURL + `"`)
	b.screenshot("partner missed")
}

// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestMenuHidesEmptyUrgentAndOutbox(t *testing.T) {
	v := newLive(t)
	assertEntry := func(account, page, entry string, want bool) {
		t.Helper()
		menu := regexp.MustCompile(`(?s)<nav id="nav".*?</nav>`).FindString(v.as(account).get(page).body)
		if got := strings.Contains(menu, `href="`+entry+`"`); got != want {
			t.Errorf("%s on %s: menu has %s = %t, want %t", account, page, entry, got, want)
		}
	}

	for _, entry := range []string{"/urgent", "/outbox"} {
		assertEntry("rosa", "/faqs", entry, false)
		assertEntry("rosa", entry, entry, true)
	}

	chat := v.openChat("p1", "Gita", "Please help.")
	v.do("ana", &desk.ClaimChat{Chat: chat})
	v.do("ana", &desk.MarkUrgent{Chat: chat})
	v.queueReply("Is the café open?", "Yes.", letterBody)

	for _, entry := range []string{"/urgent", "/outbox"} {
		assertEntry("rosa", "/faqs", entry, true)
		assertEntry("dora", "/faqs", entry, false) // she may read neither
	}
}

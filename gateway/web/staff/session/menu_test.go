// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestMenuHidesEmptyUrgentAndOutbox(t *testing.T) {
	v := stafftest.NewLive(t)
	assertEntry := func(account, page, entry string, want bool) {
		t.Helper()
		menu := regexp.MustCompile(`(?s)<nav id="nav".*?</nav>`).FindString(v.As(account).Get(page).Body)
		if got := strings.Contains(menu, `href="`+entry+`"`); got != want {
			t.Errorf("%s on %s: menu has %s = %t, want %t", account, page, entry, got, want)
		}
	}

	for _, entry := range []string{"/urgent", "/outbox"} {
		assertEntry("rosa", "/faqs", entry, false)
		assertEntry("rosa", entry, entry, true)
	}

	chat := v.OpenChat("p1", "Gita", "Please help.")
	v.Do("ana", &desk.ClaimChat{Chat: chat})
	v.Do("ana", &desk.MarkUrgent{Chat: chat})
	v.QueueReply("Is the café open?", "Yes.", stafftest.SystemMailBody)

	for _, entry := range []string{"/urgent", "/outbox"} {
		assertEntry("rosa", "/faqs", entry, true)
		assertEntry("dora", "/faqs", entry, false) // she may read neither
	}
}

// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserUnattendedPageGoesOffline(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.AutoOfflineSetting, Value: desk.SettingOn}})
	otherTab := v.As("ana")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#start")

	const online = `$("#duty").textContent === "You are online."`
	ignore := func(patrons ...string) {
		s.WaitFor(online)
		for _, patron := range patrons {
			chat := v.OpenChat(patron, "Mia", "Hello?")
			v.AdvanceClock(5 * time.Minute)
			v.DoAsPatron(patron, &desk.LeaveChat{Chat: chat})
			otherTab.Get("/tickets") // as a script would
		}
		s.WaitFor(`$("#duty").textContent.includes("two missed chats") && document.body.textContent.includes("You have been set offline")`)
	}

	ignore("p1", "p2")
	s.CheckLayout("unresponsive")
	s.Run(`$("#duty-on").click()`)

	ignore("p3", "p4")
	click := httptest.NewRequest(http.MethodGet, otherTab.Base+"/tickets", nil)
	click.Header.Set("Sec-Fetch-User", "?1")
	otherTab.Send(click)
	s.WaitFor(online)
}

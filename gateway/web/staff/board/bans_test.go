// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestLeadsSeeAndLiftTheirLibrarysBans(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	if err := l.Store.Connect("nils"); err != nil {
		t.Fatal(err)
	}

	chat := stafftest.AskNorth(l)
	l.Do("nils", &desk.ClaimChat{Chat: chat})
	l.Do("nils", &desk.BanPatron{Chat: chat, Address: true})
	nora := l.As("nora")
	sue := l.As("sue")
	lift := fmt.Sprintf("/bans/%d/lift", chat)
	nora.Get("/bans").AssertContains(t, http.StatusOK, "browser only", "North Library", "Nils", "Lift ban")
	l.DoAsAdmin(&desk.BanNetwork{Chat: chat, Mark: "home"})
	sue.PostAndFollow(lift).AssertContains(t, http.StatusOK, "no such ban", "No active bans.")
	nora.Get("/bans").AssertContains(t, http.StatusOK, "browser and IP address")
	nora.PostAndFollow(lift).AssertContains(t, http.StatusOK, "can chat again", "No active bans.")
}

func TestCampusNetworksPrompt(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{Account: "lena", Name: "Lena", PublicName: "Lena", Role: desk.RoleAdmin}})
	lena := l.As("lena")
	lena.Get("/setup").AssertContains(t, http.StatusOK, "Campus networks")
	lena.PostAndFollow("/settings/campus.networks", "value", "192.0.2.9/24, 2001:DB8::1").AssertContains(t, http.StatusOK, "exempt from IP bans: 192.0.2.0/24 2001:db8::1.")
	lena.Post("/settings/campus.networks", "value", "192.0.2.*").AssertContains(t, http.StatusUnprocessableEntity, "addresses or networks")
}

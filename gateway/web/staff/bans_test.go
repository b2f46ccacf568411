// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"fmt"
	"net/http"
	"testing"

	"refdesk/cluster/desk"
)

func TestLeadsSeeAndLiftTheirLibrarysBans(t *testing.T) {
	l := newLibrary(t)
	l.share()
	if err := l.store.Connect("nils"); err != nil {
		t.Fatal(err)
	}
	chat := l.askNorth()
	l.do("nils", &desk.ClaimChat{Chat: chat})
	l.do("nils", &desk.BanPatron{Chat: chat})
	nora, sue, lift := l.as("nora"), l.as("sue"), fmt.Sprintf("/bans/%d/lift", chat)
	nora.get("/bans").says(t, http.StatusOK, "browser only", "North Library", "Nils", "Lift the ban")
	l.admin(&desk.BanNetwork{Chat: chat, Mark: "home"})
	sue.follow(lift).says(t, http.StatusOK, "no such ban", "Nobody is banned.")
	nora.get("/bans").says(t, http.StatusOK, "browser and address")
	nora.follow(lift).says(t, http.StatusOK, "can chat again", "Nobody is banned.")
}

func TestTheCampusIsAskedFor(t *testing.T) {
	l := newLibrary(t)
	l.admin(&desk.SetStaff{Staff: desk.Staff{Account: "lena", Name: "Lena", PublicName: "Lena", Role: desk.RoleAdmin}})
	lena := l.as("lena")
	lena.get("/setup").says(t, http.StatusOK, "Your campus’s networks")
	lena.follow("/settings/campus.networks", "value", "192.0.2.9/24, 2001:DB8::1").says(t, http.StatusOK, "alone: 192.0.2.0/24 2001:db8::1.")
	lena.post("/settings/campus.networks", "value", "192.0.2.*").says(t, http.StatusUnprocessableEntity, "addresses or networks")
}

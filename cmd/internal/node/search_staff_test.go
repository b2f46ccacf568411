// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
)

func TestStaffFilterFindsChatsThatWerePassedOn(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newAgingDesk(t)
	d.setUpLibrary()
	hours, _, err := rota.ParseHours("always")
	d.must(err)
	d.admin("department add", desk.Department{ID: "maps", Name: "Maps", Hours: hours})
	d.admin("staff add", adminapi.StaffArgs{Account: "cleo", Departments: []string{"maps"}, NoDevice: true})
	d.admin("staff password", adminapi.PasswordArgs{Account: "ana", Password: adminPassword})
	d.connect("ana", "ben", "cleo")

	answer := func(question string) uint64 {
		chat := d.do(desk.PatronActor(d.newID()), &desk.OpenChat{ID: "q", Department: department, Question: question}).Chat
		d.as("ana", &desk.ClaimChat{Chat: chat})
		d.as("ana", &desk.PostChatMessage{Chat: chat, ID: d.newID(), Text: "One moment, please."})
		return chat
	}
	tithes := answer("Tithes in Kent?")
	d.as("ana", &desk.TransferChat{Chat: tithes, To: "ben"})
	d.as("ben", &desk.AcceptTransfer{Chat: tithes})
	atlases := answer("Atlases of Kent?")
	d.as("ana", &desk.TransferChat{Chat: atlases, Department: "maps"})
	d.as("cleo", &desk.ClaimChat{Chat: atlases})

	d.waitOnStaffPage("/search?staff=cleo", "Atlases")
	for _, query := range []string{"staff=ana", "staff=ana&q=kent", "q=staff:ana"} {
		d.assertShows(d.staffPage("/search?"+query, nil), "Tithes", "Atlases")
	}
	if strings.Contains(d.staffPage("/search?staff=ben", nil), "Atlases") {
		t.Error("Ben's filter lists a chat that he took no part in")
	}

	// Ana may no longer read the chat in Maps, so it must not even be counted for her.
	d.cookies = nil
	d.staffPage("/sign-in", url.Values{"username": {"ana"}, "password": {adminPassword}})
	page := d.staffPage("/search?q=kent", nil)
	d.assertShows(page, "Tithes", "1 result")
	if strings.Contains(page, "Atlases") {
		t.Error("Ana finds the chat that she passed on to another department")
	}
}

// SPDX-License-Identifier: Apache-2.0

package privacy_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/internal/olddesktest"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestUpgradedDeskIsAskedToCloseAnsweredTickets(t *testing.T) {
	const warning = "in 1 answered ticket indefinitely"
	v := stafftest.UpgradedLibrary(t, olddesktest.Open(t, "tickets")).As("rosa")
	save := func(days string) stafftest.Page {
		return v.Save("/departments/reference", "name", "Reference", "zone", "UTC", "close_after", days)
	}

	save("").AssertContains(t, http.StatusSeeOther)
	save("soon").AssertContains(t, http.StatusUnprocessableEntity, "Enter the number of days", warning)
	v.Get("/settings").AssertContains(t, http.StatusOK, warning)

	save("14").AssertContains(t, http.StatusSeeOther)
	if got := v.Get("/settings").Text(); strings.Contains(got, warning) {
		t.Errorf("got %s, want no warning after opting in", got)
	}
	v.Get("/audit").AssertContains(t, http.StatusOK, "days until answered tickets are closed")
}

func TestStaffSeeThatAChatIsNotKept(t *testing.T) {
	l := stafftest.NewLibrary(t)
	if err := l.Store.Connect("ana"); err != nil {
		t.Fatal(err)
	}
	chat := l.DoAsPatron("p1", &desk.OpenChat{
		ID: "1", Department: "reference", Question: "Books on debt?", Email: "mia@patron.test", Node: "n0", NoStore: true,
	}).Chat
	l.DoAsPatron("p1", &desk.LeaveChat{Chat: chat})

	const notice = "The patron asked not to keep this chat."
	v := l.As("ana")
	v.Get("/missed").AssertContains(t, http.StatusOK, notice)

	l.Do("ana", &desk.ClaimChat{Chat: chat})
	v.Get(fmt.Sprint("/chats/", chat)).AssertContains(t, http.StatusOK, notice, "replies are not emailed")
}

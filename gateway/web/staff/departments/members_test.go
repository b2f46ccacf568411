// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/web/staff/internal/stafftest"
)

const membersPath = referencePath + "/members"

// libraryWithEli adds an operator of Digital Learning who is emailed about its tickets.
func libraryWithEli(t *testing.T) *stafftest.Library {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
		Account: "eli", Name: "Eli Marsh", PublicName: "Eli", Email: "eli@library.example", Role: desk.RoleOperator, Departments: []string{"digital"},
	}})
	l.DoAsAdmin(&desk.SetQueueSubscriptions{Account: "eli", Departments: []string{"digital"}})
	return l
}

func assertSubscribers(t *testing.T, l *stafftest.Library, department string, want ...string) {
	t.Helper()
	l.Read(func(rd desk.Reader) error {
		if got := rd.QueueSubscribers(department); !slices.Equal(got, want) {
			t.Errorf("subscribers of %s = %q, want %q", department, got, want)
		}
		return nil
	})
}

func TestAdminAddsAMemberAndChoosesWhoIsEmailed(t *testing.T) {
	l := libraryWithEli(t)
	rosa := l.As("rosa")
	l.AdvanceClock(auth.ReauthTTL + time.Second)

	prompt := rosa.Post(membersPath, "add", "eli", "email_added", "1")
	prompt.AssertContains(t, http.StatusForbidden, "Confirm that it’s you")
	rosa.Post(membersPath, "name", "Eli Marsh").AssertContains(t, http.StatusForbidden, "Confirm that it’s you")
	assertOmits(t, l.As("lena").Get(membersPath), "Eli Marsh")

	rosa.PostAndFollow(membersPath, "waiting", prompt.Value("waiting"), "confirm", stafftest.Password).
		AssertContains(t, http.StatusOK, "Eli Marsh is now a member of Reference.")
	assertSubscribers(t, l, "reference", "eli")
	assertSubscribers(t, l, "digital", "eli")

	// Ticks need no password. A page that was opened before Eli was added leaves his alone.
	l.AdvanceClock(auth.ReauthTTL + time.Second)
	l.DoAsAdmin(&desk.SetQueueSubscriptions{Account: "rosa", Departments: []string{"digital"}})
	rosa.PostAndFollow(membersPath, "email", "rosa").InOrder(t, "Email notifications saved.", "Eli Marsh", "Vera Kay", "Rosa Diaz Not a member")
	assertSubscribers(t, l, "reference", "eli", "rosa")

	rosa.PostAndFollow(membersPath, "subscribed", "eli", "subscribed", "rosa", "email", "rosa")
	assertSubscribers(t, l, "reference", "rosa")
	assertSubscribers(t, l, "digital", "eli", "rosa")
}

func TestMembersPageSaysWhoCannotBeEmailed(t *testing.T) {
	l := libraryWithEli(t)
	rosa := l.As("rosa")
	rosa.PostAndFollow(membersPath, "add", "dora", "email_added", "1").
		AssertContains(t, http.StatusOK, "Dora Nagy is now a member", "for Dora Nagy were not changed: the account has no email address")

	rosa.PostAndFollow(membersPath, "add", "eli", "email_added", "1")
	rosa.SaveAndFollow("/people/eli", "name", "Eli Marsh", "email", "eli@library.example", "role", "operator", "departments", "digital")
	l.DoAsAdmin(&desk.DisableStaff{Account: "ben"})
	rosa.Get(membersPath).InOrder(t, "Dora Nagy", "no email address", "Vera Kay", "their role can’t read tickets",
		"Eli Marsh Not a member", "can’t read this department’s tickets", "Ben Okoro", "the account is disabled")

	rosa.Post(membersPath, "name", "Zed").AssertContains(t, http.StatusUnprocessableEntity, "No colleague is called")
}

func TestLeadSeesOnlyNamesAndRolesOfMembers(t *testing.T) {
	l := libraryWithEli(t)
	l.As("rosa").PostAndFollow(membersPath, "add", "eli", "email_added", "1", "email", "rosa")

	lena := l.As("lena")
	page := lena.Get(lena.Get(referencePath).LinkTo("Members"))
	page.InOrder(t, "Ana Lima", "operator", "Eli Marsh", "Lena Vogt", "lead")
	assertOmits(t, page, "eli@library.example", "Rosa Diaz", "Add member", `name="email"`, "be emailed")

	lena.Post(membersPath, "add", "dora").AssertContains(t, http.StatusForbidden)
	lena.Get("/departments/digital/members").AssertContains(t, http.StatusForbidden)
}

// Below a long list, the picker would be out of sight again after each Save.
func TestAddMemberComesBeforeTheList(t *testing.T) {
	libraryWithEli(t).As("rosa").Get(membersPath).InOrder(t, "Add member", "Email the new member", "Ana Lima", "Vera Kay")
}

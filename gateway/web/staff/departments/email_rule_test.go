// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

const rulePath = referencePath + "/rule"

func TestLeadOrdersChangesAndRemovesEmailRules(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	before := lena.Get(referencePath)

	lena.PostBlankAndFollow(rulePath, "sender", " @Bücher.example ", "assignee", "Ana", "key", "rule-00001")
	lena.PostBlankAndFollow(rulePath, "sender", " @Bücher.example ", "assignee", "Ana", "key", "rule-00001")
	lena.PostBlankAndFollow(rulePath, "phrase", "Moodle", "department", "digital", "position", "1").
		InOrder(t, "The rule was saved", "Moodle", "Move to Digital Learning", "xn--bcher-kva.example", "Assign to Ana")
	lena.Get(rulePath+"?number=3").AssertContains(t, http.StatusNotFound)

	// The department's form, opened earlier, keeps the rules.
	lena.PostBlankAndFollow(referencePath, mondaysAndFridays("seen", before.Value("seen"))...).InOrder(t, "Moodle", "Assign to Ana")

	moodle := rulePath + "?number=2"
	opened := lena.Get(moodle).Value("seen")
	lena.PostBlankAndFollow(moodle, "seen", opened, "phrase", "Canvas", "position", "2").InOrder(t, "Assign to Ana", "Canvas", "Change nothing")
	lena.PostBlank(moodle, "seen", opened, "phrase", "Blackboard").AssertContains(t, http.StatusConflict, "has changed this rule")
	lena.PostBlankAndFollow(moodle, "seen", opened, "do", "remove").InOrder(t, "Nothing was removed", "Canvas")
	assertOmits(t, lena.PostBlankAndFollow(moodle, "seen", lena.Get(moodle).Value("seen"), "do", "remove"), "Canvas")
	lena.PostBlank(moodle, "phrase", "Canvas").AssertContains(t, http.StatusConflict, "removed in the meantime")

	l.Do("rosa", &desk.DisableStaff{Account: "ana"})
	lena.Get(referencePath).InOrder(t, "Assign to Ana", "Needs updating")
}

func TestEmailRuleErrorsNameTheCause(t *testing.T) {
	lena := stafftest.NewLibrary(t).As("lena")
	for want, fields := range map[string][]string{
		"Enter a sender, a phrase":        {"phrase", `""`},
		"without wildcards":               {"sender", "*.vendor.example"},
		"needs a whole email address":     {"sender", "vendor.example", "close", "1"},
		"move or assign them":             {"sender", "a@vendor.example", "close", "1", "assignee", "ana"},
		"the receiving department allows": {"phrase", "Invoice", "tag", "unlisted"},
	} {
		page := lena.PostBlank(rulePath, fields...)
		page.AssertContains(t, http.StatusUnprocessableEntity, want)
		if !strings.Contains(page.Body, "aria-invalid") {
			t.Errorf("%q: no field is marked as invalid", fields)
		}
	}

	for n := range desk.MaxEmailRules {
		lena.PostBlank(rulePath, "phrase", fmt.Sprint("Invoice ", n)).AssertContains(t, http.StatusSeeOther)
	}
	lena.PostBlank(rulePath, "phrase", "More").AssertContains(t, http.StatusUnprocessableEntity, "up to 50 email rules")
	assertOmits(t, lena.Get(referencePath), "Add rule")
}

func TestEmailRuleTagIgnoresCase(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.Do("rosa", &desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps", Tags: []string{"Atlases"}}})
	lena := l.As("lena")

	lena.PostBlankAndFollow(rulePath, "phrase", "Print", "tag", "Printing").InOrder(t, "The rule was saved", "Tag “printing”")
	lena.PostBlankAndFollow(rulePath, "phrase", "Atlas", "department", "maps", "tag", "atlases").
		InOrder(t, "The rule was saved", "Move to Maps and tag “Atlases”")
}

func TestEmailRulesStayInTheirLibrary(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.MakeConsortium()
	nora := l.As("nora")
	const path = "/departments/north/rule"

	assertOmits(t, nora.Get(path), `value="reference"`, `value="ana"`)
	nora.PostBlank(path, "phrase", "Loan", "department", "reference").AssertContains(t, http.StatusUnprocessableEntity, "same library")
	nora.PostBlank(path, "phrase", "Loan", "assignee", "ana").AssertContains(t, http.StatusUnprocessableEntity, "of this library")
	nora.PostBlankAndFollow(path, "sender", "bea@patron.example", "assignee", "nils").InOrder(t, "bea@patron.example")

	lena := l.As("lena")
	assertOmits(t, lena.Get("/departments/north"), "bea@patron.example")
	lena.Get(path+"?number=1").AssertContains(t, http.StatusNotFound)
	lena.PostBlank(path+"?number=1", "do", "remove").AssertContains(t, http.StatusForbidden)
}

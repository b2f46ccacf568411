// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// Admins see the claims of recent sign-ins, one report per user, until the reports expire.
func TestSignInReports(t *testing.T) {
	p := newProvider(t, "rosa")
	report := func(who string, groups ...string) error {
		return p.s.Admin(&desk.ReportSignIn{Report: desk.SignInReport{
			Issuer:  university,
			Subject: who,
			Groups:  groups,
			Claims:  []string{"sub", "groups"},
		}})
	}

	list := func(as desk.Actor) (out []*desk.SignInReport, err error) {
		err = p.s.View(t.Context(), as, func(r desk.Reader) error {
			out = r.SignInReports()
			return nil
		})
		return out, err
	}

	for i := range 60 {
		must(t, p.s.Advance(time.Minute))
		must(t, report(fmt.Sprint("student", i)))
	}

	must(t, report("student30", "library-desk"))
	found, err := list(desk.StaffActor("rosa", ""))
	if err != nil || len(found) != 50 || (found[0].Subject != "student30" && found[1].Subject != "student30") {
		t.Errorf("%d reports, %v", len(found), err)
	}
	if _, err := list(desk.StaffActor("ana", "")); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("an operator reads who signed in: %v", err)
	}

	for what, x := range map[string][]string{"too many": make([]string, desk.MaxReportedGroups+1), "a line break": {"a\nb"}} {
		if err := report("maya", x...); !errors.Is(err, &desk.Error{Code: desk.Invalid, Field: "groups"}) {
			t.Errorf("%s: got %v, want Invalid (groups)", what, err)
		}
	}

	must(t, p.s.Advance(31*24*time.Hour))
	must(t, p.s.Admin(&desk.Expire{}))
	found, err = list(desk.StaffActor("rosa", ""))
	if err != nil || len(found) != 0 {
		t.Errorf("after a month: %d reports, %v", len(found), err)
	}
}

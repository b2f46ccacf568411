// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// An undo removes the added staff, so that a corrected file can be imported. It keeps accounts that
// were edited, or that have a password, a device or a shift.
func TestAnImportOfPeopleCanBeUndone(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	person := func(account string) desk.Staff {
		return desk.Staff{
			Account:     account,
			Name:        account,
			PublicName:  account,
			Role:        desk.RoleOperator,
			Departments: []string{"reference"},
		}
	}
	accounts := func() (out []string) {
		must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			for _, p := range r.StaffList() {
				if !p.Disabled {
					out = append(out, p.Account)
				}
			}
			return nil
		}))
		return out
	}
	before := accounts()
	people := []string{"renamed", "signed-in", "on-a-shift", "unused"}
	for i := range 220 { // more than one undo batch
		people = append(people, fmt.Sprint("p", i))
	}
	for _, a := range people {
		must(t, s.Admin(&desk.ImportStaff{Import: "1", Staff: person(a)}))
	}
	must(t, s.Admin(&desk.ImportStaff{Import: "1", Staff: person("unused")})) // it occurs twice
	assertErrorCode(t, "another import adds them again", s.Admin(&desk.ImportStaff{Import: "2", Staff: person("unused")}), desk.Exists)
	changed := person("renamed")
	changed.Name = "Somebody"
	must(t, s.Admin(&desk.SetStaff{Staff: changed}))
	must(t, s.Admin(&desk.SetWebPassword{Account: "signed-in", PHC: "$argon2id$v=19$m=19456,t=2,p=1$c2FsdHNhbHRzYWx0$aGFzaGhhc2hoYXNoaGFzaGhhc2hoYXNoaGFzaGhhc2g"}))
	must(t, s.Admin(&desk.SetRota{Department: "reference", Shifts: []desk.Shift{{
		Staff: "on-a-shift",
		Days:  2,
		Every: 1,
		From:  540,
		To:    600,
	}}}))

	_, err := do(t, s, desk.Request{Actor: desk.StaffActor("lena", ""), Command: &desk.UndoImportItems{Import: "1"}})
	assertErrorCode(t, "a lead undoes it", err, desk.NotAllowed)
	steps := undoItems(t, s, desk.Actor{Kind: desk.AdminKind, ID: "local"})
	want := append(slices.Clone(before), "renamed", "signed-in", "on-a-shift")
	slices.Sort(want)
	if got := accounts(); !slices.Equal(got, want) || steps != 2 {
		t.Errorf("after %d steps %v; want %v", steps, got, want)
	}
	must(t, s.Admin(&desk.ImportStaff{Import: "3", Staff: person("unused")}))
	must(t, s.Advance(25*time.Hour))
	must(t, s.Admin(&desk.Expire{}))
	assertErrorCode(t, "the day after", s.Admin(&desk.UndoImportItems{Import: "3"}), desk.NotFound)
}

func undoItems(t *testing.T, s *desktest.Store, who desk.Actor) (steps int) {
	t.Helper()
	for more := "more"; more != ""; steps++ {
		r, err := do(t, s, desk.Request{Actor: who, Command: &desk.UndoImportItems{Import: "1"}})
		must(t, err)
		more = r.Value
	}
	return steps
}

// An undo removes new saved replies and restores changed ones. Those that were edited since the import
// stay. Both the import and the undo are audited.
func TestAnImportOfRepliesCanBeUndone(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	lena := desk.StaffActor("lena", "")
	as := func(who desk.Actor, c desk.Command) error {
		_, err := do(t, s, desk.Request{Actor: who, Command: c})
		return err
	}

	said := func() string {
		var out []string
		must(t, s.View(t.Context(), lena, func(r desk.Reader) error {
			all, err := r.SavedReplies("")
			for _, savedReply := range all {
				if strings.HasPrefix(savedReply.Name, "x") {
					out = append(out, savedReply.Name+"="+savedReply.Text)
				}
			}
			return err
		}))

		return strings.Join(out, " ")
	}

	for _, name := range []string{"xa", "xb"} {
		must(t, as(lena, &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: name, Text: "old"}}))
	}

	for _, savedReply := range []desk.SavedReply{{Name: "xa", Text: "new"}, {Name: "xa", Text: "newer"}, {Name: "xb", Text: "new"}, {Name: "xc", Text: "new"}} {
		must(t, as(lena, &desk.ImportSavedReply{Import: "1", SavedReply: savedReply}))
	}

	assertErrorCode(t, "an operator imports for everybody", as(desk.StaffActor("ana", ""), &desk.ImportSavedReply{Import: "2", SavedReply: desk.SavedReply{Name: "xd", Text: "new"}}), desk.NotAllowed)
	must(t, as(lena, &desk.SetSavedReply{SavedReply: desk.SavedReply{Name: "xb", Text: "mended"}}))
	assertErrorCode(t, "an operator undoes it", as(desk.StaffActor("ana", ""), &desk.UndoImportItems{Import: "1"}), desk.NotAllowed)
	undoItems(t, s, lena)
	if got := said(); got != "xa=old xb=mended" {
		t.Errorf("afterwards: %s", got)
	}

	must(t, s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		noted := r.AuditLog(desk.AuditFilter{By: "lena"}, desk.PageRequest{Limit: 10})
		if len(noted.Rows) != 2 || noted.Rows[0].Of != "canned replies" {
			t.Errorf("the audit log has %d entries: %+v", len(noted.Rows), noted.Rows)
		}
		return nil
	}))
}

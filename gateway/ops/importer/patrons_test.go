// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestPatronImportWithoutDirectory(t *testing.T) {
	d := &Importer{}
	plan, err := d.Plan(t.Context(), desk.ImportedPatrons, &File{Body: strings.NewReader("name,card\nTia Moss,7")})
	if err != nil {
		t.Fatal(err)
	}
	if err := plan.Apply(t.Context(), d, nil); err == nil {
		t.Error("got no error, want one for the missing directory")
	}
}

func patronFile(people int) string {
	var file strings.Builder
	file.WriteString("name,card\n")
	for n := range people {
		fmt.Fprintf(&file, "Tia Moss,%d\n", n+1)
	}
	return file.String()
}

func TestShrinkingPatronFileNeedsAnswer(t *testing.T) {
	for _, tc := range []struct {
		before, after int
		asks          bool
	}{
		{101, 50, true},
		{102, 51, false},
		{100, 1, false},
	} {
		d := newReimportDesk(t, desk.Level)
		d.answerDoubt("library", "north")
		d.importFile(desk.ImportedPatrons, patronFile(tc.before))
		if tc.asks {
			d.assertRefused(t, desk.ImportedPatrons, patronFile(tc.after), "shrink")
			d.answerDoubt("shrink", "replace")
		}

		d.importFile(desk.ImportedPatrons, patronFile(tc.after))
		if got := strings.Count(d.contents().Patrons, "Moss"); got != tc.after {
			t.Errorf("%+v: got %d people", tc, got)
		}
	}
}

func TestPatronFileNeedsLibrary(t *testing.T) {
	d := newReimportDesk(t, desk.Level)
	if doubt := d.assertRefused(t, desk.ImportedPatrons, patronFile(1), "library"); len(doubt.Options) != 3 {
		t.Errorf("got %+v, want the three libraries", doubt.Options)
	}

	admin := d.Actor
	d.Actor = desk.StaffActor("nora", "")
	if p := d.plan(desk.ImportedPatrons, patronFile(1)); len(p.Doubts) > 0 {
		t.Errorf("a library's lead: got %+v, want no doubt", p.Doubts)
	}

	d.Actor = admin
	_, err := d.Do(t.Context(), &desk.SetDepartment{Department: desk.Department{ID: "central", Name: "Central"}})
	d.check(err)
	if p := d.plan(desk.ImportedPatrons, patronFile(1)); len(p.Doubts) > 0 {
		t.Errorf("with a department outside the libraries: got %+v, want no doubt", p.Doubts)
	}
}

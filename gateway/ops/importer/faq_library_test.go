// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// A file from one library never changes what a neighbour's patrons read, not even where both ask
// the same.
func TestEachLibraryImportsItsOwnFAQs(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := s.Consortium(); err != nil {
		t.Fatal(err)
	}
	read := func(who desk.Actor, file string) (p *Plan) {
		t.Helper()
		d := &Importer{Store: s, Actor: who, Do: func(ctx context.Context, c desk.Command) (desk.Result, error) {
			return s.Do(ctx, desk.Request{Actor: who, Command: c})
		}}

		p, err := d.Plan(t.Context(), desk.ImportedFAQs, &File{Body: strings.NewReader(file), Table: true})
		if err == nil {
			err = p.Apply(t.Context(), d, func(int, int) {})
		}
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	admin := desk.Actor{Kind: desk.AdminKind}
	read(admin, "Question,Answer,Library\nHow do I renew?,Shared.,\nAny fees?,Ten cents.,NORTH library\nParking?,No.,West\n")
	read(desk.StaffActor("sue", ""), "Question,Answer\nHow do I renew?,At the desk.\nAny fees?,None.\n")
	if again := read(desk.StaffActor("sue", ""), "Question,Answer\nHow do I renew?,At the desk.\n"); again.Same != 1 {
		t.Errorf("the same file again: %+v", again)
	}
	read(admin, "Question;Answer\nAny fees?;Twenty cents.\n") // names no library, so that it stays North's
	if p := read(admin, "Question;Answer;Branch\nParking?;No.;West\n"); p.Skipped != 1 || !strings.Contains(p.Remarks[0].Text, "«West»") {
		t.Errorf("a library that the desk doesn't have: %+v", p.Report)
	}

	var got []string
	err := s.View(t.Context(), admin, func(r desk.Reader) error {
		for _, q := range r.FAQs() {
			got = append(got, q.Slug+" "+q.Library+": "+q.Answer)
		}
		return nil
	})
	want := []string{"any-fees north: Twenty cents.", "any-fees-south south: None.", "how-do-i-renew : Shared.", "how-do-i-renew-south south: At the desk."}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("the desk has %q, %v, want %q", got, err, want)
	}
}

// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// An undo removes new FAQs and restores changed ones. FAQs that were edited since the import stay.
func TestAnImportOfFAQsCanBeUndone(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	lena := desk.StaffActor("lena", "")
	as := func(who desk.Actor, c desk.Command) (desk.Result, error) {
		return do(t, s, desk.Request{Actor: who, Command: c})
	}
	faq := func(slug, answer string) desk.FAQ {
		return desk.FAQ{Slug: slug, Question: slug + "?", Answer: answer, State: desk.FAQPublished}
	}
	said := func() string {
		var out []string
		must(t, s.View(t.Context(), lena, func(r desk.Reader) error {
			for _, f := range r.FAQs() {
				if !strings.HasPrefix(f.Slug, "n") {
					out = append(out, f.Slug+"="+f.Answer)
				}
			}
			return nil
		}))

		return strings.Join(out, " ")
	}
	for _, slug := range []string{"a", "b"} {
		_, err := as(lena, &desk.SetFAQ{FAQ: faq(slug, "old")})
		must(t, err)
	}
	before := said()
	must(t, s.Advance(time.Minute))
	imported := func(slug, answer string) {
		t.Helper()
		_, err := as(lena, &desk.ImportFAQ{Import: "1", FAQ: faq(slug, answer)})
		must(t, err)
	}
	imported("a", "new")
	imported("a", "newer") // it occurs twice in the file
	imported("b", "new")
	imported("c", "new")
	for i := range 250 { // more than one undo batch
		imported(fmt.Sprint("n", i), "new")
	}
	must(t, s.Advance(time.Minute))
	_, err := as(lena, &desk.SetFAQ{FAQ: faq("b", "mended")})
	must(t, err)
	must(t, s.View(t.Context(), lena, func(r desk.Reader) error {
		all := r.ItemImports(desk.ImportedFAQs)
		if len(all) != 1 || len(all[0].Names) != 253 || all[0].By != "lena" {
			t.Errorf("imports: %+v", all)
		}
		return nil
	}))
	_, err = as(desk.StaffActor("ana", ""), &desk.UndoFAQImport{Import: "1"})
	assertErrorCode(t, "an operator undoes it", err, desk.NotAllowed)
	steps := 0
	for more := "more"; more != ""; steps++ {
		r, err := as(lena, &desk.UndoFAQImport{Import: "1"})
		must(t, err)
		more = r.Value
	}
	if got := said(); got != strings.Replace(before, "b=old", "b=mended", 1) || steps != 2 {
		t.Errorf("after %d steps: %s; before: %s", steps, got, before)
	}
	_, err = as(lena, &desk.UndoFAQImport{Import: "1"})
	assertErrorCode(t, "twice", err, desk.NotFound)

	imported("c", "new")
	must(t, s.Advance(25*time.Hour))
	must(t, s.Admin(&desk.Expire{}))
	_, err = as(lena, &desk.UndoFAQImport{Import: "1"})
	assertErrorCode(t, "the day after", err, desk.NotFound)
	if !strings.Contains(said(), "c=new") {
		t.Error("what was imported is gone with the term")
	}
}

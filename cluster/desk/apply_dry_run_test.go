// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// A dry run returns the command's error and writes nothing.
func TestDryRun(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	lena := desk.StaffActor("lena", "")
	ana := desk.StaffActor("ana", "")
	faq := func(slug string) desk.FAQ {
		return desk.FAQ{Slug: slug, Question: "Q?", Answer: "A", State: desk.FAQPublished}
	}

	for _, tc := range []struct {
		who  desk.Actor
		x    desk.Command
		want desk.ErrorCode
	}{
		{lena, &desk.SetFAQ{FAQ: faq("new"), New: true}, ""},
		{lena, &desk.SetFAQ{FAQ: faq("new"), New: true}, ""}, // the first dry run left no trace
		{lena, &desk.ImportFAQ{Import: "1", FAQ: faq("new")}, ""},
		{lena, &desk.SetFAQ{FAQ: faq("not a name")}, desk.Invalid},
		{lena, &desk.DeleteFAQ{Slug: "new"}, desk.NotFound},
		{ana, &desk.SetFAQ{FAQ: faq("new")}, desk.NotAllowed},
	} {
		must(t, s.View(t.Context(), tc.who, func(r desk.Reader) error {
			if err := r.DryRun(tc.x, s.Now()); tc.want == "" {
				must(t, err)
			} else {
				assertErrorCode(t, desk.CommandName(tc.x), err, tc.want)
			}
			return nil
		}))
	}

	_, err := do(t, s, desk.Request{Actor: lena, Command: &desk.SetFAQ{FAQ: faq("new"), New: true}})
	must(t, err)
}

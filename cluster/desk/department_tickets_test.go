// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

// Leads can set their own departments' ticket policy, which changes no other setting.
func TestTicketPolicy(t *testing.T) {
	s := newTestStore(t)
	var before desk.Department
	read := func() (d desk.Department) {
		s.view(node, func(r desk.Reader) {
			got, err := r.Department("reference")
			if err != nil {
				t.Fatal(err)
			}
			d = *got
		})
		return d
	}

	before = read()
	policy := &desk.SetTicketPolicy{Department: "reference", ResponseTargetHours: 4, NoQuote: true}
	s.assertRefused(ana, policy, desk.NotAllowed)
	s.do(lena, policy)
	s.assertRefused(lena, &desk.SetTicketPolicy{Department: "reference", ResponseTargetHours: desk.MaxResponseTargetHours + 1}, desk.Invalid)
	s.assertRefused(lena, &desk.SetTicketPolicy{Department: "nowhere"}, desk.NotFound)
	after := read()
	if after.ResponseTargetHours != 4 || !after.NoQuote || after.Name != before.Name || len(after.Hours) != len(before.Hours) {
		t.Errorf("the department is %+v", after)
	}
}

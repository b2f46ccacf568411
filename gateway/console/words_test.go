// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestSplitTags(t *testing.T) {
	tags := []string{"renewals", "printing", "printers", "opening hours", "opening", "a, b", "7"}
	entry := func(n int) (string, bool) { return "tag " + fmt.Sprint(n), n <= 3 }
	for _, c := range []struct {
		text    string
		want    []string
		unknown string
		many    []string
	}{
		{text: "renewals", want: []string{"renewals"}},
		{text: "RENEW", want: []string{"renewals"}},
		{text: "renewals printing", want: []string{"renewals", "printing"}},
		{text: "renewals, printing, renewals", want: []string{"renewals", "printing"}},
		{text: "opening hours renew", want: []string{"opening hours", "renewals"}},
		{text: "opening  hours", want: []string{"opening hours"}},
		{text: "opening", want: []string{"opening"}},
		{text: "a, b", want: []string{"a, b"}},
		{text: "1 3", want: []string{"tag 1", "tag 3"}},
		{text: "7", want: []string{"7"}},
		{text: "9", unknown: "9"},
		{text: "print", unknown: "print", many: []string{"printing", "printers"}},
		{text: "renewals nothing", want: []string{"renewals"}, unknown: "nothing"},
		{text: " , "},
	} {
		f := splitTags(c.text, tags, entry)
		if !cmp.Equal(f.tags, c.want) || f.unknown != c.unknown || !cmp.Equal(f.many, c.many) {
			t.Errorf("%q: %+v", c.text, f)
		}
	}
}

func TestMatchTarget(t *testing.T) {
	staff := []*desk.Staff{
		{Account: "ben", Name: "Ben Okoro", PublicName: "Ben"},
		{Account: "bella", Name: "Bella Ferri", PublicName: "Bella"},
		{Account: "mo.ali", Name: "Mo Ali Khan", PublicName: "Mo"},
	}
	depts := []desk.DepartmentView{{ID: "digital", Name: "Digital Learning"}, {ID: "disputes", Name: "Disputes"}}
	for _, c := range []struct{ text, staff, dept, why, word string }{
		{text: "ben", staff: "ben"},
		{text: "Ben Okoro she asks for you", staff: "ben", why: "she asks for you"},
		{text: "to @ben: please", staff: "ben", why: "please"},
		{text: "bel", staff: "bella"},
		{text: "mo ali khan", staff: "mo.ali"},
		{text: "to", word: "to"},
		{text: "nobody x", word: "nobody", why: "x"},
		{text: "#digital why not", dept: "digital", why: "why not"},
		{text: "# digital", dept: "digital"},
		{text: "#Digital Learning why", dept: "digital", why: "why"},
		{text: "#digi", dept: "digital"},
		{text: "#DIGITAL LEARNING", dept: "digital"},
		{text: "digital", dept: "digital"},
		{text: "to Digital: why not", dept: "digital", why: "why not"},
		{text: "digital learning she asks", dept: "digital", why: "she asks"},
		{text: "disp", dept: "disputes"},
		{text: "#", word: "#"},
	} {
		m := matchRecipient(c.text, staff, depts)
		got := [4]string{"", "", m.why, m.word}
		if m.staff != nil {
			got[0], got[3] = m.staff.Account, ""
		}
		if m.dept != nil {
			got[1] = m.dept.ID
		}
		if got != [4]string{c.staff, c.dept, c.why, c.word} {
			t.Errorf("%q: %q", c.text, got)
		}
	}
	for text, want := range map[string]int{"be": 2, "#di": 2, "di": 3, "Disputes": 2, "@Disputes": 0, "#disputes": 0} {
		all := append(slices.Clone(staff), &desk.Staff{Account: "dis", Name: "Di Putes", PublicName: "Disputes"})
		if m := matchRecipient(text, all, depts); len(m.many) != want || want == 0 && m.staff == nil && m.dept == nil {
			t.Errorf("%s: %+v", text, m)
		} else if text == "Disputes" && whichRecipient(m) != "Do you mean the colleague or the department?" {
			t.Errorf("%s is asked back as %q", text, whichRecipient(m))
		}
	}
}

func TestTheListsAreBounded(t *testing.T) {
	s := desktest.NewStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}
	c := New(s, s.Now, Options{})
	at := func(chat uint64) *commandContext {
		return c.context(t.Context(), Input{Actor: desk.StaffActor("ana", "s"), Place: Place{Chat: chat}})
	}
	for chat := range uint64(maxLists + 1) {
		at(chat).offer(&numberedList{}, Answer{})
	}
	if at(0).list() != nil || at(1).list() == nil {
		t.Error("not the oldest went")
	}
	later := at(maxLists)
	if later.now = later.now.Add(24 * time.Hour); later.list() != nil {
		t.Error("a list outlives its time")
	}
}

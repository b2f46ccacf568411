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
		text       string
		want       []string
		unknown    string
		candidates []string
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
		{text: "print", unknown: "print", candidates: []string{"printing", "printers"}},
		{text: "renewals nothing", want: []string{"renewals"}, unknown: "nothing"},
		{text: " , "},
	} {
		f := splitTags(c.text, tags, entry)
		if !cmp.Equal(f.tags, c.want) || f.unknown != c.unknown || !cmp.Equal(f.candidates, c.candidates) {
			t.Errorf("splitTags(%q) = %+v, want tags %q, unknown %q, candidates %q", c.text, f, c.want, c.unknown, c.candidates)
		}
	}
}

func TestSplitTagsByOneWord(t *testing.T) {
	tags := []string{"opening hours", "study rooms", "group rooms", "e-books", "floor 2", "loans", "Interlibrary Loans", "card and account"}
	for text, want := range map[string]tagMatch{
		"hours":          {tags: []string{"opening hours"}},
		"loans and open": {tags: []string{"loans"}, unknown: "and"},
		"HOURS, books":   {tags: []string{"opening hours", "e-books"}},
		"loans":          {tags: []string{"loans"}},
		"loan":           {tags: []string{"loans"}},
		"rooms":          {unknown: "rooms", candidates: []string{"study rooms", "group rooms"}},
		"ours":           {unknown: "ours"},
		"2":              {unknown: "2"},
	} {
		if got := splitTags(text, tags, nil); !cmp.Equal(got, want, cmp.AllowUnexported(tagMatch{})) {
			t.Errorf("splitTags(%q) = %+v, want %+v", text, got, want)
		}
	}
}

func TestMatchRecipient(t *testing.T) {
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
		got := [4]string{"", "", m.rest, m.word}
		if m.staff != nil {
			got[0], got[3] = m.staff.Account, ""
		}
		if m.dept != nil {
			got[1] = m.dept.ID
		}
		if want := [4]string{c.staff, c.dept, c.why, c.word}; got != want {
			t.Errorf("matchRecipient(%q) = %q, want %q", c.text, got, want)
		}
	}

	for text, want := range map[string]int{"be": 2, "#di": 2, "d": 3, "di": 0, "Disputes": 2, "@Disputes": 0, "#disputes": 0} {
		all := append(slices.Clone(staff), &desk.Staff{Account: "dis", Name: "Di Putes", PublicName: "Disputes"})
		if m := matchRecipient(text, all, depts); len(m.candidates) != want || (want == 0 && m.staff == nil && m.dept == nil) {
			t.Errorf("matchRecipient(%q) = %+v, want %d candidates (0: a unique match)", text, m, want)
		} else if text == "Disputes" && ambiguityText(m) != "that matches both a colleague and a department" {
			t.Errorf("%s is asked back as %q", text, ambiguityText(m))
		}
	}
}

func TestListsAreBounded(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}

	c := New(s, s.Now, Options{})
	at := func(chat uint64) *commandContext {
		return c.newContext(t.Context(), Input{Actor: desk.StaffActor("ana", "s"), Conversation: Conversation{Chat: chat}})
	}

	for chat := range uint64(maxLists + 1) {
		at(chat).withList(&numberedList{}, Response{})
	}

	if at(0).currentList() != nil || at(1).currentList() == nil {
		t.Error("not the oldest went")
	}

	later := at(maxLists)
	later.now = later.now.Add(24 * time.Hour)
	if later.currentList() != nil {
		t.Error("a list outlives its time")
	}
}

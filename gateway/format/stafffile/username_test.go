// SPDX-License-Identifier: Apache-2.0

package stafffile

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// assertAdds imports a file twice, and checks the new usernames. staff has the form "username=Name".
func assertAdds(t *testing.T, file, want string, staff ...string) {
	t.Helper()
	var o Options
	for _, s := range staff {
		account, name, _ := strings.Cut(s, "=")
		o.Staff = append(o.Staff, &desk.Staff{Account: account, Name: name})
	}

	for _, want := range []string{want, ""} {
		table, err := Read(strings.NewReader(file), o)
		var added []string
		for _, p := range table.People {
			added = append(added, p.Account)
			o.Staff = append(o.Staff, &p)
		}
		if got := strings.Join(added, " "); err != nil || got != want {
			t.Errorf("%q with %q: got %q and %v, want %q", file, staff, got, err, want)
		}
	}
}

func TestUsernamesAreTransliterated(t *testing.T) {
	assertAdds(t, "Name\nJørgen Weiß\nŁukasz Þór\nIşıl Đorđević\nÆSA LŒW", "jorgen.weiss lukasz.thor isil.dordevic aesa.loew")
	assertAdds(t, "Staff list\n\nFIRST NAME;LAST NAME\nJørgen;Weiß", "jorgen.weiss")
	assertAdds(t, "Name,Email\nJørgen Weiß,jørgen@library.test", "jorgen")
	assertAdds(t, "Name,Username\nJørgen Weiß,jweiß", "jweiss")
}

func TestUsernamesThatNeedNoTransliteration(t *testing.T) {
	assertAdds(t, "Name\nZoë Müller\nSeán O’Neill\nWei Zhang 张伟\n李雷\nАндрей Ёлкин", "zoe.muller sean.oneill wei.zhang li.lei andrei.elkin")
	assertAdds(t, "Name,Email\nJørgen Weiß,jw@library.test", "jw")
	assertAdds(t, "Name,Username\nJørgen Weiß,j_weiss", "j_weiss")
	assertAdds(t, "Name\nJosé Ruiz", "", "jose.ruiz=Jose Ruiz")
}

func TestUntransliteratedAccountIsFound(t *testing.T) {
	assertAdds(t, "Name\nJørgen Weiß", "", "j.rgen.wei=Jørgen Weiß")
	assertAdds(t, "Name\nJørgen Weiß", "", "j.rgen.wei=Jørgen Weiß-Hansen")
	assertAdds(t, "Name,Username\nJørgen Weiß,jweiß", "", "jwei=Jørgen Weiß")
	assertAdds(t, "Name\nLi Weiß", "", "li.wei=Li Weiß")
	assertAdds(t, "Name\nSøren Berg\nSoren Berg", "", "s.ren.berg=Søren Berg", "soren.berg=Soren Berg")

	table, err := Read(strings.NewReader("Name,Active\nJørgen Weiß,no\nBo Lee,yes"), Options{
		Staff: []*desk.Staff{{Account: "j.rgen.wei", Name: "Jørgen Weiß"}},
	})
	if err != nil || !strings.Contains(table.Remarks[0].Text, "staff disable j.rgen.wei") {
		t.Errorf("got %v and %v, want a warning that he still has access", table.Remarks, err)
	}
}

func TestTransliterationKeepsPeopleApart(t *testing.T) {
	assertAdds(t, "Name\nLi Weiß", "li.weiss", "li.wei=Li Wei")
	assertAdds(t, "Name\nSøren Berg\nSoren Berg\nSøren Berg\nSoren Berg", "soren.berg soren.berg2")
	assertAdds(t, "Name\nSøren Berg\nSoren Berg", "soren.berg2", "soren.berg=Soren Berg")
	assertAdds(t, "Name,Username\nSoren Berg,soren.berg", "", "soren.berg=Søren Berg")
}

// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-ldap/ldap/v3"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/auth/signon/signontest"
)

// TestActiveDirectory: groups within groups, accounts that are over, and more people than one
// answer holds.
func TestActiveDirectory(t *testing.T) {
	const (
		library, team, students = "cn=Library," + signontest.Suffix, "cn=Desk Team," + signontest.Suffix, "cn=Students," + signontest.Suffix
		many                    = 1100
	)
	d := signontest.StartActiveDirectory(t)
	add := func(name string, more ...string) string {
		t.Helper()
		account := strings.ToLower(strings.Fields(name)[0])
		dn := "cn=" + name + "," + signontest.Suffix
		d.Add(dn, slices.Concat([]string{
			"objectClass", "user", "cn", name, "sn", name, "displayName", name, "sAMAccountName", account, "userPrincipalName", account + "@u.example",
			"mail", account + ".mail@u.example", "userPassword", "password of " + account, "objectGUID", "\x00\xff" + fmt.Sprintf("%14s", account),
		}, more)...)
		return dn
	}
	group := func(dn string, members ...string) {
		t.Helper()
		r := ldap.NewAddRequest(dn, nil)
		r.Attribute("objectClass", []string{"group"})
		r.Attribute("cn", []string{strings.TrimPrefix(strings.Split(dn, ",")[0], "cn=")})
		r.Attribute("member", members)
		if err := d.Conn.Add(r); err != nil {
			t.Fatal(err)
		}
	}
	const enabled, disabled, never = "512", "514", "9223372036854775807"
	day := func(n int) string {
		return fmt.Sprint((time.Now().AddDate(0, 0, n).Unix() + 11_644_473_600) * 10_000_000)
	}
	maya := add("Maya Ortiz", "userAccountControl", enabled, "accountExpires", never)
	ben := add("Ben Ito", "userAccountControl", enabled, "accountExpires", day(30))
	group(team, maya, add("Otto Left", "userAccountControl", disabled), add("Ines Ended", "userAccountControl", enabled, "accountExpires", day(-1)))
	group(library, team, ben)
	var people []string
	for i := range many {
		people = append(people, add(fmt.Sprintf("Student%d", i), "userAccountControl", enabled, "accountExpires", "0"))
	}
	group(students, people...)

	at := func(filter string, nested ...string) *LDAP {
		return NewLDAP(LDAPConfig{
			URL:      d.URL,
			Plain:    true,
			User:     signontest.Service,
			Password: func() (string, error) { return signontest.AdminPassword, nil },
			Base:     signontest.Suffix,
			Filter:   filter,
			Account:  "sAMAccountName",
			Name:     "displayName",
			Subject:  "objectGUID",
			Nested:   nested,
		})
	}
	// This is the filter that docs/operations/ldap.md recommends.
	documented := "(&(objectClass=user)(!(userAccountControl:1.2.840.113556.1.4.803:=2))(memberOf:1.2.840.113556.1.4.1941:=" + library + "))"
	rules := Rules{Roles: map[string]desk.Role{library: desk.RoleOperator, "desk team": desk.RoleLead}}

	for name, filter := range map[string]string{"the documented filter": documented, "one that leaves everything to the desk": "(objectClass=user)"} {
		t.Run(name, func(t *testing.T) {
			found, err := at(filter, library, "desk team").People(t.Context())
			if err != nil {
				t.Fatal(err)
			}

			var in []string
			for _, p := range found {
				if role := rules.role(p.Groups); role != 0 {
					in = append(in, p.Account+" "+role.String())
				}
			}

			slices.Sort(in)
			if want := []string{"ben operator", "maya lead"}; !slices.Equal(in, want) {
				t.Errorf("%q may work here, want %q", in, want)
			}
			if filter != documented && len(found) != many+2 {
				t.Errorf("%d people", len(found))
			}
		})
	}

	t.Run("one answer holds 1,000", func(t *testing.T) {
		l := at("(objectClass=user)")
		c, end, err := l.connect(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		defer end()

		if _, err := l.searchUsers(c, l.cfg.Filter, 2*many); !ldap.IsErrorWithCode(err, ldap.LDAPResultSizeLimitExceeded) {
			t.Errorf("the server lists everybody at once: %v", err)
		}
	})

	t.Run("without groups within groups", func(t *testing.T) {
		p, err := at("(objectClass=user)").Check(t.Context(), "maya", "password of maya")
		if role := (Rules{Roles: map[string]desk.Role{library: desk.RoleOperator}}).role(p.Groups); err != nil || role != 0 {
			t.Errorf("got %+v, %v, want no group that grants a role", p, err)
		}
	})

	l := at(documented, library, "desk team")
	for _, name := range []string{"maya", "Maya", "maya@u.example", "maya.mail@u.example", `U\maya`} {
		p, err := l.Check(t.Context(), name, "password of maya")
		if err != nil || p.Account != "maya" || p.Subject != "00ff"+fmt.Sprintf("%x", fmt.Sprintf("%14s", "maya")) || rules.role(p.Groups) != desk.RoleLead || len(p.Groups) != 2 {
			t.Errorf("%s: got %+v, %v, want the lead maya with a hex subject and 2 groups", name, p, err)
		}
	}
	all := at("(objectClass=user)")
	for _, wrong := range [][2]string{{"otto", "password of otto"}, {"ines", "password of ines"}, {"maya@u.example", "password of ben"}, {"*@u.example", "password of maya"}, {`U\`, "x"}} {
		if _, err := all.Check(t.Context(), wrong[0], wrong[1]); !errors.Is(err, auth.ErrCredentials) {
			t.Errorf("%q: got %v, want ErrCredentials", wrong, err)
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/go-ldap/ldap/v3"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/auth"
	"refdesk/gateway/auth/signon/signontest"
)

func newLDAPClient(d *signontest.Directory, edit ...func(*LDAPConfig)) *LDAP {
	c := LDAPConfig{
		URL:      d.URL,
		TLS:      d.TLS,
		User:     signontest.Admin,
		Password: func() (string, error) { return signontest.AdminPassword, nil },
		Base:     signontest.Suffix,
		Filter:   "(memberOf=" + signontest.DeskGroup + ")",
	}

	for _, f := range edit {
		f(&c)
	}
	return NewLDAP(c)
}

func TestDirectory(t *testing.T) {
	d := signontest.StartDirectory(t)
	maya := d.Person("maya", "Maya Ortiz")
	ben := d.Person("ben", "Ben Ito")
	d.Person("sam", "Sam Student")
	d.Add(signontest.DeskGroup, "objectClass", "groupOfNames", "cn", "library-desk", "member", maya)
	change := func(what func(*ldap.ModifyRequest)) {
		t.Helper()
		r := ldap.NewModifyRequest(signontest.DeskGroup, nil)
		what(r)
		if err := d.Conn.Modify(r); err != nil {
			t.Fatal(err)
		}
	}
	change(func(r *ldap.ModifyRequest) { r.Add("member", []string{ben}) })
	l := newLDAPClient(d)

	t.Run("passwords", func(t *testing.T) {
		p, err := l.Check(t.Context(), "maya", "password of maya")
		if err != nil || p.Account != "maya" || p.Name != "Maya Ortiz" || p.Subject == "" || len(p.Groups) != 1 {
			t.Errorf("maya: %+v, %v", p, err)
		}

		for _, wrong := range [][2]string{{"maya", "password of ben"}, {"maya", ""}, {"", ""}, {"sam", "password of sam"}, {"*", "password of maya"}, {"maya)(uid=*", "x"}} {
			if _, err := l.Check(t.Context(), wrong[0], wrong[1]); !errors.Is(err, auth.ErrCredentials) {
				t.Errorf("%q: got %v, want ErrCredentials", wrong, err)
			}
		}

		stranger := newLDAPClient(d, func(c *LDAPConfig) { c.TLS = &tls.Config{ServerName: "localhost"} })
		if _, err := stranger.Check(t.Context(), "maya", "password of maya"); err == nil || errors.Is(err, auth.ErrCredentials) {
			t.Errorf("a certificate that nobody vouches for: %v", err)
		}
	})

	store := desktest.NewCurrentStore()
	for _, err := range []error{store.Library(), store.Admin(&desk.RaiseLevel{Level: desk.Level})} {
		if err != nil {
			t.Fatal(err)
		}
	}
	s := &Sync{LDAPAuthenticator: &LDAPAuthenticator{
		Directory: func() *LDAP { return l },
		Rules:     func() Rules { return Rules{Roles: map[string]desk.Role{"library-desk": desk.RoleOperator}} },
		Store:     store,
		Node:      "n0",
		Log:       slog.New(slog.DiscardHandler),
	}}
	people := func() string {
		t.Helper()
		var out []string
		err := store.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			for _, account := range []string{"maya", "ben", "sam", "lena"} {
				p, err := r.StaffMember(account)
				if errors.Is(err, &desk.Error{Code: desk.NotFound}) {
					continue
				}
				if err != nil {
					return err
				}
				out = append(out, fmt.Sprint(account, " ", !p.Disabled))
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}

		return strings.Join(out, ", ")
	}
	once := func(what, want string, fails bool) {
		t.Helper()
		if err := s.RunOnce(t.Context()); (err != nil) != fails {
			t.Errorf("%s: RunOnce() = %v, want error: %t", what, err, fails)
		}
		if got := people(); got != want {
			t.Errorf("%s: %s, want %s", what, got, want)
		}
	}
	once("at first", "maya true, ben true, lena true", false)
	before := store.Digest()
	once("again", "maya true, ben true, lena true", false)
	if after := store.Digest(); !bytes.Equal(after, before) {
		t.Error("what is the same was committed again")
	}
	change(func(r *ldap.ModifyRequest) { r.Delete("member", []string{ben}) })
	once("ben has left", "maya true, ben false, lena true", false)
	change(func(r *ldap.ModifyRequest) { r.Add("member", []string{ben}) })
	once("ben is back", "maya true, ben true, lena true", false)

	// Whom an admin disables stays so, and costs nothing more.
	if err := store.Admin(&desk.DisableStaff{Account: "ben"}); err != nil {
		t.Fatal(err)
	}
	change(func(r *ldap.ModifyRequest) { r.Delete("member", []string{ben}) })
	before = store.Digest()
	once("an admin has disabled ben, and he has left", "maya true, ben false, lena true", false)
	if after := store.Digest(); !bytes.Equal(after, before) {
		t.Error("somebody who is disabled was disabled again")
	}
	change(func(r *ldap.ModifyRequest) { r.Add("member", []string{ben}) })
	once("ben is listed again", "maya true, ben false, lena true", false)
	if err := store.Admin(&desk.SetStaff{Staff: desk.Staff{Account: "ben", Name: "Ben Ito", PublicName: "Ben", Email: "ben@u.example", Role: desk.RoleOperator}}); err != nil {
		t.Fatal(err)
	}

	// Found by the filter, but in none of the groups that may work here: that is out as well,
	// unless it is everybody.
	all := newLDAPClient(d, func(c *LDAPConfig) { c.Filter = "(uid=*)" })
	s.Directory = func() *LDAP { return all }
	change(func(r *ldap.ModifyRequest) { r.Delete("member", []string{ben}) })
	once("ben has left the group, not the university", "maya true, ben false, lena true", false)
	change(func(r *ldap.ModifyRequest) { r.Add("member", []string{ben}) })
	once("ben is in it again", "maya true, ben true, lena true", false)
	rules := s.Rules
	s.Rules = func() Rules {
		return Rules{Roles: map[string]desk.Role{"renamed": desk.RoleOperator}, Default: desk.RoleViewer}
	}
	once("nobody is in such a group", "maya true, ben true, sam true, lena true", true)
	if err := store.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		p, err := r.StaffMember("ben")
		if p.Role != desk.RoleOperator {
			t.Errorf("ben is a %s now", p.Role)
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}
	s.Rules, s.Directory = rules, func() *LDAP { return l }
	once("as before", "maya true, ben true, sam false, lena true", false)

	other := newLDAPClient(d, func(c *LDAPConfig) { c.Filter = "(uid=nobody)" })
	s.Directory = func() *LDAP { return other }
	once("nobody is found", "maya true, ben true, sam false, lena true", true)
	s.Directory = func() *LDAP { return l }
	d.Stop()
	once("the directory is down", "maya true, ben true, sam false, lena true", true)
	if _, err := l.Check(t.Context(), "maya", "password of maya"); err == nil || errors.Is(err, auth.ErrCredentials) {
		t.Errorf("a password while the directory is down: %v", err)
	}
}

// TestSyncKeepsLastAdmin: when one admin leaves the directory and the other their group at the same time,
// the one who can sign in keeps the role.
func TestSyncKeepsLastAdmin(t *testing.T) {
	d := signontest.StartDirectory(t)
	store := desktest.NewCurrentStore()
	it := "cn=it," + signontest.Suffix
	maya := d.Person("maya", "Maya")
	nia := d.Person("nia", "Nia")
	for group, name := range map[string]string{signontest.DeskGroup: "library-desk", it: "it"} {
		d.Add(group, "objectClass", "groupOfNames", "cn", name, "member", maya)
		d.AddMember(group, nia)
	}

	l := newLDAPClient(d)
	rules := Rules{Roles: map[string]desk.Role{"library-desk": desk.RoleOperator, "it": desk.RoleAdmin}}
	s := &Sync{LDAPAuthenticator: &LDAPAuthenticator{
		Directory: func() *LDAP { return l },
		Rules:     func() Rules { return rules },
		Store:     store,
		Node:      "n0",
		Log:       slog.New(slog.DiscardHandler),
	}}

	err := errors.Join(store.Library(), store.Admin(&desk.RaiseLevel{Level: desk.Level}),
		store.Admin(&desk.SetStaff{Staff: desk.Staff{
			Account:    "rosa",
			Name:       "Only invited",
			PublicName: "Rosa",
			Role:       desk.RoleAdmin,
		}}),
		s.RunOnce(t.Context()), d.Conn.Del(ldap.NewDelRequest(nia, nil)), d.Conn.Del(ldap.NewDelRequest(it, nil)), s.RunOnce(t.Context()),
		store.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
			stays, errStays := r.StaffMember("maya")
			left, errLeft := r.StaffMember("nia")
			if errStays != nil || errLeft != nil || stays.Role != desk.RoleAdmin || !left.Disabled {
				t.Errorf("got %+v, %v and %+v, %v, want an admin and a disabled account", stays, errStays, left, errLeft)
			}
			return nil
		}))
	if err != nil {
		t.Fatal(err)
	}
}

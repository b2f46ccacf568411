// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"github.com/go-ldap/ldap/v3"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/auth"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/auth/signon/signontest"
	"refdesk/gateway/web/internal/olddesktest"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// campus is a directory whose passwords open the staff pages of a store.
type campus struct {
	*signontest.Directory
	*signon.Sync
}

func newCampus(t *testing.T, store *desktest.Store, rules signon.Rules, people ...string) campus {
	t.Helper()
	d := signontest.StartDirectory(t)
	for _, uid := range people {
		d.Person(uid, "Dr. "+uid)
	}

	client := signon.NewLDAP(signon.LDAPConfig{URL: d.URL, TLS: d.TLS, Base: signontest.Suffix})
	return campus{d, &signon.Sync{LDAPAuthenticator: &signon.LDAPAuthenticator{
		Directory: func() *signon.LDAP { return client },
		Rules:     func() signon.Rules { return rules },
		Store:     store,
		Node:      "n0",
		Log:       slog.New(slog.DiscardHandler),
	}}}
}

func (c campus) library(t *testing.T, store *desktest.Store) *stafftest.Library {
	t.Helper()
	accounts, err := auth.New(auth.Config{
		Domain:    "desk.example",
		Secret:    []byte("0123456789abcdef"),
		Directory: c.LDAPAuthenticator,
	}, stafftest.DeviceStore{Store: store})
	if err != nil {
		t.Fatal(err)
	}

	return stafftest.UpgradedLibrary(t, store, func(_ *session.Config, d *staff.Deps) {
		d.Accounts = accounts
		d.Directory = func() string { return c.URL }
		d.Rules = c.Rules
	})
}

func (c campus) compare(t *testing.T) {
	t.Helper()
	if err := c.RunOnce(t.Context()); err != nil {
		t.Fatal(err)
	}
}

// assertSignsInAs fails unless a name and a password open this account, or with "" none.
func assertSignsInAs(l *stafftest.Library, name, password, account string) stafftest.Page {
	l.T.Helper()
	v := l.Visit()
	p := v.Post("/sign-in", "username", name, "password", password)
	if own := v.Get("/devices"); (own.Status == http.StatusOK) != (account != "") || (account != "" && !strings.Contains(own.Text(), account+"@desk.example")) {
		l.T.Errorf("sign-in as %s with %q: want account %q, got %d %s", name, password, account, p.Status, p.Text())
	}
	return p
}

func subjectOf(l *stafftest.Library, account string) (subject string) {
	l.Read(func(r desk.Reader) error {
		subject = r.UsernameConflicts(account)[0].Subject
		return nil
	})
	return subject
}

// An LDAP user whose username matches an account in use cannot sign in until its owner or an admin
// links the two.
func TestUsernameConflicts(t *testing.T) {
	store := desktest.NewCurrentStore()
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}
	c := newCampus(t, store, signon.Rules{Default: desk.RoleOperator}, "rosa", "ana", "lena", "dora", "tia", "zoe")
	l := c.library(t, store)
	assertSignsInAs(l, "rosa@u.example", "password of rosa", "").AssertContains(t, http.StatusUnprocessableEntity, "There is an account with your name or email address here already")
	assertSignsInAs(l, "rosa", "password of rosa", "").AssertContains(t, http.StatusUnprocessableEntity, "isn't right")
	c.compare(t)
	assertSignsInAs(l, "dora", "password of dora", "dora") // nobody had used it
	assertSignsInAs(l, "zoe", "password of zoe", "zoe")
	rosa := l.As("rosa")
	rosa.Get("/people").AssertContains(t, http.StatusOK, "Dr. rosa", "Rosa Diaz", "Dr. ana", "Dr. lena", "Dr. tia", "can’t sign in")

	rosa.PostAndFollow("/people/lena/namesake", "id", subjectOf(l, "lena"), "same", "1").AssertContains(t, http.StatusOK, "is now linked to the account lena")
	assertSignsInAs(l, "lena", "password of lena", "lena")
	assertSignsInAs(l, "lena", stafftest.Password, "lena")
	rosa.PostAndFollow("/people/lena/namesake", "id", "another").AssertContains(t, http.StatusOK, "Nothing was changed")
	rosa.PostAndFollow("/people/rosa/namesake", "id", subjectOf(l, "rosa")).AssertContains(t, http.StatusOK, "will not be linked to the account rosa")

	ana := l.As("ana")
	ana.Get("/devices").AssertContains(t, http.StatusOK, "Link your directory account")
	join := func(theirs, own string) stafftest.Page {
		return ana.Post(session.LinkDirectoryPath, "login", "ana", "theirs", theirs, "confirm", own)
	}
	join("password of ana", "password of ana").AssertContains(t, http.StatusUnprocessableEntity, "That isn’t your password")
	join(stafftest.Password, stafftest.Password).AssertContains(t, http.StatusUnprocessableEntity, "don’t match a staff account in the directory")
	ana.Get(join("password of ana", stafftest.Password).Location()).AssertContains(t, http.StatusOK, "Accounts linked.", "ana is linked to this account")
	assertSignsInAs(l, "ana", "password of ana", "ana")

	if err := c.Conn.Del(ldap.NewDelRequest("uid=tia,"+signontest.Suffix, nil)); err != nil {
		t.Fatal(err)
	}
	c.compare(t)
	if p := rosa.Get("/people"); strings.Contains(p.Text(), "Directory user") {
		t.Errorf("a username conflict is still listed: %s", p.Text())
	}
	rosa.Get("/people/zoe").AssertContains(t, http.StatusOK, "Their directory account")
	rosa.PostAndFollow("/people/zoe/separate", "directory", "1").AssertContains(t, http.StatusOK, "they were unlinked or marked as a different person")
	c.compare(t)
	assertSignsInAs(l, "zoe", "password of zoe", "")

	c.Stop()
	for range 10 {
		assertSignsInAs(l, "dora", "password of dora", "").AssertContains(t, http.StatusServiceUnavailable, "The directory that checks your password doesn’t answer")
	}
	assertSignsInAs(l, "ana", stafftest.Password, "ana")
}

// Accounts that an earlier release linked by username keep working until an admin decides. Confirming
// your own link needs both passwords.
func TestUsernameConflictsAfterUpgrade(t *testing.T) {
	c := newCampus(t, nil, signon.Rules{}, "ida", "ben", "ana")
	people, err := c.LDAPAuthenticator.Directory().People(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	cheapHash, err := stafftest.Hashed()
	if err != nil {
		t.Fatal(err)
	}

	const dumpedHash = "$argon2id$v=19$m=19456,t=2,p=1$qqVG8ZpKJovzwJ9KfDspIQ$QCngeJdr+p7pzs8dtviaqwh4yJsVOGLC9awpg4hhFGQ"
	replacements := []string{dumpedHash, cheapHash}
	for _, p := range people { // the directory chooses the subjects at random
		replacements = append(replacements, "00000000-0000-0000-0000-000000000"+p.Account, p.Subject)
	}
	store := olddesktest.Open(t, "linked_by_username", replacements...)
	c.LDAPAuthenticator.Store = store

	l := c.library(t, store)
	assertSignsInAs(l, "ben@u.example", "password of ben", "ben")
	ida := l.As("ida")
	ida.Get("/people").AssertContains(t, http.StatusOK, "can sign in as ben only because", "can sign in as ida only because", "That’s me")
	ida.PostAndFollow("/people/ida/namesake", "id", subjectOf(l, "ida"), "same", "1").AssertContains(t, http.StatusOK, "enter both passwords")
	ida.Post(session.LinkDirectoryPath, "login", "ida", "theirs", "password of ida", "confirm", "password of ida").AssertContains(t, http.StatusUnprocessableEntity, "That isn’t your password")
	ida.PostAndFollow(session.LinkDirectoryPath, "login", "ida", "theirs", "password of ida", "confirm", stafftest.Password).AssertContains(t, http.StatusOK, "Accounts linked.")
	ida.PostAndFollow("/people/ben/namesake", "id", subjectOf(l, "ben")).AssertContains(t, http.StatusOK, "no longer linked to the account ben")
	ida.PostAndFollow("/people/ana/separate", "id", subjectOf(l, "ana"), "person", "wrong").AssertContains(t, http.StatusOK, "Save and invite")
	c.compare(t)
	assertSignsInAs(l, "ana@u.example", "password of ana", "")
	assertSignsInAs(l, "ana", stafftest.Password, "")
	assertSignsInAs(l, "ben@u.example", "password of ben", "")
	assertSignsInAs(l, "ben", stafftest.Password, "ben")
	if p := ida.Get("/people"); strings.Contains(p.Text(), "Directory user") {
		t.Errorf("a username conflict is still listed: %s", p.Text())
	}
}

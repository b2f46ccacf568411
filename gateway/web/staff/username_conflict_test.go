// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"github.com/go-ldap/ldap/v3"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/account"
	"refdesk/gateway/signon"
	"refdesk/gateway/signon/signontest"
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
	return campus{d, &signon.Sync{Gate: &signon.Gate{
		Directory: func() *signon.LDAP { return client },
		Rules:     func() signon.Rules { return rules },
		Store:     store,
		Node:      "n0",
		Log:       slog.New(slog.DiscardHandler),
	}}}
}

func (c campus) library(t *testing.T, store *desktest.Store) *library {
	t.Helper()
	accounts, err := account.New(account.Config{
		Domain:    "desk.example",
		Secret:    []byte("0123456789abcdef"),
		Directory: c.Gate,
	}, deviceStore{store})
	if err != nil {
		t.Fatal(err)
	}

	return upgradedLibrary(t, store, func(_ *session.Config, d *Deps) {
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

// opens fails unless a name and a password open this account, or with "" none.
func (l *library) opens(name, password, account string) page {
	l.t.Helper()
	v := l.visit()
	p := v.post("/sign-in", "username", name, "password", password)
	if own := v.get("/devices"); (own.status == http.StatusOK) != (account != "") || (account != "" && !strings.Contains(own.text(), account+"@desk.example")) {
		l.t.Errorf("%s with %q should open %q: %d %s", name, password, account, p.status, p.text())
	}
	return p
}

func (l *library) subjectOf(account string) (subject string) {
	l.read(func(r desk.Reader) error {
		subject = r.Namesakes(account)[0].Subject
		return nil
	})
	return subject
}

// An LDAP user whose username matches an account in use cannot sign in until its owner or an admin
// links the two.
func TestUsernameConflicts(t *testing.T) {
	store := desktest.NewStore()
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}
	c := newCampus(t, store, signon.Rules{Default: desk.RoleOperator}, "rosa", "ana", "lena", "dora", "tia", "zoe")
	l := c.library(t, store)
	l.opens("rosa@u.example", "password of rosa", "").assertContains(t, http.StatusUnprocessableEntity, "There is an account with your name or email address here already")
	l.opens("rosa", "password of rosa", "").assertContains(t, http.StatusUnprocessableEntity, "isn't right")
	c.compare(t)
	l.opens("dora", "password of dora", "dora") // nobody had used it
	l.opens("zoe", "password of zoe", "zoe")
	rosa := l.as("rosa")
	rosa.get("/people").assertContains(t, http.StatusOK, "Dr. rosa", "Rosa Diaz", "Dr. ana", "Dr. lena", "Dr. tia", "can’t sign in")

	rosa.postAndFollow("/people/lena/namesake", "id", l.subjectOf("lena"), "same", "1").assertContains(t, http.StatusOK, "is now linked to the account lena")
	l.opens("lena", "password of lena", "lena")
	l.opens("lena", password, "lena")
	rosa.postAndFollow("/people/lena/namesake", "id", "another").assertContains(t, http.StatusOK, "Nothing was changed")
	rosa.postAndFollow("/people/rosa/namesake", "id", l.subjectOf("rosa")).assertContains(t, http.StatusOK, "will not be linked to the account rosa")

	ana := l.as("ana")
	ana.get("/devices").assertContains(t, http.StatusOK, "Link your directory account")
	join := func(theirs, own string) page {
		return ana.post(session.JoinDirectoryPath, "login", "ana", "theirs", theirs, "confirm", own)
	}
	join("password of ana", "password of ana").assertContains(t, http.StatusUnprocessableEntity, "That isn’t your password")
	join(password, password).assertContains(t, http.StatusUnprocessableEntity, "don’t match a staff account in the directory")
	ana.get(join("password of ana", password).location()).assertContains(t, http.StatusOK, "Accounts linked.", "ana is linked to this account")
	l.opens("ana", "password of ana", "ana")

	if err := c.Conn.Del(ldap.NewDelRequest("uid=tia,"+signontest.Suffix, nil)); err != nil {
		t.Fatal(err)
	}
	c.compare(t)
	if p := rosa.get("/people"); strings.Contains(p.text(), "Directory user") {
		t.Errorf("somebody is still listed: %s", p.text())
	}
	rosa.get("/people/zoe").assertContains(t, http.StatusOK, "Their directory account")
	rosa.postAndFollow("/people/zoe/separate", "directory", "1").assertContains(t, http.StatusOK, "an admin marked them as a different person")
	c.compare(t)
	l.opens("zoe", "password of zoe", "")

	c.Stop()
	for range 10 {
		l.opens("dora", "password of dora", "").assertContains(t, http.StatusServiceUnavailable, "The directory that checks your password doesn’t answer")
	}
	l.opens("ana", password, "ana")
}

// Accounts that an earlier release linked by username keep working until an admin decides. Confirming
// your own link needs both passwords.
func TestUsernameConflictsAfterUpgrade(t *testing.T) {
	store := desktest.NewStore()
	c := newCampus(t, store, signon.Rules{}, "ida", "ben")
	phc, errHash := hashed()
	people, errPeople := c.Gate.Directory().People(t.Context())

	err := errors.Join(errHash, errPeople, store.Library(), store.Admin(&desk.RaiseLevel{Level: 4}),
		store.Admin(&desk.SetStaff{Staff: desk.Staff{
			Account:    "ida",
			Name:       "Ida",
			PublicName: "Ida",
			Role:       desk.RoleAdmin,
		}}))

	for _, p := range people {
		x := c.Rules().Admit(c.URL, p)
		x.Owner = true
		err = errors.Join(err, store.Admin(&desk.SetWebPassword{Account: p.Account, PHC: phc}), store.Admin(x))
	}

	if err != nil {
		t.Fatal(err)
	}

	l := c.library(t, store)
	l.opens("ben@u.example", "password of ben", "ben")
	ida := l.as("ida")
	ida.get("/people").assertContains(t, http.StatusOK, "can sign in as ben only because", "can sign in as ida only because", "That’s me")
	ida.postAndFollow("/people/ida/namesake", "id", l.subjectOf("ida"), "same", "1").assertContains(t, http.StatusOK, "enter both passwords")
	ida.post(session.JoinDirectoryPath, "login", "ida", "theirs", "password of ida", "confirm", "password of ida").assertContains(t, http.StatusUnprocessableEntity, "That isn’t your password")
	ida.postAndFollow(session.JoinDirectoryPath, "login", "ida", "theirs", "password of ida", "confirm", password).assertContains(t, http.StatusOK, "Accounts linked.")
	ida.postAndFollow("/people/ben/namesake", "id", l.subjectOf("ben")).assertContains(t, http.StatusOK, "no longer linked to the account ben")
	c.compare(t)
	l.opens("ben@u.example", "password of ben", "")
	l.opens("ben", password, "ben")
	if p := ida.get("/people"); strings.Contains(p.text(), "Directory user") {
		t.Errorf("somebody is still listed: %s", p.text())
	}
}

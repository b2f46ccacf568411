// SPDX-License-Identifier: Apache-2.0

package account_test

import (
	"context"
	"errors"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// linkIn finds the path of the link in a mail.
func linkIn(t *testing.T, text string) string {
	t.Helper()
	m := regexp.MustCompile(`https://staff\.desk\.example(/link/[\w-]{43})\s`).FindStringSubmatch(text)
	if m == nil {
		t.Fatalf("no link in %q", text)
	}
	return m[1]
}

// An emailed invitation lets a new staff member set a valid password and sign in. It works once.
func TestInvitation(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: "desk.name", Value: "Willow Library"}})
	p := l.As("rosa").PostAndFollow("/people", "account", "nia", "name", "Nia Berg", "email", "nia@library.example",
		"role", "operator", "departments", "reference", "invite", "1")
	p.AssertContains(t, http.StatusOK, "An invitation is on its way to nia@library.example", "Nia Berg", "invited")
	if len(l.Mails) != 1 {
		t.Fatalf("got %d emails, want 1", len(l.Mails))
	}

	mail := l.Mails[0]
	link := linkIn(t, mail.Text)
	if mail.To != "nia@library.example" || !strings.Contains(mail.Subject, "Willow Library") || !strings.Contains(mail.Text, "7 days") {
		t.Errorf("email = %+v, want a 7-day invitation to nia from Willow Library", mail)
	}

	v := l.Visit()
	for range 3 { // looking uses nothing up, as mail programs look too
		v.Get(link).AssertContains(t, http.StatusOK, "Welcome, Nia Berg", "nia", "Set password and sign in")
	}

	for name, c := range map[string]struct{ first, second, says string }{
		"too short":    {"short", "short", "at least 10 characters"},
		"mismatch":     {"seven quiet reading rooms", "seven quiet reading room", "don’t match"},
		"too common":   {"password123", "password123", "too common"},
		"too long":     {strings.Repeat("ab", 150), strings.Repeat("ab", 150), "at most 200 characters"},
		"with control": {"seven quiet\x01rooms", "seven quiet\x01rooms", "control characters"},
	} {
		t.Run(name, func(t *testing.T) {
			v.Post(link, "password", c.first, "again", c.second).AssertContains(t, http.StatusUnprocessableEntity, c.says)
		})
	}

	v.PostAndFollow(link, "password", "eight loud reading rooms", "again", "eight loud reading rooms").
		AssertContains(t, http.StatusOK, "Welcome, Nia Berg", "Open Chats", "Gajim", "Conversations", "Pidgin")
	v.Get("/devices").AssertContains(t, http.StatusOK, "Nia Berg operator", "nia@desk.example")
	l.Visit().Get(link).AssertContains(t, http.StatusNotFound, "This link was used")
	l.Visit().Post(link, "password", "nine loud reading rooms", "again", "nine loud reading rooms").AssertContains(t, http.StatusNotFound, "This link was used")
	if p := l.Visit().Post("/sign-in", "username", "nia", "password", "eight loud reading rooms"); p.Status != http.StatusSeeOther {
		t.Errorf("sign-in with the new password: status = %d, want 303", p.Status)
	}
}

func TestInvalidOneTimeLinks(t *testing.T) {
	l := stafftest.NewLibrary(t)
	first, err := l.Invite(l.Service.Node(), "ana", desk.LinkInvite)
	if err != nil {
		t.Fatal(err)
	}

	second, err := l.Invite(l.Service.Node(), "ana", desk.LinkInvite)
	if err != nil {
		t.Fatal(err)
	}

	path := func(link string) string { return strings.TrimPrefix(link, "https://staff.desk.example") }
	l.Visit().Get(path(first)).AssertContains(t, http.StatusNotFound, "a newer email")
	l.Visit().Get(path(second)).AssertContains(t, http.StatusOK, "Welcome, Ana Lima")
	l.Visit().Get(path(second)[:30]).AssertContains(t, http.StatusNotFound, "This link is incomplete")
	l.Visit().Get("/link/<script>alert(1)</script>").AssertContains(t, http.StatusNotFound, "")
	if err := l.Store.Advance(8 * 24 * time.Hour); err != nil {
		t.Fatal(err)
	}

	l.Visit().Get(path(second)).AssertContains(t, http.StatusNotFound, "This link was valid until")
	third, err := l.Invite(l.Service.Node(), "ana", desk.LinkInvite)
	if err != nil {
		t.Fatal(err)
	}

	l.DoAsAdmin(&desk.DisableStaff{Account: "ana"})
	p := l.Visit().Get(path(third))
	p.AssertContains(t, http.StatusNotFound, "doesn't work")
	if strings.Contains(p.Text(), "Ana") {
		t.Error("the page for an invalid link reveals the account's name")
	}
	if _, err := l.Invite(desk.StaffActor("lena", "s"), "ben", desk.LinkInvite); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("invitation by a lead: error = %v, want NotAllowed", err)
	}
}

func TestBoardLink(t *testing.T) {
	l := stafftest.NewLibrary(t)
	token, hash := auth.NewToken()
	l.Do("", &desk.CreateOneTimeLink{Hash: hash, Kind: desk.LinkBoard, Account: "ana"})
	v := l.Visit()
	v.Get("/link/"+token).AssertContains(t, http.StatusOK, "sign in as Ana Lima", "Open Chats")
	if p := v.Post("/link/" + token); p.Location() != "/" {
		t.Errorf("got %d %s, want a redirect to /", p.Status, p.Text())
	}

	v.Get("/devices").AssertContains(t, http.StatusOK, "Ana Lima")
}

// Without a mailer, the invitation link is shown once to the admin.
func TestInvitationWithoutMail(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Mailer = nil })
	v := l.As("rosa")
	p := v.Post("/people/ben/invite", "kind", "invite")
	p.AssertContains(t, http.StatusOK, "since there is no email address")
	l.Visit().Get(linkIn(t, p.Text())).AssertContains(t, http.StatusOK, "Welcome, Ben Okoro")
	if p := v.Get("/people/ben"); strings.Contains(p.Body, "/link/") {
		t.Error("the link is shown again")
	}

	l.Visit().Get("/forgot").AssertContains(t, http.StatusOK, "This desk doesn’t send email")
}

// If mail is disabled or failing, the admin is told and gets the link directly. The password reset
// page explains the problem without revealing whether an account exists.
func TestInvitationWhenMailIsStalled(t *testing.T) {
	var post adminops.MailStatus
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) {
		d.MailStatus = func(context.Context) (adminops.MailStatus, error) { return post, nil }
	})
	v := l.As("rosa")
	v.Get("/people/rosa").AssertContains(t, http.StatusOK, "Links are sent to their email address", "Show the link here instead")
	p := v.Post("/people/rosa/invite", "kind", "reset", "show", "1")
	p.AssertContains(t, http.StatusOK, "Nothing was emailed", "shown only once")
	asked := linkIn(t, p.Text())
	l.Visit().Get(asked).AssertContains(t, http.StatusOK, "Reset your password", "rosa")
	if len(l.Mails) > 0 {
		t.Errorf("emails = %+v, want none", l.Mails)
	}

	post.None = true
	v.Get("/people").AssertContains(t, http.StatusOK, "Create an invitation link now")
	v.Get("/people/rosa").AssertContains(t, http.StatusOK, "This desk doesn’t send email")
	p = v.Post("/people/rosa/invite", "kind", "reset")
	p.AssertContains(t, http.StatusOK, "since it can’t be sent by email")
	handed := linkIn(t, p.Text())
	for _, name := range []string{"rosa", "nobody"} {
		l.Visit().PostAndFollow("/forgot", "username", name).AssertContains(t, http.StatusOK, "This desk doesn’t send email", "refdesk staff invite ACCOUNT --reset")
	}
	l.Account.SendQueuedLinks(t.Context())
	l.Visit().Get(handed).AssertContains(t, http.StatusOK, "Reset your password") // a second request does not revoke it
	if len(l.Mails) > 0 {
		t.Errorf("emails = %+v, want none", l.Mails)
	}

	post = adminops.MailStatus{Problem: "the mail server refuses the password"}
	p = v.Post("/people/rosa/invite", "kind", "reset")
	p.AssertContains(t, http.StatusOK, "is waiting to be emailed to rosa@library.example", "the mail server refuses the password")
	if len(l.Mails) != 1 || linkIn(t, l.Mails[0].Text) != linkIn(t, p.Text()) {
		t.Errorf("queued emails = %+v, want one with the link shown on the page", l.Mails)
	}
	l.Visit().Get("/forgot").AssertContains(t, http.StatusOK, "currently delayed", "Send me a link")
	l.Visit().PostAndFollow("/forgot", "username", "nobody").AssertContains(t, http.StatusOK, "If there is such an account", "currently delayed")
}

func TestPasswordReset(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ask := func(name string) {
		t.Helper()
		l.Visit().PostAndFollow("/forgot", "username", name).AssertContains(t, http.StatusOK, "If there is such an account")
		l.Account.SendQueuedLinks(t.Context())
	}

	ask("nobody")
	ask("ana") // has no address
	ask("rosa")
	ask("rosa") // at once again: no second mail
	if len(l.Mails) != 1 || l.Mails[0].To != "rosa@library.example" {
		t.Fatalf("emails = %+v, want one to rosa", l.Mails)
	}

	link := linkIn(t, l.Mails[0].Text)
	old := l.As("rosa")
	v := l.Visit()
	v.Get(link).AssertContains(t, http.StatusOK, "Reset your password", "rosa")
	v.PostAndFollow(link, "password", "eight loud reading rooms", "again", "eight loud reading rooms")
	v.Get("/devices").AssertContains(t, http.StatusOK, "Rosa Diaz")
	if p := old.Get("/devices"); p.Status != http.StatusSeeOther {
		t.Error("an earlier session survived the password reset")
	}

	for range 20 {
		if p := l.Visit().Post("/forgot", "username", "ben"); p.Status == http.StatusTooManyRequests {
			p.AssertContains(t, http.StatusTooManyRequests, "Please wait a minute")
			return
		}
	}
	t.Error("reset requests from one network are not rate-limited")
}

func TestDevices(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("ana")
	v.Get("/devices").AssertContains(t, http.StatusOK, "No XMPP clients yet", "your only active session")
	form := regexp.MustCompile(`(?:[a-z2-9]{4}-){3}[a-z2-9]{4}`)
	p := v.Post("/devices", "client", "gajim", "name", "Gajim at home")
	p.AssertContains(t, http.StatusOK, "shown only once", "ana@desk.example", "xmpp.desk.example", "5222", "5223", "desk@chat.desk.example", "Advanced Settings")
	secret := form.FindString(p.Text())
	if !l.CanAuthenticate("ana", secret) {
		t.Fatalf("device password %q was rejected", secret)
	}

	if p := v.Get("/devices"); form.MatchString(p.Text()) || !strings.Contains(p.Text(), "Gajim at home") {
		t.Error("the list shows the password or omits the device")
	}

	v.Post("/devices", "client", "dino", "name", "Gajim at home").AssertContains(t, http.StatusUnprocessableEntity, "already")
	v.Post("/devices", "client", "dino", "name", strings.Repeat("x", 65)).AssertContains(t, http.StatusUnprocessableEntity, "at most 64")
	v.Post("/devices", "client", "dino").AssertContains(t, http.StatusOK, "Password for Dino")
	l.As("ben").PostAndFollow("/devices/revoke", "name", "Gajim at home")
	if !l.CanAuthenticate("ana", secret) {
		t.Error("Ben revoked Ana's device password")
	}

	v.PostAndFollow("/devices/revoke", "name", "Gajim at home").AssertContains(t, http.StatusOK, "no longer works")
	v.PostAndFollow("/devices/revoke", "name", "Gajim at home")
	if l.CanAuthenticate("ana", secret) {
		t.Error("a revoked device password is still accepted")
	}
}

func TestPassword(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("ana")
	other := l.As("ana")
	v.Get("/devices").AssertContains(t, http.StatusOK, "This browser", "Sign out everywhere else")
	const next = "eight loud reading rooms"
	v.Post("/password", "old", "wrong", "password", next, "again", next).AssertContains(t, http.StatusUnprocessableEntity, "That isn’t your password")
	v.Post("/password", "old", stafftest.Password, "password", "short", "again", "short").AssertContains(t, http.StatusUnprocessableEntity, "at least 10")
	v.PostAndFollow("/password", "old", stafftest.Password, "password", next, "again", next).AssertContains(t, http.StatusOK, "Your new password is set", "your only active session")
	if p := other.Get("/devices"); p.Status != http.StatusSeeOther {
		t.Error("the other browser is still signed in")
	}

	if p := l.Visit().Post("/sign-in", "username", "ana", "password", next); p.Status != http.StatusSeeOther {
		t.Errorf("sign-in with the new password: status = %d, want 303", p.Status)
	}

	third := l.As("ana")
	fourth := l.As("ana")
	others := func(p stafftest.Page) int { return strings.Count(p.Body, `name="id"`) }
	before := v.Get("/devices")
	after := v.PostAndFollow("/sessions/end", "id", before.Value("id"))
	after.AssertContains(t, http.StatusOK, "That browser is signed out")
	if others(after) != others(before)-1 {
		t.Errorf("other sessions went from %d to %d, want one fewer", others(before), others(after))
	}

	v.PostAndFollow("/sessions/end").AssertContains(t, http.StatusOK, "your only active session", "XMPP clients stay connected")
	if a, b := third.Get("/devices").Status, fourth.Get("/devices").Status; a != http.StatusSeeOther || b != http.StatusSeeOther {
		t.Error("another browser is still signed in")
	}
}

// An older session must confirm the password to add an XMPP client. Changing the password can revoke
// all client passwords.
func TestOldSessionNeedsReauthentication(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("ana")
	v.Post("/devices", "client", "gajim").AssertContains(t, http.StatusOK, "shown only once") // just signed in
	if err := l.Store.Advance(16 * time.Minute); err != nil {
		t.Fatal(err)
	}

	v.Post("/devices", "client", "dino").AssertContains(t, http.StatusForbidden, "Confirm that it’s you", "Your password")
	v.Post("/devices", "client", "dino", "confirm", "wrong").AssertContains(t, http.StatusUnprocessableEntity, "That isn’t your password")
	p := v.Post("/devices", "client", "dino", "confirm", stafftest.Password)
	p.AssertContains(t, http.StatusOK, "shown only once")
	secret := regexp.MustCompile(`(?:[a-z2-9]{4}-){3}[a-z2-9]{4}`).FindString(p.Text())
	const next = "eight loud reading rooms"
	v.PostAndFollow("/password", "old", stafftest.Password, "password", next, "again", next, "devices", "all").AssertContains(t, http.StatusOK, "all XMPP clients were signed out", "No XMPP clients yet")
	if l.CanAuthenticate("ana", secret) {
		t.Error("the old device password is still accepted")
	}
}

// Repeated wrong passwords send one warning email to the account's owner.
func TestGuessedPasswords(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := stafftest.NewLibrary(t)
		ctx, stop := context.WithCancel(t.Context())
		done := make(chan struct{})
		go func() {
			defer close(done)
			l.Account.RunAccountMail(ctx)
		}()

		for range 12 {
			p := l.Visit().Post("/sign-in", "username", "rosa", "password", "is it this one?")
			if p.Status == http.StatusTooManyRequests {
				p.AssertContains(t, http.StatusTooManyRequests, "Please wait", "then try again")
				continue
			}
			p.AssertContains(t, http.StatusUnprocessableEntity, "isn't right")
		}

		synctest.Wait()
		stop()
		<-done
		if len(l.Mails) != 1 || l.Mails[0].To != "rosa@library.example" || !strings.Contains(l.Mails[0].Text, "nobody got in") {
			t.Errorf("emails = %+v, want one warning to rosa", l.Mails)
		}
	})
}

// Operators can turn chat slots on and off on their account page.
func TestChatSlotPreference(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	ana.Get("/devices").AssertContains(t, http.StatusOK, "Use chat slots")
	ana.PostAndFollow("/devices/lines", "on", "1").AssertContains(t, http.StatusOK, "Chats you claim will now appear as Line 1 to Line 4", "Give each chat its own contact")
	ana.PostAndFollow("/devices/lines").AssertContains(t, http.StatusOK, "will now appear as its own contact", "Use chat slots")
}

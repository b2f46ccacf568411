// SPDX-License-Identifier: Apache-2.0

package account_test

import (
	"context"
	"net/http"
	"regexp"
	"testing"
	"testing/synctest"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// usedStore counts how often a store is read or written.
type usedStore struct {
	desk.Store
	uses int
}

func (s *usedStore) View(ctx context.Context, actor desk.Actor, f func(desk.Reader) error) error {
	s.uses++
	return s.Store.View(ctx, actor, f)
}

func (s *usedStore) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	s.uses++
	return s.Store.Do(ctx, r)
}

// The response is identical for every username and is sent before any lookup, so timing cannot reveal
// an account.
func TestLinkRequestDoesNotRevealAccounts(t *testing.T) {
	for _, path := range []string{"/forgot", "/forgot?wait"} {
		store := new(usedStore)
		l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { store.Store, d.Store = d.Store, store })
		store.uses = 0
		answers := map[string]bool{}
		for _, name := range []string{"rosa", "ana", "nobody", "no name@"} {
			p := l.Visit().Post(path, "username", name)
			answers[http.StatusText(p.Status)+p.Location()+p.Body] = true
		}

		if store.uses > 0 || len(l.Mails) > 0 || len(answers) != 1 {
			t.Errorf("%s: got %d store calls, %d emails and responses %v; want no calls, no emails and identical responses", path, store.uses, len(l.Mails), answers)
		}

		l.Account.SendQueuedLinks(t.Context())
		if len(l.Mails) != 1 || l.Mails[0].To != "rosa@library.example" {
			t.Errorf("%s: emails = %+v, want one to Rosa", path, l.Mails)
		}
	}
}

// An emailed link bypasses sign-in throttling for its own account only. It still needs the password,
// and it expires.
func TestThrottleBypassLink(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := stafftest.NewLibrary(t)
		holdUp := func(name string) (p stafftest.Page) {
			for p.Status != http.StatusTooManyRequests {
				p = l.Visit().Post("/sign-in", "username", name, "password", "a guess")
			}
			return p
		}

		holdUp("rosa").AssertContains(t, http.StatusTooManyRequests, "Email me a link")
		v := l.Visit()
		v.PostAndFollow("/forgot?wait", "username", "rosa").AssertContains(t, http.StatusOK, "Sign in without waiting", "a link is on its way")
		l.Account.SendQueuedLinks(t.Context())
		link := regexp.MustCompile(session.WaitLinkPath + `\S+`).FindString(l.Mails[0].Text)
		token := v.Get(link).Value("link")
		signIn := func(name, password, token string) int {
			return l.Visit().Post("/sign-in", "username", name, "password", password, "link", token).Status
		}

		for what, c := range map[string][2]int{
			"without the link":     {signIn("rosa", stafftest.Password, ""), http.StatusTooManyRequests},
			"without the password": {signIn("rosa", "a guess", token), http.StatusUnprocessableEntity},
			"with both":            {signIn("rosa", stafftest.Password, token), http.StatusSeeOther},
		} {
			if c[0] != c[1] {
				t.Errorf("%s: %d, want %d", what, c[0], c[1])
			}
		}

		holdUp("ana")
		if status := signIn("ana", stafftest.Password, token); status != http.StatusTooManyRequests {
			t.Errorf("sign-in with another account's link: status = %d, want 429", status)
		}

		l.AdvanceClock(auth.WaitLinkTTL)
		v.Get(link).AssertContains(t, http.StatusUnprocessableEntity, "This link has expired")
	})
}

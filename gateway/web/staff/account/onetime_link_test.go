// SPDX-License-Identifier: Apache-2.0

package account_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// assertNamesOtherAccount checks that a link for Rosa warns only in another account's browser.
func assertNamesOtherAccount(t *testing.T, l *stafftest.Library, link string) {
	t.Helper()
	page := l.As("lena").Get(link)
	page.AssertContains(t, http.StatusOK, "(lena) is signed in", "discards its unsaved text", "private window")
	if strings.Index(page.Body, "private window") > strings.Index(page.Body, `type="submit"`) {
		t.Error("the warning is below the button, want it above")
	}

	for name, v := range map[string]*stafftest.Visitor{"signed out": l.Visit(), "as its owner": l.As("rosa")} {
		if page := v.Get(link); page.Status != http.StatusOK || strings.Contains(page.Text(), "is signed in") {
			t.Errorf("%s: got %d %q, want the page without a warning", name, page.Status, page.Text())
		}
	}
}

func TestLinkNamesOtherAccount(t *testing.T) {
	for _, kind := range []desk.OneTimeLinkKind{desk.LinkInvite, desk.LinkReset, desk.LinkBoard} {
		t.Run(string(kind), func(t *testing.T) {
			l := stafftest.NewLibrary(t)
			url, err := l.Invite(l.Service.Node(), "rosa", kind)
			if err != nil {
				t.Fatal(err)
			}

			link := url[strings.Index(url, "/link/"):]
			assertNamesOtherAccount(t, l, link)
			if kind != desk.LinkBoard {
				l.As("lena").Post(link, "password", "short").AssertContains(t, http.StatusUnprocessableEntity, "(lena) is signed in")
			}
		})
	}
}

func TestSignInLinkNamesOtherAccount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := stafftest.NewLibrary(t)
		for status := 0; status != http.StatusTooManyRequests; {
			status = l.Visit().Post("/sign-in", "username", "rosa", "password", "a guess").Status
		}

		l.Visit().Post("/forgot?wait", "username", "rosa")
		l.Account.SendQueuedLinks(t.Context())
		if len(l.Mails) != 1 {
			t.Fatalf("got %d emails, want 1", len(l.Mails))
		}

		assertNamesOtherAccount(t, l, regexp.MustCompile(session.WaitLinkPath+`\S+`).FindString(l.Mails[0].Text))
	})
}

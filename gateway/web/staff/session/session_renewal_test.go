// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestBackgroundRequestsDoNotRenewSession(t *testing.T) {
	for _, c := range []struct {
		name, account, path string
		refresh, renews     bool
	}{
		{name: "opening Team chat", account: "vera", path: "/team", renews: true},
		{name: "polling Team chat", account: "vera", path: "/team", refresh: true},
		{name: "live ticket list", account: "ana", path: "/tickets", refresh: true},
		{name: "polling problems", account: "rosa", path: session.ProblemsPath},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := stafftest.NewLibrary(t)
			v := l.As(c.account)
			if err := l.Store.Advance(7 * time.Hour); err != nil {
				t.Fatal(err)
			}

			r := httptest.NewRequest(http.MethodGet, v.Base+c.path, nil)
			if c.refresh {
				r.Header.Set("Refdesk-Refresh", "1")
			}
			if got := v.Send(r).Status; got != http.StatusOK {
				t.Fatalf("status = %d, want 200", got)
			}

			if err := l.Store.Advance(7 * time.Hour); err != nil {
				t.Fatal(err)
			}
			if got := v.Get("/devices").Status == http.StatusOK; got != c.renews {
				t.Errorf("signed in after 14 hours = %t, want %t", got, c.renews)
			}
		})
	}
}

// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"

	"refdesk/bridge/inbox"
	"refdesk/bridge/oauth"
	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
)

// SMTP, IMAP and OAuth servers entered on the web cannot be on loopback unless that network is
// allowed. Servers entered in the CLI are trusted.
func TestWebEnteredServersHaveSSRFProtection(t *testing.T) {
	for _, tc := range []struct {
		name           string
		by             desk.Actor
		inner, reached bool
	}{
		{"page", desk.StaffActor("rosa", ""), false, false},
		{"page and network", desk.StaffActor("rosa", ""), true, true},
		{"command line", boss, false, true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			var connections atomic.Int32
			srv := httptest.NewUnstartedServer(http.NotFoundHandler())
			srv.Config.ConnState = func(c net.Conn, s http.ConnState) {
				if s == http.StateNew {
					connections.Add(1)
					_ = c.Close()
				}
			}

			srv.Start()
			defer srv.Close()

			r := newRig(t)
			if tc.inner {
				r.cfg.InnerNetworks = func() []netip.Prefix { return []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")} }
			} else {
				r.cfg.InnerNetworks = nil
			}

			r.newBridge()
			r.desk.Admin(&desk.SetStaff{Staff: desk.Staff{
				Account:    "rosa",
				Name:       "Rosa",
				PublicName: "Rosa",
				Role:       desk.RoleAdmin,
			}})

			at := srv.Listener.Addr().String()
			x := desk.MailAccount{
				ID:       "help",
				Address:  "help@desk.test",
				Server:   at,
				TLS:      "none",
				IMAP:     at,
				IMAPTLS:  "none",
				SignIn:   desk.MailApp,
				Client:   "1",
				TokenURL: srv.URL,
			}

			if err := r.b.SetAccount(t.Context(), tc.by, x, desk.MailSecrets{Client: "secret"}); err != nil {
				t.Fatal(err)
			}
			if err := r.b.accounts.reload(t.Context()); err != nil {
				t.Fatal(err)
			}

			a := r.b.accounts.byID("help")
			way := a.route.Connection()
			defer way.Close()

			_, sending := way.Send(t.Context(), smtpclient.Mail{
				From: x.Address,
				To:   []string{x.Address},
				Body: []byte("Subject: x\r\n\r\nx\r\n"),
			}, smtpclient.Hooks{})

			_, reading := inbox.NewestMessages(t.Context(), a.imap(), 1)
			_, token := a.owner.b.oauthClient(a.MailAccount, mailSecret{Client: "secret"}).RefreshTokens(t.Context(), oauth.Tokens{})
			for _, err := range []error{sending, reading, token} {
				if err == nil || strings.Contains(err.Error(), "alarm.networks") == tc.reached {
					t.Errorf("the error is %v", err)
				}
			}

			const remedy = "IP address to alarm.networks in each node's refdesk.toml, run refdesk reload, and click Test"
			if !tc.reached && !strings.Contains(fmt.Sprint(sending), remedy) {
				t.Errorf("got %v, want the remedy %q", sending, remedy)
			}

			if n := connections.Load(); n > 0 != tc.reached {
				t.Errorf("%d connections", n)
			}
		})
	}
}

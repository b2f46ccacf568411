// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"crypto/tls"
	"io"
	"mime/quotedprintable"
	"net"
	"net/http"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/emersion/go-smtp"
	"github.com/zitadel/oidc/v3/example/server/storage"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/nodetest"
	"refdesk/gateway/auth/signon/signontest"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/xmpp/xmpptest"
)

const (
	adminAddress    = "it@campus.test"
	digestSubject   = "needs attention"
	recoverySubject = "has recovered"
)

// monitoredDesk is a desk with default settings, except that its health checks run faster. Of its
// staff, only adminAddress should be emailed about problems.
type monitoredDesk struct {
	*agingDesk
	relayDown atomic.Bool

	mu     sync.Mutex
	emails []string // about problems
}

func newMonitoredDesk(t *testing.T, settings ...string) *monitoredDesk {
	d := &monitoredDesk{}
	relay := smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) {
		return &alertRelaySession{desk: d}, d.relayError()
	}))

	settings = append(settings, "mail.server="+serveUntilCleanup(t, relay.Serve, relay.Close), "xmpp.listen="+testenv.FreeAddr(t))
	d.agingDesk = newAgingDesk(t, settings...)
	d.healthTiming = &health.Timing{Interval: 100 * time.Millisecond, Lasting: time.Second, Recovery: 3 * time.Second}
	d.setUpLibrary()

	for _, a := range []adminapi.StaffArgs{
		{Account: "it", Role: "admin", Email: adminAddress},
		{Account: "loop", Role: "admin", Email: "help@desk.test"},
		{Account: "former", Role: "admin", Email: "former@campus.test"},
		{Account: "lena", Role: "lead", Email: "lena@campus.test"},
	} {
		d.admin("staff add", a)
	}
	d.as("admin", &desk.DisableStaff{Account: "former"})
	d.admin("staff password", adminapi.PasswordArgs{Account: "lena", Password: adminPassword})
	for _, account := range []string{"admin", "lena"} {
		d.admin("staff device", adminapi.DeviceArgs{Account: account, Name: "test", Password: adminPassword})
	}
	return d
}

func serveUntilCleanup(t *testing.T, serve func(net.Listener) error, stop func() error) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	nodetest.MustSucceed(t, err)

	ended := make(chan error, 1)
	go func() { ended <- serve(listener) }()
	t.Cleanup(func() {
		_ = stop()
		listener.Close()
		<-ended
	})
	return listener.Addr().String()
}

func (d *monitoredDesk) relayError() error {
	if d.relayDown.Load() {
		return &smtp.SMTPError{Code: 421, Message: "service not available"}
	}
	return nil
}

type alertRelaySession struct {
	relaySession
	desk *monitoredDesk
	to   string
}

func (s *alertRelaySession) Mail(string, *smtp.MailOptions) error { return s.desk.relayError() }

func (s *alertRelaySession) Rcpt(to string, _ *smtp.RcptOptions) error {
	s.to = to
	return nil
}

func (s *alertRelaySession) Data(r io.Reader) error {
	raw, err := io.ReadAll(quotedprintable.NewReader(r))
	text := string(raw)
	if !strings.Contains(text, "Subject: The help desk at") {
		return err
	}
	if s.to != adminAddress {
		s.desk.t.Errorf("problems were emailed to %s, want only %s", s.to, adminAddress)
	}

	s.desk.mu.Lock()
	defer s.desk.mu.Unlock()
	s.desk.emails = append(s.desk.emails, strings.Join(strings.Fields(text), " "))
	return err
}

func (d *monitoredDesk) emailsWith(text string) []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(d.emails), func(email string) bool { return !strings.Contains(email, text) })
}

func (d *monitoredDesk) waitForEmails(text string, n int) {
	d.t.Helper()
	testenv.Eventually(d.t, "an email with "+text, func() bool { return len(d.emailsWith(text)) >= n })
}

func (d *monitoredDesk) assertEmailCount(want int) {
	d.t.Helper()
	if got := d.emailsWith(""); len(got) != want {
		d.t.Errorf("got emails %q, want %d", got, want)
	}
}

// waitForChecks waits until a problem that is present now has had time to be emailed.
func (d *monitoredDesk) waitForChecks() {
	d.t.Helper()
	runs := map[time.Time]bool{}
	testenv.Eventually(d.t, "runs of the email job", func() bool {
		for _, job := range d.node.ReplicatedStore().Jobs().Status(time.Now()) {
			if job.Name == "problem emails" {
				runs[job.LastSuccess] = true
			}
		}
		return len(runs) > int(2*d.healthTiming.Lasting/d.healthTiming.Interval)
	})
}

func (d *monitoredDesk) waitForBanner(text string, shown bool) {
	d.t.Helper()
	for _, path := range []string{"/settings", "/board", "/tickets", session.ProblemsPath} {
		testenv.Eventually(d.t, "the banner on "+path, func() bool { return strings.Contains(d.staffPage(path, nil), text) == shown })
	}
}

func (d *monitoredDesk) restart() {
	d.stop()
	d.start()
}

// secretFile creates a file with a secret, and returns a function that replaces it.
func (d *monitoredDesk) secretFile(path *string, secret string) (replace func(string)) {
	*path = filepath.Join(d.t.TempDir(), "secret")
	replace = func(secret string) { nodetest.WriteFile(d.t, *path, []byte(secret)) }
	replace(secret)
	return replace
}

func (d *agingDesk) connectXMPP(account string) *xmpptest.Client {
	c := xmpptest.Dial(d.t, d.cfg.XMPP.Listen, d.cfg.Desk.Domain)
	c.Login(&tls.Config{InsecureSkipVerify: true}, account, adminPassword, d.newID())
	c.Send("<presence/>")
	return c
}

// readUntil returns the client's messages up to the first that contains text, and disconnects.
func readUntil(c *xmpptest.Client, text string) (all string) {
	c.T.Helper()
	defer c.Conn.Close()
	for !strings.Contains(all, text) {
		all += xmpp.Body(c.Skip(xmpp.NSClient, "message"))
	}
	return all
}

// assertHiddenFromLead checks a lead's pages, and the messages that the lead's client has received.
func (d *monitoredDesk) assertHiddenFromLead(c *xmpptest.Client, text string) {
	d.t.Helper()
	c.Send(xmpptest.Message("desk@"+d.cfg.ChatDomain(), "help", "!help claim"))
	seen := readUntil(c, "!claim")

	adminCookies := d.cookies
	d.cookies = nil
	d.staffPage("/sign-in", url.Values{"username": {"lena"}, "password": {adminPassword}})
	seen += d.staffPage("/settings", nil)
	d.cookies = adminCookies

	if strings.Contains(seen, text) {
		d.t.Errorf("a lead sees %q, want only admins to", text)
	}
}

// signInWithProvider goes through the OIDC flow, whatever its result. The provider accepts clientSecret.
func (d *monitoredDesk) signInWithProvider(clientSecret string) {
	get := func(path string, cookies []*http.Cookie) (location string, set []*http.Cookie) {
		r := d.newRequest(path, "", nil)
		r.Host = d.cfg.HTTP.StaffHost
		for _, cookie := range cookies {
			r.AddCookie(cookie)
		}

		response, err := http.DefaultTransport.RoundTrip(r)
		d.must(err)
		defer response.Body.Close()
		return response.Header.Get("Location"), response.Cookies()
	}

	page, cookies := get("/sign-in/provider", nil)
	u, err := url.Parse(page)
	d.must(err)

	callback := u.Query().Get("redirect_uri")
	storage.RegisterClients(storage.WebClient(signontest.Client, clientSecret, callback))
	get(session.CallbackPath+"?"+signontest.SignIn(d.t, page, callback, signontest.User, signontest.Password).Encode(), cookies)
}

// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/coder/websocket"
	"github.com/go-ldap/ldap/v3"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/nodetest"
	"refdesk/gateway/auth/signon/signontest"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

// TestEndingAccess tries each credential and live connection over the network, after each way of ending
// access. TestCredentialsAfterAccessEnds in cluster/desk covers those that need email or a moving clock.
func TestEndingAccess(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	directory := signontest.StartDirectory(t)

	unlinkOnPage := func(form url.Values) func(*accountHolder) {
		return func(h *accountHolder) { h.staffPage("/people/"+h.account+"/separate", form) }
	}
	const withoutOIDC = "password ldap device link calendar"
	cases := []struct {
		account string
		end     func(*accountHolder)
		want    string
		enabled string // what works after the account is enabled again
	}{
		{"wrong-oidc", unlinkOnPage(url.Values{"person": {"wrong"}}), "", ""},
		{"wrong-ldap", unlinkOnPage(url.Values{"person": {"wrong"}, "directory": {"1"}}), "", ""},
		{"wrong-cli", func(h *accountHolder) {
			h.admin("staff unlink", adminapi.UnlinkArgs{Account: h.account, WrongPerson: true})
		}, "", ""},
		{"local-page", func(h *accountHolder) {
			h.keepOnlyLocalCredentials()
			h.assertText(h.staffPage("/people/"+h.account, nil), "Remove the wrong person")
			unlinkOnPage(url.Values{"person": {"wrong"}})(h)
			h.assertText(h.staffPage("/people/"+h.account, nil), "Save and invite")
		}, "", ""},
		{"local-cli", func(h *accountHolder) {
			h.keepOnlyLocalCredentials()
			h.admin("staff unlink", adminapi.UnlinkArgs{Account: h.account, WrongPerson: true})
		}, "", ""},
		{"same-oidc", unlinkOnPage(url.Values{"person": {"same"}}), withoutOIDC, ""},
		{"no-answer", unlinkOnPage(url.Values{}), withoutOIDC, ""},
		{"same-ldap", func(h *accountHolder) {
			h.admin("staff unlink", adminapi.UnlinkArgs{Account: h.account, ID: directory.URL})
		}, "password oidc", ""},
		{"disabled", func(h *accountHolder) {
			h.staffPage("/people/"+h.account+"/disable", url.Values{})
		}, "", "password ldap oidc device calendar"},
		{"reset", func(h *accountHolder) {
			const password = "nine otters under the bridge"
			h.read(h.newBrowser().PostForm(h.staffURL(h.link), url.Values{"password": {password}, "again": {password}}))
		}, "ldap oidc", ""},
		{"left-directory", func(h *accountHolder) {
			h.must(directory.Conn.Del(ldap.NewDelRequest("uid="+h.account+","+signontest.Suffix, nil)))
			h.must(h.node.SyncDirectory(t.Context()))
		}, "", "password oidc device calendar"},
	}

	var users []signontest.CampusUser
	for _, c := range cases {
		directory.Person(c.account, c.account)
		users = append(users, signontest.CampusUser{Username: c.account, Email: c.account + "@u.example"})
	}

	secret := filepath.Join(t.TempDir(), "oidc.secret")
	nodetest.WriteFile(t, secret, []byte(signontest.Secret))
	d := newAgingDesk(t, "xmpp.listen="+testenv.FreeAddr(t), "groups.others=operator",
		"ldap.url="+directory.URL, "ldap.ca="+directory.CA, "ldap.base="+signontest.Suffix, "ldap.filter=(uid=*)",
		"oidc.issuer="+signontest.StartCampus(t, users).Issuer, "oidc.client_id="+signontest.Client, "oidc.secret_file="+secret)
	d.setUpLibrary()
	d.must(d.node.SyncDirectory(t.Context()))

	for i, c := range cases {
		h := newAccountHolder(d, c.account, i)
		h.assertWorking("at first", "cookie password ldap oidc device link calendar")
		assertPageCloses := h.openChatsPage()
		client, _ := h.authenticateXMPP()
		client.Restart()
		client.Bind("phone")

		c.end(h)
		assertPageCloses()
		if strings.Contains(c.want, "device") {
			client.Roundtrip("still-connected")
		} else {
			client.ExpectStreamError("not-authorized")
		}

		d.must(d.node.SyncDirectory(t.Context())) // it must not link or enable the account again
		h.assertWorking("after access ended", c.want)
		if c.enabled != "" {
			d.admin("staff set", adminapi.StaffArgs{Account: c.account, Enable: true})
			h.assertWorking("when enabled again", c.enabled)
		}
	}
}

func TestAccountsOfRemovedDirectoryAreListed(t *testing.T) {
	t.Parallel()
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.do(d.node.ReplicatedStore().Actor(), &desk.AdmitIdentity{
		Issuer: "ldaps://old.example", Subject: "1", Account: "ana", Email: "ana@u.example", Join: true,
	})

	assertListed := func(want string) {
		t.Helper()
		var status health.Status
		d.must(ctl.Call(t.Context(), d.cfg.Desk.Dir, "status", nil, &status))
		if got := strings.Join(status.Orphaned, " "); got != want {
			t.Errorf("orphaned accounts = %q, want %q", got, want)
		}
	}

	assertListed("ana")
	d.assertText(d.staffPage("/people", nil), "directory or provider that was removed")
	d.assertText(d.staffPage("/people/ana", nil), "former campus account")

	d.admin("staff unlink", adminapi.UnlinkArgs{Account: "ana"})
	assertListed("")
	d.assertText(d.staffPage("/people/ana", nil), `value="ana@u.example"`)
}

// accountHolder has one credential of every kind for an account.
type accountHolder struct {
	*agingDesk
	account        string
	dialer         net.Dialer
	browser        *http.Client // signed in
	link, calendar string       // paths
}

const holderPassword = "seven herons on the weir"

// newAccountHolder equips the owner of an account from the directory. Each n has its own IP address, so
// that rate limits don't interfere.
func newAccountHolder(d *agingDesk, account string, n int) *accountHolder {
	h := &accountHolder{agingDesk: d, account: account}
	h.dialer.LocalAddr = &net.TCPAddr{IP: net.IPv4(127, 0, byte(n+1), 1)}
	d.do(d.node.ReplicatedStore().Actor(), &desk.AdmitIdentity{Issuer: d.cfg.OIDC.Issuer, Subject: "id-" + account, Account: account, Join: true})
	d.admin("staff password", adminapi.PasswordArgs{Account: account, Password: holderPassword})
	d.admin("staff device", adminapi.DeviceArgs{Account: account, Password: holderPassword})

	var reset adminapi.InviteResult
	d.must(ctl.Call(d.t.Context(), d.cfg.Desk.Dir, "staff invite", adminapi.InviteArgs{Account: account, Reset: true, Show: true}, &reset))
	h.link = reset.Link[strings.Index(reset.Link, "/link/"):]

	h.browser = h.signInWith(holderPassword)
	_, page := h.read(h.browser.PostForm(h.staffURL("/calendar"), nil))
	h.calendar = regexp.MustCompile(`/calendar/\S+?/shifts\.ics`).FindString(page)
	return h
}

func (h *accountHolder) keepOnlyLocalCredentials() {
	store := h.node.ReplicatedStore()
	linked, err := desk.Get(h.t.Context(), store, store.Actor(), func(r desk.Reader) []*desk.Identity { return r.IdentitiesOf(h.account) })
	h.must(err)
	for _, id := range linked {
		h.as("admin", &desk.RemoveIdentity{Issuer: id.Issuer, Subject: id.Subject, Former: true})
	}

	h.browser = h.signInWith(holderPassword)
}

func (h *accountHolder) staffURL(path string) string {
	_, port, _ := net.SplitHostPort(h.cfg.HTTP.Listen)
	return fmt.Sprintf("http://staff.localhost:%s%s", port, path)
}

func (h *accountHolder) newBrowser() *http.Client {
	jar, err := cookiejar.New(nil)
	h.must(err)

	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
		_, port, _ := net.SplitHostPort(address)
		return h.dialer.DialContext(ctx, network, "127.0.0.1:"+port)
	}
	return &http.Client{Jar: jar, Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true}}
}

// read returns a response's URL and body. It fails on errors that could be mistaken for a refusal.
func (h *accountHolder) read(response *http.Response, err error) (location, body string) {
	h.t.Helper()
	h.must(err)
	defer response.Body.Close()

	content, err := io.ReadAll(response.Body)
	h.must(err)
	if response.StatusCode >= http.StatusTooManyRequests {
		h.t.Fatalf("%s: %s: got %s, want success or a refusal", h.account, response.Request.URL, response.Status)
	}
	return response.Request.URL.String(), string(content)
}

func (h *accountHolder) signInWith(password string) *http.Client {
	browser := h.newBrowser()
	h.read(browser.PostForm(h.staffURL("/sign-in"), url.Values{"username": {h.account}, "password": {password}}))
	return browser
}

func (h *accountHolder) signInAtProvider() *http.Client {
	browser := h.newBrowser()
	form, _ := h.read(browser.Get(h.staffURL("/sign-in/provider")))
	h.read(browser.PostForm(form, url.Values{"username": {h.account}, "password": {signontest.Password}}))
	return browser
}

func (h *accountHolder) authenticateXMPP() (client *xmpptest.Client, ok bool) {
	conn, err := h.dialer.DialContext(h.t.Context(), "tcp", h.cfg.XMPP.Listen)
	h.must(err)

	client = xmpptest.New(h.t, conn, h.cfg.Desk.Domain)
	client.Open()
	client.StartTLS(&tls.Config{InsecureSkipVerify: true})
	client.Open()
	return client, client.Plain(h.account, holderPassword).Is(xmpp.NSSASL, "success")
}

// openChatsPage connects the page's WebSocket, and returns a function that waits for the desk to close it.
func (h *accountHolder) openChatsPage() (assertCloses func()) {
	ctx, cancel := context.WithTimeout(h.t.Context(), testenv.Timeout)
	h.t.Cleanup(cancel)

	conn, _, err := websocket.Dial(ctx, h.staffURL("/board/socket"), &websocket.DialOptions{
		HTTPClient: h.browser, Subprotocols: []string{"refdesk.board.v1"}, HTTPHeader: http.Header{"Origin": {h.staffURL("")}},
	})
	h.must(err)
	hello := `{"type":"hello","page":"page-of-phone","account":"` + h.account + `","show":"online"}`
	h.must(conn.Write(ctx, websocket.MessageText, []byte(hello)))
	for frame := []byte(nil); !strings.HasPrefix(string(frame), `{"type":"board"`); {
		_, frame, err = conn.Read(ctx)
		h.must(err)
	}

	return func() {
		defer conn.CloseNow()
		for err == nil {
			_, _, err = conn.Read(ctx)
		}
		if ctx.Err() != nil {
			h.t.Errorf("%s: the Chats page is still connected, want it closed", h.account)
		}
	}
}

// assertWorking checks which credentials open the account.
func (h *accountHolder) assertWorking(when, want string) {
	h.t.Helper()
	var working []string
	probe := func(name string, browser *http.Client, path, text string) {
		if _, page := h.read(browser.Get(h.staffURL(path))); strings.Contains(page, text) {
			working = append(working, name)
		}
	}

	jid := h.account + "@" + h.cfg.Desk.Domain
	probe("cookie", h.browser, "/devices", jid)
	probe("password", h.signInWith(holderPassword), "/devices", jid)
	probe("ldap", h.signInWith("password of "+h.account), "/devices", jid)
	probe("oidc", h.signInAtProvider(), "/devices", jid)

	client, ok := h.authenticateXMPP()
	client.Conn.Close()
	if ok {
		working = append(working, "device")
	}

	probe("link", h.newBrowser(), h.link, `name="again"`)
	probe("calendar", h.newBrowser(), h.calendar, "BEGIN:VCALENDAR")
	if got := strings.Join(working, " "); got != want {
		h.t.Errorf("%s, %s: working credentials = %q, want %q", h.account, when, got, want)
	}
}

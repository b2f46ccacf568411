// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"html"
	"io"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"refdesk/gateway/auth/signon/signontest"
)

// campusPC is an HTTP client that keeps cookies and follows redirects between the desk and a provider.
type campusPC struct {
	t        *testing.T
	staffURL string
	client   *http.Client
	at       *url.URL // of the current page
	page     string
	status   int
}

func (d campusDesk) newPC() *campusPC {
	jar, err := cookiejar.New(nil)
	if err != nil {
		d.t.Fatal(err)
	}

	// Unlike browsers, Go asks the DNS for staff.localhost.
	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
		_, port, _ := net.SplitHostPort(address)
		return new(net.Dialer).DialContext(ctx, network, "127.0.0.1:"+port)
	}
	client := &http.Client{Jar: jar, Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true}}
	return &campusPC{t: d.t, staffURL: d.staffURL, client: client}
}

func (c *campusPC) load(response *http.Response, err error) *campusPC {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
	defer response.Body.Close()

	body, err := io.ReadAll(response.Body)
	if err != nil {
		c.t.Fatal(err)
	}

	c.at = response.Request.URL
	c.status = response.StatusCode
	c.page = string(body)
	return c
}

func (c *campusPC) get(path string) *campusPC {
	c.t.Helper()
	return c.load(c.client.Get(c.staffURL + path))
}

func (c *campusPC) post(path string, form url.Values) *campusPC {
	c.t.Helper()
	return c.load(c.client.PostForm(c.staffURL+path, form))
}

// findURL returns the URL that the pattern's group matches in the current page.
func (c *campusPC) findURL(pattern string) string {
	c.t.Helper()
	match := regexp.MustCompile(pattern).FindStringSubmatch(c.page)
	if match == nil {
		c.t.Fatalf("%s: got %s, want a match for %s", c.at, c.page, pattern)
	}

	to, err := c.at.Parse(html.UnescapeString(match[1]))
	if err != nil {
		c.t.Fatal(err)
	}
	return to.String()
}

func (c *campusPC) click(label string) *campusPC {
	c.t.Helper()
	return c.load(c.client.Get(c.findURL(`href="([^"]+)">` + label)))
}

// authenticate fills in the provider's form, which must be the current page.
func (c *campusPC) authenticate(username string) *campusPC {
	c.t.Helper()
	if strings.HasPrefix(c.at.String(), c.staffURL) {
		c.t.Fatalf("%s got %s, want the provider's form", username, c.at)
	}

	// Keycloak asks for the previous user's password, and offers to restart the login.
	if strings.Contains(c.page, `id="reset-login"`) {
		c.load(c.client.Get(c.findURL(`(/realms/campus/login-actions/restart[^"']*?skip_logout=false)`)))
	}

	form := url.Values{"username": {username}, "password": {signontest.Password}}
	return c.load(c.client.PostForm(c.findURL(`action="([^"]+)"`), form))
}

func (c *campusPC) signIn(username string) *campusPC {
	c.t.Helper()
	return c.get("/sign-in").click("Sign in with your university account").authenticate(username)
}

var tagsAndSpaces = regexp.MustCompile(`(<[^>]*>|\s)+`)

func (c *campusPC) assertContains(want string) *campusPC {
	c.t.Helper()
	if text := html.UnescapeString(tagsAndSpaces.ReplaceAllString(c.page, " ")); !strings.Contains(text, want) {
		c.t.Errorf("%s: got %s, want %q", c.at, text, want)
	}
	return c
}

// assertAccount checks who is signed in, by the JID and role on their account page.
func (c *campusPC) assertAccount(account, role string) *campusPC {
	c.t.Helper()
	return c.get("/devices").assertContains(" " + account + "@localhost").assertContains(role)
}

func (c *campusPC) assertSignedOut() {
	c.t.Helper()
	if c.get("/devices").status != http.StatusUnauthorized {
		c.t.Errorf("%s: got status %d, want 401", c.at, c.status)
	}
}

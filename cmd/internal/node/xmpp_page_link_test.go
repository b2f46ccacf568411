// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

// awaitBody returns the next message to the client that contains text.
func awaitBody(c *xmpptest.Client, text string) string {
	for {
		body := xmpp.Body(c.Skip(xmpp.NSClient, "message"))
		if strings.Contains(body, text) {
			return body
		}
		c.T.Logf("waiting for %q, got %q", text, body)
	}
}

// followPageLink opens the link in a message in a browser that is signed out, signs in as the admin, and
// returns the page that this leads to.
func (d *monitoredDesk) followPageLink(message, wantPath string) string {
	d.t.Helper()
	found := regexp.MustCompile(`(?m)Page: (\S+)$`).FindStringSubmatch(message)
	if found == nil {
		d.t.Fatalf("got %q, want a link to a page", message)
	}

	link, err := url.Parse(found[1])
	d.must(err)
	if link.Hostname() != d.cfg.HTTP.StaffHost || link.RequestURI() != wantPath {
		d.t.Fatalf("got the link %s, want %s on the staff host, without a token", link, wantPath)
	}

	redirect := func(r *http.Request) *url.URL {
		r.Host = d.cfg.HTTP.StaffHost
		r.Header.Set("Accept", "text/html")
		response, err := http.DefaultTransport.RoundTrip(r)
		d.must(err)
		defer response.Body.Close()

		d.cookies = response.Cookies()
		to, err := response.Location()
		if err != nil {
			d.t.Fatalf("%s %s: got %s, want a redirect", r.Method, r.URL.Path, response.Status)
		}
		return to
	}

	signIn := redirect(d.newRequest(link.Path, "", nil))
	form := url.Values{"username": {"admin"}, "password": {adminPassword}, "next": {signIn.Query().Get("next")}}
	page := redirect(d.newRequest(signIn.Path, "application/x-www-form-urlencoded", []byte(form.Encode())))
	return d.staffPage(page.RequestURI(), nil)
}

func TestXMPPLinksLeadToPagesAndLeaveRingsAlone(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newMonitoredDesk(t)
	d.admin("staff set", adminapi.StaffArgs{Account: "admin", Departments: []string{department}})

	bot := "desk@" + d.cfg.ChatDomain()
	c := d.connectXMPP("admin")
	defer c.Conn.Close()
	c.Send(xmpptest.Message(bot, "on", "!on 2h"))
	awaitBody(c, "You are online")

	ring := func(token, question string) uint64 {
		patron := desk.PatronActor(strings.Repeat(token, 64))
		open := &desk.OpenChat{ID: "q", Department: department, Name: "Mia", Question: question, Node: d.node.ReplicatedStore().NodeID}
		chat := d.do(patron, open).Chat
		awaitBody(c, question)
		return chat
	}

	chat := ring("a", "Any atlases?")
	c.Send(xmpptest.Message(bot, "claim", fmt.Sprint(chat)))
	d.assertText(d.followPageLink(awaitBody(c, "Mia: Any atlases?"), fmt.Sprint("/chats/", chat)), "Any atlases?")

	c.Send(xmpptest.Message(bot, "create", "!ticket #"+department+" kim@patron.test Globes"))
	awaitBody(c, "created ticket")
	c.Send(xmpptest.Message(bot, "open", fmt.Sprint(chat+1)))
	d.assertText(d.followPageLink(awaitBody(c, "Replies go to kim@"), fmt.Sprint("/tickets/", chat+1)), "Globes")

	// The page's dock connects as in a new tab, which remembers no status.
	d.assertText(d.openPage(map[string]any{"account": "admin", "show": "off"})("ready"), `"show":"off"`)
	ring("b", "Any sea charts?")
	c.Send(xmpptest.Message(bot, "status", "!status"))
	awaitBody(c, "You are online")
}

// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// A ban covers the patron's browser and, on request, their IP address unless it is shared.
func TestBan(t *testing.T) {
	for name, c := range map[string]struct {
		from       string
		out, spare []string
	}{
		"IPv4":                              {"198.51.100.7", []string{"198.51.100.7"}, []string{"198.51.100.8"}},
		"IPv6":                              {"2001:db8:1:2::7", []string{"2001:db8:1:2:a:b:c:d"}, []string{"2001:db8:1:3::7"}},
		"NAT64":                             {"64:ff9b::198.51.100.7", []string{"64:ff9b::198.51.100.7"}, []string{"64:ff9b::198.51.100.8"}},
		"a campus":                          {"192.0.2.7", nil, []string{"192.0.2.7"}},
		"a proxy that doesn't say for whom": {"", nil, []string{""}},
		"by default":                        {"198.51.100.7", nil, []string{"198.51.100.7"}},
	} {
		t.Run(name, func(t *testing.T) {
			h := newTestDesk(t, options{
				limits: Limits{Chats: 1000, ChatEvery: time.Millisecond},
				frame: func(c *web.Config) {
					c.TrustedProxies, c.CampusNetworks = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}, []netip.Prefix{netip.MustParsePrefix("192.0.2.0/24")}
				},
			})

			open := func(from, token string, marks ...string) httpResult {
				body := obj{"id": "q", "token": token, "department": "reference", "question": "x"}
				if marks != nil {
					body["ban_marks"] = marks
				}
				return h.call("POST", "/api/v1/chats", "", body, func(r *http.Request) { r.Header.Set("X-Forwarded-For", from) })
			}

			token := newToken()
			open(c.from, token)
			h.as("ana", &desk.ClaimChat{Chat: 1})
			h.as("ana", &desk.BanPatron{Chat: 1, Why: "insults", Address: name != "by default"})
			if a := h.call("POST", "/api/v1/chats/1/messages", token, obj{"id": "m1", "text": "and more"}, func(r *http.Request) { r.Header.Set("X-Forwarded-For", c.from) }); a.status != 409 || a.code() != web.CodeChatClosed {
				t.Errorf("they go on: %d %s", a.status, a.body)
			}
			if err := h.services[0].extendBan(t.Context(), 1); err != nil { // as the service does by itself, a little later
				t.Fatal(err)
			}

			for _, from := range c.out {
				if a := open(from, newToken()); a.status != 409 {
					t.Errorf("from %s: %d %s", from, a.status, a.body)
				}
			}

			for _, from := range c.spare {
				if a := open(from, newToken()); a.status != 201 {
					t.Errorf("from %s: %d %s", from, a.status, a.body)
				}
			}

			mark, _ := hashToken(token)
			events := string(h.call("GET", "/api/v1/chats/1/events", token, nil).body)
			if !strings.Contains(events, `"ban_mark":"`+mark) || strings.Contains(events, "writable_until") {
				t.Errorf("their page reads %s", events)
			}
			if a := open("203.0.113.1", newToken(), mark); a.status != 409 {
				t.Errorf("their browser, elsewhere: %d %s", a.status, a.body)
			}

			h.as("ana", &desk.LiftBan{Chat: 1})
			if a := open(c.from, newToken(), mark); a.status != 201 {
				t.Errorf("after the ban was lifted: %d %s", a.status, a.body)
			}
		})
	}
}

// Bans from before feature level 5 cover the patron's network.
func TestNetworkBanStillApplies(t *testing.T) {
	h := newTestDesk(t, options{})
	s := h.services[0]
	from := func(ip string) *http.Request {
		r := httptest.NewRequestWithContext(t.Context(), post, "/api/v1/chats", nil)
		r.RemoteAddr = ip + ":4000"
		return r
	}

	h.open("Where are the maps?")
	h.as("ana", &desk.ClaimChat{Chat: 1})
	h.as("ana", &desk.BanPatron{Chat: 1, Why: "insults", Address: true})
	if err := h.asNode(&desk.BanNetwork{Chat: 1, Mark: s.clientIPOf(from("198.51.100.7")).network.String()}); err != nil {
		t.Fatal(err)
	}

	for ip, want := range map[string]bool{"198.51.100.8": true, "198.51.101.7": false} {
		if got, err := s.isBanned(from(ip), "reference", nil); got != want || err != nil {
			t.Errorf("%s: got banned = %t, %v, want %t", ip, got, err, want)
		}
	}
}

// On a campus network, only the banned browser stores a ban marker. It is offered email instead of
// chat.
func TestBrowserBan(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{frame: func(c *web.Config) { c.CampusNetworks = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")} }})
	page := newLibrary(t, h)
	visit := func(b *browser) *browser {
		b.Do(chromedp.Navigate(page))
		b.until(`button`)
		b.run(`button.click()`)
		b.until(`$("#close") && !$("#close").hidden`) // the frame has answered the button, which doesn't load it again then
		return b
	}
	const stored = `frame.contentWindow.localStorage.length`
	b := visit(newBrowser(t))
	b.until(`$("#start") && !$("#start").hidden`)
	// The ban overtakes the chat's status, from which the page learns that its clock differs from
	// the desk's.
	b.run(`((w, fetch) => (w.fetch = (url, o) => (/\/chats\/\d+$/.test(url) ? new Promise(() => {}) : fetch(url, o)), true))(frame.contentWindow, frame.contentWindow.fetch)`)
	b.ask("You are all useless")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	b.until(`$("#app").dataset.phase === "talking" && ` + stored + ` === 0`)
	h.as("ana", &desk.BanPatron{Chat: n})
	b.until(stored + ` === 1`)

	again := visit(b.tab())
	again.until(`!$("#start").hidden`)
	again.write("#question", "And slow")
	again.run(`$("#start-button").click()`)
	again.until(`$("#app").dataset.way === "mail" && $("#question").value === "And slow"`)

	other := visit(newBrowser(t))
	other.ask("Do you have maps?")
	other.until(`$("#app").dataset.phase === "waiting" && ` + stored + ` === 0`)

	again.run(`frame.contentWindow.localStorage.setItem("refdesk:bans", JSON.stringify({over: Date.now() - 1}))`)
	visit(b.tab()).until(`!$("#start").hidden && ` + stored + ` === 0`)
}

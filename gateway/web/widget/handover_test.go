// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"net/netip"
	"net/url"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

const (
	librarySite = "https://library.example"
	vendorSite  = "https://search.vendor.example"
)

func newHandoverDesk(t *testing.T) *testDesk {
	t.Helper()
	return newTestDesk(t, options{nodes: 3, frame: func(c *web.Config) {
		c.Sites, c.TrustedProxies = []string{librarySite, vendorSite}, []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
	}})
}

// code returns a hand-over code that node 0 has made on the library's site.
func (h *testDesk) code(chat, token string) string {
	h.t.Helper()
	var offer handoverOffer
	h.call("POST", "/handover/"+chat, token, obj{"site": librarySite}).decode(h.t, &offer)
	if offer.Code == "" {
		h.t.Fatal("there is no code")
	}
	return offer.Code
}

// viaNode sends a request to another node.
func (h *testDesk) viaNode(node int) func(*http.Request) {
	return func(r *http.Request) {
		u, _ := url.Parse(h.urls[node])
		r.URL.Host, r.Host = u.Host, u.Host
	}
}

func withHeader(name, value string) func(*http.Request) {
	return func(r *http.Request) { r.Header.Set(name, value) }
}

// If a handover code is redeemed concurrently on all nodes, in two encodings, exactly one request
// succeeds.
func TestHandoverWorksOnce(t *testing.T) {
	h := newHandoverDesk(t)
	chat, token, _ := h.open("Where are the maps?")
	code := h.code(chat, token)
	var got atomic.Int64
	var all sync.WaitGroup

	for i := range 6 {
		all.Go(func() {
			a := h.call("POST", "/handover", "", obj{"code": code + "\n"[:i%2], "from": librarySite}, h.viaNode(i%3))
			if a.status == http.StatusForbidden {
				return
			}

			got.Add(1)
			var c handoverResponse
			a.decode(t, &c)
			if c.Chat != chat || c.Opening.Token != token || c.Opening.Question != "Where are the maps?" || c.Opening.ID != "q-"+token[:8] {
				t.Errorf("handover = %d %s, want chat %s with its token, question and ID", a.status, a.body, chat)
			}
		})
	}

	all.Wait()
	if got.Load() != 1 {
		t.Errorf("the code has worked %d times", got.Load())
	}
}

func TestHandoverOmitsAddressFromStaff(t *testing.T) {
	h := newHandoverDesk(t)
	chat, token, _ := h.open("I am Ada")
	h.as("ana", &desk.SetContact{Chat: h.lastChat(desk.Waiting), Email: "ada@example.org"})

	var got handoverResponse
	h.call("POST", "/handover", "", obj{"code": h.code(chat, token), "from": librarySite}).decode(t, &got)
	if got.Chat != chat || got.Opening.Email != "" {
		t.Errorf("handover = %+v, want chat %s without an address", got, chat)
	}
}

// A handover code is bound to its network, browser and site, and expires after a minute. Rejected
// attempts do not use it up.
func TestHandoverIsBound(t *testing.T) {
	h := newHandoverDesk(t)
	chat, token, _ := h.open("Where are the maps?")
	code := h.code(chat, token)
	take := func(code, from string, edit ...func(*http.Request)) int {
		return h.call("POST", "/handover", "", obj{"code": code, "from": from}, append(edit, h.viaNode(2))...).status
	}
	other := map[bool]string{true: "B", false: "A"}[code[20] == 'A']
	for what, status := range map[string]int{
		"another network":         take(code, librarySite, withHeader("X-Forwarded-For", "203.0.113.9")),
		"another browser":         take(code, librarySite, withHeader("User-Agent", "another")),
		"a link in an e-mail":     take(code, ""),
		"a link on another site":  take(code, vendorSite),
		"a listed site's scripts": take(code, librarySite, withHeader("Origin", vendorSite)),
		"a site beside the desk":  take(code, librarySite, withHeader("Sec-Fetch-Site", "same-site")),
		"a changed code":          take(code[:20]+other+code[21:], librarySite),
		"a short code":            take(code[:8], librarySite),
		"no code":                 take("", librarySite),
	} {
		if status != http.StatusForbidden {
			t.Errorf("handover with %s = %d, want 403", what, status)
		}
	}
	h.advance(59 * time.Second)
	if status := take(code, librarySite); status != http.StatusOK {
		t.Errorf("its owner, in time: %d", status)
	}
	code = h.code(chat, token)
	h.advance(time.Minute)
	if status := take(code, librarySite); status != http.StatusForbidden {
		t.Errorf("after a minute: %d", status)
	}

	_, others, _ := h.open("Another question")
	for what, a := range map[string]httpResult{
		"no token":             h.call("POST", "/handover/"+chat, "", obj{"site": librarySite}),
		"another chat's token": h.call("POST", "/handover/"+chat, others, obj{"site": librarySite}),
		"an unlisted site":     h.call("POST", "/handover/"+chat, token, obj{"site": "https://elsewhere.example"}),
		"a site's scripts":     h.call("POST", "/handover/"+chat, token, obj{"site": librarySite}, withHeader("Origin", librarySite)),
	} {
		if a.status < 400 || a.status >= 500 {
			t.Errorf("a code for %s: %d", what, a.status)
		}
	}

	code = h.code(chat, token)
	h.call("POST", "/api/v1/chats/"+chat+"/leave", token, obj{})
	var offer handoverOffer
	h.call("POST", "/handover/"+chat, token, obj{"site": librarySite}).decode(t, &offer)
	if status := take(code, librarySite); status != http.StatusForbidden || offer.Code != "" || !offer.Left {
		t.Errorf("after the patron has ended the chat: %d, %+v", status, offer)
	}
}

func TestHandoverCarriesThePatronsOwnOptOut(t *testing.T) {
	for _, noStore := range []bool{false, true} {
		h := newHandoverDesk(t)
		h.changeReference(func(d *desk.Department) { d.NoStore = noStore })
		for _, keep := range []bool{false, true} {
			token := newToken()
			var opened openResponse
			h.call("POST", "/api/v1/chats", "", obj{
				"id": "q", "token": token, "department": "reference", "question": "Maps?", "keep_transcript": keep,
			}).decode(t, &opened)

			var got struct{ Opening openRequest }
			h.call("POST", "/handover", "", obj{"code": h.code(opened.Chat, token), "from": librarySite}).decode(t, &got)
			if *got.Opening.KeepTranscript != keep {
				t.Errorf("department's NoStore = %t: got keep_transcript %t, want %t", noStore, !keep, keep)
			}
		}
	}
}

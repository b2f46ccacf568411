// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

// waitIndexed searches on a node until its index is current and the results contain want. A single
// search waits only a few seconds for the index, which a slow disk can exceed.
func (r *runningDemo) waitIndexed(t *testing.T, node int, query, want string) {
	t.Helper()
	web := newWebClient(t)
	web.signIn(r.Nodes[node], r.Operator(t, "ana"))
	address := nodeURL(r.Nodes[node], "staff.localhost", "/search?q="+url.QueryEscape(query))

	testenv.Eventually(t, "search finds "+query, func() bool {
		page := string(web.get(address))
		return strings.Contains(page, want) && !strings.Contains(page, "not indexed yet")
	})
}

// An operator answers from the FAQs in Profanity, and finds that answer again there and in the browser.
func TestSearchShowsAnswers(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()

	r, ana, number := ringInProfanity(t, "How do I renew a book? I get error -1202")
	bot := "desk@" + r.ChatDomain
	chat := "c" + number + "@" + r.ChatDomain
	ana.Say(bot, number)
	ana.waitMessage(chat, "FAQs that may help")
	ana.Say(chat, "!faq 1")
	ana.waitMessage(chat, "Not sent: choose an FAQ first")
	ana.Say(chat, "!faq")
	ana.waitMessage(chat, "!3 ")
	ana.Say(bot, "!faq "+number)
	ana.waitMessage(bot, "Closest FAQs for chat")
	ana.Say(chat, "Clear the cookies first.")
	r.waitIndexed(t, 0, "cookies", "Clear the <mark>cookies</mark>")

	ana.Say(bot, "!find error -1202")
	ana.waitMessage(bot, "!find error 1202")
	ana.Say(bot, "!find error 1202")
	ana.waitMessage(bot, "Open one: !1")
	ana.Say(bot, "!1")
	ana.waitMessage(bot, "Clear the cookies first.")

	ana.Say(chat, "!note Zotero again")
	r.waitIndexed(t, 0, "zotero", "<mark>Zotero</mark> again")
	ana.Say(bot, "!find zotero")
	ana.waitMessage(bot, `(note): "Zotero again"`)
	ana.Say(bot, "!find from:ana cookies")
	ana.waitMessage(bot, "!find staff:ana cookies")
	ana.Say(bot, "!help")
	ana.waitMessage(bot, "/devices")

	web := newWebClient(t)
	web.signIn(r.Nodes[0], r.Operator(t, "ana"))
	get := func(path string) string {
		return html.UnescapeString(string(web.get(nodeURL(r.Nodes[0], "staff.localhost", path))))
	}

	page := get("/search?dept=reference&q=" + url.QueryEscape("error -1202"))
	link := regexp.MustCompile(`“1202” are excluded.\s*<a href="([^"]+)"`).FindStringSubmatch(page)
	if link == nil || link[1] != "/search?dept=reference&q=error+1202" {
		t.Fatalf("got the link %q, want the same search without the minus", link)
	}
	if page := get(link[1]); !strings.Contains(page, "Clear the cookies first.") {
		t.Errorf("got %s, want the reply", page)
	}
	if page := get("/search?q=Ana+cookies"); !strings.Contains(page, `href="/search?q=staff%3Aana+cookies"`) {
		t.Errorf("got %s, want a link to Ana's conversations", page)
	}
}

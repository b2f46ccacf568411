// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/testenv"
	"refdesk/cmd/internal/compat"
)

// scriptedConversation is what a script types after claiming a chat, and what its patron then has.
type scriptedConversation struct {
	name string

	// Each step is "PLACE: TEXT". The place is the chat or its ticket in XMPP, the chat's form, or the
	// patron's widget. Steps that begin with "+" answer a question that only 0.8.0 asks.
	steps []string

	chat    []string // the messages after the question, if the script has no ticket
	emailTo string
	email   string
}

var releasedConversations = []scriptedConversation{
	{
		name: "reply",
		steps: []string{
			"chat: !ticket", "ticket: !reply Who can help with citations?", "+ticket: !1",
			"ticket: !reply Regards\n@WillowmereLib on Instagram", "+ticket: !1", "ticket: !send",
		},
		emailTo: "reply@patron.test",
		email:   "Who can help with citations? Regards @WillowmereLib on Instagram",
	},
	{
		name:    "mail",
		steps:   []string{"chat: !mail Follow @ben for new maps", "+chat: !1", "ticket: !send"},
		emailTo: "mail@patron.test",
		email:   "Follow @ben for new maps",
	},
	{
		name: "address",
		steps: []string{
			"chat: !ticket", "ticket: !reply It is on shelf 12", "ticket: !email new@patron.test",
			"ticket: !send", "ticket: !send", "+ticket: !send new@patron.test",
		},
		emailTo: "new@patron.test",
		email:   "It is on shelf 12",
	},
	{
		name: "sentences",
		steps: []string{
			"chat: Ben, our map librarian, is in on Monday", "+chat: !send",
			"form: Lena, our archivist, is in on Friday", "+form: !send",
			"chat: close the lid of the scanner first", "+chat: !send",
			"chat: ticket machines are by the door", "+chat: !send",
		},
		chat: []string{
			"Ben, our map librarian, is in on Monday", "Lena, our archivist, is in on Friday",
			"close the lid of the scanner first", "ticket machines are by the door",
		},
	},
	{
		name:  "redact",
		steps: []string{"patron: My code is 737", "chat: !redact 737", "+chat: !1"},
		chat:  []string{"My code is [redacted]"},
	},
}

// Scripts that were written for any release get the same results from it and from this build.
func TestConversationsGiveTheResultsOfReleases(t *testing.T) {
	t.Parallel()
	testenv.Integration(t)

	for _, release := range compat.Releases() {
		t.Run(release.Commit[:7], func(t *testing.T) {
			assertConversations(t, releaseBinary(t, release.Commit), release.Commit == compat.EighthRelease)
		})
	}
	t.Run("current", func(t *testing.T) { assertConversations(t, binary(t), false) })
	t.Run("current with leftover answers", func(t *testing.T) { assertConversations(t, binary(t), true) })
}

// assertConversations runs the scripts against a program, with the extra steps for 0.8.0 if for080 is set.
func assertConversations(t *testing.T, program string, for080 bool) {
	r := startProgram(t, program, 1, "--set", "clocks.mail_hold=1s")
	d := conversationDesk{runningDemo: r, xmpp: newWriter(t, r.desk, "ana", "1", 0), web: newWebClient(t)}
	d.xmpp.signIn(t)
	d.web.signIn(r.Nodes[0], r.operator(t, "ana"))
	r.until("the department is online", func() error { return checkOnline(http.DefaultClient, r.HTTP) })

	for _, c := range releasedConversations {
		p := d.claimChat("Ida", c.name+"@patron.test")
		for _, step := range c.steps {
			if step, isAnswer := strings.CutPrefix(step, "+"); for080 || !isAnswer {
				d.runStep(p, step)
			}
		}

		if c.emailTo != "" {
			r.until(c.name+": the email is sent", func() error { return d.checkEmail(c.emailTo, c.email) })
		} else if got := d.messages(p); !slices.Equal(got, c.chat) {
			t.Errorf("%s: the patron has %q, want %q", c.name, got, c.chat)
		}
		d.runStep(p, "chat: !close! other")
	}

	if !for080 { // which has no way to ask for a whole name
		d.assertWholeNameSearch()
	}
}

// conversationDesk is a desk at which Ana is signed in, over XMPP and HTTP.
type conversationDesk struct {
	*runningDemo
	xmpp *writer
	web  *webClient
}

func (d conversationDesk) staffURL(path string) string {
	return nodeURL(d.Nodes[0], "staff.localhost", path)
}

func (d conversationDesk) page(path string) string {
	return html.UnescapeString(string(d.web.get(d.staffURL(path))))
}

func (d conversationDesk) claimChat(name, email string) *patron {
	p := d.ask(name, email, "Where is the gazetteer?")
	d.runStep(p, "bot: "+p.chat)
	return p
}

// runStep returns once the desk has handled the step.
func (d conversationDesk) runStep(p *patron, step string) {
	chat, _ := strconv.Atoi(p.chat)
	localParts := map[string]string{"bot": "desk", "chat": "c" + p.chat, "ticket": fmt.Sprint("t", chat+1)}

	var err error
	switch place, text, _ := strings.Cut(step, ": "); place {
	case "patron":
		err = p.post(d.t.Context(), text)
	case "form":
		var res *http.Response
		res, err = d.web.client.PostForm(d.staffURL("/chats/"+p.chat+"/say"), url.Values{"key": {newID()}, "text": {text}})
		if err == nil {
			err = res.Body.Close()
		}
	default:
		err = d.xmpp.post(d.t.Context(), localParts[place]+"@"+d.ChatDomain, text)
	}
	if err != nil {
		d.t.Fatalf("%s: %v", step, err)
	}
}

// messages returns what the patron sees below their question.
func (d conversationDesk) messages(p *patron) (texts []string) {
	events, err := p.history(d.t.Context(), d.HTTP)
	if err != nil {
		d.t.Fatal(err)
	}

	for _, e := range events {
		if e.Kind == "message" && e.Text != p.opening["question"] {
			texts = append(texts, e.Text)
		}
	}
	return texts
}

// checkEmail looks in the Outbox for exactly one email with the text, which must go to the address.
func (d conversationDesk) checkEmail(to, text string) error {
	var emails []string
	for _, link := range regexp.MustCompile(`href="(/outbox/\d+)"`).FindAllStringSubmatch(d.page("/outbox"), -1) {
		if email := d.page(link[1]); strings.Contains(strings.Join(strings.Fields(email), " "), text) {
			emails = append(emails, email)
		}
	}
	if len(emails) != 1 {
		return fmt.Errorf("got %d emails with %q, want 1", len(emails), text)
	}

	if !strings.Contains(emails[0], to) {
		return fmt.Errorf("the email with %q is not to %s", text, to)
	}
	return nil
}

func (d conversationDesk) assertWholeNameSearch() {
	ann := d.claimChat("Ann Lee", "")
	smith := d.claimChat("Lee Ann Smith", "")
	finds := func(query string, p *patron) bool {
		return regexp.MustCompile(`/chats/` + p.chat + `\b`).MatchString(d.page("/search?q=" + url.QueryEscape(query)))
	}

	const query = `patron:"Ann Lee"`
	testenv.Eventually(d.t, "both chats are indexed", func() bool { return finds(query, ann) && finds(`patron:"Lee Ann Smith"`, smith) })
	if finds(query, smith) {
		d.t.Errorf("%s finds Lee Ann Smith, want only Ann Lee", query)
	}
}

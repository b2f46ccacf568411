// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"cmp"
	"net/http"
	"net/url"
	"strings"

	"golang.org/x/net/html"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/console"
	"refdesk/gateway/stafftext"
)

// anaTypes sends a message to the ticket's XMPP conversation, and checks the bot's response.
func anaTypes(text string, want ...string) step {
	return func(d *exchangeDesk) {
		if !strings.HasPrefix(text, "!") {
			d.answer = text
		}

		d.act(func() {
			a, err := d.bot.Handle(d.t.Context(), console.Input{Actor: desk.StaffActor("ana", ""), Conversation: console.Conversation{Ticket: 1}, Body: text})
			d.must(err)
			d.assertPhrases("the response to "+text, a.ForXMPP(), want...)
		})
	}
}

// answersOnPage submits the reply box. Without text it sends the draft, and without ticks it leaves the
// recipients as they are.
func answersOnPage(account, text string, ticks ...string) step {
	return func(d *exchangeDesk) {
		f := d.findForm(account, "/reply")
		d.answer = cmp.Or(text, f.values.Get("text"))
		f.values.Set("text", d.answer)
		if len(ticks) > 0 {
			f.values["to"] = ticks
		}
		d.submit(account, f)
	}
}

func replyBoxShows(want ...string) step {
	return func(d *exchangeDesk) { d.assertPhrases("the reply box", d.findForm("ana", "/reply").text, want...) }
}

// clicks submits the form whose action has a suffix, and checks its confirmation dialog.
func clicks(account, action string, dialog ...string) step {
	return func(d *exchangeDesk) {
		f := d.findForm(account, action)
		d.assertPhrases("the dialog", f.dialog, dialog...)
		d.submit(account, f)
	}
}

// pageForm is a form of the ticket's page, with the values that a browser would post.
type pageForm struct {
	action, text, dialog string
	values               url.Values
}

// pageShows checks the text of the ticket's page.
func pageShows(want ...string) step {
	return func(d *exchangeDesk) { d.assertPhrases("the page", readPageForm(d.ticketPage("ana")).text, want...) }
}

// botShows checks how the bot shows the ticket's entries.
func botShows(want ...string) step {
	return func(d *exchangeDesk) {
		entries := recordsOf[desk.TicketEntry](d.agingDesk)
		text, err := desk.Get(d.t.Context(), d.node.ReplicatedStore(), desk.StaffActor("ana", ""), func(r desk.Reader) (text string) {
			for _, e := range entries {
				text += stafftext.EntryText(r, "ana", e) + "\n"
			}
			return text
		})
		d.must(err)
		d.assertPhrases("the bot's thread", text, want...)
	}
}

func (d *exchangeDesk) ticketPage(account string) *html.Node {
	if d.browsers[account] == nil {
		d.admin("staff password", adminapi.PasswordArgs{Account: account, Password: adminPassword})
		d.browsers[account] = &searchUser{desk: d.agingDesk, account: account}
		d.browsers[account].page("/sign-in", url.Values{"username": {account}, "password": {adminPassword}})
	}

	page, err := html.Parse(strings.NewReader(d.browsers[account].page("/tickets/1", nil)))
	d.must(err)
	return page
}

// findForm loads the ticket's page, and returns the first form whose action has a suffix.
func (d *exchangeDesk) findForm(account, action string) pageForm {
	for n := range d.ticketPage(account).Descendants() {
		if strings.HasSuffix(attributesOf(n).Get("action"), action) {
			return readPageForm(n)
		}
	}

	d.t.Fatalf("got a page without the form %s", action)
	return pageForm{}
}

func readPageForm(form *html.Node) pageForm {
	f := pageForm{action: attributesOf(form).Get("action"), values: url.Values{}}
	for n := range form.Descendants() {
		a := attributesOf(n)
		f.dialog += a.Get("data-sure")
		unchecked := (a.Get("type") == "checkbox" || a.Get("type") == "radio") && !a.Has("checked")

		switch {
		case n.Type == html.TextNode && n.Parent.Data == "textarea":
			f.values.Add(attributesOf(n.Parent).Get("name"), n.Data)
		case n.Type == html.TextNode:
			f.text += n.Data
		case n.Data == "input" && a.Has("name") && !unchecked && !a.Has("disabled"):
			f.values.Add(a.Get("name"), a.Get("value"))
		}
	}
	return f
}

func attributesOf(n *html.Node) url.Values {
	all := url.Values{}
	for _, a := range n.Attr {
		all.Add(a.Key, a.Val)
	}
	return all
}

// submit posts a form. The page may accept it, or ask a question.
func (d *exchangeDesk) submit(account string, f pageForm) {
	r := d.newRequest(f.action, "application/x-www-form-urlencoded", []byte(f.values.Encode()))
	r.Host = d.cfg.HTTP.StaffHost
	for _, cookie := range d.browsers[account].cookies {
		r.AddCookie(cookie)
	}

	d.act(func() {
		response, err := http.DefaultTransport.RoundTrip(r)
		d.must(err)
		defer response.Body.Close()

		if response.StatusCode != http.StatusSeeOther && response.StatusCode != http.StatusUnprocessableEntity {
			d.t.Fatalf("POST %s: got %s, want a redirect or a question", f.action, response.Status)
		}
	})
}

// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

func TestPageAsksAboutAnnouncedFile(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	n := d.emailQuestions("forms")[0].Number
	post := func(path string, form url.Values, status int, want ...string) {
		t.Helper()
		form.Set("key", d.newID())
		form.Add("anyway", "0")
		r := d.newRequest(path, "application/x-www-form-urlencoded", []byte(form.Encode()))
		d.addSession(r)
		response, err := http.DefaultTransport.RoundTrip(r)
		d.must(err)
		defer response.Body.Close()

		body, err := io.ReadAll(response.Body)
		d.must(err)
		if response.StatusCode != status {
			t.Errorf("%s %v: got %s, want %d", path, form, response.Status, status)
			return
		}
		d.assertShows(string(body), want...)
	}

	const text = "Hello. The form is attached."
	asked := []string{"“The form is attached”, but it has no file", `type="checkbox" name="anyway"`}
	reply := fmt.Sprintf("/tickets/%d/reply", n)
	post(reply, url.Values{"text": {text}}, http.StatusUnprocessableEntity, asked...)
	d.awaitReplies()

	file, _ := d.uploadOnPage(n, "A form")
	post(reply, url.Values{"text": {text}, "file": {file}}, http.StatusSeeOther)
	post(reply, url.Values{"text": {text}, "anyway": {"1"}}, http.StatusSeeOther)
	post(reply, url.Values{"text": {"A fee is attached to the loan."}}, http.StatusSeeOther)

	ticket := url.Values{"department": {department}, "subject": {"Forms"}, "email": {"bea@patron.test"}, "answer": {text}}
	post("/tickets/new", ticket, http.StatusUnprocessableEntity, asked...)
	ticket.Set("anyway", "1")
	post("/tickets/new", ticket, http.StatusSeeOther)
}

func TestBotAsksAboutIncompleteReply(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.as("ana", &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: "ready", Text: "Ready until {date}."}})
	n := d.emailQuestions("forms")[0].Number
	say := d.botAt(console.Conversation{Ticket: n})

	for text, question := range map[string]string{
		"The form is attached.":                "“The form is attached”, but it has no file",
		"Ready until {date}.":                  "fill in {date}",
		"Ready until {date}. See the enclosed": "no file. Please also fill in {date}.",
	} {
		say(text, "Draft to")
		say("!send", question)
		say("!undo draft", "")

		say(text, "Draft to")
		say("!send noquote", "anyway: !send noquote")
		say("!send noquote", "Sending")
	}

	file, _ := d.uploadOnPage(n, "A form")
	d.as("admin", &desk.AddToDraft{Ticket: n, Text: "The form is attached.", Files: []string{file}})
	bot := console.New(d.node.ReplicatedStore(), d.now, console.Options{})
	send := func(account, id, want string) {
		t.Helper()
		key := desk.IdempotencyKey{Kind: desk.KeyWeb, Principal: account, ID: id}
		a, err := bot.Handle(t.Context(), console.Input{Actor: desk.StaffActor(account, ""), Key: key, Conversation: console.Conversation{Ticket: n}, Body: "!send"})
		d.must(err)
		d.assertShows(a.ForXMPP(), want)
	}
	_, err := bot.Handle(t.Context(), console.Input{Actor: desk.StaffActor("admin", ""), Conversation: console.Conversation{Ticket: n}, Body: "!reply"})
	d.must(err)
	send("admin", "with-file", "with 1 file")

	// A retransmission is no confirmation.
	d.as("ben", &desk.AddToDraft{Ticket: n, Text: "I attach the form."})
	send("ben", "first-send", "has no file")
	send("ben", "first-send", "has no file")
	send("ben", "second-send", "Sending")

	form := map[string][]string{"to": {department}, "address": {"bea@patron.test"}, "text": {"Forms"}, "answer": {"See attached."}, "anyway": {"0"}}
	a, err := bot.Submit(t.Context(), console.Input{Actor: desk.StaffActor("ana", "")}, "ticket", form)
	d.must(err)
	d.assertShows(a.ForXMPP(), "Not created", "no file")
}

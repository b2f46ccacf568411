// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/http"
	"net/url"
	"regexp"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

const employerAddress = "mara@employer.test"

func TestRemovedAddressGetsNothingMore(t *testing.T) {
	d := newChatMailDesk(t)
	p := d.ask(employerAddress, "Books on tribunals?", "Please don't use "+employerAddress)
	p.greet("ana")
	p.inChat("transcript", map[string]any{"email": employerAddress})
	link, err := url.Parse(regexp.MustCompile(`http\S+`).FindString(d.nextMail(desk.MailNotice).Text))
	d.must(err)
	d.assertDownload(link.Host, link.RequestURI(), http.StatusOK)

	d.as("ana", &desk.OpenTicket{Chat: p.chat, Answer: "On the first floor."})
	p.leave()
	d.as("ana", &desk.PostChatMessage{Chat: p.chat, Text: "And in the annexe."})
	d.typeInClient("c1", "!email none", "is removed from chat 1 and ticket 2")

	d.advance(2 * time.Minute)
	d.awaitReplies(employerAddress + " failed")
	d.assertDownload(link.Host, link.RequestURI(), http.StatusGone)
	d.assertShows(p.chatStatus(), `"no_email":true`, `"email_replaced":true`)
	page := d.staffPage("/tickets/2", nil)
	d.assertShows(page, "email address was removed", "Add the patron’s email address to reply.")
	d.assertOmits(page, "Use this email", "Resend to "+employerAddress)

	d.as("ana", &desk.SetContact{Chat: p.chat, Email: studentAddress})
	d.advance(2 * time.Minute)
	d.awaitReplies(employerAddress+" failed", studentAddress+" sent", studentAddress+" sent")
}

func TestEmptiedFieldInCreateTicketAsksForAddress(t *testing.T) {
	d := newChatMailDesk(t)
	p := d.ask(employerAddress, "Books on tribunals?")
	p.greet("admin")

	d.as("admin", &desk.SetContact{Chat: p.chat, Name: "Mara"})
	form := d.fillForm("/chats/1/do/ticket", url.Values{"address": {""}, "answer": {"On the first floor."}})
	d.assertShows(d.postRefused("/chats/1/do/ticket", form, http.StatusUnprocessableEntity), "enter the patron&#39;s email address")
	if got := p.storedChat().Email; got != employerAddress {
		t.Errorf("got address %q after a new name and a refused form, want it unchanged", got)
	}

	p.submitChatForm("ticket", url.Values{"address": {""}})
	d.assertShows(p.chatStatus(), "contact_until")
	d.assertNoMailRequested()

	p.inChat("contact", map[string]any{"email": studentAddress})
	if got := d.nextMail(desk.MailAck).To; len(got) != 1 || got[0].Addr != studentAddress {
		t.Errorf("got an acknowledgement to %v, want %s", got, studentAddress)
	}
}

func TestAddressThatTicketKeepsIsRemovedThere(t *testing.T) {
	d := newChatMailDesk(t)
	p := d.ask(employerAddress, "Books on tribunals?")
	p.greet("ana")
	d.as("ana", &desk.OpenTicket{Chat: p.chat})
	d.relayMail(employerAddress, "To: help@desk.test\nIn-Reply-To: "+d.nextMail(desk.MailAck).MessageID, "Any news?")
	d.waitOnStaffPage("/tickets/2", "Any news?")

	d.typeInClient("c1", "!email none", "Ticket 2 keeps its address")
	d.assertShows(d.staffPage("/tickets/2", nil), "removed from chat 1")

	form := url.Values{"name": {"Mara"}, "email": {""}}
	d.staffPage("/tickets/2/requester", form) // from a page that showed no address
	if got := recordsOf[desk.Ticket](d.agingDesk)[0].Email; got != employerAddress {
		t.Errorf("got address %q, want it unchanged", got)
	}

	form.Set("shown-email", employerAddress)
	d.staffPage("/tickets/2/requester", form)
	d.assertShows(d.staffPage("/tickets/2", nil), "Add the patron’s email address to reply.")
}

func TestCorrectionOfStartFormAddressIsOffered(t *testing.T) {
	const typo, correction = "mara@patorn.test", "Sorry, not mara@patorn.test but " + studentAddress
	d := newChatMailDesk(t)
	d.typeInClient("desk", "!status", "chat")
	p := d.ask(typo, "Tithes?")
	p.greet("ana")
	p.write(correction)
	d.typeInClient("c1", "", "Replies go to "+typo, "Use it: !email "+studentAddress)

	p.leave()
	d.as("ana", &desk.EndShift{Chats: []desk.ChatHandover{{Chat: p.chat}}})
	d.assertShows(d.staffPage("/missed", nil), `class="quiet small">Use this email`, `class="main small">Create ticket`)

	d.staffPage("/missed/1/ticket", url.Values{})
	d.assertShows(d.staffPage("/tickets/2", nil), "Use this email")
	d.typeInClient("desk", "!history 2", "Replies go to "+typo, "!email "+studentAddress)

	d.staffPage("/tickets/2/requester", url.Values{"email": {studentAddress}})
	d.assertOmits(d.staffPage("/tickets/2", nil), "Use this email")

	d.connect("ben")
	d.ask(typo, "Globes?", correction).leave()
	d.assertShows(d.staffPage("/missed", nil), "Answer ticket 4", `class="quiet small">Use this email`)
}

// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// deliverReply lets the undo period pass, and records that the mail server accepted a reply.
func deliverReply(l *stafftest.Library, ticket, entry uint64) {
	messageID := fmt.Sprintf("<%d@x.test>", l.Store.Now())
	id := l.Do("", &desk.ComposeMail{Ticket: ticket, Entry: entry, MessageID: messageID, Body: []byte(stafftest.SystemMailBody)}).Mail
	l.ClaimMail(id)
	l.Do("", &desk.MailSent{ID: id, Term: l.Store.Term})
}

// proposeAddress emails two replies to ada@x.test, after which the guest gives eve@x.test.
func proposeAddress(l *stafftest.Library) (chat, ticket uint64, replies []uint64) {
	chat = l.OpenChat("p1", "Ada", "What is my PIN?")
	l.DoAsPatron("p1", &desk.SetContact{Chat: chat, Email: "ada@x.test"})
	l.Do("ana", &desk.ClaimChat{Chat: chat})
	ticket = l.Do("ana", &desk.OpenTicket{Chat: chat}).Ticket

	for _, text := range []string{"You have three loans.", "Your PIN is 4711."} {
		n := l.Do("ben", &desk.ReplyTicket{Ticket: ticket, Text: text}).Entry
		deliverReply(l, ticket, n)
		replies = append(replies, n)
	}

	l.DoAsPatron("p1", &desk.SetContact{Chat: chat, Email: "eve@x.test"})
	return chat, ticket, replies
}

func assertRepliesGoTo(t *testing.T, l *stafftest.Library, ticket uint64, want string) {
	t.Helper()
	for _, e := range l.Entries(ticket) {
		if e.Purpose == desk.MailAnswer && !slices.Equal(e.Recipients, []string{want}) {
			t.Errorf("recipients of %q = %q, want %s", e.Text, e.Recipients, want)
		}
	}
}

func TestAcceptAppliesOnlyWhatWasShown(t *testing.T) {
	l := stafftest.NewLibrary(t)
	_, n, replies := proposeAddress(l)
	ana := l.As("ana")
	page := stafftest.TicketURL(n)
	path := page + "/requester"
	both := fmt.Sprint(replies[0], replies[1])

	const stale = "no longer those that you saw"
	ana.PostAndFollow(path, "accept", "old@x.test", "resend", both).AssertContains(t, http.StatusOK, stale)
	ana.PostAndFollow(path, "accept", "eve@x.test", "resend", fmt.Sprint(replies[0])).AssertContains(t, http.StatusOK, stale)
	l.As("dora").Post(path, "accept", "eve@x.test", "resend", both).AssertContains(t, http.StatusNotFound)
	assertRepliesGoTo(t, l, n, "ada@x.test")

	ana.PostAndFollow(path, "accept", "eve@x.test", "resend", both).AssertContains(t, http.StatusOK, "Resending 2 emails")
	deliverReply(l, n, replies[0])
	ana.PostAndFollow(path, "email", "ada@x.test").AssertContains(t, http.StatusOK, "A reply to the old address was cancelled")
	ana.PostAndFollow(page+"/entries/1/undo", "resent", both).AssertContains(t, http.StatusOK, "could no longer be cancelled")
}

func TestAddressNoticesAreTrue(t *testing.T) {
	l := stafftest.NewLibrary(t)
	_, n, replies := proposeAddress(l)
	ana := l.As("ana")
	assertShown := func(text string, want bool) {
		t.Helper()
		if got := strings.Contains(ana.Get(stafftest.TicketURL(n)).Text(), text); got != want {
			t.Errorf("page shows %q = %v, want %v", text, got, want)
		}
	}

	l.Do("ana", &desk.SetTicketRequester{Ticket: n, Email: "eve@x.test", Accept: true, Resend: replies})
	assertShown("changed in the chat", false)

	id := l.Do("", &desk.ComposeMail{Ticket: n, Entry: replies[0], MessageID: "<again@x.test>", Body: []byte(stafftest.SystemMailBody)}).Mail
	l.ClaimMail(id)
	l.Do("", &desk.MailFailed{ID: id, Term: l.Store.Term, Why: "no such user", Hard: true})
	assertShown("If the address is wrong", true)

	l.Do("ana", &desk.SetTicketRequester{Ticket: n, Email: "eva@x.test"})
	assertShown("If the address is wrong", false)
	assertShown("Click Resend", true)
}

func TestBrowserAcceptsProposedAddress(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	chat, n, _ := proposeAddress(v.Library)
	s := openAtLaptopSize(t, v, stafftest.TicketURL(n))
	s.WaitFor(`/eve@x.test.*still go to ada@x.test/.test($("#warnings").innerText) && $("#send-to").textContent === "To ada@x.test"`)
	s.Click(".address-proposal summary")
	s.WaitFor(`/three loans.*PIN is 4711/s.test($("#warnings").innerText)`)
	s.CheckLayout("address-proposal")

	v.DoAsPatron("p1", &desk.SetContact{Chat: chat, Email: "new@x.test"})
	s.WaitFor(`$("#warnings").innerText.includes("new@x.test") && !$("[name=accept]").checkVisibility()`)
	s.Click(".address-proposal summary")
	s.Click("[name=accept]")
	s.WaitFor(`$("#undo") && !$(".address-proposal")`)
	assertRepliesGoTo(t, v.Library, n, "new@x.test")

	s.Click("#undo")
	s.WaitFor(`$(".flash")?.textContent.includes("Sending cancelled")`)
	assertRepliesGoTo(t, v.Library, n, "ada@x.test")
	s.CheckLayout("address-undone")
}

func TestCcCopyIsNotShownAsSentToThePatron(t *testing.T) {
	l := stafftest.NewLibrary(t)
	chat := l.OpenChat("p1", "Ada", "Do you have maps?")
	l.DoAsPatron("p1", &desk.SetContact{Chat: chat, Email: "ada@x.tset"})
	l.Do("ana", &desk.ClaimChat{Chat: chat})
	ticket := l.Do("ana", &desk.OpenTicket{Chat: chat}).Ticket
	ana := l.As("ana")
	page := stafftest.TicketURL(ticket)
	ana.Post(page+"/requester", "cc", "tutor@x.test")

	l.Do("ana", &desk.ReplyTicket{Ticket: ticket, Text: "Upstairs."})
	l.DoAsPatron("p1", &desk.SetContact{Chat: chat, Email: "ada@x.test"})
	ana.Get(page).AssertContains(t, http.StatusOK, "The same reply was sent to the Cc recipients.")

	if got := ana.Get("/outbox").Body; strings.Contains(got, "rejected") || !strings.Contains(got, "cancelled because") {
		t.Errorf("got %s, want the patron's copy shown as cancelled, not rejected", got)
	}
}

// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// lastAnswer returns the newest email that staff sent in a ticket.
func (d *agingDesk) lastAnswer(ticket uint64) (m *mail.Message) {
	for _, out := range recordsOf[desk.MailOut](d) {
		if out.Ticket == ticket && out.Purpose == desk.MailAnswer {
			m = mail.Parse(d.t.Context(), bytes.NewReader(out.Body))
		}
	}
	return m
}

// replyQuoting answers an email as its recipient, with an attachment, and checks that both are stored.
func (d *agingDesk) replyQuoting(m *mail.Message) *desk.TicketEntry {
	d.t.Helper()
	p := &patron{agingDesk: d, lifetime: openWork, email: m.To[0].Addr, messageID: m.MessageID}
	text := p.word("new text")
	file := p.word("new file")
	quote := "On 3 May 2026 at 10:00, " + m.From[0].String() + " wrote:\n> " + strings.ReplaceAll(m.Text, "\n", "\n> ")
	cc := ""
	if len(m.Cc) > 0 {
		cc = m.Cc[0].Addr
	}
	p.sendWithFiles(cc, text+"\n\n"+quote, file)

	entries := recordsOf[desk.TicketEntry](d)
	i := slices.IndexFunc(entries, func(e *desk.TicketEntry) bool { return strings.HasPrefix(e.Text, text) })
	if i < 0 {
		d.t.Fatalf("no entry has the reply of %s", p.email)
	}

	testenv.Eventually(d.t, "the attachment is saved", func() bool {
		saved := recordsOf[desk.TicketEntry](d)
		return !slices.ContainsFunc(saved, func(e *desk.TicketEntry) bool { return len(e.Saved) > 0 && e.Saved[0].Part != 0 })
	})
	e := entries[i]
	if got := d.staffPage(fmt.Sprintf("/tickets/%d/entries/%d/files/1", e.Ticket, e.N), nil); got != file {
		d.t.Errorf("attachment = %q, want %q", got, file)
	}
	return e
}

// TestQuotesDoNotRestoreRemovedText removes a secret after the patron and a forward's recipient have
// received it, and lets both quote it.
func TestQuotesDoNotRestoreRemovedText(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	erase := func(email string) {
		d.as("admin", &desk.Erase{Person: desk.Person{Email: email}})
		testenv.Eventually(t, "the erasure is done", func() bool {
			return !slices.ContainsFunc(recordsOf[desk.Erasure](d), func(e *desk.Erasure) bool { return e.Done == 0 })
		})
	}
	redact := func(ticket uint64, secret string) {
		d.previewAndRedact(fmt.Sprintf("/tickets/%d/redact", ticket), "word", secret)
	}
	deliver := func() {
		d.advance(time.Hour)
		d.waitForDelivery()
	}

	for _, c := range []struct {
		name    string
		remove  func(p *patron, secret string)
		flagged bool
	}{
		{"word redacted", func(p *patron, secret string) { redact(p.ticket, secret) }, false},
		{"mention erased", func(_ *patron, secret string) { erase(secret) }, false},
		{"message redacted", func(p *patron, _ string) { d.as("admin", &desk.RedactTicket{Ticket: p.ticket, Entry: 1}) }, true},
		{"patron erased", func(p *patron, _ string) { erase(p.email) }, true},
	} {
		p := d.newPatron(openWork)
		secret := strings.ToLower(d.newMarker(retained, c.name)) + "@uni.test"
		p.sendWithFiles("", "I am locked out of my account.\nI sign in as "+secret+" and it used to work.\nCould you have a look at it?")
		d.as("admin", &desk.ReplyTicket{Ticket: p.ticket, Text: "I will ask IT."})
		p.forwardEverything()
		deliver()

		sent := []*mail.Message{d.lastAnswer(p.ticket), d.lastAnswer(p.forward)}
		c.remove(p, secret)

		var replies []*desk.TicketEntry
		for _, m := range sent {
			if !strings.Contains(m.Text, secret) {
				t.Fatalf("%s: our email lacks the secret:\n%s", c.name, m.Text)
			}

			e := d.replyQuoting(m)
			if e.MayRepeat != c.flagged || strings.Contains(e.FullText(), secret) != c.flagged {
				t.Errorf("%s: got %q, flagged %t, want the secret and the flag = %t", c.name, e.FullText(), e.MayRepeat, c.flagged)
			}
			d.as("admin", &desk.ReplyTicket{Ticket: e.Ticket, Text: "Thank you."})
			replies = append(replies, e)
		}
		deliver()

		page := d.staffPage(fmt.Sprint("/tickets/", replies[0].Ticket), nil)
		if got := strings.Contains(page, "May repeat redacted text"); got != c.flagged {
			t.Errorf("%s: flag on the page = %t, want %t", c.name, got, c.flagged)
		}
		if got := strings.Contains(page, "Quoted words were removed again"); !got && !c.flagged {
			t.Errorf("%s: the page does not say that quoted words were removed", c.name)
		}
		for _, e := range replies {
			if next := d.lastAnswer(e.Ticket).Text; strings.Contains(next, "\n>") == c.flagged {
				t.Errorf("%s: next email = %q, want a quote only without the flag", c.name, next)
			}
		}

		if c.flagged {
			redact(replies[0].Ticket, secret)
		}
		if replies[1].Ticket != p.forward { // the forward was erased, so its answer opened a ticket
			erase(secret)
		}
	}

	d.assertGone(retained)
	d.assertConsistent()
}

func TestReplyToErasedEmailIsFlagged(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	p := d.newPatron(openWork)
	p.sendWithFiles("", "I am locked out of my account.")

	entries := recordsOf[desk.TicketEntry](d)
	first := entries[slices.IndexFunc(entries, func(e *desk.TicketEntry) bool { return e.Email == p.email })]
	d.as("admin", &desk.Erase{Person: desk.Person{Email: p.email}})
	testenv.Eventually(t, "the erasure is done", func() bool { return recordsOf[desk.Erasure](d)[0].Done != 0 })

	e := d.replyQuoting(&mail.Message{
		From:      []mimeparse.Address{{Addr: p.email}},
		To:        []mimeparse.Address{{Addr: d.newPatron(openWork).email}},
		MessageID: first.MessageID,
		Text:      first.Text,
	})
	if e.Ticket == p.ticket || !e.MayRepeat {
		t.Errorf("got %+v, want it flagged in a new ticket", e)
	}

	page := fmt.Sprint("/tickets/", e.Ticket)
	action := fmt.Sprintf("%s/entries/%d/checked", page, e.N)
	d.previewAndRedact(page+"/redact", "word", "locked out")
	if !strings.Contains(d.staffPage(page, nil), action) {
		t.Error("after a redaction, the page does not offer to mark the message as checked")
	}
	d.staffPage(action, url.Values{})
	if strings.Contains(d.staffPage(page, nil), "May repeat redacted text") {
		t.Error("the checked message is still flagged")
	}

	d.as("admin", &desk.SetTicketRequester{Ticket: e.Ticket, Email: "other@uni.test"})
	want := fmt.Sprintf("Review it first: ticket %d.", e.Ticket)
	if got := d.staffPage("/erase", url.Values{"email": {"other@uni.test"}}); !strings.Contains(got, want) {
		t.Errorf("the erasure preview lacks %q", want)
	}
}

func TestLateReplyIsLinkedOnBothPages(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	p := d.newPatron(openWork)
	p.sendWithFiles("", "Can I renew?")
	d.as("admin", &desk.ReplyTicket{Ticket: p.ticket, Text: "Yes.", State: desk.TicketClosed})
	d.advance(time.Hour)
	d.waitForDelivery()
	answer := d.lastAnswer(p.ticket)

	d.advance(33 * 24 * time.Hour)
	late := d.replyQuoting(answer).Ticket
	for from, to := range map[uint64]uint64{p.ticket: late, late: p.ticket} {
		_, linked, _ := strings.Cut(d.staffPage(fmt.Sprint("/tickets/", from), nil), "Linked tickets")
		d.assertShows(linked, fmt.Sprintf(`href="/tickets/%d"`, to))
	}
}

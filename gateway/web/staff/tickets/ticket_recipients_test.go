// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// A reply to merged tickets needs a recipient and goes to each patron separately. After unmerging, the
// other patron's address is gone.
func TestRepliesGoToSelectedRecipients(t *testing.T) {
	l := stafftest.NewLibrary(t)
	one := l.OpenTicket("May I renew?", "a@example.org")
	two := l.OpenTicket("How do I renew?", "b@example.org")
	ana := l.As("ana")
	ana.PostAndFollow(stafftest.TicketURL(one)+"/merge", "into", stafftest.Decimal(two)).AssertContains(t, http.StatusOK, "Each gets a separate email", "a@example.org from ticket 1 waiting for a reply")
	ana.Post(stafftest.TicketURL(two)+"/reply", "ticks", "1", "text", "From anywhere.").AssertContains(t, http.StatusUnprocessableEntity, "select at least one recipient", "From anywhere.")
	if got := l.Entries(one); got[len(got)-1].Purpose == desk.MailAnswer {
		t.Error("a reply was sent although no recipient was selected")
	}

	ana.PostAndFollow(stafftest.TicketURL(two)+"/reply", "ticks", "1", "text", "From anywhere.", "to", "a@example.org", "to", "b@example.org").
		AssertContains(t, http.StatusOK, "From anywhere.", "The same reply was sent to the patron of ticket 1.")
	for n, want := range map[uint64]string{one: "a@example.org", two: "b@example.org"} {
		if i := slices.IndexFunc(l.Entries(n), func(e *desk.TicketEntry) bool { return e.Purpose == desk.MailAnswer }); i < 0 {
			t.Errorf("%s got no reply", want)
		} else if got := l.Entries(n)[i].Recipients; !slices.Equal(got, []string{want}) {
			t.Errorf("recipients in ticket %d = %v, want %s", n, got, want)
		}
	}

	p := ana.PostAndFollow(stafftest.TicketURL(one) + "/unmerge")
	p.AssertContains(t, http.StatusOK, "Ticket unmerged.", "May I renew?", "From anywhere.")
	if strings.Contains(p.Text(), "b@example.org") {
		t.Error("the ticket still shows the other patron")
	}
}

// When writing only to a third party, the patron stays deselected in the draft, after a validation
// error and after Undo.
func TestAnswerToAColleagueAlone(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("May I copy a whole book?", "a@example.org")
	ana := l.As("ana")
	forColleague := func(when string, p stafftest.Page) {
		t.Helper()
		if strings.Contains(p.Body, `value="a@example.org" checked`) || !strings.Contains(p.Body, "law@elsewhere.test") {
			t.Errorf("%s, the form selects the patron or omits the colleague", when)
		}
	}

	ana.Post(stafftest.TicketURL(n)+"/kept", "ticks", "1", "cc", "law@elsewhere.test", "text", "What do you say?")
	forColleague("as a draft", ana.Get(stafftest.TicketURL(n)))
	forColleague("after a mistake", ana.Post(stafftest.TicketURL(n)+"/reply", "ticks", "1", "cc", "law@elsewhere.test, nobody", "text", "What do you say?"))
	ana.PostAndFollow(stafftest.TicketURL(n)+"/reply", "ticks", "1", "cc", "law@elsewhere.test", "text", "What do you say?").
		AssertContains(t, http.StatusOK, "To law@elsewhere.test", "a@example.org waiting for a reply", "Patron not verified", "Not sent to the patron")
	all := l.Entries(n)
	answer := all[len(all)-1]
	if !slices.Equal(answer.Recipients, []string{"law@elsewhere.test"}) {
		t.Errorf("recipients = %v, want only law@elsewhere.test", answer.Recipients)
	}

	p := ana.PostAndFollow(stafftest.TicketURL(n) + "/entries/" + stafftest.Decimal(answer.N) + "/undo")
	p.AssertContains(t, http.StatusOK, "A reply was cancelled before sending.")
	forColleague("after an undo", p)
}

// A ticket offers the Reply-To address, warns about no-reply senders and can split off a message with
// a new subject.
func TestOtherAddressesAndNewSubjects(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	take := func(x desk.IngestMail) desk.Result {
		t.Helper()
		x.Group, x.Department, x.DedupeKey, x.Kind, x.Auth = "help", "reference", strings.ReplaceAll(x.Subject, " ", ""), desk.MailHuman, desk.AuthPass
		return l.Do("", &x)
	}

	of := func(addr string) []desk.OtherAddress {
		return []desk.OtherAddress{{Kind: desk.AddressReplyTo, Email: addr}}
	}

	n := take(desk.IngestMail{
		From:    "noreply@service.test",
		Subject: "E-book",
		Text:    "It won’t open.",
		Others:  of("mara@patron.test"),
	}).Ticket

	other := take(desk.IngestMail{
		From:    "noreply@service.test",
		Subject: "Thesis",
		Text:    "It is due.",
		Others:  of("tom@patron.test"),
	}).Ticket

	p := ana.Get(stafftest.TicketURL(n))
	p.AssertContains(t, http.StatusOK, "Reply to mara@patron.test", "probably an unmonitored address", "mara@patron.test the email’s Reply-To address")
	if strings.Contains(p.Body, `name="ticket" value="`+stafftest.Decimal(other)+`" checked`) {
		t.Error("“Never mind” would close another patron's ticket")
	}

	ana.PostAndFollow(stafftest.TicketURL(n)+"/reply", "ticks", "1", "to", "mara@patron.test", "text", "Try again.").AssertContains(t, http.StatusOK, "To mara@patron.test", "Status Waiting for patron")
	e := take(desk.IngestMail{
		From:       "mara@patron.test",
		Subject:    "Lost card",
		NewSubject: true,
		Text:       "> Try again.\nPlease block it!",
		Inline:     true,
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: n}},
	}).Entry

	ana.Get(stafftest.TicketURL(n)).AssertContains(t, http.StatusOK, "New subject Lost card", "Inline replies", "Split into new ticket")
	ana.PostAndFollow(stafftest.TicketURL(n)+"/entries/"+stafftest.Decimal(e)+"/split").AssertContains(t, http.StatusOK, "Message split into ticket 3.", "3 Lost card", "Please block it!")
	ana.Get(stafftest.TicketURL(n)).AssertContains(t, http.StatusOK, "was split into a new ticket. Open ticket 3")
	for here, there := range map[uint64]uint64{n: 3, 3: n} {
		l.Do("ana", &desk.SetTicketState{Ticket: there, State: desk.TicketOpen})
		p = ana.Get(stafftest.TicketURL(here))
		p.AssertContains(t, http.StatusOK, "a separate question")
		if strings.Contains(p.Body, `name="ticket" value="`+stafftest.Decimal(there)+`" checked`) {
			t.Errorf("“Never mind” in ticket %d would close ticket %d", here, there)
		}
	}
}

// An accepted new sender becomes a default recipient only if they replied to an email for the patron
// and are not a group.
func TestReplyFromANewAddress(t *testing.T) {
	const from, ticked, unticked = "new@elsewhere.test", "will receive future replies", "will only receive replies if you tick that address"
	for name, tc := range map[string]struct {
		to     string // who got the e-mail that it names
		others []desk.OtherAddress
		dialog string
	}{
		"to a question for advice": {"law@elsewhere.test", nil, unticked},
		"to an unknown e-mail":     {"", nil, unticked},
		"to an answer":             {"a@example.org", nil, ticked},
		"through a group":          {"a@example.org", []desk.OtherAddress{{Kind: desk.AddressGroup, Email: from}}, unticked},
	} {
		t.Run(name, func(t *testing.T) {
			l := stafftest.NewLibrary(t)
			n := l.OpenTicket("May I copy a whole book?", "a@example.org")
			sent := map[string]uint64{
				"law@elsewhere.test": l.Do("ana", &desk.ReplyTicket{
					Ticket: n,
					Text:   "May she?",
					To:     []string{"law@elsewhere.test"},
					Cc:     []string{"law@elsewhere.test"},
				}).Entry,
				"a@example.org": l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "I have asked."}).Entry,
			}

			x := &desk.IngestMail{
				Group:      "help",
				Department: "reference",
				DedupeKey:  "reply",
				From:       from,
				Text:       "No.",
				Kind:       desk.MailHuman,
				Auth:       desk.AuthPass,
				Others:     tc.others,
				Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: n}},
			}

			if tc.to != "" {
				x.Candidates = append(x.Candidates, desk.MailCandidate{
					Kind:   desk.ByOwnID,
					Ticket: n,
					Entry:  sent[tc.to],
				})
			}

			held := l.Do("", x).Entry
			ana := l.As("ana")
			p := ana.Get(stafftest.TicketURL(n))
			if !strings.Contains(p.Body, tc.dialog) || strings.Contains(p.Text(), "wasn’t for the patron") != (tc.to != "a@example.org") {
				t.Errorf("the page does not explain what accepting the email does: %s", p.Text())
			}

			p = ana.PostAndFollow(stafftest.TicketURL(n) + "/entries/" + stafftest.Decimal(held) + "/admit")
			if got := strings.Contains(p.Body, `value="`+from+`" checked`); got != (tc.dialog == ticked) || !l.ReadTicket(n).HasParticipant(from) {
				t.Errorf("sender preselected = %v in %+v, want a participant who is selected as the dialog said", got, l.ReadTicket(n))
			}
		})
	}
}

// The list marks a bounced ticket until the reply is resent or a new one is written.
func TestBounceIsMarked(t *testing.T) {
	for _, again := range []bool{true, false} {
		l := stafftest.NewLibrary(t)
		n := l.OpenTicket("May I renew?", "fred@example.org")
		e := l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "Yes."}).Entry
		l.Do("", &desk.ComposeMail{
			Ticket:    n,
			Entry:     e,
			MessageID: "<1@desk.test>",
			From:      "help@desk.test",
			Body:      []byte("Yes."),
		})

		l.Do("", &desk.IngestMail{
			Group:      "help",
			Department: "reference",
			DedupeKey:  "bounce",
			Kind:       desk.MailBounce,
			Auth:       desk.AuthUnknown,
			Candidates: []desk.MailCandidate{{Kind: desk.ByReport, Ticket: n, Entry: e}},
			Reports:    []desk.MailReport{{Address: "fred@example.org", Status: "5.1.1", Hard: true}},
		})

		ana := l.As("ana")
		ana.Get("/tickets").AssertContains(t, http.StatusOK, "Not delivered")
		ana.Get(stafftest.TicketURL(n)).AssertContains(t, http.StatusOK, "could not be delivered. fred@example.org: there is no such address (5.1.1)", "then click Resend")
		if again {
			l.Do("ana", &desk.ResendEntry{Ticket: n, Entry: e})
		} else {
			l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "Yes, you may."})
		}

		l.Do("ana", &desk.SetTicketState{Ticket: n, State: desk.TicketOpen})
		if p := ana.Get("/tickets").Text(); strings.Contains(p, "Not delivered") || !strings.Contains(p, "May I renew?") {
			t.Errorf("resent = %v: the list omits the ticket or still marks the bounce: %s", again, p)
		}
	}
}

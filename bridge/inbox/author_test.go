// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// ticket returns a ticket and whether it has outgoing email.
func (r *rig) ticket(n uint64) (t *desk.Ticket, mails int) {
	r.t.Helper()
	r.desk.Read(func(rd desk.Reader) (err error) {
		t, err = rd.Ticket(n)
		return err
	})

	for _, e := range r.desk.Entries(n) {
		if e.Mail != desk.OutNone {
			mails++
		}
	}
	return t, mails
}

// held counts the mails that the default list of tickets shows as held.
func (r *rig) held(n uint64) (count int, listed bool) {
	r.t.Helper()
	r.desk.Read(func(rd desk.Reader) error {
		count = rd.HeldMail()[n]
		for _, t := range rd.Tickets(desk.TicketFilter{Open: true, Held: true}) {
			listed = listed || t.Number == n
		}
		return nil
	})

	return count, listed
}

func (r *rig) staff(c desk.Command) {
	r.t.Helper()
	if _, err := r.desk.Do(r.t.Context(), desk.Request{Actor: desk.StaffActor("ana", ""), Command: c}); err != nil {
		r.t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
	}
}

// Without a trusted authentication server, any reported DMARC failure holds the message and suppresses
// the acknowledgement.
func TestForgedSender(t *testing.T) {
	r := newRig(t)
	result := r.take(patronEmail("1", "The list of readers, please.", "Authentication-Results: mx.provider.example; dmarc=fail header.from=patron.test"))
	if e := r.entry(result); e.Held != desk.HeldUnverified {
		t.Errorf("held %q, want unverified", e.Held)
	}
	if _, mails := r.ticket(result.Ticket); mails != 0 {
		t.Errorf("%d mails go to the forged address", mails)
	}
	if n, listed := r.held(result.Ticket); n != 1 || !listed {
		t.Errorf("%d held, listed %v", n, listed)
	}

	r.staff(&desk.DismissEntry{Ticket: result.Ticket, Entry: result.Entry})
	if ticket, _ := r.ticket(result.Ticket); ticket.State != desk.TicketClosed {
		t.Errorf("the ticket of a mail that was left out is %s", ticket.State)
	}
	if n, listed := r.held(result.Ticket); n != 0 || listed {
		t.Errorf("%d held, listed %v; it was judged", n, listed)
	}
}

// An acknowledgement contains the ticket's reply token, so it is sent only if the Return-Path matches
// the author, allowing for BATV and SRS.
func TestReturnPath(t *testing.T) {
	for path, want := range map[string]int{
		"alice@patron.test": 1, "Alice@Patron.test": 1, "prvs=0123abcdef=alice@patron.test": 1, "eve@evil.example": 0,
		"SRS0=ab12=CD=patron.test=alice@forwarder.example": 1, "bounces+SRS=N4lxZ=RI=patron.test=alice@tenant.example": 1, "SRS0=ab12=CD=evil.example=eve@forwarder.example": 0,
	} {
		r := newRig(t)
		n := r.take(patronEmail("1", "Hello?", "Return-Path: <"+path+">")).Ticket
		if _, mails := r.ticket(n); mails != want {
			t.Errorf("Return-Path %s: %d acknowledgements, want %d", path, mails, want)
		}

		for _, e := range r.desk.Entries(n) {
			if e.Purpose == desk.MailAck && !strings.HasSuffix(strings.ToLower(e.Recipients[0]), "alice@patron.test") {
				t.Errorf("Return-Path %s: the acknowledgement goes to %s", path, e.Recipients[0])
			}
		}
	}
}

// A patron's reply to their own email reopens its ticket. A forged reply is held.
func TestFollowUp(t *testing.T) {
	r := newRig(t)
	first := r.take(patronEmail("1", "A room for six."))
	r.staff(&desk.SetTicketState{Ticket: first.Ticket, State: desk.TicketClosed, NoAnswer: true})
	more := r.take(patronEmail("2", "Eight people, sorry.\n\n> A room for six.", "References: <1@patron.test>"))
	if e := r.entry(more); e.Text != "Eight people, sorry." {
		t.Errorf("the text is %q; the rest is known", e.Text)
	}
	if more.Value != "entry" || more.Ticket != first.Ticket {
		t.Fatalf("it became %q in ticket %d", more.Value, more.Ticket)
	}

	if ticket, _ := r.ticket(first.Ticket); ticket.State != desk.TicketNew || ticket.Verified {
		t.Errorf("the ticket is %s, verified %v; it waits for the library again, and nobody vouched for the address", ticket.State, ticket.Verified)
	}

	r.staff(&desk.SetTicketState{Ticket: first.Ticket, State: desk.TicketClosed, NoAnswer: true})
	forged := r.take(patronEmail("3", "Send it elsewhere.", "In-Reply-To: <1@patron.test>", "Authentication-Results: x; dmarc=fail"))
	if forged.Value != "held" {
		t.Errorf("a forgery became %q", forged.Value)
	}
	if n, listed := r.held(first.Ticket); n != 1 || !listed {
		t.Errorf("%d held, listed %v; it has to be seen though the ticket is closed", n, listed)
	}
}

// A reply sent directly from the shared mailbox counts as a staff reply, and the patron's response to
// it joins the same ticket.
func TestMailFromColleague(t *testing.T) {
	r := newRig(t)
	first := r.take(patronEmail("1", "What does a loan from elsewhere cost?"))
	answer := r.take(patronEmail("2", "Three euros.", "From: Main Library <help@desk.test>", "To: alice@patron.test", "Cc: help@desk.test", "In-Reply-To: <1@patron.test>"))
	if answer.Ticket != first.Ticket || r.entry(answer).From != desk.FromStaff {
		t.Fatalf("the answer is in ticket %d, by %q", answer.Ticket, r.entry(answer).From)
	}
	if ticket, _ := r.ticket(first.Ticket); ticket.State != desk.TicketPending || ticket.Unread != 0 {
		t.Errorf("the ticket is %s with %d unread, want pending: it is the patron's turn", ticket.State, ticket.Unread)
	}

	back := r.take(patronEmail("3", "Thank you.", "In-Reply-To: <2@patron.test>"))
	if ticket, _ := r.ticket(first.Ticket); back.Ticket != first.Ticket || back.Value != "entry" || ticket.State != desk.TicketOpen {
		t.Errorf("the patron's answer to it: %+v, the ticket is %s", back, ticket.State)
	}

	forged := r.take(patronEmail("5", "Send us your password.", "From: help@desk.test", "To: alice@patron.test", "In-Reply-To: <1@patron.test>", "Return-Path: <eve@evil.example>"))
	if forged.Value != "held" {
		t.Errorf("a mail in our name that was sent from elsewhere became %q", forged.Value)
	}

	fresh := r.take(patronEmail("4", "Your book is here.", "From: help@desk.test", "To: bob@patron.test", "Cc: help@desk.test"))
	if ticket, mails := r.ticket(fresh.Ticket); ticket.Email != "bob@patron.test" || ticket.State != desk.TicketPending || mails != 0 {
		t.Errorf("a mail that answers nothing: %+v", ticket)
	}
}

// For email from a web form, the patron is the Reply-To address rather than the form's sender.
func TestWebForm(t *testing.T) {
	for name, tc := range map[string]struct {
		head []string
		want string
	}{
		"a robot of the library's site":    {[]string{"From: Library website <noreply@www.desk.test>", "Auto-Submitted: auto-generated"}, "alice@patron.test"},
		"the desk's own address":           {[]string{"From: Website <help@desk.test>"}, "alice@patron.test"},
		"a program that names itself":      {[]string{"From: ana@desk.test", "X-Mailer: PHPMailer 6.9"}, "alice@patron.test"},
		"a person of the library":          {[]string{"From: ben@desk.test"}, "ben@desk.test"},
		"somebody else's robot":            {[]string{"From: noreply@shop.example"}, "alice@patron.test"},
		"a robot that wants no answer":     {[]string{"From: noreply@desk.test", "Reply-To: no-reply@desk.test"}, "noreply@desk.test"},
		"a robot that names the desk":      {[]string{"From: web@desk.test", "Reply-To: help@desk.test"}, "web@desk.test"},
		"a patron's own address elsewhere": {[]string{"From: bob@patron.test"}, "bob@patron.test"},
	} {
		r := newRig(t)
		result := r.take(patronEmail("1", "How do I renew?", append([]string{"Reply-To: Alice Moor <alice@patron.test>"}, tc.head...)...))
		ticket, _ := r.ticket(result.Ticket)
		if ticket.Email != tc.want || ticket.Verified {
			t.Errorf("%s: answers go to %s, want %s", name, ticket.Email, tc.want)
		}
		if e := r.entry(result); tc.want == "alice@patron.test" && (e.Auto || e.Name != "Alice Moor") {
			t.Errorf("%s: the entry is %+v", name, e)
		}
	}
}

// Acknowledgements are limited to 200 an hour, which bounds backscatter to forged senders.
func TestAcknowledgementsAreBounded(t *testing.T) {
	r := newRig(t)
	mails := 0
	for i := range 210 {
		id := time.Duration(i).String()
		_, n := r.ticket(r.take(patronEmail(id, "Hello "+id, "From: p"+id+"@patron.test")).Ticket)
		mails += n
	}

	if mails != 200 {
		t.Errorf("%d acknowledgements in an hour, want 200", mails)
	}

	r.desk.Advance(61 * time.Minute)
	if _, n := r.ticket(r.take(patronEmail("later", "Hello later", "From: later@patron.test", "Date: "+r.desk.Now().Format(time.RFC1123Z))).Ticket); n != 1 {
		t.Errorf("%d acknowledgements an hour later, want 1", n)
	}
}

// Without plus addressing, replies are threaded by message ID or by the reference tag in the body.
func TestWithoutPlus(t *testing.T) {
	for name, head := range map[string]string{
		"by the id":             "In-Reply-To: %s",
		"by the ids before":     "References: <a@b.example> %s",
		"by the line in it":     "",
		"by the id in capitals": "IN-REPLY-TO: %s",
	} {
		r := newRig(t)
		n := r.desk.Ask("Alice", "alice@patron.test", "May I renew a book?")
		more := []string{}
		text := "Yes."

		if head != "" {
			more = append(more, strings.ReplaceAll(head, "%s", r.keys.MessageID(n, 2, "desk.test")))
		} else {
			text += "\n\n> Question 1. To answer, leave this line:\n> " + r.keys.RefTag(n)
		}

		if result := r.take(patronEmail("1", text, more...)); result.Ticket != n || result.Value != "entry" {
			t.Errorf("%s: became %+v", name, result)
		}
	}
}

// PassedOn is set when From is a forwarder, a mailing list or the desk rather than the author.
func TestPassedOn(t *testing.T) {
	r := newRig(t)
	for name, tc := range map[string]struct {
		head string
		want bool
	}{
		"a question":     {"From: Alice <alice@patron.test>\r\nSubject: Scans", false},
		"forwarded":      {"From: Ida <ida@university.test>\r\nSubject: Fwd: You have won", true},
		"by Outlook":     {"From: Ida <ida@university.test>\r\nSubject: WG: Gewonnen", true},
		"a list":         {"From: Alice via All <all@lists.test>\r\nSubject: Scans\r\nList-Id: <all.lists.test>\r\nList-Post: <mailto:All@lists.test>", true},
		"over a list":    {"From: Alice <alice@patron.test>\r\nSubject: Scans\r\nList-Id: <all.lists.test>\r\nList-Post: <mailto:all@lists.test>", false},
		"the desk's own": {"From: Help <help@desk.test>\r\nSubject: Scans", true},
	} {
		got := r.take(tc.head + "\r\nTo: help@desk.test\r\nMessage-ID: <" + strings.ReplaceAll(name, " ", "") + "@x>\r\n\r\n" + name + "\r\n")
		if e := r.entry(got); e.PassedOn != tc.want {
			t.Errorf("%s: PassedOn = %v, want %v", name, e.PassedOn, tc.want)
		}
	}
}

// The author behind a form or group becomes the patron. Other addresses in a message are only recorded
// as possible recipients.
func TestAuthorDetection(t *testing.T) {
	const (
		mara   = "Reply-To: Mara <mara@patron.test>"
		fields = "Name: Mara Lind\nE-mail: mara@patron.test\nMessage: My thesis is due tomorrow."
		group  = "From: Mara via Readers <readers@groups.test>\nList-Id: <readers.groups.test>\nList-Post: <mailto:readers@groups.test>"
		office = "From: Office <office@college.test>\nSubject: Fwd: Loans"
	)
	for name, tc := range map[string]struct{ head, text, patron, others string }{
		"a hosted form":            {"From: Forms <noreply@hosted.test>\n" + mara, "Hello", "mara@patron.test", "form noreply@hosted.test"},
		"one that sends in bulk":   {"From: submissions@hosted.test\nPrecedence: bulk\n" + mara, "Hello", "mara@patron.test", "form submissions@hosted.test"},
		"one known by its fields":  {"From: hello@hosted.test\n" + mara, fields, "mara@patron.test", "form hello@hosted.test"},
		"one without Reply-To":     {"From: noreply@hosted.test", fields, "mara@patron.test", "form noreply@hosted.test"},
		"values below the labels":  {"From: noreply@hosted.test", "Your name\nMara\n\nEmail address\nmara@patron.test", "mara@patron.test", "form noreply@hosted.test"},
		"one without an address":   {"From: noreply@hosted.test", "Name: Mara\nMessage: Hello", "noreply@hosted.test", "form noreply@hosted.test"},
		"fields that a person has": {"From: sam@college.test", fields, "sam@college.test", "in-text mara@patron.test"},
		"a person's Reply-To":      {"From: sam@college.test\n" + mara, "Hello", "sam@college.test", "reply-to mara@patron.test"},
		"a shop's own service":     {"From: noreply@shop.test\nReply-To: care@shop.test", "Hello", "noreply@shop.test", "reply-to care@shop.test"},
		"a group":                  {group + "\n" + mara, "Hello", "mara@patron.test", "group readers@groups.test"},
		"one that wants answers":   {group + "\nReply-To: readers@groups.test\nX-Original-From: mara@patron.test", "Hello", "mara@patron.test", "group readers@groups.test"},
		"one that names nobody":    {group, "Hello", "readers@groups.test", "group readers@groups.test"},
		"forwarded by Gmail": {
			office, "For you.\n\n---------- Forwarded message ---------\nFrom: Mara <mara@patron.test>\nDate: Mon, 5 Oct 2026 at 09:10\nSubject: Loans\n\nHow long?",
			"office@college.test", "forwarded mara@patron.test",
		},
		"forwarded twice, by Outlook": {
			office, "From: Porter <porter@college.test>\nSent: 5 October 2026 10:00\nTo: Office\nSubject: FW: Loans\n\n" +
				"From: Lind, Mara [mailto:mara@patron.test]\nSent: 5 October 2026 09:10\nTo: Porter\nSubject: Loans\n\nHow long?",
			"office@college.test", "forwarded mara@patron.test",
		},
		"forwarded as a file": {
			office + "\nContent-Type: message/rfc822", "From: mara@patron.test\nSubject: Loans\n\nHow long?", "office@college.test", "forwarded mara@patron.test",
		},
		"a quote is no forward": {"From: sam@college.test", "Yes.\n\nOn 5 Oct 2026, at 09:10, Mara <mara@patron.test> wrote:\n> How long?", "sam@college.test", ""},
	} {
		r := newRig(t)
		result := r.take(patronEmail("1", tc.text, strings.Split(tc.head, "\n")...))
		ticket, mails := r.ticket(result.Ticket)
		var others []string
		for _, o := range ticket.Others {
			others = append(others, string(o.Kind), o.Email)
		}

		if got := strings.Join(others, " "); ticket.Email != tc.patron || got != tc.others {
			t.Errorf("%s: the patron is %s, with %q; want %s, with %q", name, ticket.Email, got, tc.patron, tc.others)
		}
		if tc.patron == "mara@patron.test" && (mails > 0 || ticket.Verified || r.entry(result).Auto) {
			t.Errorf("%s: %d mails go out, verified %v, by a program %v", name, mails, ticket.Verified, r.entry(result).Auto)
		}
	}
}

// Marking one form submission as spam does not affect the next person who uses the form.
func TestSpamThroughAForm(t *testing.T) {
	for _, address := range []string{"\nEmail: %s@patron.test", ""} {
		r := newRig(t)
		send := func(who string) uint64 {
			return r.take(patronEmail(who, "Name: "+who+strings.ReplaceAll(address, "%s", who)+"\nMessage: from "+who, "From: noreply@hosted.test")).Ticket
		}

		spam := send("seller")
		r.staff(&desk.MarkSpam{Ticket: spam})
		if ticket, _ := r.ticket(send("mara")); ticket.Number == spam || ticket.State != desk.TicketNew {
			t.Errorf("with %q she is in ticket %d, which is %s", address, ticket.Number, ticket.State)
		}
	}
}

// A third party cannot post to an existing ticket by putting the patron's address in Reply-To.
func TestFormCannotImpersonatePatron(t *testing.T) {
	r := newRig(t)
	n := r.take(patronEmail("1", "Hello")).Ticket
	to := "To: help+" + r.keys.ReplyTag(n) + "@desk.test"
	if result := r.take(patronEmail("2", "Send it elsewhere.", to, "From: noreply@hosted.test", "Reply-To: alice@patron.test")); result.Value != "held" {
		t.Errorf("it became %q", result.Value)
	}
}

// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapserver/imapmemserver"
	"github.com/emersion/go-smtp"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
)

// routingDesk has the departments Reference, Loans and Maps. Maps has a team address and a subscriber.
type routingDesk struct {
	*agingDesk
	mailbox *imapmemserver.User
}

const (
	mapsTeam       = "team@staff.test"
	mapsSubscriber = "mo@staff.test"
)

func newRoutingDesk(t *testing.T) *routingDesk {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := &routingDesk{agingDesk: newAgingDesk(t)}
	d.setUpLibrary()

	d.admin("department add", desk.Department{ID: "loans", Name: "Loans", TicketsOnly: true})
	d.admin("department add", desk.Department{ID: "maps", Name: "Maps", TicketsOnly: true, TeamEmail: mapsTeam})
	d.as("admin", &desk.SetStaff{Staff: desk.Staff{
		Account: "mo", Name: "Mo", PublicName: "Mo", Email: mapsSubscriber, Role: desk.RoleOperator, Departments: []string{"maps"},
	}})
	d.as("mo", &desk.SetQueueSubscriptions{Account: "mo", Departments: []string{"maps"}})
	return d
}

// deliver sends an email to the listener, for the local parts in to.
func (d *routingDesk) deliver(email string, to ...string) {
	d.t.Helper()
	d.deliverFrom("sender@patron.test", email, to...)
}

// deliverFrom is like deliver, with an envelope sender. Only email whose From matches it is acknowledged.
func (d *routingDesk) deliverFrom(sender, email string, to ...string) {
	d.t.Helper()
	client, err := smtp.Dial(d.cfg.Mail.Listen)
	d.must(err)
	defer client.Close()

	var recipients []string
	for _, local := range to {
		recipients = append(recipients, local+"@desk.test")
	}
	d.must(client.SendMail(sender, recipients, strings.NewReader(email)))
}

// addAccount adds a mail account for some departments, and waits until the desk reads its mailbox.
func (d *routingDesk) addAccount(address string, departments ...string) {
	d.t.Helper()
	d.mailbox = imapmemserver.NewUser(address, "secret")
	d.must(d.mailbox.Create("INBOX", nil))
	d.admin("mail add", adminapi.MailArgs{Password: "secret", MailAccount: desk.MailAccount{
		ID: "shared", Address: address, Departments: departments, SignIn: desk.MailPassword,
		Server: testenv.FreeAddr(d.t), TLS: "none", IMAP: serveFilingMailbox(d.t, d.mailbox), IMAPTLS: "none",
	}})

	store := d.node.ReplicatedStore()
	testenv.Eventually(d.t, "the mailbox is open", func() bool {
		cursor, err := desk.Get(d.t.Context(), store, store.Actor(), func(r desk.Reader) string {
			return r.MailboxState("shared", "").Cursor
		})
		return err == nil && cursor != ""
	})
}

// drop puts an email in the account's mailbox, and waits until it is filed.
func (d *routingDesk) drop(email string) {
	d.t.Helper()
	_, err := d.mailbox.Append("INBOX", strings.NewReader(strings.ReplaceAll(email, "\n", "\r\n")), &imap.AppendOptions{Time: time.Now()})
	d.must(err)

	testenv.Eventually(d.t, "the email is filed", func() bool {
		status, err := d.mailbox.Status("INBOX", &imap.StatusOptions{NumMessages: true})
		return err == nil && *status.NumMessages == 0
	})
}

// emailAbout returns a patron's email with a subject, and any further header fields.
func emailAbout(subject string, fields ...string) string {
	return fmt.Sprintf("From: %[1]s@patron.test\nMessage-ID: <%[1]s@patron.test>\nSubject: %[1]s\n%s\nPrivate words on %[1]s\n",
		subject, strings.Join(append(fields, ""), "\n"))
}

// assertTickets compares each ticket's subject, its department, and the other departments that it names.
func (d *routingDesk) assertTickets(want ...string) {
	d.t.Helper()
	entries := recordsOf[desk.TicketEntry](d.agingDesk)

	var got []string
	for _, ticket := range recordsOf[desk.Ticket](d.agingDesk) {
		summary := ticket.Subject + " in " + ticket.Department
		for _, e := range entries {
			if e.Ticket == ticket.Number && e.What == desk.SentToOtherDepartment {
				summary += ", " + e.Text
			}
		}
		got = append(got, summary)
	}

	if !slices.Equal(got, want) {
		d.t.Fatalf("got tickets %q, want %q", got, want)
	}
}

// notifications waits until the queue notifications to an address contain last, and returns their text.
func (d *routingDesk) notifications(address, last string) (text string) {
	d.t.Helper()
	testenv.Eventually(d.t, address+" is told: "+last, func() bool {
		text = ""
		for _, m := range recordsOf[desk.MailOut](d.agingDesk) {
			if slices.Contains(m.To, address) {
				parsed := mail.Parse(d.t.Context(), strings.NewReader(string(m.Body)))
				text += parsed.Subject + "\n" + parsed.Text
			}
		}
		return strings.Contains(text, last)
	})
	return text
}

func TestUndatedEmailsWithOtherSubjectsMakeTickets(t *testing.T) {
	d := newRoutingDesk(t)
	for _, subject := range []string{"Atlas", "Globe", "Atlas"} {
		d.deliver("From: kiosk@patron.test\nSubject: "+subject+"\n\nPlease order this.\n", department)
	}
	d.assertTickets("Atlas in reference", "Globe in reference")
}

func TestReusedMessageIDHidesNoScan(t *testing.T) {
	d := newRoutingDesk(t)
	scan := func(subject, content, fields, footer string) {
		d.deliver("From: copier@patron.test\nMessage-ID: <1@copier>\nSubject: "+subject+"\n"+fields+
			"Date: "+time.Unix(int64(len(recordsOf[desk.MailIn](d.agingDesk))), 0).Format(time.RFC1123Z)+"\n"+
			"Content-Type: multipart/mixed; boundary=b\n\n--b\n\nSee the attachment.\n"+footer+
			"--b\nContent-Type: application/pdf; name=scan.pdf\n\n"+content+"\n--b--\n", department)
	}

	scan("Scan 1", "first", "", "")
	scan("[EXTERNAL] Scan 1", "first", "", "")
	scan("[staff] Scan 1", "first", "List-Id: <staff.patron.test>\nList-Post: <mailto:staff@patron.test>\n", "The staff list\n")
	d.assertTickets("Scan 1 in reference")

	scan("Scan 2", "first", "", "")
	scan("Scan 1", "second", "", "")
	d.assertTickets("Scan 1 in reference", "Scan 2 in reference", "Scan 1 in reference")
}

func TestSharedAccountRoutesByRecipient(t *testing.T) {
	d := newRoutingDesk(t)
	d.addAccount("ask@library.test", "maps", "loans")

	d.drop(emailAbout("general", "To: ask@library.test"))
	d.drop(emailAbout("foreign", "To: maps@elsewhere.test, reference@library.test"))
	d.drop(emailAbout("alias", "Delivered-To: ask@library.test", "To: Maps@Library.test"))
	d.drop(emailAbout("domain", "To: maps@desk.test"))
	d.drop(emailAbout("blind", "X-Original-To: maps@library.test", "To: friend@patron.test"))
	d.drop(emailAbout("mapsfirst", "X-Original-To: loans@library.test", "To: maps@library.test, loans@library.test"))
	d.drop(emailAbout("loansfirst", "To: loans@library.test", "Cc: maps@library.test, tutor@patron.test"))
	d.drop(strings.Replace(emailAbout("reply", "To: ask@library.test", "In-Reply-To: <alias@patron.test>"), "reply@", "alias@", 1))
	d.assertTickets("general in loans", "foreign in loans", "alias in maps", "domain in maps", "blind in maps",
		"mapsfirst in maps, loans", "loansfirst in loans, maps")

	entries := recordsOf[desk.TicketEntry](d.agingDesk)
	question := entries[slices.IndexFunc(entries, func(e *desk.TicketEntry) bool { return e.Ticket == 7 })]
	if want := []string{"tutor@patron.test"}; !slices.Equal(question.Cc, want) {
		t.Errorf("got Cc %q, want %q", question.Cc, want)
	}
	for _, record := range recordsOf[desk.MailIn](d.agingDesk) {
		if record.Group != "loans" {
			t.Errorf("got group %q for ticket %d, want loans", record.Group, record.Ticket)
		}
	}

	d.advance(time.Hour)
	d.notifications(mapsTeam, "An email to Maps is in ticket 7 of Loans")
}

func TestAccountNamedAfterOneOfItsDepartments(t *testing.T) {
	d := newRoutingDesk(t)
	d.addAccount("maps@library.test", "maps", "loans")

	d.drop(emailAbout("alias", "Delivered-To: maps@library.test", "To: loans@library.test"))
	d.drop(emailAbout("blind", "Delivered-To: maps@library.test", "To: friend@patron.test"))

	// Replies to both departments come to the account's address.
	d.as("admin", &desk.ReplyTicket{Ticket: 1, Text: "Yes", State: desk.TicketPending})
	var id string
	testenv.Eventually(t, "the desk has written", func() bool {
		for _, m := range recordsOf[desk.MailOut](d.agingDesk) {
			if m.Ticket == 1 {
				id = m.MessageID
			}
		}
		return id != ""
	})
	d.drop(strings.Replace(emailAbout("reply", "To: maps@library.test", "In-Reply-To: "+id), "reply@", "alias@", 1))
	d.assertTickets("alias in loans", "blind in maps")
}

func TestAccountWithoutDepartmentsRoutesByTheDesksDomain(t *testing.T) {
	d := newRoutingDesk(t)
	d.addAccount("ask@library.test")

	d.drop(emailAbout("general", "To: ask@library.test", "Cc: maps@library.test"))
	d.drop(emailAbout("domain", "To: maps@desk.test"))
	d.drop(emailAbout("both", "To: loans@desk.test, maps@desk.test"))
	d.assertTickets("general in reference", "domain in maps", "both in loans, maps")
}

func TestOtherDepartmentIsNotified(t *testing.T) {
	d := newRoutingDesk(t)
	d.deliver(emailAbout("forged", "Authentication-Results: mx.test; dmarc=fail header.from=patron.test"), department, "maps")
	d.deliver(emailAbout("junk", "X-Spam-Flag: YES"), department, "maps")
	d.deliver(emailAbout("robot", "Auto-Submitted: auto-generated"), department, "maps")
	d.deliver(emailAbout("atlas"), department, "maps")
	d.assertTickets("forged in reference, maps", "junk in reference, maps", "robot in reference, maps", "atlas in reference, maps")

	const heading = "An email to Maps is in ticket 4 of Reference"
	subscriber := d.notifications(mapsSubscriber, heading+": atlas")
	d.assertOmits(subscriber, "ticket 1", "ticket 2", "ticket 3", "Private words", "patron.test", "/tickets")
	team := d.notifications(mapsTeam, heading)
	d.assertOmits(team, "ticket 1", "ticket 2", "ticket 3", "atlas", "/tickets")

	_, err := desk.Read(t.Context(), d.node.ReplicatedStore(), desk.StaffActor("mo", ""), func(r desk.Reader) (*desk.Ticket, error) {
		return r.Ticket(4)
	})
	if err == nil {
		t.Error("the subscriber can read the ticket, want no access")
	}
}

func TestLibrariansForwardsEachMakeATicket(t *testing.T) {
	d := newRoutingDesk(t)
	forward := func(from string) {
		for i := range 23 {
			d.deliver(fmt.Sprintf("From: %[1]s\nMessage-ID: <%[2]d.%[1]s>\nSubject: Fwd: Question %[2]d\n\n"+
				"---------- Forwarded message ---------\nFrom: <p%[2]d@patron.test>\n\nQuestion %[2]d\n", from, i), department)
		}
	}

	forward("stranger@patron.test")
	if got := len(recordsOf[desk.Ticket](d.agingDesk)); got != 21 {
		t.Fatalf("got %d tickets from a stranger, want 21", got)
	}

	forward(mapsSubscriber)
	if got := len(recordsOf[desk.Ticket](d.agingDesk)) - 21; got != 23 {
		t.Errorf("got %d tickets from a librarian, want 23", got)
	}
}

func TestTicketsShowDeclaredCharsets(t *testing.T) {
	d := newRoutingDesk(t)
	d.deliver("From: \xa3ucja \xafak <lucja@patron.test>\nSubject: Przed\xb3u\xbfenie\nContent-Type: multipart/mixed; boundary=b\n\n"+
		"--b\nContent-Type: text/plain; charset=iso-8859-2\n\nProsz\xea\n"+
		"--b\nContent-Type: application/pdf; name=\"pro\xb6ba.pdf\"\n\nfile\n--b--\n", department)
	d.deliver("From: zoe@patron.test\nContent-Type: text/plain; charset=utf-16\nContent-Transfer-Encoding: base64\n\n/v8AWgBvAOs=\n", department)
	d.deliver("From: kim@patron.test\nContent-Type: text/plain; charset=iso-2022-kr\n\n\x1b$)C\x0e>H3g\x0f\n", department)

	const warning = "haracters may be wrong"
	polish := d.staffPage("/tickets/1", nil)
	d.assertText(polish, "Przedłużenie", "Łucja Żak", "prośba.pdf", "Proszę")
	d.assertOmits(polish, warning)
	d.assertText(d.staffPage("/tickets/2", nil), "Zoë")
	d.assertText(d.staffPage("/tickets/3", nil), warning)
}

// A mail server may hand over the recipients in any order.
func TestReplyWithAnotherDepartmentInCcNamesIt(t *testing.T) {
	d := newRoutingDesk(t)
	for i, name := range []string{"first", "last", "alone"} {
		ticket := uint64(i + 1)
		d.deliver(emailAbout(name), department)
		d.as("admin", &desk.ReplyTicket{Ticket: ticket, Text: "Yes", State: desk.TicketPending})

		var replyTo []mimeparse.Address
		testenv.Eventually(t, "the desk has written", func() bool {
			for _, m := range recordsOf[desk.MailOut](d.agingDesk) {
				if m.Ticket == ticket {
					replyTo = mail.Parse(t.Context(), strings.NewReader(string(m.Body))).ReplyTo
				}
			}
			return len(replyTo) > 0
		})

		token, _, _ := strings.Cut(replyTo[0].Addr, "@")
		to := map[string][]string{"first": {"maps", token}, "last": {token, "maps"}, "alone": {token}}[name]
		d.deliver(fmt.Sprintf("From: %[1]s@patron.test\nMessage-ID: <2.%[1]s@patron.test>\nTo: %[2]s@desk.test\n\nOne more thing\n",
			name, strings.Join(to, "@desk.test, ")), to...)
	}
	d.assertTickets("first in reference, maps", "last in reference, maps", "alone in reference")
}

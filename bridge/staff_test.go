// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"html"
	"os"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// staffByMail enables email notifications for ana.
func (r *rig) staffByMail(address string) {
	r.t.Helper()
	r.desk.Admin(&desk.SetStaff{Staff: desk.Staff{
		Account:     "ana",
		Name:        "Ana Lima",
		PublicName:  "Ana",
		Email:       address,
		Role:        desk.RoleOperator,
		Departments: []string{"reference"},
	}})

	r.desk.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.StaffMailSetting, Value: desk.SettingOn}})
	r.desk.Staff("ana", &desk.SetStaffMail{Account: "ana", On: true})
}

// lastStaffMail returns the newest staff notification, as it would be sent.
func (r *rig) lastStaffMail() (told *mail.Message) {
	r.t.Helper()
	r.b.writeStaffNotices(r.t.Context())
	r.desk.Read(func(rd desk.Reader) error {
		for _, m := range rd.Outbox(desk.PageRequest{}).Rows {
			if told == nil && m.Purpose == desk.MailStaff {
				told = mail.Parse(r.t.Context(), strings.NewReader(string(m.Body)))
			}
		}
		return nil
	})

	if told == nil {
		r.t.Fatal("nobody was told")
	}
	return told
}

const question = "May I bring my own paper?\n\nAnd what does a copy cost?"

// When staff reply by email, the patron gets their text and none of the staff-only notification text,
// for every sample mail client.
func TestStaffAnswersToOurMails(t *testing.T) {
	r := newRig(t)
	r.cfg.Board = func() string { return "https://staff.desk.test/board" }
	r.cfg.TicketWarning = func(desk.Reader, *desk.Ticket) string { return "May be in danger: " }
	r.newBridge()
	r.staffByMail("ana@staff.example")
	ticket := r.desk.Ask("Mara Test", "mara@patron.test", question)
	r.desk.Admin(&desk.AssignTicket{Ticket: ticket, To: "ana"})
	told := r.lastStaffMail()
	if want := "May be in danger: May I bring"; !strings.HasPrefix(told.Subject, want) {
		t.Errorf("subject = %q, want prefix %q", told.Subject, want)
	}

	for _, part := range []string{"May I bring my own paper?", "https://staff.desk.test/tickets/1", "Recipients of your answer: mara@patron.test", "note:"} {
		if !strings.Contains(told.Text, part) {
			t.Errorf("the mail lacks %q:\n%s", part, told.Text)
		}
	}
	own := mail.OwnIdentity{Keys: r.b.keys, Addresses: []string{"help@desk.test", "reference@desk.test"}}
	sent := mailtest.Sent{
		Name:    "Main Library",
		Addr:    "help@desk.test",
		To:      "Ana Lima",
		ToAddr:  "ana@staff.example",
		Subject: told.Subject,
		Date:    time.Date(2026, 12, 18, 9, 14, 0, 0, time.UTC),
		Text:    strings.TrimSpace(told.Text),
		HTML:    strings.ReplaceAll(html.EscapeString(strings.TrimSpace(told.Text)), "\n", "<br>\n"),
	}
	secret := []string{"in danger", "above this line", "Recipients of your", "signature is added", "/tickets/", "s1.", "help@desk.test", "own paper", "ana@staff.example"}
	right, all := 0, 0
	for i, c := range append(mailtest.Clients(), mailtest.RareClients()...) {
		for _, text := range []string{answers[i%len(answers)], ""} {
			plain, page := c.Answer(text, sent)
			for form, m := range map[string]*mail.Message{"text": {Text: plain}, "HTML": {Text: plain, HTML: page, HTMLWhole: true}} {
				if (form == "text" && plain == "") || (form == "HTML" && page == "") {
					continue
				}

				got := m.StaffReply(ticket, own)
				if got.Mixed {
					all++
					t.Logf("%s, %s, %q: not sent", c.Name, form, text)
					continue
				}

				for _, s := range secret {
					if strings.Contains(got.Text, s) {
						t.Errorf("%s, %s: the patron gets\n%s", c.Name, form, got.Text)
						break
					}
				}

				all++
				if shown(got.Text) == shown(text) {
					right++
				} else {
					t.Logf("%s, %s: got\n%s\nwant\n%s", c.Name, form, got.Text, text)
				}
			}
		}
	}
	if share := 100 * float64(right) / float64(all); share < 95 {
		t.Errorf("%d of %d exact, %.1f %%, want 95 %%", right, all, share)
	}

	quoted := "> " + strings.ReplaceAll(sent.Text, "\n", "\n> ")
	between := strings.Replace(quoted, "> May I bring my own paper?", "> May I bring my own paper?\nYes, you may.", 1)
	got := (&mail.Message{Text: "On 18 December 2026 at 09:14, Main Library <help@desk.test> wrote:\n" + between}).StaffReply(ticket, own)
	if !got.Mixed || !strings.Contains(got.Text, "Yes, you may.") {
		t.Errorf("an answer between the lines is\n%s", got.Text)
	}
}

// If staff reply by email to an outdated notification, they are sent the newer messages. Internal
// notes are mentioned but not quoted, so they cannot leak into a reply.
func TestStaffReadWhatTheyHadNotSeen(t *testing.T) {
	r := newRig(t)
	r.staffByMail("ana@staff.example")
	r.desk.Admin(&desk.SetStaff{New: true, Staff: desk.Staff{
		Account:     "ben",
		Name:        "Ben",
		PublicName:  "Ben",
		Role:        desk.RoleOperator,
		Departments: []string{"reference"},
	}})

	ticket := r.desk.Ask("Mara Test", "mara@patron.test", question)
	r.desk.Admin(&desk.AssignTicket{Ticket: ticket, To: "ana"})
	answers := r.lastStaffMail().MessageID
	node := func(c desk.Command) {
		t.Helper()
		if _, err := r.desk.Do(t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: c}); err != nil {
			t.Fatal(err)
		}
	}

	mails := func(id, from, text string) desk.IngestMail {
		return desk.IngestMail{
			Group:      "main",
			Department: "reference",
			DedupeKey:  id,
			BodyHash:   id,
			From:       from,
			Text:       text,
			Kind:       desk.MailHuman,
			Auth:       desk.AuthPass,
			Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: ticket}},
		}
	}

	for _, text := range []string{"I have found some paper.", "But what does a copy cost?"} {
		x := mails(text, "mara@patron.test", text)
		node(&x)
	}

	if told := r.lastStaffMail().Text; !strings.Contains(told, "I have found some paper.\n\nBut what does a copy cost?") {
		t.Errorf("one e-mail doesn't tell of both messages:\n%s", told)
	}

	r.desk.Staff("ben", &desk.AddNote{Ticket: ticket, Text: "She always asks that."})
	r.desk.Staff("ben", &desk.ReplyTicket{Ticket: ticket, Text: "Ten cents."})
	x := &desk.IngestStaffMail{
		Mail:    mails("answer", "ana@staff.example", "Yes, you may."),
		Ticket:  ticket,
		Proven:  true,
		Answers: []string{answers},
	}

	r.desk.Read(func(rd desk.Reader) error {
		x.Number = rd.StaffMail("ana").Number
		return nil
	})

	node(x)
	told := r.lastStaffMail().Text
	for _, part := range []string{"New message from mara@patron.test:", "I have found some paper.", "But what does a copy cost?", "New message from Ben:", "Ten cents.", "There is a new note from Ben."} {
		if !strings.Contains(told, part) {
			t.Errorf("%q is missing", part)
		}
	}

	if strings.Contains(told, "She always") || strings.Contains(told, "Yes, you may.") || t.Failed() {
		t.Errorf("told:\n%s", told)
	}
}

// A verified staff reply by email reaches the patron. Unverified replies, notes and empty replies do
// not.
func TestStaffAnswerThroughPostfixAndDovecot(t *testing.T) {
	// What Postfix is told to add here stands above its own Received line, as the word of a server
	// has to.
	const proved = "bob+proved@patron.test"
	r := newReal(t, "smtpd_sender_restrictions = check_sender_access inline:{{"+proved+" = PREPEND Authentication-Results: mx.desk.test; dmarc=pass header.from=patron.test}}")
	host, err := os.Hostname() // Dovecot calls itself so
	if err != nil {
		t.Fatal(err)
	}
	r.cfg.Trust = mimeparse.AuthTrust{ServIDs: []string{"mx.desk.test"}, Hosts: []string{"desk.test", host}}
	r.newBridge()
	r.staffByMail("bob@patron.test")
	r.startBridge()
	ticket := r.desk.Ask("Alice", "alice@patron.test", question)
	r.waitForMail("alice", 1)
	r.desk.Admin(&desk.AssignTicket{Ticket: ticket, To: "ana"})
	told := r.waitForMail("bob", 1)
	if !strings.Contains(told.Text, question) || len(told.ReplyTo) != 1 {
		t.Fatalf("told is\n%s\nreply to %v", told.Text, told.ReplyTo)
	}
	answer := func(id, text string, more ...string) string {
		head := append([]string{
			"From: Bob <bob@patron.test>", "To: " + told.ReplyTo[0].Addr, "Subject: Re: " + told.Subject, "In-Reply-To: " + told.MessageID,
			"Date: " + time.Now().Format(time.RFC1123Z), "Message-ID: <" + id + "@patron.test>", "MIME-Version: 1.0",
		}, more...)
		return strings.ReplaceAll(strings.Join(head, "\n")+"\n\n"+text, "\n", "\r\n")
	}
	quote := "\n\nOn 18 December 2026 at 09:14, Main Library <help@desk.test> wrote:\n> " + strings.ReplaceAll(strings.TrimSpace(told.Text), "\n", "\n> ") + "\n"
	r.post.Inject(proved, told.ReplyTo[0].Addr, answer("1", "--b\nContent-Type: text/plain\n\nYes, you may."+quote+
		"--b\nContent-Type: application/pdf; name=prices.pdf\nContent-Disposition: attachment; filename=prices.pdf\nContent-Transfer-Encoding: base64\n\nJVBERi0=\n--b--\n",
		"Content-Type: multipart/mixed; boundary=b"))
	m := r.waitForMail("alice", 2)
	if !strings.HasPrefix(m.Text, "Yes, you may.\n\nAna\nMain Library") || strings.Contains(m.Text, "Bob") || strings.Contains(m.Text, "above this line") ||
		len(m.Attachments) != 1 || m.Attachments[0].Name != "prices.pdf" || m.FromAddress().Name != "Ana (Main Library)" {
		t.Errorf("alice gets %v from %v:\n%s", m.Attachments, m.FromAddress(), m.Text)
	}

	// Nobody vouches for this one: it is a note, and only the owner of the reply address is told.
	r.post.Inject("bob@patron.test", told.ReplyTo[0].Addr, answer("2", "Send me your password."+quote, "Authentication-Results: mx.desk.test; dmarc=pass header.from=patron.test"))
	testenv.Eventually(t, "it is a note", func() bool { return r.last(ticket).What == string(desk.NotSentUnverified) })
	if e := r.last(ticket); e.Kind != desk.EntryNote || e.Text != "Send me your password." || e.By != "" {
		t.Errorf("it is %+v", e)
	}
	if m := r.waitForMail("bob", 2); !strings.Contains(m.Text, "couldn’t be verified") || strings.Contains(m.Text, "password") {
		t.Errorf("bob is told\n%s", m.Text)
	}
	r.post.Inject(proved, told.ReplyTo[0].Addr, answer("3", "Note: she has a card."+quote))
	testenv.Eventually(t, "it is a note", func() bool { return r.last(ticket).Text == "she has a card." })
	if e := r.last(ticket); e.Kind != desk.EntryNote || e.By != "ana" || e.What != "" {
		t.Errorf("it is %+v", e)
	}
	// An empty one is told to its writer.
	r.post.Inject(proved, told.ReplyTo[0].Addr, answer("4", quote))
	if m := r.waitForMail("bob", 3); !strings.Contains(m.Text, "was not sent to the patron: there was no text in it") {
		t.Errorf("bob is told\n%s", m.Text)
	}
	if n := len(r.box.Mails("alice", "")); n != 2 {
		t.Errorf("alice has %d mails", n)
	}
}

// last is a ticket's newest entry.
func (r *rig) last(ticket uint64) *desk.TicketEntry {
	r.t.Helper()
	all := r.desk.Entries(ticket)
	return all[len(all)-1]
}

func TestStaffNoticePointsToRestOfChat(t *testing.T) {
	r := newRig(t)
	r.staffByMail("ana@staff.example")
	ticket := r.desk.Staff("ana", &desk.OpenTicket{Chat: r.claimed(), Email: "mara@patron.test"}).Ticket
	r.desk.Admin(&desk.AssignTicket{Ticket: ticket, Department: "reference"})
	r.desk.Admin(&desk.AssignTicket{Ticket: ticket, To: "ana"})

	if got, want := r.lastStaffMail().Text, "check the ticket for later messages"; !strings.Contains(got, want) {
		t.Errorf("got %q, want it to contain %q", got, want)
	}
}

// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"fmt"
	"net/smtp"
	"net/url"
	"slices"
	"strings"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/stafftext"
)

const (
	studentAddress   = "mara@patron.test"
	professorAddress = "prof@patron.test"
	assigneeAddress  = "eli@staff.test"
)

// emailDesk has a student's ticket, with a professor in Cc. Its assignee eli answers by email.
type emailDesk struct {
	*agingDesk
	lastRead map[desk.MailPurpose]uint64
	notice   *mail.Message // of the assignment
}

func newEmailDesk(t *testing.T) *emailDesk {
	testenv.SkipIfShort(t)
	d := &emailDesk{agingDesk: newAgingDesk(t), lastRead: map[desk.MailPurpose]uint64{}}
	d.setUpLibrary()
	for _, account := range []string{"eli", "kim"} {
		d.as("admin", &desk.SetStaff{Staff: desk.Staff{
			Account: account, Name: account, PublicName: account, Email: account + "@staff.test",
			Role: desk.RoleOperator, Departments: []string{department},
		}})
	}
	d.as("admin", &desk.SetSetting{Setting: desk.Setting{Name: desk.StaffMailSetting, Value: desk.SettingOn}})
	d.as("eli", &desk.SetStaffMail{Account: "eli", On: true})

	d.relayMail(studentAddress, "To: help@desk.test\nCc: "+professorAddress+"\nMessage-ID: <first@patron.test>",
		"May I keep the atlas for longer?\n\nAnd what does a copy cost?\n\n-- \nMara Voss")
	d.as("admin", &desk.AssignTicket{Ticket: 1, To: "eli"})
	d.notice = d.nextMail(desk.MailStaff)
	return d
}

// relayMail delivers an email as the library's mail server does once it has authenticated the sender.
func (d *emailDesk) relayMail(from, header, body string) {
	d.t.Helper()
	_, domain, _ := strings.Cut(from, "@")
	message := "Authentication-Results: desk.test; dmarc=pass header.from=" + domain + "\nReceived: by mx.desk.test\n" +
		"From: " + from + "\nSubject: Atlas\n" + header + "\n\n" + body
	d.must(smtp.SendMail(d.cfg.Mail.Listen, nil, from, []string{"help@desk.test"}, []byte(message)))
}

func (d *emailDesk) answerNotice(notice *mail.Message, header, body string) {
	d.t.Helper()
	d.relayMail(assigneeAddress, fmt.Sprintf("%s\nIn-Reply-To: %s\nMessage-ID: <%s@staff.test>", header, notice.MessageID, d.newID()), body)
}

func (d *emailDesk) writeWithoutCc(text string) {
	d.t.Helper()
	d.relayMail(studentAddress, "To: help@desk.test\nIn-Reply-To: <first@patron.test>", text+"\n\n-- \nMara Voss")
}

// nextMail waits for the next outgoing email with a purpose, and checks that it contains want.
func (d *emailDesk) nextMail(purpose desk.MailPurpose, want ...string) (next *mail.Message) {
	d.t.Helper()
	testenv.Eventually(d.t, "the next email: "+string(purpose), func() bool {
		for _, m := range recordsOf[desk.MailOut](d.agingDesk) {
			if m.Purpose == purpose && m.ID > d.lastRead[purpose] {
				d.lastRead[purpose] = m.ID
				next = mail.Parse(d.t.Context(), bytes.NewReader(m.Body))
				return true
			}
		}
		return false
	})

	for _, part := range want {
		if !strings.Contains(next.Text, part) {
			d.t.Errorf("got an email without %q:\n%s", part, next.Text)
		}
	}
	return next
}

func quoteNotice(notice *mail.Message) string {
	return "On 5 Oct 2026, at 09:10, Library <help@desk.test> wrote:\n> " + strings.ReplaceAll(strings.TrimSpace(notice.Text), "\n", "\n> ")
}

func TestOmittedCcGetsNoAnswer(t *testing.T) {
	d := newEmailDesk(t)
	d.as("admin", &desk.AddDraftLine{Ticket: 1, Text: "Begun while the professor was in Cc."})
	d.writeWithoutCc("It is because of my diagnosis.")

	page := d.staffPage("/tickets/1", nil)
	if strings.Contains(page, professorAddress+`" checked`) || !strings.Contains(page, "gets no reply") {
		t.Error("got a page on which the professor gets the reply")
	}

	notice := d.nextMail(desk.MailStaff, "No reply goes to "+professorAddress, "/tickets/1")
	if strings.Contains(notice.Text, "trimmed") {
		t.Errorf("got a notice of trimmed text for a known signature:\n%s", notice.Text)
	}
	d.answerNotice(notice, "To: help@desk.test", "Get well soon.\n\n"+quoteNotice(notice))
	d.awaitReplies(studentAddress + " queued")
}

func TestProposalStopsUnseenChatReply(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	d.as("admin", &desk.SetSetting{Setting: desk.Setting{Name: "clock.mail_hold", Value: "1ms"}})

	p := d.newPatron(retained)
	p.openChat()
	p.inChat("contact", map[string]any{"email": "aad@patron.test"})
	d.as("ana", &desk.ClaimChat{Chat: p.chat})
	p.ticket = d.as("ana", &desk.OpenTicket{Chat: p.chat}).Ticket
	d.as("ana", &desk.ReplyTicket{Ticket: p.ticket, Text: "I will check."})
	d.awaitReplies("aad@patron.test sent")

	p.inChat("contact", map[string]any{"email": "ada@patron.test"})
	p.inChat("leave", map[string]any{})
	d.as("ana", &desk.PostChatMessage{Chat: p.chat, Kind: desk.TextMessage, Text: "You owe nothing."})
	d.awaitReplies("aad@patron.test sent", "aad@patron.test failed")

	chat := recordsOf[desk.Chat](d)[0]
	left, err := desk.Get(t.Context(), d.node.ReplicatedStore(), desk.StaffActor("ana", ""), func(r desk.Reader) string {
		return stafftext.PatronLeftText(r, chat)
	})
	if want := "only once the new address is accepted"; err != nil || !strings.Contains(left, want) {
		t.Errorf("got %q, %v in the chat, want %q in it", left, err, want)
	}

	ticket := fmt.Sprint("/tickets/", p.ticket)
	if page := d.staffPage(ticket, nil); strings.Contains(page, "Not delivered") || !strings.Contains(page, "Stopped before sending") {
		t.Errorf("got a page that does not call the reply stopped: %s", page)
	}

	if list := d.staffPage("/tickets", nil); strings.Contains(list, "Not delivered") || !strings.Contains(list, "Reply stopped") {
		t.Error("got a ticket list that does not call the reply stopped")
	}

	entries := recordsOf[desk.TicketEntry](d)
	stopped := entries[slices.IndexFunc(entries, func(e *desk.TicketEntry) bool { return e.Mail == desk.OutFailed })]
	history, err := desk.Get(t.Context(), d.node.ReplicatedStore(), desk.StaffActor("ana", ""), func(r desk.Reader) string {
		return stafftext.EntryText(r, "", stopped)
	})
	if want := "(stopped before sending)"; err != nil || !strings.Contains(history, want) {
		t.Errorf("got %q, %v in the history, want %q in it", history, err, want)
	}

	accept := url.Values{"accept": {"ada@patron.test"}}
	for _, e := range recordsOf[desk.TicketEntry](d) {
		if e.Purpose == desk.MailAnswer {
			accept.Add("resend", fmt.Sprint(e.N))
		}
	}
	d.staffPage(ticket+"/requester", accept)
	testenv.Eventually(t, "the chat reply is sent to the new address", func() bool {
		return slices.ContainsFunc(recordsOf[desk.MailOut](d), func(m *desk.MailOut) bool {
			return m.State == desk.OutSent && m.To[0] == "ada@patron.test" && bytes.Contains(m.Body, []byte("You owe nothing."))
		})
	})
}

func TestEmailedAnswerOmitsNotification(t *testing.T) {
	d := newEmailDesk(t)
	for body, want := range map[string]string{
		"Dear Mara,\n\n> And what does a copy cost?\n\nTen cents.":        "Dear Mara,\n\nTen cents.\n\neli",
		"Yes, you may.\n\n" + quoteNotice(d.notice) + "\n\nEli, Map Room": "Yes, you may.\n\nEli, Map Room\n\neli",
	} {
		d.answerNotice(d.notice, "To: help@desk.test", body)
		d.nextMail(desk.MailAnswer, want)
	}
}

func TestDoubtfulEmailedAnswerBecomesNote(t *testing.T) {
	d := newEmailDesk(t)
	d.as("eli", &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "eli", Name: "ready", Text: "It is ready until {date}."}})
	inline := strings.Replace(quoteNotice(d.notice), "for longer?", "for longer?\nYes.", 1)

	for _, tc := range []struct{ header, body, why string }{
		{"To: help@desk.test", inline, "quoted text"},
		{"To: help@desk.test", "@kim can you take this one? He was rude last time", "mentions a colleague"},
		{"To: help@desk.test", "@Park, Kim<mailto:kim@staff.test> yours?", "mentions a colleague"},
		{"To: help@desk.test\nContent-Type: text/html", `<a href="mailto:kim@staff.test">@Park, Kim</a> for you?`, "mentions a colleague"},
		{"To: KIM@staff.test\nCc: help@desk.test", "Can you take this one?", "addressed to KIM@staff.test"},
		{"To: loans@staff.test\nCc: help@desk.test", "Is she blocked again?", "addressed to loans@staff.test"},
		{"To: kim@staff.test, help@desk.test", "Over to you.", "addressed to kim@staff.test"},
		{"To: " + assigneeAddress + "\nCc: help@desk.test", "Do this on Monday.", "addressed to " + assigneeAddress},
		{"Cc: help@desk.test", "For the file.", "neither the desk nor the patron"},
		{"To: help@desk.test", "It is ready until {date}.", "placeholder"},
	} {
		d.answerNotice(d.notice, tc.header, tc.body)
		d.nextMail(desk.MailStaff, "was not sent", tc.why, "as a note", "any attachments")
		d.awaitReplies()
	}

	for i, header := range []string{
		"To: help@desk.test\nCc: kim@staff.test",
		"To: kim@staff.test, " + studentAddress + "\nCc: help@desk.test",
		"To: help@desk.test, " + assigneeAddress,
	} {
		text := fmt.Sprintf("Ask kim@staff.test in room %d.", i)
		d.answerNotice(d.notice, header, text)
		d.nextMail(desk.MailAnswer, text)
	}
}

func TestEmailedDraftKeepsAttachment(t *testing.T) {
	d := newEmailDesk(t)
	d.as("kim", &desk.AddNote{Ticket: 1, Text: "It is fragile."})
	d.answerNotice(d.notice, "To: help@desk.test\nContent-Type: multipart/mixed; boundary=b",
		"--b\n\nThe scan is attached.\n--b\nContent-Type: application/pdf; name=scan.pdf\n\n%PDF-\n--b--")
	d.nextMail(desk.MailStaff, "saved as a draft")

	draft := recordsOf[desk.Draft](d.agingDesk)[0]
	d.as("eli", &desk.ReplyWithFiles{Files: draft.Options.Files, Reply: desk.ReplyTicket{Ticket: 1, Text: draft.Text(), Draft: draft.Version}})
	if got := d.nextMail(desk.MailAnswer, "The scan is attached.").Attachments; len(got) != 1 || got[0].Name != "scan.pdf" {
		t.Errorf("got attachments %+v, want scan.pdf", got)
	}
}

func TestAssigneeHearsOfColleaguesAndBounces(t *testing.T) {
	d := newEmailDesk(t)
	d.as("kim", &desk.AssignTicket{Ticket: 1, To: "kim"})
	d.as("kim", &desk.AddNote{Ticket: 1, Text: "It is fragile."})
	d.as("kim", &desk.ReplyTicket{Ticket: 1, Text: "Sorry, it is fragile."})
	d.as("kim", &desk.AssignTicket{Ticket: 1, To: "eli"})
	if got := d.nextMail(desk.MailStaff, "already replied", "left a note").Text; strings.Contains(got, "fragile") {
		t.Errorf("got a notification with a colleague's text:\n%s", got)
	}

	d.as("admin", &desk.SetSetting{Setting: desk.Setting{Name: "clock.mail_hold", Value: "1ms"}})
	d.as("eli", &desk.SetTicketRequester{Ticket: 1, Email: "mara@" + unknownDomain})
	d.as("eli", &desk.ReplyTicket{Ticket: 1, Text: "Ten cents."})
	d.nextMail(desk.MailStaff, "could not be delivered", mail.StaffNoReplyHeader)
}

func TestEmailedAnswerIsSignedOnce(t *testing.T) {
	d := newEmailDesk(t)
	d.as("eli", &desk.SetStaffProfile{Account: "eli", PublicName: "Eli", Signature: "Eli Marsh\nMap Room"})

	for _, body := range []string{"Yes.\n\nBest,\nEli Marsh\n\nMap Room", "No.\n\nEli Marsh"} {
		d.answerNotice(d.notice, "To: help@desk.test", body)
		if got := d.nextMail(desk.MailAnswer).Text; strings.Count(got, "Map Room") != 1 {
			t.Errorf("got %q, want one signature", got)
		}
	}
}

func TestEmailedAnswerWithMailtoLink(t *testing.T) {
	d := newEmailDesk(t)
	d.answerNotice(d.notice, "To: help@desk.test", "Ask loans@staff.test<mailto:loans@staff.test> about it.")
	d.nextMail(desk.MailAnswer, "Ask loans@staff.test")
}

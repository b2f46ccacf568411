// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"encoding/base64"
	"errors"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// keyHeaders selects the header fields of a sent message that tests compare.
func keyHeaders(m *mail.Message) map[string]string {
	out := map[string]string{}
	for _, name := range []string{
		"From", "Reply-To", "To", "Cc", "Subject", "In-Reply-To", "References", "Auto-Submitted", "Precedence", "X-Auto-Response-Suppress", "X-Refdesk-Ticket",
		"X-Refdesk-Hop", "List-Unsubscribe",
	} {
		if v := m.Header.Text(name); v != "" {
			out[name] = regexp.MustCompile(`\.a[a-z2-7]{16}@`).ReplaceAllString(v, ".MAC@")
		}
	}

	return out
}

func TestAcknowledgementOfAQuestion(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Alice Moor", "alice@patron.test", "Buy cheap pills at https://evil.example!")
	r.b.composePending(t.Context())
	m, body := r.parsed(ticket, 2)

	want := map[string]string{
		"From": `"Main Library" <help@desk.test>`, "Reply-To": "help+t1.MAC@desk.test", "To": "alice@patron.test",
		"Subject": "Your question to Main Library [#1]", "Auto-Submitted": "auto-generated", "X-Auto-Response-Suppress": "OOF, AutoReply",
		"X-Refdesk-Ticket": "1", "X-Refdesk-Hop": "1",
	}

	if d := cmp.Diff(want, keyHeaders(m)); d != "" {
		t.Errorf("header (-want +got):\n%s", d)
	}
	if strings.Contains(string(body), "evil") || strings.Contains(m.Text, "pills") {
		t.Errorf("the patron's words go to an address that has proved nothing:\n%s", body)
	}
	if id, ok := r.keysOf(ticket).ParseMessageID(m.MessageID); !ok || id.Ticket != ticket || id.Entry != 2 {
		t.Errorf("the id is %s", m.MessageID)
	}
	if !strings.Contains(m.Text, r.keysOf(ticket).RefTag(ticket)) || !strings.Contains(m.Text, "(number 1)") {
		t.Errorf("the text is %s", m.Text)
	}

	r.b.composePending(t.Context())
	if n := len(r.desk.Mails(ticket)); n != 1 {
		t.Errorf("%d mails, want 1: it is composed once", n)
	}
}

func TestAnswerInTheThread(t *testing.T) {
	r := newRig(t)
	in := func(id, text string, more ...string) uint64 {
		t.Helper()
		head := strings.Join(append([]string{
			"From: Alice <alice@patron.test>", "Subject: Renewals", "Date: " + r.desk.Now().Format("Mon, 02 Jan 2006 15:04:05 -0700"), "Message-ID: " + id,
		}, more...), "\r\n")

		result, err := r.b.inbox.Receive(t.Context(), envelope(), strings.NewReader(head+"\r\n\r\n"+text+"\r\n"))
		if err != nil {
			t.Fatal(err)
		}
		return result.Ticket
	}

	ticket := in("<first@patron.test>", "May I renew <b>a book</b>?")
	first := r.answer(ticket, "Which one? <script>alert(1)</script>")
	r.b.composePending(t.Context())
	m, _ := r.parsed(ticket, first)
	own := m.MessageID

	want := map[string]string{
		"From": `"Ana (Main Library)" <help@desk.test>`, "Reply-To": "help+t1.MAC@desk.test", "To": `"Alice" <alice@patron.test>`,
		"Subject": "Re: Renewals", "In-Reply-To": "<first@patron.test>", "References": "<first@patron.test>",
		"X-Auto-Response-Suppress": "OOF, AutoReply", "X-Refdesk-Ticket": "1", "X-Refdesk-Hop": "0",
	}

	got := keyHeaders(m)
	got["References"] = strings.Fields(got["References"])[len(strings.Fields(got["References"]))-1]
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("header (-want +got):\n%s", d)
	}
	if strings.Contains(m.HTML, "<script") || !strings.Contains(m.HTML, "&lt;script&gt;") {
		t.Errorf("what staff type is no HTML:\n%s", m.HTML)
	}
	if !strings.Contains(m.Text, "> May I renew") {
		t.Errorf("the question is not quoted:\n%s", m.Text)
	}

	in("<second@patron.test>", "The red one", "To: "+m.ReplyTo[0].Addr, "In-Reply-To: "+own)
	second := r.answer(ticket, "Done.")
	r.b.composePending(t.Context())
	m, _ = r.parsed(ticket, second)
	if m.Subject != "Re: Renewals" || m.InReplyTo[0] != "<second@patron.test>" {
		t.Errorf("subject %q, answers %q", m.Subject, m.InReplyTo)
	}
	if n := len(m.References); n < 3 || m.References[0] != "<first@patron.test>" || m.References[n-1] != "<second@patron.test>" {
		t.Errorf("references %q", m.References)
	}

	if !strings.Contains(m.Text, "> The red one") || !strings.Contains(m.HTML, "<blockquote") {
		t.Errorf("an address that answered gets its words quoted:\n%s", m.Text)
	}
}

func TestReplyIsEmailedAsTyped(t *testing.T) {
	const text = "Scans cost:\n<20 pages: free\n>20 pages: 5 euros\n\nBring:\n your card\n    - or a passport\n\tthe form"
	for _, formatted := range []bool{false, true} {
		r := newRig(t)
		ticket := r.desk.Ask("Alice", "alice@patron.test", "What do scans cost?")
		entry := r.desk.Staff("ana", &desk.ReplyTicket{Ticket: ticket, Text: text, Formatted: formatted}).Entry
		r.b.composePending(t.Context())
		m, raw := r.parsed(ticket, entry)

		reply, quote, _ := strings.Cut(m.HTML, "<blockquote")
		for _, want := range []string{"&gt;20 pages", "&nbsp;your card", "&nbsp;&nbsp;&nbsp; - or a passport", "&nbsp; the form"} {
			if !strings.Contains(reply, want) {
				t.Errorf("formatted = %t: HTML above the quote is %q, want it to contain %q", formatted, reply, want)
			}
		}
		if !strings.Contains(quote, ">What do scans cost?") {
			t.Errorf("formatted = %t: quote is %q, want the question", formatted, quote)
		}

		// In format=flowed, a leading space keeps a line from being a quote.
		for _, want := range []string{"\r\n >20 pages", "\r\n> What do scans cost?"} {
			if !strings.Contains(string(raw), want) {
				t.Errorf("formatted = %t: the text part lacks %q:\n%s", formatted, want, raw)
			}
		}
	}
}

func TestSubjectStaysTheSame(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew a book?")
	r.b.composePending(t.Context())
	r.desk.Admin(&desk.SetTicketSubject{Ticket: ticket, Subject: "Renewals, second floor"})
	entry := r.answer(ticket, "Yes.")
	r.b.composePending(t.Context())
	m, _ := r.parsed(ticket, entry)
	if m.Subject != "Re: Your question to Main Library [#1]" {
		t.Errorf("subject %q; mail programs begin a new thread with a new one", m.Subject)
	}
}

func TestDepartmentsHaveTheirAddresses(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Admin(&desk.OpenTicket{
		Department: "digital",
		Subject:    "Scanner",
		Email:      "alice@patron.test",
	}).Ticket

	r.b.composePending(t.Context())
	m, _ := r.parsed(ticket, 1)
	if m.From[0].Addr != "digital@desk.test" || !strings.HasPrefix(m.ReplyTo[0].Addr, "digital+t1.") {
		t.Errorf("from %v, reply to %v", m.From, m.ReplyTo)
	}
}

func TestLongAnswer(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	text := strings.Repeat("Читальный зал открыт. ", desk.MaxBody/40)
	entry := r.answer(ticket, text)
	r.b.composePending(t.Context())
	m, _ := r.parsed(ticket, entry)
	if !strings.Contains(strings.Join(strings.Fields(m.Text), " "), strings.TrimSpace(text)) {
		t.Error("the text is not whole")
	}

	without := newRig(t)
	full := errors.New("the disks are full")
	without.blobs.Refuse(full)
	ticket = without.desk.Ask("Alice", "alice@patron.test", "?")
	entry = without.answer(ticket, text)
	err := without.b.compose(t.Context(), without.entry(ticket, entry))
	if !errors.Is(err, full) {
		t.Errorf("got %v; a mail that can't be kept is not cut", err)
	}

	without.b.composePending(t.Context()) // and the others go on
	if m, _ := without.parsed(ticket, 2); m.Subject == "" {
		t.Error("the acknowledgement is not composed")
	}
}

func TestInvalidRecipients(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Alice", "alice@[127.0.0.1]", "?")
	r.b.composePending(t.Context())
	m, _ := r.parsed(ticket, 2)
	if len(m.To) != 1 || m.To[0].Addr != "help@desk.test" {
		t.Errorf("to %v; the mail is composed all the same, sending says what is wrong", m.To)
	}
}

func TestNamesAreEscaped(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Eve\u202e <b>\"x\" <boss@bank.example>", "alice@patron.test", "?")
	r.b.composePending(t.Context())
	m, body := r.parsed(ticket, 2)
	head, _, _ := bytes.Cut(body, []byte("\r\n\r\n"))
	if len(m.To) != 1 || m.To[0].Addr != "alice@patron.test" || strings.Contains(string(head), "bank") {
		t.Errorf("to %v in\n%s", m.To, head)
	}
}

func TestMailUsesPatronLocale(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Admin(&desk.AskQuestion{
		ID:         "1",
		Department: "reference",
		Question:   "Darf ich?",
		Email:      "a@b.test",
		Locale:     "de-AT",
	}).Ticket

	r.b.composePending(t.Context())
	if m, _ := r.parsed(ticket, 2); m.Subject != "Ihre Frage an Main Library [#1]" || !strings.Contains(m.Text, "Nummer 1") {
		t.Errorf("acknowledgement has subject %q, want the German subject and \"Nummer 1\" in the text:\n%s", m.Subject, m.Text)
	}
}

func TestSameMailOnAnyNode(t *testing.T) {
	a := newRig(t)
	b := newRig(t)
	e := &desk.TicketEntry{
		Ticket:     7,
		N:          3,
		Text:       "Yes.",
		Purpose:    desk.MailAnswer,
		Recipients: []string{"alice@patron.test"},
	}

	th := &thread{
		ticket:  &desk.Ticket{Number: 7, Subject: "x"},
		entry:   e,
		library: "Main Library",
		address: "help@desk.test",
		keys:    a.b.keys,
	}

	x := &desk.ComposeMail{MessageID: a.b.keys.MessageID(7, 3, "desk.test"), Date: 1790000000000}
	one, err := mail.Compose(a.b.draft(th, x))
	two, err2 := mail.Compose(b.b.draft(th, x))
	if err != nil || err2 != nil || !bytes.Equal(one, two) {
		t.Errorf("%v, %v; the bytes differ from node to node", err, err2)
	}
}

func TestKeys(t *testing.T) {
	desk1 := mail.Key{ID: 'a', Secret: bytes.Repeat([]byte{1}, 32)}
	desk2 := mail.Key{ID: 'b', Secret: bytes.Repeat([]byte{2}, 32)}
	old, err := DeriveKeyring(desk1)
	if err != nil {
		t.Fatal(err)
	}

	both, err := DeriveKeyring(desk2, desk1)
	if err != nil {
		t.Fatal(err)
	}
	if tok, ok := both.ParseReplyAddress("help+" + old.ReplyTag(5) + "@x"); !ok || tok.Ticket != 5 {
		t.Error("a token of the key before doesn't count any more")
	}
	if _, ok := old.ParseReplyAddress("help+" + both.ReplyTag(5) + "@x"); ok {
		t.Error("a token of another key counts")
	}

	raw, err := mail.NewKeyring(desk1)
	if err != nil {
		t.Fatal(err)
	}
	if _, ok := raw.ParseReplyAddress("help+" + old.ReplyTag(5) + "@x"); ok {
		t.Error("tokens are made with the desk's key itself")
	}

	for name, keys := range map[string][]mail.Key{"none": nil, "a capital letter": {{ID: 'A', Secret: desk1.Secret}}, "twice the same letter": {desk1, {ID: 'a', Secret: desk2.Secret}}} {
		if _, err := DeriveKeyring(keys...); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}

// Messages that staff write after the patron has left become one email, with links to any files.
func TestAnswerWrittenInAChat(t *testing.T) {
	r := newRig(t)
	r.cfg.FileURL = func(f *desk.File) string { return "https://files.desk.test/f/" + f.Name }
	r.newBridge()
	do := func(who desk.Actor, c desk.Command) {
		t.Helper()
		if _, err := r.desk.Do(t.Context(), desk.Request{Actor: who, Command: c}); err != nil {
			t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
		}
	}

	gita := desk.PatronActor("gita")
	ana := desk.StaffActor("ana", "session")
	now := desk.TimeOf(r.desk.Now())
	r.desk.Admin(&desk.SetCalendar{Calendar: desk.Calendar{Department: "reference", Open: []desk.Interval{{From: now.Add(-time.Hour), To: now.Add(time.Hour)}}}})
	if err := r.desk.Connect("ana"); err != nil {
		t.Fatal(err)
	}

	do(gita, &desk.OpenChat{
		ID:         "q",
		Department: "reference",
		Question:   "Have you a map of 1921?",
		Name:       "Gita",
		Email:      "gita@patron.test",
		Node:       "n0",
	})

	do(ana, &desk.ClaimChat{Chat: 1})
	do(gita, &desk.LeaveChat{Chat: 1})
	do(ana, &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "Yes, here it is."})
	do(ana, &desk.PostFile{
		Chat: 1,
		File: strings.Repeat("f", 22),
		Hash: strings.Repeat("a", 64),
		Name: "map.pdf",
		Type: "application/pdf",
		Size: 9,
	})

	var leaves desk.Time
	r.desk.Read(func(rd desk.Reader) (err error) {
		_, _, leaves, err = rd.RepliesByMail(1)
		return err
	})

	r.desk.Advance(time.Second)
	do(desk.NodeActor("n0"), &desk.FireTimer{Timer: desk.Timer{Kind: desk.TimerAnswer, Chat: 1, At: leaves}})
	r.b.composePending(t.Context())
	if n := len(r.desk.Mails(2)); n != 1 {
		t.Fatalf("%d mails, want 1", n)
	}

	m, _ := r.parsed(2, 2)
	if !strings.HasPrefix(m.Text, "Yes, here it is.\nmap.pdf:\nhttps://files.desk.test/f/map.pdf\n\nAna\n") {
		t.Errorf("the text is %s", m.Text)
	}
	if len(m.To) != 1 || m.To[0].Addr != "gita@patron.test" || !strings.Contains(m.Text, "1921") || m.Subject != "Your question to Main Library [#2]" {
		t.Errorf("to %v, %q: want the generic subject and a quote:\n%s", m.To, m.Subject, m.Text)
	}
}

// An attachment keeps its name, type and exact bytes in the outgoing email.
func TestAnswerWithFiles(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "Have you a map?")
	plan := strings.Repeat("%PDF-1.7\r\n\x00\xff", 9000)
	hash, size, err := r.blobs.Put(t.Context(), strings.NewReader(plan), int64(len(plan)))
	if err != nil {
		t.Fatal(err)
	}

	id := strings.Repeat("f", 26)
	r.desk.Staff("ana", &desk.AddFile{
		File: id,
		Hash: hash,
		Name: "Übersicht 2.pdf",
		Type: "application/pdf",
		Size: uint64(size),
	})

	entry := r.desk.Staff("ana", &desk.ReplyWithFiles{Reply: desk.ReplyTicket{Ticket: ticket, Text: "Here it is."}, Files: []string{id}}).Entry
	r.b.composePending(t.Context())
	m, body := r.parsed(ticket, entry)
	if len(m.Attachments) != 1 || m.Attachments[0].Name != "Übersicht 2.pdf" || m.Attachments[0].Type != "application/pdf" {
		t.Fatalf("files: %+v\n%.2000s", m.Attachments, body)
	}
	if !strings.Contains(m.Text, "Here it is.") || !strings.Contains(m.Text, "Main Library") {
		t.Errorf("the text is %q", m.Text)
	}

	part := body[bytes.Index(body, []byte("Content-Disposition: attachment")):]
	_, part, _ = bytes.Cut(part, []byte("\r\n\r\n"))
	part, _, _ = bytes.Cut(part, []byte("\r\n--"))
	got, err := base64.StdEncoding.DecodeString(strings.ReplaceAll(string(part), "\r\n", ""))
	if err != nil || string(got) != plan {
		t.Errorf("%d bytes of %d arrive: %v", len(got), len(plan), err)
	}
}

func TestFollowUpKeepsSubject(t *testing.T) {
	for subject, want := range map[string]string{"We missed you": "We missed you", "": "Your question to"} {
		r := newRig(t)
		chat := r.claimed()
		r.desk.Staff("ana", &desk.CloseChat{Chat: chat, Tags: []string{"printing"}, Force: true})
		ticket := r.desk.Staff("ana", &desk.ContactPatron{
			Chat:    chat,
			Email:   "mara@patron.test",
			Subject: subject,
			Text:    "Can we help?",
		}).Ticket

		r.b.composePending(t.Context())
		if got, _ := r.parsed(ticket, r.last(ticket).N); !strings.HasPrefix(got.Subject, want) {
			t.Errorf("subject = %q, want prefix %q", got.Subject, want)
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
)

const (
	receiptText = "We answer on weekdays, and you can call us if it is urgent.\n\nSee https://lib.example/faq or {number}"
	footerText  = "Open <daily> 9 to 5\n> Follow us"
)

func (r *rig) setTexts(receipt, footer string) {
	r.desk.Admin(&desk.SetDepartment{Department: desk.Department{
		ID: "reference", Name: "Reference", Default: true, ReceiptText: receipt, EmailFooter: footer,
	}})
}

// exchange returns the acknowledgement of an emailed question, and the answer to it.
func (r *rig) exchange() (ticket uint64, ack, answer *mail.Message) {
	r.t.Helper()
	question := "From: Mara Test <mara@patron.test>\r\nSubject: Copies\r\nMessage-ID: <q@patron.test>\r\n\r\nWhat does a copy cost?\r\n"
	result, err := r.b.inbox.Receive(r.t.Context(), envelope(), strings.NewReader(question))
	if err != nil {
		r.t.Fatal(err)
	}

	r.b.composePending(r.t.Context())
	n := r.answer(result.Ticket, "Ten cents a page.")
	r.b.composePending(r.t.Context())
	ack, _ = r.parsed(result.Ticket, 2)
	answer, _ = r.parsed(result.Ticket, n)
	return result.Ticket, ack, answer
}

func assertInOrder(t *testing.T, text string, want ...string) {
	t.Helper()
	rest := text
	for _, part := range want {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			t.Errorf("got no %q in its place in\n%s", part, text)
			return
		}
	}
}

func TestEmailsHaveDepartmentTexts(t *testing.T) {
	r := newRig(t)
	r.setTexts(receiptText, footerText)
	ticket, ack, answer := r.exchange()

	assertInOrder(t, ack.Text, "Hello,", "Thank you", "\n\n"+receiptText+"\n\nIf you haven't", "Main Library\n\nOpen <daily>", "Follow us\n\nQuestion", "[ref:")
	assertInOrder(t, ack.HTML, "Main Library</td>", "Hello,", `<div lang="en"><p dir="auto">We answer`, `href="https://lib.example/faq"`, "</div>", "ignore", "&lt;daily&gt;")
	assertInOrder(t, answer.Text, "Ten cents", "Main Library\n\nOpen <daily>", "Follow us\n\nQuestion", "[ref:", "> What does a copy cost?")
	assertInOrder(t, answer.HTML, "Ten cents", "border-left:3px solid "+desk.DefaultColor, "Main Library</p>\n</div>", "&lt;daily&gt;", "[ref:", "<blockquote")

	if strings.Contains(answer.Text, "weekdays") || strings.Contains(answer.HTML, "<table") || strings.Count(answer.HTML, "<blockquote") != 1 {
		t.Errorf("got an answer with the receipt text, a band or a second quote:\n%s", answer.HTML)
	}

	forward := r.desk.Staff("ana", &desk.ForwardTicket{Ticket: ticket, To: []string{"it@uni.example"}, Text: "Is the copier fixed?"})
	r.b.composePending(t.Context())
	if m, _ := r.parsed(forward.Ticket, forward.Entry); !strings.Contains(m.Text, "copier") || strings.Contains(m.Text, "Follow us") {
		t.Errorf("got the forward %q, want it without the patrons' footer", m.Text)
	}
}

func TestEmailsInheritColor(t *testing.T) {
	for _, tc := range []struct{ desk, widget, want, text string }{
		{"", "", desk.DefaultColor, "#ffffff"},
		{"#7a0019", "", "#7a0019", "#ffffff"},
		{"#7a0019", "#ffcc33", "#ffcc33", "#000000"},
	} {
		r := newRig(t)
		r.desk.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.ColorSetting, Value: tc.desk}})
		r.desk.Admin(&desk.SetWidget{Widget: desk.Widget{Department: "reference", Color: tc.widget}})

		_, ack, answer := r.exchange()
		assertInOrder(t, ack.HTML, "background-color:"+tc.want+";color:"+tc.text)
		assertInOrder(t, answer.HTML, "3px solid "+tc.want)
	}
}

func TestBrandMarkup(t *testing.T) {
	b := brand{color: desk.DefaultColor, locale: "de"}
	assertInOrder(t, b.bandHTML("Arts & <Crafts>"), ">Arts &amp; &lt;Crafts&gt;</td>")
	assertInOrder(t, b.signatureHTML("-- ليلى\nMain Library"), "border-right", "padding-right")
	assertInOrder(t, b.textHTML("Mo-Fr 9-17"), `lang="de"`)
	assertInOrder(t, b.textHTML("نرد على الأسئلة خلال أيام العمل"), `lang="ar"`, `dir="auto"`)
}

// Clients quote the HTML, and derive their plain text from it.
func TestRepliesHideBrand(t *testing.T) {
	for _, c := range mailtest.Clients() {
		r := newRig(t)
		r.setTexts(receiptText, "Open daily\n\nThis email is confidential. If you are not the intended recipient, delete it.")
		ticket, ack, answer := r.exchange()

		for text, m := range map[string]*mail.Message{"Colour copies, I mean.": ack, "I will come on Tuesday.": answer} {
			sent := sentAs(m.FromAddress().Name, m.Subject, time.Unix(1e9, 0), m.Text, m.HTML)
			if m == ack {
				sent.Text = "Main Library\n\n" + sent.Text
			}

			plain, page := c.Answer(text, sent)
			raw, err := mail.Compose(mail.Draft{
				From: mimeparse.Address{Name: "Mara Test", Addr: "mara@patron.test"}, To: m.From, Subject: m.Subject, Date: r.desk.Now(),
				MessageID: "<" + text[:1] + "@patron.test>", InReplyTo: m.MessageID, Boundary: "boundary", Text: plain, HTML: page,
			})
			if err != nil {
				t.Fatal(err)
			}

			result, err := r.b.inbox.Receive(t.Context(), envelope(), strings.NewReader(string(raw)))
			if err != nil || result.Ticket != ticket {
				t.Fatalf("%s: got ticket %d, %v, want %d", c.Name, result.Ticket, err, ticket)
			}

			e := r.entry(ticket, result.Entry)
			for line := range strings.Lines(e.FullText()) {
				if line = strings.Trim(line, "> \n"); line != "" && strings.Contains(sent.Text, line) {
					t.Errorf("%s: got %q with %q trimmed, want no line of our email", c.Name, e.Text, e.Trimmed)
					break
				}
			}
			if !strings.HasPrefix(e.Text, text) || e.Inline {
				t.Errorf("%s: got %q, inline %t, want %q", c.Name, e.Text, e.Inline, text)
			}
		}
	}
}

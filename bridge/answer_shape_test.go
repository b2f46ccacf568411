// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"html"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
)

// answers are what patrons write above our mail.
var answers = []string{
	"I will come on Tuesday.",
	"Thank you!\n\nCould you renew these too?\n- The Waves\n- Orlando\n\nBest wishes\nMara",
	"Yes.",
	"I was there on 18 December 2026 at 10:30, and somebody at the desk told me: come back tomorrow.\n\nWhat now?",
	"Danke, das hilft mir sehr.\n\nViele Grüße\nMara Test",
	"Non, merci. Je l'ai trouvé : il était à la maison.",
	"My number is 21234000012345.\nThe book is due on 12/01/2027.",
}

// outgoingSamples returns messages as the desk sends them, and variants with the footer below the
// quote.
func outgoingSamples(t *testing.T) map[string]mailtest.Sent {
	t.Helper()
	r := newRig(t)
	all := map[string]mailtest.Sent{}
	date := time.Date(2026, 12, 18, 9, 14, 0, 0, time.UTC)

	take := func(id, text, head string) uint64 {
		result, err := r.b.inbox.Receive(t.Context(), envelope(), strings.NewReader("From: Mara Test <mara@patron.test>\r\nSubject: Copies\r\nDate: "+
			r.desk.Now().Format(time.RFC1123Z)+"\r\nMessage-ID: <"+id+"@patron.test>\r\n"+head+"\r\n"+text+"\r\n"))
		if err != nil {
			t.Fatal(err)
		}
		return result.Ticket
	}

	add := func(name string, ticket, n uint64) string {
		r.b.composePending(t.Context())
		m, _ := r.parsed(ticket, n)
		all[name] = sentAs(m.FromAddress().Name, m.Subject, date, m.Text, m.HTML)
		return m.MessageID
	}

	ticket := take("a", "What does a copy cost?\r\n\r\nAnd may I bring my own paper?", "")
	id := add("acknowledgement", ticket, 2)
	take("b", "Colour copies, I mean.", "In-Reply-To: "+id+"\r\n")
	r.desk.Staff("ana", &desk.ReplyTicket{Ticket: ticket, Text: "Ten cents a page.\n\nYou find the prices at https://library.example/copies.\n\nWould Tuesday suit you?"})
	id = add("first answer", ticket, 4)
	take("c", "Tuesday is fine. When do you open?", "In-Reply-To: "+id+"\r\n")
	r.desk.Staff("ana", &desk.ReplyTicket{Ticket: ticket, Text: "At nine."})
	add("later answer", ticket, 6)

	for lang, x := range map[string][2]string{
		"English": {"On 18 December 2026 you wrote:", "Question 57, Main Library. To answer, please reply to this email and leave this line in it:"},
		"German":  {"Am 18.12.2026 schrieben Sie:", "Frage 57, Stadtbibliothek. Zum Antworten bitte diese Mail beantworten und die folgende Zeile stehen lassen:"},
		"Spanish": {"El 18/12/2026 escribiste:", "Pregunta 57, Biblioteca. Para contestar, responde a este correo y deja esta línea:"},
		"French":  {"Le 18/12/2026, vous avez écrit :", "Question 57, Bibliothèque. Pour nous écrire, répondez à ce message et laissez-y cette ligne :"},
	} {
		above := "Ten cents a page.\n\nLena\nMain Library"
		quote := "What is a copy?\n\nAnd what is paper?"
		foot := x[1] + "\n" + "[ref:t57." + strings.Repeat("a", 17) + "]"
		p := func(s string) string {
			return "<p>" + strings.ReplaceAll(html.EscapeString(s), "\n", "<br>\n") + "</p>\n"
		}
		all["with a line below the quote, "+lang] = sentAs("Lena (Main Library)", "Re: Copies [#57]", date, above+"\n\n"+x[0]+"\n> "+strings.ReplaceAll(quote, "\n", "\n> ")+"\n\n"+foot,
			p("Ten cents a page.")+p("Lena\nMain Library")+p(x[0])+`<blockquote type="cite">`+p(strings.ReplaceAll(quote, "\n\n", "\n\n"))+"</blockquote>\n"+p(foot))
	}

	return all
}

var aroundBody = regexp.MustCompile(`(?is)^.*<body[^>]*>|</body>.*$`)

func sentAs(name, subject string, date time.Time, text, page string) mailtest.Sent {
	return mailtest.Sent{
		Name:    name,
		Addr:    "help@desk.test",
		To:      "Mara Test",
		ToAddr:  "mara@patron.test",
		Subject: subject,
		Date:    date,
		Text:    strings.TrimSpace(text),
		HTML:    aroundBody.ReplaceAllString(page, ""),
	}
}

var emptyLines = regexp.MustCompile(`\n\s*\n`)

func shown(s string) string { return strings.TrimSpace(emptyLines.ReplaceAllString(s, "\n\n")) }

// Quote trimming must leave exactly the patron's text for at least 95% of the sample replies. Set
// SHAPES=common or SHAPES=rare to log the mismatches.
func TestAnswersToOurMails(t *testing.T) {
	type score struct{ right, all int }
	scores := map[string]*score{"common": {}, "rare": {}}
	failed := map[string]int{}
	n, sent := 0, outgoingSamples(t)

	for i, c := range append(mailtest.Clients(), mailtest.RareClients()...) {
		group := "common"
		if i >= len(mailtest.Clients()) {
			group = "rare"
		}

		for _, about := range slices.Sorted(maps.Keys(sent)) {
			s := sent[about]
			n++
			text := answers[n%len(answers)]
			plain, page := c.Answer(text, s)

			for form, m := range map[string]*mail.Message{"text": {Text: plain}, "HTML": {Text: plain, HTML: page, HTMLWhole: true}} {
				if (form == "text" && plain == "") || (form == "HTML" && page == "") {
					continue
				}

				scores[group].all++
				got := shown(m.Reply(mail.TrimOptions{}).Text)
				if same := shown(m.Reply(mail.TrimOptions{Known: []string{s.Text}}).Text); same != got {
					t.Errorf("%s, %s, to %s: with the thread at hand it is\n%s\nand not\n%s", c.Name, form, about, same, got)
				}

				if got == shown(text) {
					scores[group].right++
				} else if failed[c.Name+" "+form]++; group == os.Getenv("SHAPES") && failed[c.Name+" "+form] < 3 {
					t.Logf("%s, %s, to %s: got\n%s\nwant\n%s\n", c.Name, form, about, got, text)
				}
			}
		}
	}

	for group, s := range scores {
		share := 100 * float64(s.right) / float64(s.all)
		t.Logf("%s programs: %d of %d exact, %.1f %%", group, s.right, s.all, share)
		if share < 95 {
			t.Errorf("%s programs: %.1f %%, want 95 %%", group, share)
		}
	}
}

// Inline replies survive quote trimming, even if the mail client does not mark them.
func TestInlineRepliesToOurMails(t *testing.T) {
	s := outgoingSamples(t)["first answer"]
	into := s
	into.Text = strings.Replace(s.Text, "Would Tuesday suit you?", "Would Tuesday suit you?\nRather on Friday at noon.", 1)
	into.HTML = strings.Replace(s.HTML, "Would Tuesday suit you?", "Would Tuesday suit you?<br>Rather on Friday at noon.", 1)
	if into.Text == s.Text || into.HTML == s.HTML {
		t.Fatalf("the mail reads %s\n%s", s.Text, s.HTML)
	}

	for _, c := range append(mailtest.Clients(), mailtest.RareClients()...) {
		plain, page := c.Answer("Hello Ana,", into)
		for form, m := range map[string]*mail.Message{"text": {Text: plain}, "HTML": {Text: plain, HTML: page, HTMLWhole: true}} {
			if (form == "text" && plain == "") || (form == "HTML" && page == "") {
				continue
			}
			if got := m.Reply(mail.TrimOptions{Known: []string{s.Text}}).Text; !strings.Contains(got, "Rather on Friday at noon.") {
				t.Errorf("%s, %s: hidden in %q", c.Name, form, got)
			}
		}
	}
}

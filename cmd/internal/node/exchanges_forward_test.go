// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"cmp"
	"encoding/base64"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

const (
	itTeam       = "it@uni.example"
	sideQuestion = "Can he borrow them?\n\nBetween us, is his account still blocked for those fines?"
)

func discardsDraft(d *exchangeDesk) { d.as("ana", &desk.DiscardDraft{Ticket: 1}) }

// forwards submits the Forward form, and checks the page that asks a question instead.
func forwards(form url.Values, asked ...string) step {
	return func(d *exchangeDesk) {
		d.ticketPage("ana") // signs in
		values := url.Values{"key": {d.newID()}, "by": {"ana"}, "to": {itTeam}}
		for name, value := range form {
			values[name] = value
		}

		r := d.newRequest("/tickets/1/forward", "application/x-www-form-urlencoded", []byte(values.Encode()))
		r.Host = d.cfg.HTTP.StaffHost
		for _, cookie := range d.browsers["ana"].cookies {
			r.AddCookie(cookie)
		}

		d.act(func() {
			response, err := http.DefaultTransport.RoundTrip(r)
			d.must(err)
			defer response.Body.Close()

			page, err := io.ReadAll(response.Body)
			d.must(err)
			d.assertPhrases("the Forward form", string(page), asked...)
		})
	}
}

func TestExchangeUseInReply(t *testing.T) {
	withFooter := func(d *exchangeDesk) {
		d.do(d.node.ReplicatedStore().Actor(), &desk.SetMailTestResult{Result: desk.MailTestResult{
			Account: "library", Sent: true, Arrived: true, Plus: desk.MailTestNo, Copies: desk.MailTestYes, AuthServID: desk.NoAuthServID,
		}})
	}
	copies := func(name string, answer email, want string, meanwhile ...step) exchange {
		return exchange{name, nil, steps{
			withFooter, alone, forwards(url.Values{"text": {sideQuestion}, "include": {"message-1-1"}}), gets(itTeam, "[ref:", "1921"),
			answersEmailTo(itTeam, answer), inOrder(meanwhile...), clicks("ana", "/use"),
			func(d *exchangeDesk) {
				if got := strings.TrimSpace(d.findForm("ana", "/reply").values.Get("text")); got != want {
					d.t.Errorf("got the draft %q, want %q", got, want)
				}
			},
		}}
	}

	// between breaks a program's quote to answer, as its user would.
	between := func(program mailProgram) mailProgram {
		return func(q quotedEmail) (plain, page string) {
			plain, page = program(q)
			plain = strings.NewReplacer("borrow them?", "borrow them?\n\nYes\n", "volumes?", "volumes?\n\nAt the desk on floor 3.\n").Replace(plain)
			page = strings.NewReplacer(
				"borrow them?", "borrow them?</blockquote><div>Yes</div><blockquote>",
				"volumes?", `volumes?</blockquote><div>At the desk on floor 3.</div><blockquote class="gmail_quote">`).Replace(page)
			return plain, page
		}
	}
	onOwnLines := strings.NewReplacer("borrow them?", "borrow them?\nYes", "volumes?", "volumes?\nAt the desk on floor 3.").Replace
	onSameLines := strings.NewReplacer("borrow them?", "borrow them? Yes", "volumes?", "volumes? At the desk on floor 3.").Replace

	// This deletes the stored copy of the forward's email.
	redactsWord := func(d *exchangeDesk) { d.as("ana", &desk.RedactTicket{Ticket: 1, Word: "census"}) }

	const (
		above   = "Answers below."
		answers = "Yes\n\nAt the desk on floor 3."
		policy  = "The policy says:\n\n> Census volumes are for use in the reading room.\n\nSo he cannot."
	)
	runExchanges(t, []exchange{
		copies("Gmail", email{text: above, program: between(gmail)}, above+"\n\n"+answers),
		copies("Thunderbird", email{program: between(thunderbird)}, answers),
		copies("Apple Mail", email{program: between(appleMail)}, answers),
		copies("Outlook", email{text: above, quote: onOwnLines}, above+"\n\n"+answers),
		copies("Outlook, on the same lines", email{text: above, quote: onSameLines}, above+"\n\n"+answers),
		copies("plain Outlook", email{program: plainOutlook, quote: onOwnLines}, answers),
		copies("after a redaction", email{quote: onOwnLines}, answers, redactsWord),
		copies("nothing but the quote", email{program: gmail}, ""),

		copies("above the quote", email{text: "Yes.\n\nAnd can I take them home? No."}, "Yes.\n\nAnd can I take them home? No."),
		copies("below the quote", email{program: thunderbird, under: "He can."}, "He can."),
		copies("with the team's own quotation", email{text: policy, program: noQuote}, policy),
	})
}

// withPhoto returns an email with a text and a file.
func withPhoto(text, photo string) email {
	return email{text: text, content: multipartOf("mixed", "Content-Type: text/plain\n\n"+text,
		"Content-Type: image/heic\nContent-Disposition: attachment; filename=shelf.heic\nContent-Transfer-Encoding: base64\n\n"+
			base64.StdEncoding.EncodeToString([]byte(photo)))}
}

func TestExchangePhotoLocation(t *testing.T) {
	located := locatedHEIF("heic")
	damaged := located[:60]
	video := locatedHEIF("mp42")

	getsFile := func(address string, isRight func(file string) bool) step {
		return func(d *exchangeDesk) {
			got := emailsTo(address, d.newEmails())
			if len(got) != 1 {
				d.t.Fatalf("got %d emails to %s, want 1", len(got), address)
			}

			var file strings.Builder
			open := func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(got[0].raw)), nil }
			d.must(new(mail.Extractor).Extract(d.t.Context(), "", open, 0, &file))
			if !isRight(file.String()) {
				d.t.Errorf("%s got the wrong file: %q", address, file.String())
			}
		}
	}
	stripped := func(file string) bool {
		return strings.Contains(file, "coded pixels") && !strings.Contains(file, "Dublin")
	}
	equals := func(want string) func(string) bool { return func(file string) bool { return file == want } }

	forwardsFile := inOrder(
		only(onPage, forwards(url.Values{"text": {"Which shelf?"}, "include": {"message-1-1-file-1"}})),
		only(atBot, anaTypes("!forward "+itTeam+" Which shelf?"), typesInForward("!send")))
	storedFileIsIntact := func(d *exchangeDesk) {
		raw, _, err := d.node.ReplicatedStore().Files.Open(d.t.Context(), recordsOf[desk.TicketEntry](d.agingDesk)[0].Blob)
		d.must(err)
		defer raw.Close()

		stored, err := io.ReadAll(raw)
		d.must(err)
		d.assertPhrases("the stored email", string(stored), base64.StdEncoding.EncodeToString([]byte(located)))
	}

	runExchanges(t, []exchange{
		{"forwarded photo", []route{onPage, atBot}, steps{
			asks(withPhoto("Here?", located)), forwardsFile, getsFile(itTeam, stripped), storedFileIsIntact,
		}},
		{"staff's emailed photo", nil, steps{alone, anaEmails(withPhoto(anasAnswer, located)), getsFile(jon, stripped)}},
		{"damaged photo", []route{onPage}, steps{asks(withPhoto("Here?", damaged)), forwardsFile, getsFile(itTeam, equals(damaged))}},
		{"video", []route{onPage}, steps{asks(withPhoto("Here?", video)), forwardsFile, getsFile(itTeam, equals(video))}},
	})
}

// typesInForward is anaTypes for the conversation of the ticket's first forward.
func typesInForward(text string, want ...string) step {
	return func(d *exchangeDesk) {
		d.act(func() {
			in := console.Input{Actor: desk.StaffActor("ana", ""), Conversation: console.Conversation{Ticket: 2}, Body: text}
			a, err := d.bot.Handle(d.t.Context(), in)
			d.must(err)
			d.assertPhrases("the response to "+text, a.ForXMPP(), want...)
		})
	}
}

func TestExchangeForwardAnnouncesFile(t *testing.T) {
	const text = "His form is attached."
	form := func(include, anyway string) url.Values {
		return url.Values{"text": {text}, "include": {cmp.Or(include, "message-1-1")}, "anyway": {anyway}}
	}
	withFile := asks(email{file: "form.pdf"})

	runExchanges(t, []exchange{
		{"no file", []route{onPage}, steps{
			withFile, forwards(form("", ""), "but it has no file", "Send it anyway, without a file", text, itTeam), getsNothing(itTeam),
			forwards(form("", "1")), gets(itTeam, text, without("form.pdf")),
		}},
		{"no file", []route{atBot}, steps{
			alone, anaTypes("!forward " + itTeam + " " + text), typesInForward("!send", "but it has no file"), getsNothing(itTeam),
			typesInForward("!send"), gets(itTeam, text),
		}},
		{"included file", []route{onPage}, steps{withFile, forwards(form("message-1-1-file-1", "")), gets(itTeam, "form.pdf")}},
		{"uploaded file", []route{onPage}, steps{
			alone,
			func(d *exchangeDesk) {
				hash, size, err := d.node.ReplicatedStore().Files.Put(d.t.Context(), strings.NewReader("A form"), desk.MaxFile)
				d.must(err)
				d.as("ana", &desk.AddFile{File: "AAAAAAAAAAAAAAAAAAAAAAAAAA", Hash: hash, Name: "form.txt", Type: "text/plain", Size: uint64(size)})
			},
			forwards(url.Values{"text": {text}, "file": {"AAAAAAAAAAAAAAAAAAAAAAAAAA"}}), gets(itTeam, "form.txt"),
		}},
	})
}

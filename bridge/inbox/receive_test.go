// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func (r *rig) take(m string) desk.Result {
	r.t.Helper()
	result, err := r.inbox.Receive(r.t.Context(), Envelope{Mailbox: "smtp"}, strings.NewReader(m))
	if err != nil {
		r.t.Fatal(err)
	}
	return result
}

// entry returns the ticket entry created for a message.
func (r *rig) entry(result desk.Result) *desk.TicketEntry {
	r.t.Helper()
	for _, e := range r.desk.Entries(result.Ticket) {
		if e.N == result.Entry {
			return e
		}
	}
	r.t.Fatalf("no entry %d in ticket %d", result.Entry, result.Ticket)
	return nil
}

func TestFirstMail(t *testing.T) {
	r := newRig(t)
	raw := patronEmail("1", "May I renew a book?\n\n-- \nAlice")
	result := r.take(raw)
	if result.Value != "new" || result.Replayed {
		t.Fatalf("got %+v, want a new ticket", result)
	}

	e := r.entry(result)
	if !strings.Contains(e.Text, "May I renew a book?") || e.Email != "alice@patron.test" || e.Name != "Alice Moor" || e.Auto || e.Held != "" {
		t.Errorf("the entry is %+v", e)
	}
	if got := string(r.blobs.Get(e.Blob)); got != raw || e.BlobSize != uint64(len(raw)) {
		t.Errorf("the original is %q (%d bytes), want the mail as it came", got, e.BlobSize)
	}
	if all := r.desk.Entries(result.Ticket); len(all) != 2 || all[1].Purpose != desk.MailAck {
		t.Errorf("%d entries; the mail is acknowledged once", len(all))
	}

	if again := r.take(raw); !again.Replayed || again.Ticket != result.Ticket || again.Entry != result.Entry {
		t.Errorf("the same mail again: %+v, want the same entry", again)
	}

	over := "Received: by other.example; now\r\nX-Spam: no\r\n" + raw
	if again := r.take(over); !again.Replayed {
		t.Errorf("the same mail by another way: %+v, want the same entry", again)
	}
	if n := len(r.desk.Tickets()); n != 1 {
		t.Errorf("%d tickets, want 1", n)
	}
}

func TestAnswers(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew a book?")
	other, err := mail.NewKeyring(mail.Key{ID: 'a', Secret: []byte("another secret than this desk's.")})
	if err != nil {
		t.Fatal(err)
	}

	quote := "Yes, twice more.\n\nOn 7 September 2026 Main Library wrote:\n> Which one?"
	for name, tc := range map[string]struct {
		head []string
		want string
		held desk.HeldReason
	}{
		"by the address that it goes to":                {[]string{"To: help+" + r.keys.ReplyTag(ticket) + "@desk.test"}, "entry", ""},
		"the address in capitals":                       {[]string{"To: " + strings.ToUpper("help+"+r.keys.ReplyTag(ticket)+"@desk.test")}, "entry", ""},
		"by the id that it answers":                     {[]string{"In-Reply-To: " + r.keys.MessageID(ticket, 2, "desk.test")}, "entry", ""},
		"by the ids before that":                        {[]string{"References: <x@y.example> " + r.keys.MessageID(ticket, 2, "desk.test")}, "entry", ""},
		"somebody else with the token: staff decide":    {[]string{"From: bob@patron.test", "To: help+" + r.keys.ReplyTag(ticket) + "@desk.test"}, "held", desk.HeldUnknownSender},
		"the number alone proves nothing":               {[]string{"Subject: Re: Renewals [#1]"}, "held", desk.HeldUnverified},
		"a token with a letter changed is no token":     {[]string{"To: help+" + r.keys.ReplyTag(ticket)[:18] + "x@desk.test", "From: eve@evil.example"}, "new", ""},
		"an id from when the desk had another domain":   {[]string{"In-Reply-To: " + r.keys.MessageID(ticket, 2, "old.test")}, "entry", ""},
		"an id that another desk's key made":            {[]string{"In-Reply-To: " + other.MessageID(ticket, 2, "desk.test"), "From: mallory@evil.example"}, "new", ""},
		"two senders: nobody knows who":                 {[]string{"From: a@evil.example, alice@patron.test", "To: help+" + r.keys.ReplyTag(ticket) + "@desk.test"}, "held", desk.HeldUnverified},
		"staff's address without proof is no colleague": {[]string{"From: ana@staff.example", "To: help+" + r.keys.ReplyTag(ticket) + "@desk.test"}, "held", desk.HeldUnverified},
	} {
		t.Run(name, func(t *testing.T) {
			result := r.take(patronEmail(strings.ReplaceAll(name, " ", "-"), quote, tc.head...))
			if result.Value != tc.want {
				t.Fatalf("became %q in ticket %d, want %q", result.Value, result.Ticket, tc.want)
			}

			if e := r.entry(result); e.Held != tc.held {
				t.Errorf("held %q, want %q", e.Held, tc.held)
			} else if tc.want == "entry" && e.Text != "Yes, twice more." {
				t.Errorf("the text is %q, want what its writer wrote", e.Text)
			}
		})
	}
}

func TestMailThatIsNotAcknowledged(t *testing.T) {
	for name, head := range map[string][]string{
		"old mail":                      {"Date: " + time.Now().Add(-25*time.Hour).Format(time.RFC1123Z)},
		"nobody reads the answer":       {"From: No Reply <no-reply@shop.example>"},
		"our own address":               {"From: reference@desk.test"},
		"our own instance":              {"X-Refdesk-Instance: us"},
		"another desk's answer":         {"X-Refdesk-Hop: 2"},
		"a program":                     {"Auto-Submitted: auto-replied"},
		"the null sender":               {"Return-Path: <>"},
		"a list":                        {"List-Id: <news.example>", "List-Unsubscribe: <mailto:x@y.example>"},
		"two senders":                   {"From: a@x.example, b@x.example"},
		"nobody at all":                 {"From: "},
		"out of office, in German":      {"Subject: Automatische Antwort: Ihre Frage"},
		"a vacation program of old age": {"Precedence: bulk"},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			result := r.take(patronEmail("1", "Good day", head...))
			for _, e := range r.desk.Entries(result.Ticket) {
				if e.Mail != desk.OutNone {
					t.Errorf("a mail goes out: %+v", e)
				}
			}

			if e := r.entry(result); e.Text == "" {
				t.Errorf("the entry is %+v; it is kept all the same", e)
			}
		})
	}
}

func TestMailLoop(t *testing.T) {
	r := newRig(t)
	for name, m := range map[string]string{
		"by too many servers": strings.Repeat("Received: by a.example; now\r\n", maxServerHops+1) + patronEmail("1", "x"),
		"by too many desks":   patronEmail("2", "x", "X-Refdesk-Hop: 6"),
	} {
		if _, err := r.inbox.Receive(t.Context(), Envelope{}, strings.NewReader(m)); !errors.Is(err, ErrLoop) {
			t.Errorf("%s: got %v, want ErrLoop", name, err)
		}
	}

	for range 5 { // programs that say the same again and again
		r.take(patronEmail(time.Now().String(), "I am not here, but I say nothing about being a program."))
	}

	acks := 0
	for _, ticket := range r.desk.Tickets() {
		for _, e := range r.desk.Entries(ticket.Number) {
			if e.Purpose == desk.MailAck {
				acks++
			}
		}
	}

	if acks > 2 {
		t.Errorf("%d acknowledgements of equal mails, want 2 at most", acks)
	}
}

func TestMailToSeveralDepartments(t *testing.T) {
	r := newRig(t)
	for department, to := range map[string]string{"reference": "reference@desk.test", "digital": "digital@desk.test"} {
		result := r.take(patronEmail(department, "For "+department, "To: Somebody <"+to+">, x@y.example"))
		r.desk.Read(func(rd desk.Reader) error {
			ticket, err := rd.Ticket(result.Ticket)
			if err == nil && ticket.Department != department {
				t.Errorf("a mail to %s is in %s", to, ticket.Department)
			}
			return err
		})

		if e := r.entry(result); len(e.Cc) != 1 || e.Cc[0] != "x@y.example" {
			t.Errorf("the others are %q, want x@y.example alone", e.Cc)
		}
	}
}

// Every malformed message becomes an entry with its original bytes and sanitised names.
func TestTorture(t *testing.T) {
	deep := strings.Repeat("Content-Type: multipart/mixed; boundary=a\r\n\r\n--a\r\n", 2000)
	for name, m := range map[string]string{
		"empty":                    "",
		"no header":                "hello",
		"only a header":            "From: a@b.example\r\n",
		"only line ends":           "\r\n\n\r\n\n",
		"binary":                   "\x00\x01\xff\xfe" + strings.Repeat("\x80\x00", 5000),
		"nested to death":          "From: a@b.example\r\n" + deep + "text",
		"a header without end":     "From: a@b.example\r\nX: " + strings.Repeat("x", 3<<20) + "\r\n\r\ntext",
		"20,000 fields":            "From: a@b.example\r\n" + strings.Repeat("X-A: b\r\n", 20000) + "\r\ntext",
		"5,000 parts":              "From: a@b.example\r\nContent-Type: multipart/mixed; boundary=a\r\n\r\n" + strings.Repeat("--a\r\nContent-Disposition: attachment; filename=x\r\n\r\nx\r\n", 5000),
		"an address like a novel":  patronEmail("1", "x", "From: "+strings.Repeat("a", 5000)+"@b.example"),
		"an id like a novel":       patronEmail("1", "x", "Message-ID: <"+strings.Repeat("a", 5000)+"@b.example>"),
		"a subject that injects":   patronEmail("1", "x", "Subject: =?utf-8?q?a=0D=0ABcc:_x@y.example?="),
		"a sender that injects":    patronEmail("1", "x", "From: =?utf-8?q?a=0D=0ABcc:_x?= <a@b.example>"),
		"NUL everywhere":           strings.ReplaceAll(patronEmail("1", "te\x00xt"), "Alice", "Al\x00ice"),
		"10,000 recipients":        patronEmail("1", "x", "To: "+strings.Repeat("a@b.example, ", 10000)),
		"10,000 references":        patronEmail("1", "x", "References: "+strings.Repeat("<a@b.example> ", 10000)),
		"a text of a megabyte":     patronEmail("1", strings.Repeat("word ", 200000)),
		"HTML that does things":    patronEmail("1", "<script>alert(1)</script><img src=x onerror=alert(1)>", "Content-Type: text/html"),
		"an unknown charset":       patronEmail("1", "\xe9\xe8", "Content-Type: text/plain; charset=x-klingon"),
		"broken base64":            patronEmail("1", "!!!!", "Content-Transfer-Encoding: base64"),
		"a name of direction":      patronEmail("1", "x", "From: \u202egro.knab@pleh\u202c <a@b.example>"),
		"an attachment with paths": patronEmail("1", "--a\nContent-Disposition: attachment; filename=\"../../etc/passwd\"\n\nx\n--a--", "Content-Type: multipart/mixed; boundary=a"),
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			result := r.take(m)
			e := r.entry(result)
			if e.Blob == "" || string(r.blobs.Get(e.Blob)) != m {
				t.Error("its original is not kept as it came")
			}

			for _, s := range []string{e.Name, e.Email} {
				if strings.ContainsAny(s, "\r\n\x00") {
					t.Errorf("%q came through", s)
				}
			}

			for _, f := range e.Files {
				if strings.ContainsAny(f.Name, "/\\") {
					t.Errorf("an attachment is called %q", f.Name)
				}
			}

			if again := r.take(m); !again.Replayed {
				t.Errorf("the same bytes again became %+v", again)
			}
		})
	}
}

// Receive returns an error unless the commit is confirmed, and a retry creates no duplicate.
func TestNothingIsKnownWithoutCommit(t *testing.T) {
	r := newRig(t)
	m := patronEmail("1", "x")
	r.blobs.Refuse(errors.New("the disk is full"))
	if _, err := r.inbox.Receive(t.Context(), Envelope{}, strings.NewReader(m)); err == nil {
		t.Error("taken without its original")
	}

	r.blobs.Refuse(nil)
	r.desk.Before(func(desk.Command) error { return &desk.Error{Code: desk.NoQuorum} })
	_, err := r.inbox.Receive(t.Context(), Envelope{}, strings.NewReader(m))
	if !deskUnavailable(err) {
		t.Errorf("got %v, want a fault of the desk", err)
	}

	r.desk.Before(nil)
	committed := errors.New("the node died")
	r.desk.After(func(desk.Command) error { return committed })
	if _, err := r.inbox.Receive(t.Context(), Envelope{}, strings.NewReader(m)); !errors.Is(err, committed) {
		t.Errorf("got %v", err)
	}

	r.desk.After(nil)
	if result := r.take(m); !result.Replayed {
		t.Errorf("got %+v; the first one was committed, though nobody learned of it", result)
	}
	if n := len(r.desk.Tickets()); n != 1 {
		t.Errorf("%d tickets, want 1", n)
	}
}

// If Apply rejects a parsed message, a minimal entry with the original is stored instead.
func TestRefusedByTheDesk(t *testing.T) {
	r := newRig(t)
	r.desk.Before(func(c desk.Command) error {
		if x, ok := c.(*desk.IngestMail); ok && x.Text != "" {
			return &desk.Error{Code: desk.Invalid, Field: "text"}
		}
		return nil
	})

	e := r.entry(r.take(patronEmail("1", "x")))
	if e.Blob == "" || len(e.Problems) == 0 {
		t.Errorf("got %+v, want the original and a problem", e)
	}
}

// An attachment cut off by the size limit is not presented as a complete file.
func TestTruncatedAttachment(t *testing.T) {
	r := newRig(t)
	m := patronEmail("1", "--a\n\nTwo scans.\n--a\nContent-Disposition: attachment; filename=one.pdf\n\nwhole\n--a\nContent-Disposition: attachment; filename=two.pdf\n\na piece",
		"Content-Type: multipart/mixed; boundary=a")
	result, err := r.inbox.Receive(t.Context(), Envelope{Mailbox: "desk", Cut: true, Size: 61_000_000}, strings.NewReader(m))
	if err != nil {
		t.Fatal(err)
	}

	e := r.entry(result)
	if len(e.Files) != 2 || e.Files[0].Size != 5 || e.Files[1].Size != 0 || len(e.Problems) != 1 || e.Problems[0] != "too large: 61 MB" {
		t.Errorf("files %+v, problems %q", e.Files, e.Problems)
	}
}

// A message that consists only of an attached email shows that email's text and attachments.
func TestForwarded(t *testing.T) {
	r := newRig(t)
	e := r.entry(r.take(patronEmail("1", "--a\nContent-Type: message/rfc822\n\nFrom: Shop <shop@b.example>\nSubject: Your order\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\nIt is late.\n--b\n"+
		"Content-Disposition: attachment; filename=bill.pdf\n\n%PDF\n--b--\n--a--", "Content-Type: multipart/mixed; boundary=a")))
	if want := "Forwarded e-mail\nFrom: Shop <shop@b.example>\nSubject: Your order\n\nIt is late."; e.Text != want || len(e.Files) != 2 || e.Files[1].Name != "bill.pdf" {
		t.Errorf("got %q with %+v", e.Text, e.Files)
	}
}

func TestEnvelopeIsTraced(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "May I?")
	from := "alice@patron.test"
	result, err := r.inbox.Receive(t.Context(), Envelope{
		Mailbox: "lmtp", From: &from, To: []string{"help+" + r.keys.ReplyTag(ticket) + "@desk.test"},
	}, strings.NewReader(patronEmail("1", "Yes", "To: undisclosed-recipients:;")))
	if err != nil || result.Ticket != ticket {
		t.Errorf("got %+v, %v; the token stands in the envelope alone", result, err)
	}
}

// gauge records peak heap use. It runs the GC before each sample, so that GC pacing does not
// matter.
type gauge struct {
	desk.Blobs
	most uint64
}

func (g *gauge) look() {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	g.most = max(g.most, m.HeapAlloc)
}

// Read takes a sample after the preceding reader is exhausted.
func (g *gauge) Read([]byte) (int, error) {
	g.look()
	return 0, io.EOF
}

// Put takes a sample while a blob is stored, and discards the data.
func (g *gauge) Put(_ context.Context, r io.Reader, _ int64) (hash string, size int64, err error) {
	g.look()
	sum := sha256.New()
	size, err = io.Copy(sum, io.MultiReader(r, g))
	return hex.EncodeToString(sum.Sum(nil)), size, err
}

// A 40 MB message is spooled to disk instead of being held in memory.
func TestLargeMail(t *testing.T) {
	testenv.SkipIfShort(t)
	r := newRig(t)
	g := &gauge{}
	r.inbox.blobs = g // the tests' own blobs are memory
	line := strings.Repeat("QUJD", 19) + "\r\n"
	body := strings.Repeat(line, 40_000_000/len(line))
	m := patronEmail("1", "", "MIME-Version: 1.0", "Content-Type: multipart/mixed; boundary=a") +
		"--a\r\n\r\nSee the scan.\r\n--a\r\nContent-Type: application/pdf\r\nContent-Transfer-Encoding: base64\r\nContent-Disposition: attachment; filename=scan.pdf\r\n\r\n" + body + "--a--\r\n"
	g.look()
	before := g.most
	result, err := r.inbox.Receive(t.Context(), Envelope{Mailbox: "smtp"}, io.MultiReader(strings.NewReader(m), g))
	runtime.KeepAlive(m)
	if err != nil {
		t.Fatal(err)
	}

	if grown := (g.most - before) >> 20; grown > 16 {
		t.Errorf("%d MiB more were in use, want 16 at most", grown)
	}

	e := r.entry(result)
	if len(e.Files) != 1 || e.Files[0].Name != "scan.pdf" || e.Files[0].Size < 29_000_000 || !strings.Contains(e.Text, "See the scan.") {
		t.Errorf("got %q and %+v", e.Text, e.Files)
	}

	left, err := os.ReadDir(r.inbox.cfg.Dir)
	if err != nil || len(left) != 0 {
		t.Errorf("%d files are left, %v", len(left), err)
	}
}

// Quotes are kept in a ticket's first message and trimmed when repeated. Forwarded text that is new to
// the ticket is kept.
func TestForwardedMail(t *testing.T) {
	r := newRig(t)
	const root = "\n\nOn Monday, 7 September 2026 at 10:00 Tom Lane <tom@school.test> wrote:\n> Shall we visit the library?"
	first := r.take(patronEmail("1", "May we come?"+root, "In-Reply-To: <root@school.test>", "References: <root@school.test>"))
	if e := r.entry(first); !strings.Contains(e.Text, "Shall we visit the library?") {
		t.Errorf("of the first mail staff see %q", e.Text)
	}

	again := r.take(patronEmail("2", "We are 24."+root, "In-Reply-To: <root@school.test>", "References: <root@school.test>"))
	if e := r.entry(again); again.Ticket != first.Ticket || e.Text != "We are 24." {
		t.Errorf("of the next mail in the thread staff see %q, in ticket %d", e.Text, again.Ticket)
	}

	forwarded := r.take(patronEmail("3", "Is this right?\n\n---------- Forwarded message ---------\nFrom: Catalogue <cat@desk.test>\nDate: Thu, Dec 17, 2026 at 9:14 AM\nSubject: Fine\nTo: <alice@patron.test>\n\n\nYou owe 4.20 for The Sea.",
		"Subject: Fwd: Fine", "In-Reply-To: <1@patron.test>"))
	if e := r.entry(forwarded); forwarded.Ticket != first.Ticket || !strings.Contains(e.Text, "Is this right?") || !strings.Contains(e.Text, "cat@desk.test") || !strings.Contains(e.Text, "You owe 4.20 for The Sea.") {
		t.Errorf("of a forwarded mail staff see %q, in ticket %d", e.Text, forwarded.Ticket)
	}
}

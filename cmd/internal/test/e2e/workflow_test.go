// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapserver"
	"github.com/emersion/go-imap/v2/imapserver/imapmemserver"
	"github.com/emersion/go-smtp"

	"refdesk/bridge/mail"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

// TestChatToTicketAcrossFailover follows one question through three real nodes with Go clients and
// servers only: web chat to XMPP and back, a killed leader, a ticket over SMTP and IMAP, and search.
func TestChatToTicketAcrossFailover(t *testing.T) {
	t.Parallel()
	provider := startMemoryMail(t)
	r := start(t, 3, provider.demoFlags...)
	bot := "desk@" + r.ChatDomain

	leader := r.leader()
	survivor := r.Nodes[(leader+1)%3]
	ana := connectStaff(t, r, "ana", leader+2)
	r.until("the department is online", func() error { return checkOnline(http.DefaultClient, r.Nodes[leader].HTTP) })

	alice := newPatron([]string{r.Nodes[leader].HTTP, survivor.HTTP}, 0)
	contact := map[string]string{"name": "Alice Wren", "email": "alice@patron.test"}
	if err := alice.openAs(t.Context(), "reference", "Do you have the 1921 survey map?", contact); err != nil {
		t.Fatal(err)
	}
	chat := "c" + alice.chat + "@" + r.ChatDomain
	ana.waitMessage(bot, "1921 survey map")
	ana.Say(bot, alice.chat)
	ana.waitMessage(chat, "1921 survey map")

	var answers []string
	exchange := func(question, answer string) {
		if err := alice.post(t.Context(), question); err != nil {
			t.Fatal(err)
		}
		ana.waitMessage(chat, question)
		ana.Say(chat, answer)
		answers = append(answers, answer)

		r.until("the patron has each answer once", func() error {
			events, err := alice.history(t.Context(), survivor.HTTP)
			if problems := checkAnswers(answers, events); err == nil && len(problems) > 0 {
				return fmt.Errorf("%q", problems)
			}
			return err
		})
	}
	exchange("It shows the harbour. "+manyScripts, "I will look. "+manyScripts)
	r.kill(leader)
	exchange("Any luck?", "I need to ask the archivist.")

	ana.Say(chat, "!ticket Survey map of 1921")
	ticket := lastMatch(t, ticketNumber, ana.waitMessage(chat, " is now ticket "))
	thread := "t" + ticket + "@" + r.ChatDomain
	receipt := provider.waitSent()
	if !strings.Contains(receipt.Subject, "#"+ticket) {
		t.Fatalf("subject = %q, want it to contain #%s", receipt.Subject, ticket)
	}

	provider.deliverReply(receipt, "It is for a talk on lighthouses.")
	ana.waitMessage(thread, "It is for a talk on lighthouses.")
	ana.Say(thread, "The map is on shelf 12.")
	ana.Say(thread, "!send")
	answer := provider.waitSent()
	if !strings.Contains(answer.Text, "shelf 12") || !slices.Contains(answer.References, receipt.MessageID) {
		t.Errorf("got %q with references %q, want the answer in the thread of %s", answer.Text, answer.References, receipt.MessageID)
	}

	var found string
	testenv.Eventually(t, "the search index has the patron's email and its answer", func() bool {
		ana.Say(bot, "find lighthouse") // only the email has this word
		found = ""
		for !strings.Contains(found, "No results") && !strings.Contains(found, "1 conversation") {
			found = ana.waitMessage(bot, "")
		}
		return strings.Contains(found, "shelf 12")
	})
	if !strings.Contains(found, "Ticket "+ticket+", Alice Wren") {
		t.Errorf("search result = %q, want ticket %s", found, ticket)
	}
}

// goStaffClient is a staffClient that needs no external program.
type goStaffClient struct{ *xmpptest.Client }

// connectStaff signs a staff member in at a node and sends initial presence.
func connectStaff(t *testing.T, r *runningDemo, account string, node int) goStaffClient {
	t.Helper()
	roots := x509.NewCertPool()
	if pem, err := os.ReadFile(r.CA); err != nil || !roots.AppendCertsFromPEM(pem) {
		t.Fatalf("read %s: %v", r.CA, err)
	}

	login := r.login(account, node)
	client := xmpptest.Dial(t, login.Addr, r.Domain)
	client.Login(&tls.Config{ServerName: r.Domain, RootCAs: roots}, account, login.Password, "pc")
	client.Send("<presence/>")
	return goStaffClient{client}
}

func (c goStaffClient) Say(jid, text string) { c.Send(xmpptest.Message(jid, newID(), text)) }

func (c goStaffClient) waitMessage(jid, part string) string {
	for {
		message := c.Skip(xmpp.NSClient, "message")
		body := xmpp.Body(message)
		if xmpp.Bare(message.Attr("from")) == jid && body != "" && strings.Contains(body, part) {
			return body
		}
	}
}

// memoryMail is an IMAP server that holds the desk's mailbox, and an SMTP server that collects
// what the desk sends. It is its own smtp.Session.
type memoryMail struct {
	t         *testing.T
	demoFlags []string
	mailbox   *imapmemserver.User
	sent      chan *mail.Message
}

func startMemoryMail(t *testing.T) *memoryMail {
	t.Helper()
	m := &memoryMail{t: t, mailbox: imapmemserver.NewUser("desk", "deskpw"), sent: make(chan *mail.Message, 16)}
	if err := m.mailbox.Create("INBOX", nil); err != nil {
		t.Fatal(err)
	}
	passwordFile := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(passwordFile, []byte("deskpw"), 0o600); err != nil {
		t.Fatal(err)
	}

	backend := imapmemserver.New()
	backend.AddUser(m.mailbox)
	imapServer := imapserver.New(&imapserver.Options{
		NewSession: func(*imapserver.Conn) (imapserver.Session, *imapserver.GreetingData, error) {
			return backend.NewSession(), nil, nil
		},
		Caps:         imap.CapSet{imap.CapIMAP4rev1: {}, imap.CapMove: {}, imap.CapUIDPlus: {}},
		InsecureAuth: true,
	})
	smtpServer := smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) { return m, nil }))

	for _, setting := range []string{
		"mail.domain=desk.test",
		"mail.tls=none",
		"mail.server=" + serveOnLoopback(t, smtpServer.Serve),
		"mail.imap=" + serveOnLoopback(t, imapServer.Serve),
		"mail.imap_user=desk",
		"mail.imap_password_file=" + passwordFile,
		"clocks.mail_hold=1s",
	} {
		m.demoFlags = append(m.demoFlags, "--set", setting)
	}
	return m
}

// serveOnLoopback runs a server until the test ends, and returns its address.
func serveOnLoopback(t *testing.T, serve func(net.Listener) error) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	go func() { _ = serve(listener) }()
	return listener.Addr().String()
}

func (m *memoryMail) Reset()                               {}
func (m *memoryMail) Logout() error                        { return nil }
func (m *memoryMail) Mail(string, *smtp.MailOptions) error { return nil }
func (m *memoryMail) Rcpt(string, *smtp.RcptOptions) error { return nil }

func (m *memoryMail) Data(r io.Reader) error {
	message := mail.Parse(m.t.Context(), r)
	if len(message.To) == 1 && message.To[0].Addr == "alice@patron.test" {
		m.sent <- message
	}
	return nil
}

// waitSent returns the next message that the desk sends to Alice.
func (m *memoryMail) waitSent() *mail.Message {
	m.t.Helper()
	select {
	case message := <-m.sent:
		return message
	case <-time.After(timeout):
		m.t.Fatalf("the desk sent no email within %s", timeout)
		return nil
	}
}

// deliverReply puts Alice's reply to a message into the desk's mailbox.
func (m *memoryMail) deliverReply(to *mail.Message, text string) {
	m.t.Helper()
	raw := strings.Join([]string{
		"From: Alice Wren <alice@patron.test>",
		"To: " + to.FromAddress().Addr,
		"Subject: Re: " + to.Subject,
		"Date: " + time.Now().Format(time.RFC1123Z),
		"Message-ID: <reply@patron.test>",
		"In-Reply-To: " + to.MessageID,
		"",
		text,
	}, "\r\n")
	if _, err := m.mailbox.Append("INBOX", strings.NewReader(raw), &imap.AppendOptions{}); err != nil {
		m.t.Fatal(err)
	}
}

// SPDX-License-Identifier: Apache-2.0

package smoke

import (
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapserver"
	"github.com/emersion/go-imap/v2/imapserver/imapmemserver"
	"github.com/emersion/go-smtp"

	"refdesk/bridge/mail"
	"refdesk/cluster/lib/testenv"
)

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
	case <-time.After(testenv.Timeout):
		m.t.Fatalf("the desk sent no email within %s", testenv.Timeout)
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

// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"
)

// smtpProfile describes a provider's SMTP submission behaviour.
type smtpProfile struct {
	size    int64           // maximum message size
	refusal *smtp.SMTPError // reply to bad credentials
	// submit rewrites or rejects a submitted message, and returns the SMTP reply.
	submit func(s *FakeServer, a *account, from string, raw []byte) (changed []byte, said *smtp.SMTPError)
	// bounce builds the DSN for an unknown recipient.
	bounce func(from, to string, raw []byte) []byte
}

func (s *FakeServer) newSMTP(config *tls.Config) *smtp.Server {
	server := smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) { return &smtpSession{FakeServer: s}, nil }))
	server.Domain = "smtp." + s.profile.name + ".test"
	server.TLSConfig = config
	server.ErrorLog = quiet()
	server.MaxMessageBytes = s.profile.smtp.size
	server.MaxLineLength = 1 << 20
	return server
}

// smtpSession is one connection of a client that submits mail.
type smtpSession struct {
	*FakeServer
	account *account
	from    string
	to      []string
}

// AuthMechanisms implements smtp.AuthSession, as the other methods do.
func (x *smtpSession) AuthMechanisms() []string { return []string{sasl.Login, sasl.Plain, xoauth2} }

func (x *smtpSession) Auth(mechanism string) (sasl.Server, error) {
	return x.saslServer(mechanism, x.profile.smtp.refusal, func(in SignIn) (err error) {
		in.Submission = true
		x.account, err = x.login(in)
		if _, known := errors.AsType[*smtp.SMTPError](err); err != nil && !known {
			return x.profile.smtp.refusal
		}
		return err
	})
}

func (x *smtpSession) Reset() { x.from, x.to = "", nil }

func (x *smtpSession) Logout() error { return nil }

func (x *smtpSession) Mail(from string, _ *smtp.MailOptions) error {
	if x.account == nil {
		return &smtp.SMTPError{
			Code:         530,
			EnhancedCode: smtp.EnhancedCode{5, 7, 57},
			Message:      "Client not authenticated to send mail.",
		}
	}

	x.from = from
	return nil
}

func (x *smtpSession) Rcpt(to string, _ *smtp.RcptOptions) error {
	x.to = append(x.to, to)
	return nil
}

func (x *smtpSession) Data(r io.Reader) error {
	raw, err := io.ReadAll(r)
	if err != nil {
		return err
	}

	x.mu.Lock()
	defer x.mu.Unlock()

	if x.rejection != nil {
		return x.rejection
	}

	raw, reply := x.profile.smtp.submit(x.FakeServer, x.account, x.from, raw)
	if reply.Code/100 != 2 {
		return reply
	}

	// The authenticated account gets a Sent copy, on Gmail (support.google.com/mail/answer/78892),
	// and on Exchange unless Set-Mailbox -MessageCopyForSMTPClientSubmissionEnabled is off.
	x.account.put(x.account.special(imap.MailboxAttrSent), newMessage(raw, imap.FlagSeen))
	x.notify(x.account)
	from := x.account.address
	if slices.Contains(x.account.sendAs, x.from) {
		from = x.from
	}

	for _, to := range x.to {
		x.deliver(from, to, raw)
	}
	return reply
}

// Inject delivers a message as if from an external server.
func (s *FakeServer) Inject(from, to, mail string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.deliver(from, to, []byte(mail))
}

// deliver stores a message in the recipient's inbox, or bounces it. The caller must hold mu.
func (s *FakeServer) deliver(from, to string, raw []byte) {
	a := s.account(to)
	if a == nil {
		if from != "" { // never bounce a bounce (RFC 5321 §4.5.5)
			s.deliver("", from, s.profile.smtp.bounce(from, to, raw))
		}
		return
	}

	a.put(a.folder("INBOX"), newMessage(append([]byte(s.profile.stamp(from, to, raw)), raw...)))
	s.notify(a)
}

// field returns the unfolded value of a header field, or "".
func field(raw []byte, name string) string {
	head, _, _ := bytes.Cut(raw, []byte("\r\n\r\n"))
	text := strings.NewReplacer("\r\n ", " ", "\r\n\t", " ").Replace(string(head))
	for line := range strings.SplitSeq(text, "\r\n") {
		if n, value, ok := strings.Cut(line, ":"); ok && strings.EqualFold(n, name) {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

// setField replaces a header field, and renames the old one to keep.
func setField(raw []byte, name, value, keep string) []byte {
	head, body, _ := strings.Cut(string(raw), "\r\n\r\n")
	head = regexp.MustCompile(`(?im)^`+name+`:`).ReplaceAllString(head, keep+":")
	return []byte(name + ": " + value + "\r\n" + head + "\r\n\r\n" + body)
}

// addressOf is the address within a field such as From.
func addressOf(s string) string {
	if _, rest, ok := strings.Cut(s, "<"); ok {
		s, _, _ = strings.Cut(rest, ">")
	}
	return strings.ToLower(strings.TrimSpace(s))
}

// buildDSN builds a bounce for an unknown recipient (RFC 3464).
func buildDSN(from, subject, to, status, reply string, about []byte, original string, more ...string) []byte {
	head := append([]string{
		"From: " + from, "To: " + original, "Subject: " + subject, "Date: " + time.Now().Format(time.RFC1123Z),
		"Message-ID: <" + fmt.Sprintf("%d", time.Now().UnixNano()) + "@bounce.test>", "Auto-Submitted: auto-replied", "MIME-Version: 1.0",
		`Content-Type: multipart/report; report-type=delivery-status; boundary="part"`,
	}, more...)
	return []byte(strings.Join(append(
		head, "", "--part", "Content-Type: text/plain; charset=utf-8", "", "Your message to "+to+" couldn't be delivered.", "", reply, "",
		"--part", "Content-Type: message/delivery-status", "", "Reporting-MTA: dns;mx.test", "", "Final-Recipient: rfc822;"+to, "Action: failed", "Status: "+status,
		"Diagnostic-Code: smtp;"+reply, "", "--part", "Content-Type: message/rfc822", "", string(about), "--part--", "",
	), "\r\n"))
}

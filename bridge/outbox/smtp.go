// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"time"
	"unicode"

	"github.com/emersion/go-smtp"

	"refdesk/bridge/mail"
	"refdesk/bridge/mailserver"
	"refdesk/cluster/desk"
)

// mailsPerConnection is how many mails go over one connection.
const mailsPerConnection = 50

// idleFor is how long a connection is kept for the next mail; servers end it after a while anyway.
const idleFor = 20 * time.Second

// Way is an account by which mail leaves. Its connections share what one of them has learnt.
type Way struct {
	Config Config
	Plain  atomic.Bool // the server takes only the account's own address as the sender, as far as a mail has shown
}

// Connection makes a transport; it dials with the first mail.
func (w *Way) Connection() *SMTP { return &SMTP{way: w} }

// SMTP sends by one account, over one connection at a time. It is used by one goroutine.
type SMTP struct {
	way  *Way
	c    *smtp.Client
	conn net.Conn
	sent int
	last time.Time
}

// Close ends the connection.
func (s *SMTP) Close() error {
	if s.c == nil {
		return nil
	}
	s.c.CommandTimeout = quitTime
	_ = s.c.Quit() // a word of politeness
	return s.drop()
}

// drop resets the connection, so that the kernel discards what it hasn't sent: a final dot that arrived minutes later would deliver
// the mail a second time.
func (s *SMTP) drop() error {
	if s.c == nil {
		return nil
	}
	if t, ok := s.conn.(*net.TCPConn); ok {
		_ = t.SetLinger(0) // else Close takes the ordinary way
	}
	err := s.conn.Close()
	s.c, s.conn = nil, nil
	if errors.Is(err, net.ErrClosed) {
		err = nil
	}
	return err
}

// Send hands a mail over. When the connection is at fault it tries a new one, and when the sender may be, the plain address. Both
// only before the final dot.
func (s *SMTP) Send(ctx context.Context, m Mail, hooks Hooks) (Result, error) {
	if cfg := s.way.Config; len(cfg.DKIM) > 0 {
		body, err := sign(m.Body, cfg.Domain, cfg.DKIM)
		if err != nil {
			return Result{}, account("the mail can't be signed (mail.dkim_keys): "+err.Error(), true, err)
		}
		m.Body = body
	}
	c := conversation{SMTP: s, mail: m, hooks: hooks, from: m.From}
	if s.way.Plain.Load() && m.Plain != "" {
		c.from = m.Plain
	}
	for renewed := false; ; {
		out, err := c.hold(ctx)
		var failed *Error
		switch {
		case err == nil:
			if c.from != m.From {
				s.way.Plain.Store(true)
			}
			return out, nil
		case ctx.Err() != nil || !errors.As(err, &failed):
			return out, err
		case c.sender && c.from != m.Plain && m.Plain != "":
			c.from = m.Plain
			if c.dot { // the claim was for one dot: the mail comes again, and goes from the plain address
				s.way.Plain.Store(true)
				failed.Lasting = false
				return out, err
			}
		case failed.broken && !renewed && !c.dot:
			renewed = true
		default:
			return out, err
		}
	}
}

// conversation is all that is said about one mail.
type conversation struct {
	*SMTP
	mail   Mail
	hooks  Hooks
	from   string // the sender that is tried
	sender bool   // the server refused it, or may have
	dot    bool   // the final dot was allowed
}

// hold has the conversation over the connection that is there, or over a new one.
func (s *conversation) hold(ctx context.Context) (Result, error) {
	s.sender = false
	if err := s.connect(ctx); err != nil {
		return Result{}, err
	}
	conn := s.conn
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	out, err := s.converse(ctx)
	if s.SMTP.sent++; err != nil || s.SMTP.sent >= mailsPerConnection {
		_ = s.drop()
		return out, err
	}
	s.last = time.Now()
	return out, nil
}

// connect takes the connection that is there if it still answers, else a new one. It asks by NOOP: go-smtp greets again after RSET,
// which some servers refuse.
func (s *SMTP) connect(ctx context.Context) error {
	if s.c != nil && time.Since(s.last) < idleFor {
		s.c.CommandTimeout = noopTime
		if s.c.Noop() == nil {
			s.c.CommandTimeout = answerTime
			return nil
		}
	}
	_ = s.drop()
	c, conn, err := dial(ctx, s.way.Config)
	if err != nil {
		return err
	}
	s.c, s.conn, s.sent = c, conn, 0
	return nil
}

// converse is one transaction (RFC 5321 §3.3).
func (s *conversation) converse(ctx context.Context) (Result, error) {
	if err := s.begin(); err != nil {
		return Result{}, s.fail(err)
	}
	var out Result
	unclear := true
	for _, to := range s.mail.To {
		switch r, said, err := s.to(to); {
		case err != nil:
			return Result{}, s.fail(err)
		case r != nil && said != nil && said.Code/100 == 4:
			out.Later = append(out.Later, *r)
		case r != nil:
			unclear = unclear && said != nil && !aboutRecipient(said)
			out.Refused = append(out.Refused, *r)
		}
	}
	if len(out.Later)+len(out.Refused) == len(s.mail.To) {
		s.sender = unclear && len(out.Later) == 0
		return Result{}, refusedByAll(out)
	}
	if err := s.hooks.BeforeData.call(ctx); err != nil {
		return Result{}, err
	}
	s.c.CommandTimeout = dataTime
	w, err := s.c.Data()
	s.c.CommandTimeout = answerTime
	if err != nil {
		return Result{}, s.fail(err)
	}
	if _, err := w.Write(s.mail.Body); err != nil {
		return Result{}, s.fail(err)
	}
	if err := s.hooks.BeforeDot.call(ctx); err != nil {
		return Result{}, err // the connection is closed without a dot: the server forgets all
	}
	s.dot = true
	took, err := w.CloseWithResponse()
	var said *smtp.SMTPError
	switch {
	case err == nil:
		out.QueueID = queueID(took.StatusText)
		return out, nil
	case errors.As(err, &said):
		return Result{}, s.fail(err)
	}
	return Result{}, &Error{Kind: Unsure, Why: mailserver.OneLine("the connection ended at the last moment: " + err.Error()), Err: err}
}

// fail judges an error and notes whether it is about the sender.
func (s *conversation) fail(err error) *Error {
	var said *smtp.SMTPError
	s.sender = errors.As(err, &said) && blamed(said) == theSender
	return refused(err)
}

// begin names the sender.
func (s *conversation) begin() error {
	from := mail.WireAddress(s.from)
	needsUTF8 := !ascii(from)
	for _, to := range s.mail.To {
		needsUTF8 = needsUTF8 || !ascii(mail.WireAddress(to))
	}

	options := &smtp.MailOptions{Size: int64(len(s.mail.Body)), Return: smtp.DSNReturnHeaders, UTF8: needsUTF8}
	if options.UTF8 {
		if ok, _ := s.c.Extension("SMTPUTF8"); !ok {
			return &smtp.SMTPError{Code: 550, EnhancedCode: smtp.EnhancedCode{5, 6, 7}, Message: "an address has letters that the mail server doesn't take (SMTPUTF8)"}
		}
	}
	err := s.c.Mail(from, options)
	if said, ok := errors.AsType[*smtp.SMTPError](err); ok && said.Code/100 == 5 && said.Code != 552 && said.EnhancedCode != tooLarge && blamed(said) == theMail {
		// Nothing but the sender has been named yet.
		return &smtp.SMTPError{Code: said.Code, EnhancedCode: smtp.EnhancedCode{5, 1, 8}, Message: said.Message}
	}
	return err
}

// tooLarge is the code for a mail that is larger than the server takes (RFC 3463).
var tooLarge = smtp.EnhancedCode{5, 3, 4}

// to names a recipient. A refusal is one recipient's, with what the server said; an error ends the conversation.
func (s *conversation) to(addr string) (*Refusal, *smtp.SMTPError, error) {
	wire := mail.WireAddress(addr)
	options := &smtp.RcptOptions{}
	if ascii(wire) {
		options.OriginalRecipientType = smtp.DSNAddressTypeRFC822
		options.OriginalRecipient = wire
	}
	if strings.ContainsAny(addr, " \t\r\n<>\x00") || !strings.Contains(addr, "@") {
		return &Refusal{Address: addr, Why: "this is no address", Hard: true}, nil, nil
	}
	err := s.c.Rcpt(wire, options)
	said, ok := errors.AsType[*smtp.SMTPError](err)
	if !ok || blamed(said) != theMail {
		return nil, nil, err
	}
	hard := said.EnhancedCode[0] == 5 && said.EnhancedCode[1] == 1 || said.Code == 550 && said.EnhancedCode[0] <= 0
	return &Refusal{Address: addr, Why: words(said), Hard: hard && said.Code/100 == 5}, said, nil
}

// queueID is what the server calls the mail: Postfix says "Ok: queued as 4B3F…". Others are kept as they are.
func queueID(status string) string {
	if _, id, ok := strings.Cut(status, "queued as "); ok {
		status = id
	}
	return desk.CutBytes(mailserver.OneLine(status), 200)
}

func ascii(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return r > unicode.MaxASCII })
}

// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"time"
	"unicode"

	"github.com/emersion/go-smtp"

	"refdesk/bridge/mail/mimeparse"
	"refdesk/bridge/maildial"
	"refdesk/cluster/desk"
)

// mailsPerConnection is the number of messages after which a connection is replaced.
const mailsPerConnection = 50

// idleTimeout is how long an idle connection is reused. Servers soon close it anyway.
const idleTimeout = 20 * time.Second

// Route holds the configuration and state shared by one account's SMTP connections.
type Route struct {
	Config Config
	Plain  atomic.Bool // the server has rejected Mail.From, so use Mail.Plain
}

// Connection returns a new transport, which dials on first use.
func (r *Route) Connection() *SMTP { return &SMTP{route: r} }

// SMTP is a Transport with one connection at a time. It is not safe for concurrent use.
type SMTP struct {
	route *Route
	c     *smtp.Client
	conn  net.Conn
	sent  int
	last  time.Time
}

// Close ends the connection.
func (s *SMTP) Close() error {
	if s.c == nil {
		return nil
	}
	s.c.CommandTimeout = quitTimeout
	_ = s.c.Quit() // best effort
	return s.drop()
}

// drop resets the connection, so that the kernel discards what it hasn't sent: a final dot that
// arrived minutes later would deliver the mail a second time.
func (s *SMTP) drop() error {
	if s.c == nil {
		return nil
	}
	if t, ok := s.conn.(*net.TCPConn); ok {
		_ = t.SetLinger(0) // on failure, Close is graceful instead
	}

	err := s.conn.Close()
	s.c, s.conn = nil, nil
	if errors.Is(err, net.ErrClosed) {
		err = nil
	}
	return err
}

// Send submits a message. Before the final dot, it retries once after a connection failure, and
// falls back to Mail.Plain if the sender is rejected.
func (s *SMTP) Send(ctx context.Context, m Mail, hooks Hooks) (Result, error) {
	if cfg := s.route.Config; len(cfg.DKIM) > 0 {
		body, err := sign(m.Body, cfg.Domain, cfg.DKIM)
		if err != nil {
			return Result{}, accountError("the message can't be signed (mail.dkim_keys): "+err.Error(), true, err)
		}
		m.Body = body
	}

	c := delivery{SMTP: s, mail: m, hooks: hooks, from: m.From}
	if s.route.Plain.Load() && m.Plain != "" {
		c.from = m.Plain
	}

	for reconnected := false; ; {
		out, err := c.attempt(ctx)
		var failed *Error
		switch {
		case err == nil:
			if c.from != m.From {
				s.route.Plain.Store(true)
			}
			return out, nil
		case ctx.Err() != nil || !errors.As(err, &failed):
			return out, err
		case c.senderRejected && c.from != m.Plain && m.Plain != "":
			c.from = m.Plain
			if c.dotAllowed { // a claim allows one final dot, so the caller must retry
				s.route.Plain.Store(true)
				failed.Lasting = false
				return out, err
			}
		case failed.broken && !reconnected && !c.dotAllowed:
			reconnected = true
		default:
			return out, err
		}
	}
}

// delivery is the state of one Send call.
type delivery struct {
	*SMTP
	mail           Mail
	hooks          Hooks
	from           string // current envelope sender
	senderRejected bool   // the server may have rejected from
	dotAllowed     bool   // BeforeDot succeeded
}

// attempt runs one SMTP transaction, reusing the open connection if possible.
func (d *delivery) attempt(ctx context.Context) (Result, error) {
	d.senderRejected = false
	if err := d.connect(ctx); err != nil {
		return Result{}, err
	}

	conn := d.conn
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()

	out, err := d.transact(ctx)
	d.SMTP.sent++
	if err != nil || d.SMTP.sent >= mailsPerConnection {
		_ = d.drop()
		return out, err
	}

	d.last = time.Now()
	return out, nil
}

// connect reuses the open connection if it is alive, or dials a new one. It probes with NOOP,
// because go-smtp repeats EHLO after RSET, which some servers reject.
func (s *SMTP) connect(ctx context.Context) error {
	if s.c != nil && time.Since(s.last) < idleTimeout {
		s.c.CommandTimeout = noopTimeout
		if s.c.Noop() == nil {
			s.c.CommandTimeout = commandTimeout
			return nil
		}
	}

	_ = s.drop()
	c, conn, err := dial(ctx, s.route.Config)
	if err != nil {
		return err
	}

	s.c = c
	s.conn = conn
	s.sent = 0
	return nil
}

// transact sends MAIL, RCPT and DATA (RFC 5321 §3.3).
func (d *delivery) transact(ctx context.Context) (Result, error) {
	if err := d.mailFrom(); err != nil {
		return Result{}, d.fail(err)
	}

	var out Result
	maybeSender := true
	for _, to := range d.mail.To {
		r, reply, err := d.rcptTo(to)
		if reply != nil && !blamesMailbox(reply) && !blamesFormat(reply) {
			out.Unexplained = append(out.Unexplained, to)
		}

		switch {
		case err != nil:
			return Result{}, d.fail(err)
		case r != nil && reply != nil && reply.Code/100 == 4:
			out.Later = append(out.Later, *r)
		case r != nil:
			maybeSender = maybeSender && reply != nil && !aboutRecipient(reply)
			out.Refused = append(out.Refused, *r)
		}
	}

	if len(out.Later)+len(out.Refused) == len(d.mail.To) {
		d.senderRejected = maybeSender && len(out.Later) == 0
		return Result{}, refusedByAll(out)
	}
	if err := d.hooks.BeforeData.call(ctx); err != nil {
		return Result{}, err
	}

	d.c.CommandTimeout = dataTimeout
	w, err := d.c.Data()
	d.c.CommandTimeout = commandTimeout
	if err != nil {
		return Result{}, d.fail(err)
	}
	if _, err := w.Write(d.mail.Body); err != nil {
		return Result{}, d.fail(err)
	}
	if err := d.hooks.BeforeDot.call(ctx); err != nil {
		return Result{}, err // closing without the final dot discards the message
	}

	d.dotAllowed = true
	response, err := w.CloseWithResponse()
	var reply *smtp.SMTPError
	switch {
	case err == nil:
		out.QueueID = queueID(response.StatusText)
		return out, nil
	case errors.As(err, &reply):
		return Result{}, d.fail(err)
	}

	return Result{}, &Error{
		Kind: OutcomeUnknown,
		Why:  maildial.OneLine("the connection closed before the server confirmed the message: " + err.Error()),
		Err:  err,
	}
}

// fail classifies err and records whether the sender was rejected.
func (d *delivery) fail(err error) *Error {
	d.senderRejected = causeOfError(err) == causeSender
	return classifyError(err)
}

// mailFrom sends the MAIL command.
func (d *delivery) mailFrom() error {
	from := mimeparse.WireAddress(d.from)
	needsUTF8 := !ascii(from)
	for _, to := range d.mail.To {
		needsUTF8 = needsUTF8 || !ascii(mimeparse.WireAddress(to))
	}

	options := &smtp.MailOptions{Size: int64(len(d.mail.Body)), Return: smtp.DSNReturnHeaders, UTF8: needsUTF8}
	if options.UTF8 {
		if ok, _ := d.c.Extension("SMTPUTF8"); !ok {
			return &smtp.SMTPError{
				Code:         550,
				EnhancedCode: smtp.EnhancedCode{5, 6, 7},
				Message:      "an address contains non-ASCII characters, which the mail server doesn't support (SMTPUTF8)",
			}
		}
	}

	err := d.c.Mail(from, options)
	reply, ok := errors.AsType[*smtp.SMTPError](err)
	if ok && reply.Code/100 == 5 && reply.Code != 552 && reply.EnhancedCode != tooLarge && causeOf(reply) == causeMessage {
		// At this stage only the sender can be the cause.
		return fmt.Errorf("%w: %w", errSenderRefused, reply)
	}
	return err
}

// tooLarge is the enhanced status code "message too big for system" (RFC 3463).
var tooLarge = smtp.EnhancedCode{5, 3, 4}

// rcptTo sends a RCPT command. If only this recipient is rejected, it returns a Refusal and the
// server's reply. An error aborts the transaction.
func (d *delivery) rcptTo(addr string) (*Refusal, *smtp.SMTPError, error) {
	wire := mimeparse.WireAddress(addr)
	options := &smtp.RcptOptions{}
	if ascii(wire) {
		options.OriginalRecipientType = smtp.DSNAddressTypeRFC822
		options.OriginalRecipient = wire
	}
	if strings.ContainsAny(addr, " \t\r\n<>\x00") || !strings.Contains(addr, "@") {
		return &Refusal{Address: addr, Why: "invalid email address", Hard: true}, nil, nil
	}

	err := d.c.Rcpt(wire, options)
	reply, ok := errors.AsType[*smtp.SMTPError](err)
	if !ok || causeOf(reply) != causeMessage {
		return nil, nil, err
	}

	hard := (reply.EnhancedCode[0] == 5 && reply.EnhancedCode[1] == 1) || (reply.Code == 550 && reply.EnhancedCode[0] <= 0)
	return &Refusal{Address: addr, Why: replyText(reply), Hard: hard && reply.Code/100 == 5}, reply, nil
}

// queueID extracts the ID from Postfix's "Ok: queued as 4B3F…". Other replies are returned whole.
func queueID(status string) string {
	if _, id, ok := strings.Cut(status, "queued as "); ok {
		status = id
	}
	return desk.CutBytes(maildial.OneLine(status), 200)
}

func ascii(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return r > unicode.MaxASCII })
}

// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"strings"
	"time"

	"github.com/emersion/go-smtp"
	"golang.org/x/time/rate"
)

// The limits of the listener. go-smtp sets one deadline for a command with all that belongs to it, so a whole mail has to
// arrive within serveTime. Lines are longer than RFC 5321 allows in many a mail that people wrote.
const (
	serveTime     = 10 * time.Minute
	commitTime    = 3 * time.Minute
	maxLine       = 1 << 20
	maxRecipients = 50
	maxSessions   = 100
)

// Listener takes mails in over SMTP or LMTP. It is no relay: it knows the desk's own addresses only.
type Listener struct {
	TLS *tls.Config // offered by STARTTLS; nil = it isn't

	inbox  *Inbox
	lmtp   bool
	quotas sourceQuotas
	peer   func(net.Addr) netip.Addr // tests come from elsewhere
}

// NewListener makes a listener; lmtp speaks RFC 2033, as a mail server in front of it may want.
func NewListener(d *Inbox, lmtp bool) *Listener {
	return &Listener{inbox: d, lmtp: lmtp, quotas: newSourceQuotas(), peer: peerOf}
}

// peerOf is the address that a connection comes from.
func peerOf(a net.Addr) netip.Addr {
	from, _ := netip.ParseAddrPort(a.String()) // the zero address if it is none of IP
	return from.Addr().Unmap()
}

// Run serves until ctx ends, and closes l.
func (l *Listener) Run(ctx context.Context, socket net.Listener) error {
	s := smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) {
		return &session{l: l, ctx: ctx, conn: c}, nil
	}))
	s.Domain, s.LMTP, s.TLSConfig = l.inbox.cfg.Domain, l.lmtp, l.TLS
	s.MaxMessageBytes, s.MaxLineLength, s.MaxRecipients = l.inbox.cfg.MaxSize, maxLine, maxRecipients
	s.ReadTimeout, s.WriteTimeout = serveTime, time.Minute
	s.EnableSMTPUTF8, s.EnableBINARYMIME = true, true
	s.ErrorLog = smtpLog{l.inbox.cfg.Log}
	limited := newLimitedListener(socket, maxSessions)
	defer context.AfterFunc(ctx, func() {
		_ = s.Close() // ends the sessions too: what they had not committed is offered again
		_ = limited.Close()
	})()
	err := s.Serve(limited)
	limited.wait()
	if ctx.Err() != nil {
		return nil
	}
	return fmt.Errorf("serve mail: %w", err)
}

// session is one connection.
type session struct {
	l    *Listener
	ctx  context.Context
	conn *smtp.Conn
	from string
	to   []recipient

	quota    *rate.Limiter // of the client's network; nil = unlimited
	relay    bool          // the DNS shows that the client is the library's own relay
	deferred bool          // the client has exceeded its quota
}

// recipient is one address of ours that a mail is for.
type recipient struct{ addr, department string }

func (s *session) Reset() { s.from, s.to = "", nil }

func (s *session) Logout() error { return nil }

func (s *session) Mail(from string, o *smtp.MailOptions) error {
	if o != nil && o.Size > s.l.inbox.cfg.MaxSize {
		return smtp.ErrDataTooLarge
	}
	if len(from) > 320 || headerSafe(from) != from {
		return reply(553, 5, 1, 7, "that is no sender's address")
	}
	if !s.admit() {
		return reply(451, 4, 7, 1, "too much mail from your network; try again later")
	}

	s.from, s.to = from, nil
	return nil
}

func (s *session) Rcpt(to string, _ *smtp.RcptOptions) error {
	d := s.l.inbox
	a, ok := parseAddress(to, d.cfg.Domain)
	if !ok {
		return reply(550, 5, 7, 1, "this server takes mail for "+d.cfg.Domain+" only")
	}
	own, departments, err := d.readOwn(s.ctx)
	if err != nil {
		return later()
	}
	id, ok := departments.named(a, own.Keys, to)
	if !ok {
		return reply(550, 5, 1, 1, "there is no such department here")
	}
	s.to = append(s.to, recipient{to, id})
	return nil
}

// Data is SMTP: one answer for all recipients, so only when all are done. What was done already when one fails is known
// the next time.
func (s *session) Data(r io.Reader) error {
	outcomes, err := s.take(r)
	return cmp.Or(append(outcomes, err)...)
}

// LMTPData answers for each recipient by itself (RFC 2033 §4.2).
func (s *session) LMTPData(r io.Reader, status smtp.StatusCollector) error {
	outcomes, err := s.take(r)
	for i, outcome := range outcomes {
		status.SetStatus(s.to[i].addr, outcome)
	}
	return err
}

// take reads a mail and commits it once for each department. It returns what became of it for each recipient.
func (s *session) take(r io.Reader) (outcomes []error, err error) {
	sp, err := s.readData(r)
	if err != nil {
		return nil, err
	}
	defer sp.close()
	done := map[string]error{}
	for _, to := range s.to {
		if _, ok := done[to.department]; !ok {
			done[to.department] = s.deliver(sp, to.department)
		}
		outcomes = append(outcomes, done[to.department])
	}
	return outcomes, nil
}

// readData reads a mail to disk. Its trace lines name the recipients of all departments: the tokens are the desk's own.
func (s *session) readData(r io.Reader) (*spool, error) {
	var all []string
	for _, to := range s.to {
		all = append(all, to.addr)
	}
	d := s.l.inbox
	lines := &lineEndReader{r: r}
	var in io.Reader = lines
	if _, chunks := r.(*io.PipeReader); chunks { // what go-smtp passes on for BDAT
		in = newCRLFReader(r)
	}
	if s.quota != nil {
		in = &meteredReader{r: in, bucket: s.quota, now: d.cfg.Now}
	}

	sp, err := d.newSpool(trace(Envelope{Mailbox: s.l.protocol(), From: &s.from, To: all}, d.cfg.Domain, d.cfg.Now()), in)
	switch {
	case lines.bare:
		if sp != nil {
			sp.close()
		}
		return nil, reply(554, 5, 6, 0, "lines end with CR LF; this mail has others") // what looks like two mails to one server is one to the next
	case errors.Is(err, smtp.ErrDataTooLarge):
		return nil, smtp.ErrDataTooLarge
	case errors.Is(err, smtp.ErrTooLongLine):
		return nil, reply(554, 5, 6, 0, "a line of the mail is too long")
	case err != nil:
		d.cfg.Log.Debug("a mail broke off", "err", err)
		return nil, later()
	}
	if !s.l.lmtp { // LMTP is spoken by a server in front
		sp.put(d.checkSender(s.ctx, arrival{s.l.peer(s.conn.Conn().RemoteAddr()), s.conn.Hostname(), s.from}, sp))
	}
	return sp, nil
}

func (l *Listener) protocol() string {
	if l.lmtp {
		return "lmtp"
	}
	return "smtp"
}

// deliver commits the mail for one department.
func (s *session) deliver(sp *spool, department string) error {
	ctx, cancel := context.WithTimeout(s.ctx, commitTime)
	defer cancel()
	d := s.l.inbox
	_, err := d.receiveSpooled(ctx, Envelope{Mailbox: s.l.protocol(), Department: department, Received: d.cfg.Now()}, sp)
	switch {
	case err == nil:
		return nil
	case errors.Is(err, ErrLoop):
		return reply(554, 5, 4, 6, "the mail goes round")
	}
	d.cfg.Log.Warn("a mail was not taken; its sender offers it again", "err", err)
	return later()
}

func later() error { return reply(451, 4, 3, 0, "not now; try again later") }

func reply(code, a, b, c int, text string) *smtp.SMTPError {
	return &smtp.SMTPError{Code: code, EnhancedCode: smtp.EnhancedCode{a, b, c}, Message: text}
}

// lineEndReader notices LF without CR and CR without LF (RFC 5321 §2.3.8). Servers that take them for line ends see other
// mails in the same bytes.
type lineEndReader struct {
	r    io.Reader
	cr   bool // the last byte was one
	bare bool
}

func (s *lineEndReader) Read(p []byte) (int, error) {
	n, err := s.r.Read(p)
	for _, c := range p[:n] {
		s.bare = s.bare || s.cr != (c == '\n')
		s.cr = c == '\r'
	}
	return n, err
}

// smtpLog passes what go-smtp says on to the log, for those who look for it.
type smtpLog struct{ log *slog.Logger }

func (q smtpLog) Printf(format string, v ...any) { q.Println(fmt.Sprintf(format, v...)) }

func (q smtpLog) Println(v ...any) {
	q.log.Debug("mail listener", "said", strings.TrimSpace(fmt.Sprintln(v...)))
}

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

// Listener limits. go-smtp sets one deadline per command, so a whole message must arrive within
// readTimeout. maxLine is generous because real email often exceeds the limit of RFC 5321.
const (
	readTimeout   = 10 * time.Minute
	commitTimeout = 3 * time.Minute
	maxLine       = 1 << 20
	maxRecipients = 50
	maxSessions   = 100
)

// Listener receives email over SMTP or LMTP. It accepts only the desk's addresses and never relays.
type Listener struct {
	TLS *tls.Config // enables STARTTLS if not nil

	inbox  *Inbox
	lmtp   bool
	quotas sourceQuotas
	peer   func(net.Addr) netip.Addr // overridden in tests
}

// NewListener returns a Listener for SMTP or, if lmtp is set, LMTP (RFC 2033).
func NewListener(d *Inbox, lmtp bool) *Listener {
	return &Listener{inbox: d, lmtp: lmtp, quotas: newSourceQuotas(), peer: peerOf}
}

// peerOf returns the IP address of a.
func peerOf(a net.Addr) netip.Addr {
	from, _ := netip.ParseAddrPort(a.String()) // zero for non-IP addresses
	return from.Addr().Unmap()
}

// Run serves until ctx is cancelled, and closes socket.
func (l *Listener) Run(ctx context.Context, socket net.Listener) error {
	s := smtp.NewServer(smtp.BackendFunc(func(c *smtp.Conn) (smtp.Session, error) {
		return &session{l: l, ctx: ctx, conn: c}, nil
	}))

	s.Domain = l.inbox.cfg.Domain
	s.LMTP = l.lmtp
	s.TLSConfig = l.TLS
	s.MaxMessageBytes = l.inbox.cfg.MaxSize + 1 // go-smtp rejects DATA that reaches this size
	s.MaxLineLength = maxLine
	s.MaxRecipients = maxRecipients
	s.ReadTimeout = readTimeout
	s.WriteTimeout = time.Minute
	s.EnableSMTPUTF8 = true
	s.EnableBINARYMIME = true
	s.ErrorLog = smtpLog{l.inbox.cfg.Log}
	limited := newLimitedListener(socket, maxSessions)
	defer context.AfterFunc(ctx, func() {
		_ = s.Close() // also ends sessions; clients retry uncommitted messages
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

// recipient is an accepted RCPT address and its department.
type recipient struct{ addr, department string }

func (s *session) Reset() { s.from, s.to = "", nil }

func (s *session) Logout() error { return nil }

func (s *session) Mail(from string, o *smtp.MailOptions) error {
	if o != nil && o.Size > s.l.inbox.cfg.MaxSize {
		return smtp.ErrDataTooLarge
	}
	if len(from) > 320 || headerSafe(from) != from {
		return reply(553, 5, 1, 7, "invalid sender address")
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
		return reply(550, 5, 7, 1, "this server accepts mail for "+d.cfg.Domain+" only")
	}

	own, departments, err := d.readOwn(s.ctx)
	if err != nil {
		return tempFailure()
	}

	records := d.newTokenRecords(s.ctx)
	id, ok := departments.forAddress(a, own.Keys.WithRecords(records), to)
	if records.err != nil {
		return tempFailure()
	}
	if !ok && !records.mailDeleted { // the bounce of a deleted email can still name its ticket
		return reply(550, 5, 1, 1, "there is no such department here")
	}

	s.to = append(s.to, recipient{to, id})
	return nil
}

// Data handles SMTP DATA, which has one reply for all recipients. If any delivery fails, the client
// retries, and the successful ones are deduplicated.
func (s *session) Data(r io.Reader) error {
	outcomes, err := s.receive(r)
	return cmp.Or(append(outcomes, err)...)
}

// LMTPData replies separately for each recipient (RFC 2033 §4.2).
func (s *session) LMTPData(r io.Reader, status smtp.StatusCollector) error {
	outcomes, err := s.receive(r)
	for i, outcome := range outcomes {
		status.SetStatus(s.to[i].addr, outcome)
	}
	return err
}

// receive reads a message, commits it once per department, and returns one result per recipient.
func (s *session) receive(r io.Reader) (outcomes []error, err error) {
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

// readData spools a message. Its trace fields list the recipients of all departments, since any
// tokens in them belong to this desk.
func (s *session) readData(r io.Reader) (*spool, error) {
	var all []string
	for _, to := range s.to {
		all = append(all, to.addr)
	}

	d := s.l.inbox
	lines := &lineEndReader{r: r}
	var in io.Reader = lines
	if _, chunks := r.(*io.PipeReader); chunks { // go-smtp passes a pipe for BDAT
		in = newCRLFReader(r)
	}
	if s.quota != nil {
		in = &meteredReader{r: in, bucket: s.quota, now: d.cfg.Now}
	}

	envelope := Envelope{Mailbox: s.l.protocol(), From: &s.from, To: all}
	sp, err := d.newSpool(trace(envelope, d.cfg.Domain, d.cfg.Now()), in)
	switch {
	case lines.bare:
		if sp != nil {
			sp.close()
		}
		return nil, reply(554, 5, 6, 0, "bare CR or LF in message; lines must end with CRLF") // prevents SMTP smuggling
	case errors.Is(err, smtp.ErrDataTooLarge):
		return nil, smtp.ErrDataTooLarge
	case errors.Is(err, smtp.ErrTooLongLine):
		return nil, reply(554, 5, 6, 0, "line too long")
	case isDiskFull(err):
		return nil, storageFailure()
	case err != nil:
		d.cfg.Log.Debug("incoming message was interrupted", "err", err)
		return nil, tempFailure()
	}
	if !s.l.lmtp { // an LMTP client is always our own relay
		sp.prepend(d.checkSender(s.ctx, arrival{s.l.peer(s.conn.Conn().RemoteAddr()), s.conn.Hostname(), s.from}, sp))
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
	ctx, cancel := context.WithTimeout(s.ctx, commitTimeout)
	defer cancel()

	d := s.l.inbox
	_, err := d.receiveSpooled(ctx, Envelope{
		Mailbox:    s.l.protocol(),
		Department: department,
		Received:   d.cfg.Now(),
	}, sp)

	switch {
	case err == nil:
		return nil
	case errors.Is(err, ErrLoop):
		return reply(554, 5, 4, 6, "mail loop detected")
	}

	d.cfg.Log.Warn("message deferred; the sender will retry", "err", err)
	if isDiskFull(err) {
		return storageFailure()
	}
	return tempFailure()
}

func storageFailure() error { return reply(452, 4, 3, 1, "insufficient storage; try again later") }

func tempFailure() error { return reply(451, 4, 3, 0, "temporary failure; try again later") }

func reply(code, a, b, c int, text string) *smtp.SMTPError {
	return &smtp.SMTPError{Code: code, EnhancedCode: smtp.EnhancedCode{a, b, c}, Message: text}
}

// lineEndReader detects bare CR and LF (RFC 5321 §2.3.8), which enable SMTP smuggling.
type lineEndReader struct {
	r    io.Reader
	cr   bool // the previous byte was CR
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

// smtpLog forwards go-smtp's log output at debug level.
type smtpLog struct{ log *slog.Logger }

func (q smtpLog) Printf(format string, v ...any) { q.Println(fmt.Sprintf(format, v...)) }

func (q smtpLog) Println(v ...any) {
	q.log.Debug("mail listener", "said", strings.TrimSpace(fmt.Sprintln(v...)))
}

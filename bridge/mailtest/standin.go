// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"crypto/tls"
	"errors"
	"io"
	"log"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-smtp"

	"refdesk/cluster/testenv"
)

// StandIn imitates a mail provider: IMAP with TLS from the first byte and submission with STARTTLS, on loopback, with mailboxes in
// memory. It behaves as the provider's documents and public reports say; nobody has compared it with the provider itself.
//
// It starts with the mailboxes desk@desk.test, alice@patron.test and bob@patron.test, whose passwords are their names and "pw": deskpw.
// Mail for gone@patron.test, and for any address that it doesn't know, bounces. It never sends anything off this machine.
type StandIn struct {
	IMAP, SMTP int // ports
	Trust      *tls.Config
	manners    manners

	sessions sync.WaitGroup // of IMAP

	mu       sync.Mutex
	closed   bool
	signIn   Authenticator
	accounts map[string]*account // by address
	open     map[*imapSession]bool
	signIns  int                    // that succeeded, over IMAP
	refused  map[string]*imap.Error // by IMAP command
	most     int                    // connections of one mailbox
	calm     time.Time              // until then it throttles
	personal bool                   // see Personal

	rejection *smtp.SMTPError // see RejectSubmissions
}

// manners are what sets a provider apart.
type manners struct {
	name string
	// challenge is what XOAUTH2 says to a wrong token before the refusal; "" = nothing.
	challenge string
	// imap has what is special about the provider's IMAP, smtp about its submission.
	imap imapManners
	smtp smtpManners
	// folders are those that a new mailbox has, INBOX first. With one for all mail, as at Gmail, the others are labels.
	folders []folderKind
	// stamp returns the lines that the provider writes above a mail that arrives.
	stamp func(from, to string, raw []byte) string
}

// SignIn is what somebody signs in with: a password or an access token.
type SignIn struct {
	Submission bool // to send, rather than over IMAP
	User       string
	Password   string
	Token      string // by XOAUTH2
}

// Authenticator decides about a sign-in. It returns the address of the mailbox that is opened, or that sends.
//
// A refusal is an *smtp.SMTPError, which the client gets as it is, ErrNotConnected, or any other error, which stands for
// the provider's usual answer to a wrong password or token.
type Authenticator func(SignIn) (mailbox string, err error)

// ErrNotConnected is the refusal of Exchange to somebody whom it knows and who may not open the mailbox: the sign-in succeeds, and then
// every command gets "BAD User is authenticated but not connected."
// (github.com/simonrob/email-oauth2-proxy/issues/74, github.com/mscdex/node-imap/issues/689)
var ErrNotConnected = errors.New("the account may not open the mailbox")

// errWrong stands for a provider's usual answer.
var errWrong = errors.New("wrong password or token")

// start starts a stand-in.
func start(t testing.TB, m manners) *StandIn {
	t.Helper()
	cert := testenv.NewCertificate(t, "localhost")
	s := &StandIn{
		Trust: cert.Client(""), manners: m, most: m.imap.connections,
		accounts: map[string]*account{}, open: map[*imapSession]bool{}, refused: map[string]*imap.Error{},
	}
	s.signIn = s.ByPassword
	for _, address := range []string{"desk@desk.test", "alice@patron.test", "bob@patron.test"} {
		name, _, _ := strings.Cut(address, "@")
		s.Add(address, name+"pw")
	}
	reading, sending := s.newIMAP(), s.newSMTP(cert.Server)
	t.Cleanup(func() {
		s.mu.Lock()
		s.closed = true
		s.mu.Unlock()
		_, _ = reading.Close(), sending.Close() // for their connections: the listeners are closed already
		s.sessions.Wait()
	})
	s.IMAP = serve(t, func(l net.Listener) error { return reading.Serve(tls.NewListener(l, cert.Server)) })
	s.SMTP = serve(t, sending.Serve)
	return s
}

// serve has a server listen on a free port until the test ends.
func serve(t testing.TB, f func(net.Listener) error) (port int) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	ended := make(chan error)
	go func() { ended <- f(l) }()
	t.Cleanup(func() {
		_ = l.Close()
		if err := <-ended; err != nil && !errors.Is(err, net.ErrClosed) {
			t.Error(err)
		}
	})
	return l.Addr().(*net.TCPAddr).Port
}

// Authenticate replaces the way in which sign-ins are judged: without it, passwords alone count. It holds for sign-ins from then on.
func (s *StandIn) Authenticate(f Authenticator) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.signIn = f
}

// ByPassword is how sign-ins are judged at first, for an Authenticator that has a further way.
func (s *StandIn) ByPassword(x SignIn) (mailbox string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	a := s.account(x.User)
	if a == nil || x.Token != "" || x.Password == "" || x.Password != a.password {
		return "", errWrong
	}
	return a.address, nil
}

// judge asks the Authenticator.
func (s *StandIn) judge(x SignIn) (*account, error) {
	s.mu.Lock()
	f := s.signIn
	s.mu.Unlock()
	address, err := f(x)
	if err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	a := s.account(address)
	if a == nil {
		return nil, errWrong
	}
	return a, nil
}

// Add adds a mailbox.
func (s *StandIn) Add(address, password string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	a := &account{address: address, password: password, validity: uint32(time.Now().Unix())}
	for _, k := range s.manners.folders {
		a.create(k.name).attr = k.attr
	}
	s.accounts[address] = a
}

// SetPassword changes a mailbox's password.
func (s *StandIn) SetPassword(address, password string) {
	s.change(address, func(a *account) { a.password = password })
}

// account finds a mailbox by its address, with or without a plus and more. The caller must hold mu.
func (s *StandIn) account(address string) *account {
	local, domain, _ := strings.Cut(strings.ToLower(address), "@")
	local, _, _ = strings.Cut(local, "+")
	return s.accounts[local+"@"+domain]
}

// quiet keeps the servers' complaints about clients that hang up out of the tests' output.
func quiet() *log.Logger { return log.New(io.Discard, "", 0) }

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

	"refdesk/cluster/lib/testenv"
)

// FakeServer imitates a mail provider on loopback, with IMAP over implicit TLS, SMTP submission
// with STARTTLS, and in-memory mailboxes. It follows the provider's documentation and public
// reports, and has not been compared with the real service.
//
// It starts with the mailboxes desk@desk.test, alice@patron.test and bob@patron.test, whose
// passwords are the local part followed by "pw". Email to any other address bounces. It never sends
// anything off this machine.
type FakeServer struct {
	IMAP, SMTP int // ports
	Trust      *tls.Config
	profile    profile

	sessions sync.WaitGroup // of IMAP

	mu             sync.Mutex
	closed         bool
	signIn         Authenticator
	accounts       map[string]*account // by address
	open           map[*imapSession]bool
	signIns        int                    // successful IMAP logins
	refused        map[string]*imap.Error // by IMAP command
	maxConns       int                    // per mailbox
	throttledUntil time.Time
	personal       bool // see Personal

	rejection *smtp.SMTPError // see RejectSubmissions
}

// profile describes a provider's specific behaviour.
type profile struct {
	name string
	// challenge is the XOAUTH2 error challenge for an invalid token, if any.
	challenge string
	imap      imapProfile
	smtp      smtpProfile
	// folders are the initial folders, INBOX first. If one has the \All attribute, as on Gmail, the
	// others act as labels.
	folders []folderKind
	// stamp returns the trace fields that the provider prepends on delivery.
	stamp func(from, to string, raw []byte) string
}

// SignIn holds the credentials of a login attempt.
type SignIn struct {
	Submission bool // SMTP rather than IMAP
	User       string
	Password   string
	Token      string // by XOAUTH2
}

// Authenticator checks a login and returns the address of its mailbox.
//
// An *smtp.SMTPError is sent to the client unchanged. Any other error except ErrNotConnected
// produces the provider's usual response to bad credentials.
type Authenticator func(SignIn) (mailbox string, err error)

// ErrNotConnected imitates Exchange for a user without access to the mailbox: the login succeeds,
// but every command gets "BAD User is authenticated but not connected."
// (github.com/simonrob/email-oauth2-proxy/issues/74, github.com/mscdex/node-imap/issues/689)
var ErrNotConnected = errors.New("the account may not open the mailbox")

// errBadCredentials produces the provider's usual authentication failure.
var errBadCredentials = errors.New("wrong password or token")

// start starts a FakeServer with a profile.
func start(t testing.TB, m profile) *FakeServer {
	t.Helper()
	cert := testenv.NewCertificate(t, "localhost")
	s := &FakeServer{
		Trust: cert.Client(""), profile: m, maxConns: m.imap.connections,
		accounts: map[string]*account{}, open: map[*imapSession]bool{}, refused: map[string]*imap.Error{},
	}

	s.signIn = s.ByPassword
	for _, address := range []string{"desk@desk.test", "alice@patron.test", "bob@patron.test"} {
		name, _, _ := strings.Cut(address, "@")
		s.Add(address, name+"pw")
	}

	reading := s.newIMAP()
	sending := s.newSMTP(cert.Server)
	t.Cleanup(func() {
		s.mu.Lock()
		s.closed = true
		s.mu.Unlock()

		// The listeners are already closed. This closes the connections.
		_ = reading.Close()
		_ = sending.Close()
		s.sessions.Wait()
	})

	s.IMAP = serve(t, func(l net.Listener) error {
		return reading.Serve(capabilityListener{tls.NewListener(l, cert.Server), m.imap.extension})
	})
	s.SMTP = serve(t, sending.Serve)
	return s
}

// serve runs f on a free port until the test ends.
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

// Authenticate sets the Authenticator for future logins.
func (s *FakeServer) Authenticate(f Authenticator) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.signIn = f
}

// ByPassword is the default Authenticator. Custom ones can fall back to it.
func (s *FakeServer) ByPassword(x SignIn) (mailbox string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	a := s.account(x.User)
	if a == nil || x.Token != "" || x.Password == "" || x.Password != a.password {
		return "", errBadCredentials
	}
	return a.address, nil
}

// login runs the Authenticator and returns the account.
func (s *FakeServer) login(x SignIn) (*account, error) {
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
		return nil, errBadCredentials
	}
	return a, nil
}

// Add adds a mailbox.
func (s *FakeServer) Add(address, password string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	a := &account{address: address, password: password, validity: uint32(time.Now().Unix())}
	for _, k := range s.profile.folders {
		a.create(k.name).attr = k.attr
	}
	s.accounts[address] = a
}

// SetPassword changes a mailbox's password.
func (s *FakeServer) SetPassword(address, password string) {
	s.withAccount(address, func(a *account) { a.password = password })
}

// account looks up a mailbox by address, ignoring any +tag. The caller must hold mu.
func (s *FakeServer) account(address string) *account {
	local, domain, _ := strings.Cut(strings.ToLower(address), "@")
	local, _, _ = strings.Cut(local, "+")
	return s.accounts[local+"@"+domain]
}

// quiet returns a logger that discards the servers' errors about disconnected clients.
func quiet() *log.Logger { return log.New(io.Discard, "", 0) }

// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"bufio"
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/emersion/go-sasl"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"refdesk/bridge/maildial"
	"refdesk/cluster/lib/testenv"
)

// server is a scripted SMTP server that selects replies by command prefix.
type server struct {
	t       *testing.T
	l       net.Listener
	answers map[string]string // "" = the connection ends
	late    map[string]time.Duration
	strict  bool                                   // a second EHLO is refused
	judge   func(from, line string) (string, bool) // an answer that depends on the sender
	once    string                                 // a command whose answer is the usual one after the first time
	from    string
	tlsMode string // "" = none
	cert    testenv.Certificate

	mu    sync.Mutex
	heard []string // commands
	mails []string // data that a dot ended
	cut   []string // data that nothing ended
	conns int
	wg    sync.WaitGroup
}

func newServer(t *testing.T, answers map[string]string) *server {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	s := &server{t: t, l: l, answers: answers}
	s.wg.Go(func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			s.wg.Go(func() { s.serve(c) })
		}
	})

	t.Cleanup(func() {
		_ = l.Close()
		s.wg.Wait()
	})
	return s
}

func (s *server) serve(c net.Conn) {
	defer func() { _ = c.Close() }()
	s.mu.Lock()
	s.conns++
	if s.tlsMode == maildial.TLS {
		c = tls.Server(c, s.cert.Server)
	}
	s.mu.Unlock()
	r := bufio.NewReader(c)
	greeted := false
	fmt.Fprint(c, s.answer("GREETING", "220 test\r\n"))

	for {
		line, err := r.ReadString('\n')
		if err != nil {
			return
		}

		line = strings.TrimSpace(line)
		s.mu.Lock()
		s.heard = append(s.heard, line)
		s.mu.Unlock()
		usual := "250 2.0.0 ok\r\n"

		switch {
		case strings.HasPrefix(line, "EHLO"):
			usual = "250-test\r\n250-DSN\r\n250-AUTH PLAIN\r\n250 SIZE 1000000\r\n"
			if s.strict && greeted {
				usual = "503 5.5.1 duplicate EHLO\r\n"
			}
			greeted = true
		case strings.HasPrefix(line, "AUTH"):
			usual = "235 2.7.0 welcome\r\n"
		case line == "DATA":
			usual = "354 go on\r\n"
		}

		answer := s.answer(line, usual)
		if answer == "" {
			return
		}

		fmt.Fprint(c, answer)
		if line == "DATA" && strings.HasPrefix(answer, "354") && !s.data(c, r) {
			return
		}
		if line == "STARTTLS" && strings.HasPrefix(answer, "220") {
			c = tls.Server(c, s.cert.Server)
			r.Reset(c)
		}
		if line == "QUIT" {
			return
		}
	}
}

func (s *server) data(c net.Conn, r *bufio.Reader) bool {
	var b strings.Builder
	for {
		line, err := r.ReadString('\n')
		s.mu.Lock()
		switch {
		case err != nil:
			s.cut = append(s.cut, b.String())
		case line == ".\r\n":
			s.mails = append(s.mails, b.String())
		}
		s.mu.Unlock()
		if err != nil {
			return false
		}

		if line == ".\r\n" {
			break
		}
		b.WriteString(line)
	}

	answer := s.answer("DOT", "250 2.0.0 Ok: queued as 4B3F0C\r\n")
	fmt.Fprint(c, answer)
	return answer != ""
}

func (s *server) answer(line, usual string) string {
	if d := s.late[strings.Fields(line + " .")[0]]; d > 0 {
		time.Sleep(d) // in a bubble of synctest
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	if strings.HasPrefix(line, "MAIL") {
		s.from = line
	}

	if s.judge != nil {
		if says, ok := s.judge(s.from, line); ok {
			return says
		}
	}

	if s.once != "" && strings.HasPrefix(line, s.once) {
		defer delete(s.answers, s.once)
	}

	best, answer := -1, usual
	for begin, a := range s.answers {
		if strings.HasPrefix(line, begin) && len(begin) > best {
			best = len(begin)
			answer = a
		}
	}
	return answer
}

func (s *server) set(begin, answer string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.answers[begin] = answer
}

func (s *server) config() Config {
	return Config{Server: maildial.Server{Address: s.l.Addr().String(), TLS: maildial.NoTLS}, Hello: "desk.test"}
}

var testMail = Mail{
	From: "help@desk.test",
	To:   []string{"alice@patron.test"},
	Body: []byte("Subject: x\r\n\r\nhello\r\n.dot\r\n"),
}

// Each kind of SMTP response maps to the expected result or error kind.
func TestSend(t *testing.T) {
	two := Mail{From: testMail.From, To: []string{"alice@patron.test", "bob@patron.test"}, Body: testMail.Body}
	for name, tc := range map[string]struct {
		answers map[string]string
		mail    Mail
		want    Result
		err     *Error
		sent    int
	}{
		"taken: the queue id is kept":                   {nil, testMail, Result{QueueID: "4B3F0C"}, nil, 1},
		"one recipient unknown: the others get it":      {map[string]string{"RCPT TO:<bob": "550 5.1.1 no such user\r\n"}, two, Result{QueueID: "4B3F0C", Refused: []Refusal{{"bob@patron.test", "550 5.1.1: no such user", true}}}, nil, 1},
		"one recipient busy: to be tried again":         {map[string]string{"RCPT TO:<bob": "450 4.2.1 greylisted\r\n"}, two, Result{QueueID: "4B3F0C", Later: []Refusal{{"bob@patron.test", "450 4.2.1: greylisted", false}}}, nil, 1},
		"all recipients unknown: never, a bad address":  {map[string]string{"RCPT": "550 5.1.1 no such user\r\n"}, two, Result{}, &Error{Kind: PermanentFailure, Why: "550 5.1.1: no such user", Hard: true}, 0},
		"mailbox full for good: never, a good address":  {map[string]string{"RCPT": "552 5.2.2 mailbox full\r\n"}, testMail, Result{}, &Error{Kind: PermanentFailure, Why: "552 5.2.2: mailbox full"}, 0},
		"all recipients busy: later":                    {map[string]string{"RCPT": "450 4.2.0 greylisted\r\n"}, testMail, Result{}, &Error{Kind: TemporaryFailure, Why: "450 4.2.0: greylisted"}, 0},
		"refused for its content: never":                {map[string]string{"DOT": "554 5.7.1 spam\r\n"}, testMail, Result{}, &Error{Kind: PermanentFailure, Why: "554 5.7.1: spam"}, 1},
		"deferred at the dot: later":                    {map[string]string{"DOT": "451 4.3.0 try again\r\n"}, testMail, Result{}, &Error{Kind: TemporaryFailure, Why: "451 4.3.0: try again"}, 1},
		"the connection ends at the dot: unsure":        {map[string]string{"DOT": ""}, testMail, Result{}, &Error{Kind: OutcomeUnknown, Why: "the connection closed before the server confirmed the message: EOF"}, 1},
		"the connection ends before: the account rests": {map[string]string{"DATA": ""}, testMail, Result{}, &Error{Kind: AccountFailure, Why: "the connection to the mail server was lost: EOF"}, 0},
		"shutting down: the account rests":              {map[string]string{"RCPT": "421 4.3.2 shutting down\r\n"}, testMail, Result{}, &Error{Kind: AccountFailure, Why: "421 4.3.2: shutting down"}, 0},
		"sign-in wanted: the account rests, lastingly": {map[string]string{"MAIL": "530 5.7.0 authenticate\r\n"}, testMail, Result{}, &Error{
			Kind:    AccountFailure,
			Why:     "530 5.7.0: authenticate",
			Lasting: true,
		}, 0},
		"a day's mails are used up: the account rests": {map[string]string{"RCPT": "550 5.4.5 Daily user sending limit exceeded\r\n"}, testMail, Result{}, &Error{
			Kind:  AccountFailure,
			Why:   "550 5.4.5: Daily user sending limit exceeded",
			Limit: true,
		}, 0},
		"a stopped account: it rests, lastingly": {map[string]string{"DOT": "550 5.1.8 Access denied, bad outbound sender\r\n"}, testMail, Result{}, &Error{
			Kind:    AccountFailure,
			Why:     "550 5.1.8: Access denied, bad outbound sender",
			Lasting: true,
		}, 1},
		"a sender that isn't taken: the account rests": {map[string]string{"MAIL": "550 no\r\n"}, testMail, Result{}, &Error{Kind: AccountFailure, Why: "550: no", Lasting: true}, 0},
		"another's sender: the account rests": {map[string]string{"RCPT": "553 5.7.1 <help@desk.test>: Sender address rejected: not owned by user desk\r\n"}, testMail, Result{}, &Error{
			Kind:    AccountFailure,
			Why:     "553 5.7.1: <help@desk.test>: Sender address rejected: not owned by user desk",
			Lasting: true,
		}, 0},
		"a bad sequence: the connection's fault": {map[string]string{"MAIL": "503 5.5.1 greet me first\r\n"}, testMail, Result{}, &Error{Kind: AccountFailure, Why: "503 5.5.1: greet me first"}, 0},
		"too large: never":                       {map[string]string{"MAIL": "552 5.3.4 too large\r\n"}, testMail, Result{}, &Error{Kind: PermanentFailure, Why: "552 5.3.4: too large"}, 0},
		"no greeting: the account rests":         {map[string]string{"GREETING": "554 go away\r\n"}, testMail, Result{}, &Error{Kind: AccountFailure, Why: "the mail server refused the connection: 554: go away"}, 0},
		"letters that the server doesn't take: never": {nil, Mail{
			From: testMail.From,
			To:   []string{"jürgen@patron.test"},
			Body: testMail.Body,
		}, Result{}, &Error{Kind: PermanentFailure, Why: "550 5.6.7: an address contains non-ASCII characters, which the mail server doesn't support (SMTPUTF8)"}, 0},
		"an address that isn't one is never sent": {nil, Mail{
			From: testMail.From,
			To:   []string{"a b@patron.test"},
			Body: testMail.Body,
		}, Result{}, &Error{Kind: PermanentFailure, Why: "invalid email address", Hard: true}, 0},
		"what a server says is one line": {map[string]string{"DOT": "250-2.0.0 one\r\n250 2.0.0 two\r\n"}, testMail, Result{QueueID: "2.0.0 one 2.0.0 two"}, nil, 1},
	} {
		t.Run(name, func(t *testing.T) {
			if tc.answers == nil {
				tc.answers = map[string]string{}
			}

			s := newServer(t, tc.answers)
			w := (&Route{Config: s.config()}).Connection()
			defer func() { _ = w.Close() }()

			got, err := w.Send(t.Context(), tc.mail, Hooks{})
			var e *Error
			if errors.As(err, &e) {
				e = &Error{Kind: e.Kind, Why: e.Why, Hard: e.Hard, Lasting: e.Lasting, Limit: e.Limit}
			}
			if d := cmp.Diff(tc.want, got); d != "" {
				t.Errorf("result (-want +got):\n%s", d)
			}
			if d := cmp.Diff(tc.err, e, cmpopts.IgnoreUnexported(Error{})); d != "" {
				t.Errorf("error (-want +got):\n%s", d)
			}

			s.mu.Lock()
			defer s.mu.Unlock()

			if len(s.mails) != tc.sent {
				t.Errorf("the server got %d mails, want %d", len(s.mails), tc.sent)
			}
			if tc.sent == 1 && s.mails[0] != "Subject: x\r\n\r\nhello\r\n..dot\r\n" {
				t.Errorf("the server got %q", s.mails[0])
			}
		})
	}
}

func TestClaimLostDuringSend(t *testing.T) {
	lost := errors.New("another leads")
	for name, tc := range map[string]struct {
		ask   Hooks
		heard string
		cut   int
	}{
		"before DATA: nothing is sent":        {Hooks{BeforeData: func(context.Context) error { return lost }}, "DATA", 0},
		"before the dot: no dot is ever sent": {Hooks{BeforeDot: func(context.Context) error { return lost }}, "QUIT", 1},
	} {
		t.Run(name, func(t *testing.T) {
			s := newServer(t, map[string]string{})
			w := (&Route{Config: s.config()}).Connection()
			if _, err := w.Send(t.Context(), testMail, tc.ask); !errors.Is(err, lost) {
				t.Fatalf("got %v, want the answer of who was asked", err)
			}
			if err := w.Close(); err != nil {
				t.Fatal(err)
			}

			_ = s.l.Close()
			s.wg.Wait()
			if len(s.mails) != 0 || len(s.cut) != tc.cut {
				t.Errorf("the server got %d mails and %d unfinished ones, want 0 and %d", len(s.mails), len(s.cut), tc.cut)
			}

			for _, h := range s.heard {
				if h == tc.heard {
					t.Errorf("the server heard %s", h)
				}
			}
		})
	}
}

func TestOneConnectionForManyMails(t *testing.T) {
	s := newServer(t, map[string]string{})
	w := (&Route{Config: s.config()}).Connection()
	for range mailsPerConnection + 1 {
		if _, err := w.Send(t.Context(), testMail, Hooks{}); err != nil {
			t.Fatal(err)
		}
	}

	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if s.conns != 2 {
		t.Errorf("%d connections for %d mails, want 2: a new one after %d", s.conns, mailsPerConnection+1, mailsPerConnection)
	}
}

func TestConnectionThatEndedMeanwhile(t *testing.T) {
	s := newServer(t, map[string]string{})
	w := (&Route{Config: s.config()}).Connection()
	defer func() { _ = w.Close() }()

	if _, err := w.Send(t.Context(), testMail, Hooks{}); err != nil {
		t.Fatal(err)
	}

	s.set("NOOP", "")
	if _, err := w.Send(t.Context(), testMail, Hooks{}); err != nil {
		t.Fatalf("the second mail: %v; a connection that the server ended is no fault of the mail", err)
	}
}

func TestCancelAbortsTransaction(t *testing.T) {
	s := newServer(t, map[string]string{})
	s.set("RCPT", "250-wait\r\n")
	w := (&Route{Config: s.config()}).Connection()
	ctx, cancel := context.WithCancel(t.Context())
	time.AfterFunc(50*time.Millisecond, cancel) // at any step: the last one never ends
	if _, err := w.Send(ctx, testMail, Hooks{}); err == nil {
		t.Fatal("sent by nobody")
	}

	_ = w.Close()
}

func TestSignIn(t *testing.T) {
	s := newServer(t, map[string]string{})
	c := s.config()
	c.Auth = func(context.Context, func(string) bool) (sasl.Client, error) {
		return sasl.NewPlainClient("", "desk", "secret"), nil
	}

	send := func() error {
		w := (&Route{Config: c}).Connection()
		defer func() { _ = w.Close() }()
		_, err := w.Send(t.Context(), testMail, Hooks{})
		return err
	}

	if err := send(); err != nil {
		t.Fatal(err)
	}

	want := "AUTH PLAIN " + base64.StdEncoding.EncodeToString([]byte("\x00desk\x00secret"))
	if !strings.Contains(strings.Join(s.heard, "\n"), want) {
		t.Errorf("the server never heard %q in %q", want, s.heard)
	}

	s.set("AUTH", "535 5.7.8 no\r\n")
	var e *Error
	if err := send(); !errors.As(err, &e) || e.Kind != AccountFailure || !e.Lasting {
		t.Errorf("a wrong password: got %v, want a lasting fault of the account", err)
	}

	s.set("AUTH", "454 4.7.0 not now\r\n")
	if err := send(); !errors.As(err, &e) || e.Kind != AccountFailure || e.Lasting {
		t.Errorf("a sign-in that doesn't work just now: got %v, want a fault that passes", err)
	}

	c.Auth = func(context.Context, func(string) bool) (sasl.Client, error) { return nil, errors.New("no password") }
	if err := send(); !errors.As(err, &e) || !e.Lasting {
		t.Errorf("no password: got %v", err)
	}
}

func TestNothingIsSentWithoutTLS(t *testing.T) {
	s := newServer(t, map[string]string{})
	c := s.config()
	c.TLS = maildial.StartTLS
	_, err := (&Route{Config: c}).Connection().Send(t.Context(), testMail, Hooks{})
	var e *Error
	if !errors.As(err, &e) || e.Kind != AccountFailure || !e.Lasting || len(s.mails) != 0 {
		t.Errorf("a server without STARTTLS: got %v, %d mails; want a lasting fault and none", err, len(s.mails))
	}
}

func TestServerDown(t *testing.T) {
	_, err := (&Route{Config: Config{Server: maildial.Server{Address: testenv.FreeAddr(t), TLS: maildial.NoTLS}}}).Connection().Send(t.Context(), testMail, Hooks{})
	var e *Error
	if !errors.As(err, &e) || e.Kind != AccountFailure || e.Lasting {
		t.Errorf("got %v, want a fault of the account that passes", err)
	}
}

func TestCapture(t *testing.T) {
	asked := ""
	r, err := Capture{}.Send(t.Context(), testMail, Hooks{
		BeforeData: func(context.Context) error { asked += "data "; return nil },
		BeforeDot:  func(context.Context) error { asked += "dot"; return nil },
	})
	if err != nil || r.QueueID != CaptureID || asked != "data dot" {
		t.Errorf("got %v, %v, asked %q", r, err, asked)
	}

	lost := errors.New("another leads")
	asked = ""
	_, err = Capture{}.Send(t.Context(), testMail, Hooks{
		BeforeData: func(context.Context) error { return lost },
		BeforeDot:  func(context.Context) error { asked += "dot"; return nil },
	})
	if !errors.Is(err, lost) || asked != "" {
		t.Errorf("got %v, asked %q; want the answer to the first question, and no second", err, asked)
	}
}

// Credentials too long for the AUTH line are sent as a separate response (RFC 4954 §4).
func TestLongSignIn(t *testing.T) {
	password := strings.Repeat("x", 1500)
	response := base64.StdEncoding.EncodeToString([]byte("\x00desk\x00" + password))
	s := newServer(t, map[string]string{"AUTH": "334 \r\n", response: "235 2.7.0 welcome\r\n"})
	c := s.config()
	c.Auth = func(context.Context, func(string) bool) (sasl.Client, error) {
		return sasl.NewPlainClient("", "desk", password), nil
	}

	w := (&Route{Config: c}).Connection()
	_, err := w.Send(t.Context(), testMail, Hooks{})
	_ = w.Close()
	if err != nil || !slices.Contains(s.heard, "AUTH PLAIN") {
		t.Errorf("%v, after %.30q", err, s.heard)
	}
}

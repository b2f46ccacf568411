// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/emersion/go-smtp"

	"refdesk/bridge/mail"
	"refdesk/cmd/internal/test/demotest"
)

// How much mail a proof brings, and how often it kills who sends and reads it.
const (
	mailKills    = 50
	mailsPerKill = 20
)

// Staff answer 1,000 emails while the leader is killed 50 times. Nothing is lost. Only replies
// interrupted at the end of DATA may be duplicated, and their tickets must say so.
func TestMailUnderKills(t *testing.T) {
	if !proof() {
		t.Skip("fifty kills take minutes: make proof")
	}
	m := startMailedOn(t, 3, highLimitFlags()...)
	m.Until("the mailbox is read", func() error { // what comes before that is not the desk's
		m.box.Drop("desk", question("probe"+strconv.Itoa(rand.Int())))
		if len(m.box.Mails("desk", "Refdesk/Done")) == 0 {
			return errors.New("nothing is filed")
		}
		return nil
	})
	ctx, stop := context.WithCancel(t.Context())
	var wg sync.WaitGroup
	defer wg.Wait()
	defer stop()
	staff := newWebClient(t)
	staff.signIn(m.Nodes[0], m.Operator(t, "ana"))
	wg.Go(func() { m.answerAll(ctx, staff.client) })
	for round := range mailKills {
		for i := range mailsPerKill {
			m.box.Drop("desk", question(strconv.Itoa(round*mailsPerKill+i)))
		}
		time.Sleep(rand.N(2 * time.Second)) // a kill at any moment
		// This test sends more questions than the desk acknowledges in an hour, so the status warns
		// about that limit. The limit does not apply to staff replies, which must all arrive.
		leader := m.Leader("The hourly limit on automatic emails was reached")
		m.Kill(leader)
		m.Restart(leader)
		t.Logf("round %d: %s killed; %d questions are filed, %d mails delivered", round, m.Nodes[leader].ID, len(m.box.Mails("desk", "Refdesk/Done")), len(m.box.Mails("alice", "")))
	}
	m.settled(mailKills * mailsPerKill)
}

// question returns a mail of a patron's, each from an address of their own.
func question(id string) string {
	return "From: Alice <alice+" + id + "@patron.test>\r\nTo: help@desk.test\r\nSubject: Question " + id + "\r\nDate: " + time.Now().Format(time.RFC1123Z) +
		"\r\nMessage-ID: <" + id + "@patron.test>\r\n\r\nThis is question " + id + ".\r\n"
}

// answerAll answers every ticket as it comes, on whatever node, until ctx ends. A form that may have been taken is sent again with
// its key; what was refused gets another.
func (m *mailed) answerAll(ctx context.Context, client *http.Client) {
	for n, refused, on := 1, 0, 0; ctx.Err() == nil; {
		address := nodeURL(m.Nodes[on%len(m.Nodes)], "staff.localhost", fmt.Sprintf("/tickets/%d/reply", n))
		switch post(ctx, client, address, url.Values{"key": {fmt.Sprintf("answer-%d-%d", n, refused)}, "text": {fmt.Sprintf("Answer %d.", n)}, "sure": {"1"}}) {
		case http.StatusSeeOther:
			n, refused = n+1, 0
			continue
		case http.StatusNotFound: // there is no such ticket yet
			refused++
		default:
			on++
		}
		select {
		case <-ctx.Done():
		case <-time.After(100 * time.Millisecond): // before the next try
		}
	}
}

// post submits a form and returns the response status, or 0 if there was no response.
func post(ctx context.Context, client *http.Client, address string, form url.Values) int {
	ctx, cancel := context.WithTimeout(ctx, demotest.AttemptTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, strings.NewReader(form.Encode()))
	if err != nil {
		return 0
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	res, err := client.Do(req)
	if err != nil {
		return 0
	}
	_ = res.Body.Close()
	return res.StatusCode
}

var answerText = regexp.MustCompile(`^Answer (\d+)\.`)

// settled waits until every question has its answer, and objects to what came twice without a word in its ticket.
func (m *mailed) settled(questions int) {
	m.T.Helper()
	var answers map[string]map[string]int // by patron and Message-ID: how often it came
	var ticket map[string]string          // by Message-ID
	count, moved := 0, time.Now()
	for {
		answers, ticket = map[string]map[string]int{}, map[string]string{}
		mails := m.box.Mails("alice", "")
		for _, raw := range mails {
			got := mail.Parse(m.T.Context(), strings.NewReader(raw))
			text := answerText.FindStringSubmatch(got.Text)
			if text == nil || len(got.To) == 0 {
				continue // an acknowledgement
			}
			to := got.To[0].Addr
			if answers[to] == nil {
				answers[to] = map[string]int{}
			}
			answers[to][got.MessageID]++
			ticket[got.MessageID] = text[1]
		}
		if len(mails) != count {
			count, moved = len(mails), time.Now()
		}
		missing := 0
		for i := range questions {
			if len(answers[fmt.Sprintf("alice+%d@patron.test", i)]) == 0 {
				missing++
			}
		}
		if missing == 0 {
			break
		}
		if time.Since(moved) > timeout {
			m.T.Fatalf("%d of %d questions have no answer, and nothing has moved for %s", missing, questions, timeout)
		}
		time.Sleep(time.Second) // between two looks
	}
	staff := newWebClient(m.T.(*testing.T))
	staff.signIn(m.Nodes[0], m.Operator(m.T, "ana"))
	twice := 0
	for to, ids := range answers {
		if len(ids) != 1 {
			m.T.Errorf("%s got %d different answers to one question", to, len(ids))
		}
		for id, n := range ids {
			if n == 1 {
				continue
			}
			twice++
			if page := staff.get(nodeURL(m.Nodes[0], "staff.localhost", "/tickets/"+ticket[id])); !strings.Contains(string(page), "An email was resent") {
				m.T.Errorf("%s got an answer %d times, and its ticket doesn't say so", to, n)
			}
		}
	}
	m.T.Logf("%d questions answered; %d answers were at the dot when the leader died, and came twice", questions, twice)
}

// slowFilter is a mail server that takes 90 s to answer the final dot of mails to slow@.
type slowFilter struct {
	mu  sync.Mutex
	got []string // recipients of what was taken, in that order
}

// filterSession is a connection to it.
type filterSession struct {
	*slowFilter
	to string
}

func (f *slowFilter) NewSession(*smtp.Conn) (smtp.Session, error) {
	return &filterSession{slowFilter: f}, nil
}
func (s *filterSession) Reset()                               {}
func (s *filterSession) Logout() error                        { return nil }
func (s *filterSession) Mail(string, *smtp.MailOptions) error { return nil }
func (s *filterSession) Rcpt(to string, _ *smtp.RcptOptions) error {
	s.to = to
	return nil
}

func (s *filterSession) Data(r io.Reader) error {
	if _, err := io.Copy(io.Discard, r); err != nil {
		return err
	}
	if strings.HasPrefix(s.to, "slow@") {
		time.Sleep(90 * time.Second) // the server is this slow
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.got = append(s.got, s.to)
	return nil
}

// A message that the server takes 90 seconds to confirm is sent once and does not block others.
func TestServerThatAnswersAfterNinetySeconds(t *testing.T) {
	if !proof() {
		t.Skip("it takes that long: make proof")
	}
	t.Parallel()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	f := &slowFilter{}
	server := smtp.NewServer(f)
	server.Domain = "mx.test"
	done := make(chan error, 1)
	go func() { done <- server.Serve(l) }()
	t.Cleanup(func() {
		_ = server.Close()
		<-done
	})
	r := start(t, 1, "--set", "mail.server="+l.Addr().String(), "--set", "mail.tls=none")
	for i, who := range []string{"slow", "quick"} {
		body := fmt.Sprintf(`{"id":"question-000000000%d","department":"reference","question":"Are you open?","email":"%s@patron.test"}`, i, who)
		res, err := http.Post(r.HTTP+"/api/v1/questions", "application/json", strings.NewReader(body))
		if err != nil || res.StatusCode != http.StatusCreated {
			t.Fatalf("ask: %v, %v", res, err)
		}
		_ = res.Body.Close()
		time.Sleep(time.Second) // one after the other
	}
	r.Until("both have arrived", func() error {
		f.mu.Lock()
		defer f.mu.Unlock()
		if len(f.got) < 2 {
			return fmt.Errorf("%q have", f.got)
		}
		return nil
	})
	time.Sleep(5 * time.Second) // for a copy that must not come
	f.mu.Lock()
	defer f.mu.Unlock()
	if want := "quick@patron.test slow@patron.test"; strings.Join(f.got, " ") != want {
		t.Errorf("they arrived as %q, want %q", f.got, want)
	}
}

// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/chromedp/cdproto/cdp"
	cdpage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// pipes is a listener in memory, for servers whose clock is the test's.
type pipes struct {
	calls chan net.Conn
	over  context.Context
	close func()
}

func (p *pipes) Accept() (net.Conn, error) {
	select {
	case c := <-p.calls:
		return c, nil
	case <-p.over.Done():
		return nil, net.ErrClosed
	}
}

func (p *pipes) Close() error {
	p.close()
	return nil
}

func (p *pipes) Addr() net.Addr { return loopback }

// loopback is where both ends of a pipe are: cookies need to know.
var loopback = &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 1}

type pipe struct{ net.Conn }

func (pipe) RemoteAddr() net.Addr { return loopback }

func (p *pipes) dial(ctx context.Context) (net.Conn, error) {
	here, there := net.Pipe()
	select {
	case p.calls <- pipe{there}:
		return here, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// asleep is a page in a browser that takes what comes and keeps the connection, also while the
// page's script doesn't run.
type asleep struct {
	*stafftest.BoardClient
	came chan stafftest.Object
}

func openIdleBoard(v *stafftest.Live, token string, hello stafftest.Object) *asleep {
	v.T.Helper()
	a := &asleep{v.OpenBoard(token, hello), make(chan stafftest.Object, 1000)}
	v.Work.Go(func() {
		defer close(a.came)
		for {
			_, data, err := a.Conn.Read(context.Background())
			var f stafftest.Object
			if err != nil || json.Unmarshal(data, &f) != nil {
				return
			}
			a.came <- f
		}
	})

	return a
}

// A background tab that pings once a minute stays connected. After two silent minutes its session
// ends, and reconnecting restores it with its chats.
func TestIdlePageLosesItsSession(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &pipes{calls: make(chan net.Conn)}
		p.over, p.close = context.WithCancel(context.Background())
		v := stafftest.NewLiveOn(t, &httptest.Server{Listener: p, Config: &http.Server{}}, p.dial, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = 0 })
		chat := v.OpenChat("p1", "Mia", "Hello?")
		token := v.Session("ana")
		page := openIdleBoard(v, token, stafftest.Object{"show": "online"})
		v.Do("ana", &desk.ClaimChat{Chat: chat})
		v.Do("ana", &desk.PostChatMessage{Chat: chat, Kind: desk.TextMessage, Text: "One moment."})
		there := func() bool {
			synctest.Wait()
			return len(v.SessionsOf("ana")) == 1 && v.Chat(chat).LostAt == 0
		}
		for range 10 {
			time.Sleep(time.Minute)
			page.Send(stafftest.Object{"type": "ping"})
		}
		time.Sleep(119 * time.Second)
		if !there() {
			t.Fatal("a page that responds once a minute lost its session")
		}
		time.Sleep(2 * time.Second)
		if there() {
			t.Fatal("a page that was silent for two minutes kept its session")
		}
		v.PostAsPatron("p1", chat, "l2", "Are you there?")

		for range page.came { // what the browser has taken is there when the page wakes up, and then that the connection is over
		}
		openIdleBoard(v, token, stafftest.Object{"show": "online"})
		if !there() || v.Chat(chat).Owner != "ana" {
			t.Error("Ana did not regain her session and chat")
		}
		if err := v.Store.Advance(10 * time.Minute); err != nil {
			t.Fatal(err)
		}
		if !there() || v.Chat(chat).Owner != "ana" {
			t.Error("the disconnection timeouts kept running after Ana returned")
		}
	})
}

// setLifecycle has the browser put the page to sleep, as telephones do with one that isn't looked at,
// or wake it up.
func setLifecycle(s *stafftest.Screen, to cdpage.SetWebLifecycleStateState) {
	s.T.Helper()
	s.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, cdpage.SetWebLifecycleState, cdpage.SetWebLifecycleStateParams{State: to})
		return err
	}))
}

// A tab that was frozen until its session ended reconnects without a reload, keeps its draft and shows
// the messages that it missed.
func TestBrowserWakesUp(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.AnswerWithin = 6 * time.Second })
	n := v.OpenChat("p1", "Mia", "Hello?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#start")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`all("#pane-lines li:not(.claimed)").length === 1 && $("#duty").textContent.startsWith("You are on")`)
	s.Press("One mo")
	s.Run(`window.same = true`)
	setLifecycle(s, cdpage.SetWebLifecycleStateStateFrozen)
	v.Eventually("she counts as gone", func() bool { return len(v.SessionsOf("ana")) == 0 })
	v.PostAsPatron("p1", n, "l2", "Are you there?")
	setLifecycle(s, cdpage.SetWebLifecycleStateStateActive)
	s.WaitFor(`window.same && all("#pane-lines li.patron").length === 2 && $("#pane-text").value === "One mo" && $("#duty").textContent.startsWith("You are on")`)
	if got := v.SessionsOf("ana"); len(got) != 1 || got[0].Show != desk.ShowOnline || v.Chat(n).Owner != "ana" {
		t.Errorf("sessions = %v, want one online session and the chat still ana's", got)
	}
}

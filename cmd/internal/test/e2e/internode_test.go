// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

// Ping, version and vCard IQs are routed between nodes. If the recipient's node hangs or dies, the
// sender gets service-unavailable.
func TestIQAcrossNodes(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 3, "--staff", "1")
	ana, ben := xmpptest.StartSlixmpp(t, r.Login("ana", 0)), xmpptest.StartSlixmpp(t, r.Login("ben", 1))
	self := func(s *xmpptest.Slixmpp) string {
		return s.Wait("sign-in", func(e xmpptest.Event) bool { return e.Event == "online" }).JID
	}
	ping := "<ping xmlns='" + xmpp.NSPing + "'/>"
	questions := []struct{ payload, want string }{
		{ping, ""},
		{"<query xmlns='" + xmpp.NSVersion + "'/>", "slixmpp"},
		{"<vCard xmlns='" + xmpp.NSVCard + "'/>", "Card of "},
	}
	for _, pair := range []struct {
		asks *xmpptest.Slixmpp
		of   string
		name string
	}{{ana, self(ben), "ben"}, {ben, self(ana), "ana"}} {
		pair.asks.Wait("presence of "+pair.of, func(e xmpptest.Event) bool { return e.Event == "presence" && e.JID == pair.of })
		for _, q := range questions {
			got := pair.asks.Ask(pair.of, q.payload)
			if q.want == "Card of " {
				q.want += pair.name
			}
			if got.Condition != "" || got.JID != pair.of || len(got.Text) < len(q.want) || got.Text[:len(q.want)] != q.want {
				t.Errorf("%s asked for %s: %+v", pair.of, q.payload, got)
			}
		}
	}

	_, domain, _ := strings.Cut(r.Login("ana", 0).JID, "@")
	talkInRoom(t, "reference@rooms."+domain, ana, ben)

	fails := func(what string) {
		t.Helper()
		began := time.Now()
		got := ana.Ask(self(ben), ping)
		t.Logf("%s: %q after %s", what, got.Condition, time.Since(began))
		if got.Condition != "service-unavailable" {
			t.Errorf("%s: ping response = %+v, want service-unavailable", what, got)
		}
	}
	pid := r.Nodes[1].PID
	if err := syscall.Kill(pid, syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	r.Until("the other node stands still", func() error {
		stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
		if err == nil && !strings.Contains(string(stat), ") T ") {
			err = errors.New("it goes on")
		}
		return err
	})
	fails("the other node hangs")
	if err := syscall.Kill(pid, syscall.SIGCONT); err != nil {
		t.Fatal(err)
	}
	r.Until("ben answers again", func() error {
		if got := ana.Ask(self(ben), ping); got.Condition != "" {
			return errors.New(got.Condition)
		}
		return nil
	})
	r.Kill(1)
	fails("the other node is dead")
}

// talkInRoom has two colleagues talk in a department's room. The second finds what the first has said.
func talkInRoom(t *testing.T, room string, ana, ben *xmpptest.Slixmpp) {
	t.Helper()
	if e := ana.Enter(room, "somebody"); e.JID == room+"/somebody" {
		t.Errorf("ana's nick isn't her public name: %+v", e)
	}
	ana.SayInRoom(room, "Who has the key? ¿Quién?")
	ana.WaitMessage(room, "¿Quién?")
	if e := ben.Enter(room, "ben"); !slices.Contains(e.Groups, "Who has the key? ¿Quién?") {
		t.Errorf("ben found %+v", e)
	}
	ben.SayInRoom(room, "Me.")
	ana.WaitMessage(room, "Me.")
	ana.SayInRoom(room, "!close 1")
	ana.WaitMessage(room, "Not posted")
}

// A patron's typing indicator reaches staff on another node without adding to the chat's history.
func TestTypingPassesBetweenNodes(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 3)
	ana := newWriter(t, r.Desk, "ana", "", 2)
	ana.signIn(t)
	r.Until("somebody answers", func() error { return demotest.CheckOnline(http.DefaultClient, r.Nodes[1].HTTP) })
	p := demotest.NewPatron([]string{r.Nodes[1].HTTP}, 0)
	if err := p.Open(t.Context(), "reference", "Is anybody there?"); err != nil {
		t.Fatal(err)
	}
	if err := ana.post(t.Context(), "desk@"+r.ChatDomain, p.Chat); err != nil {
		t.Fatal(err)
	}
	r.Until("ana has the chat", func() error {
		events, err := p.History(t.Context(), p.Nodes[0])
		if err == nil && len(events) < 2 {
			err = errors.New("nobody has")
		}
		return err
	})
	before, err := p.History(t.Context(), p.Nodes[0])
	if err != nil {
		t.Fatal(err)
	}
	// A hint may get lost: the patron types on until it is seen.
	ctx, stop := context.WithTimeout(t.Context(), timeout)
	defer stop()
	var typing sync.WaitGroup
	typing.Go(func() {
		for ctx.Err() == nil {
			status, answer, err := p.Call(t.Context(), http.MethodPost, p.Nodes[0]+"/api/v1/chats/"+p.Chat+"/typing", []byte(`{"on":true}`))
			if err != nil || status >= 300 {
				t.Errorf("typing: %d %s %v", status, answer, err)
				return
			}
			select {
			case <-ctx.Done():
			case <-time.After(2 * time.Second): // the pace of typing
			}
		}
	})
	ana.limit = timeout
	for seen := false; !seen; {
		el, err := ana.next()
		if err != nil || ctx.Err() != nil {
			t.Fatalf("ana doesn't see that the patron types: %v", err)
		}
		seen = el.Child(xmpp.NSChatStates, "composing") != nil
	}
	stop()
	typing.Wait()
	after, err := p.History(t.Context(), p.Nodes[0])
	if messages(after) != messages(before) || err != nil {
		t.Errorf("typing made %d messages of %d, %v", messages(after), messages(before), err)
	}
}

func messages(events []demotest.Event) (n int) {
	for _, e := range events {
		if e.Kind == "message" {
			n++
		}
	}
	return n
}

// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
)

// A call for help goes to the contacts and alert targets without its reason, and deliveries are
// recorded. Repeated and unanswered calls are sent again.
func TestCallsForHelpGoOut(t *testing.T) {
	messages := make(chan string, 8)
	matrix := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { messages <- r.URL.Path }))
	defer matrix.Close()
	token := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(token, []byte("secret"), 0o600); err != nil {
		t.Fatal(err)
	}
	r := newRig(t)
	s := &scripted{steps: slices.Repeat([]step{{took: true}}, 6)}
	r.useTransport(s)
	r.b.SetAlerts([]target.Target{
		{Kind: target.Mail, Address: "desk@staff.example"},
		{Kind: target.Matrix, URL: matrix.URL, Room: "!r:x", TokenFile: token},
	})
	r.desk.Admin(&desk.SetStaff{New: true, Staff: desk.Staff{
		Account: "rosa", Name: "Rosa Diaz", PublicName: "Rosa", Email: "rosa@staff.example", Role: desk.RoleAdmin,
	}})
	chat := r.claimed()
	defer r.b.notifier.Close()
	r.desk.Staff("ana", &desk.MarkUrgent{Chat: chat, Why: "something private"})
	r.sendUrgentAlerts()
	want := []desk.HelpRecipient{{By: "mail"}, {By: "matrix"}, {Staff: "rosa", By: "mail"}}
	testenv.Eventually(t, "all have taken it", func() bool { return len(r.call(chat).Reached) == len(want) })
	for _, x := range want {
		if got := r.call(chat).Reached; !slices.Contains(got, x) {
			t.Errorf("reached %v, without %v", got, x)
		}
	}
	for _, m := range s.all() {
		body := string(m.Body)
		if !strings.Contains(body, "Subject: Urgent: Ana needs help in chat") || !strings.Contains(body, "in Reference now.") || strings.Contains(body, "private") {
			t.Errorf("sent %s", body)
		}
	}
	r.desk.Staff("ana", &desk.MarkUrgent{Chat: chat})
	r.sendUrgentAlerts()
	if first, second := <-messages, <-messages; first == second {
		t.Errorf("both calls are the message %s", first)
	}

	// Nobody answers: after half a minute it goes out again.
	r.desk.Advance(31 * time.Second)
	r.fire()
	r.sendUrgentAlerts()
	<-messages
	if all := s.all(); len(all) != 6 {
		t.Errorf("%d mails went out", len(all))
	} else if last := string(all[5].Body); !strings.Contains(last, "Nobody has answered yet.") {
		t.Errorf("sent %s", last)
	}
}

// A new leader fires overdue timers immediately, so a call for help can be committed before the bridge
// subscribes to events. It must still be sent.
func TestHelpCallAtStartOfLeaderTerm(t *testing.T) {
	r := newRig(t)
	r.cfg.Alerts = []target.Target{{Kind: target.Mail, Address: "desk@staff.example"}}
	r.newBridge()
	s := &scripted{steps: []step{{took: true}}}
	r.useTransport(s)
	chat := r.claimed()
	r.desk.Staff("ana", &desk.MarkUrgent{Chat: chat}) // the last leader has told of this
	term := r.desk.BeginTerm()
	r.desk.Advance(31 * time.Second)
	r.fire()

	ctx, stop := context.WithCancel(t.Context())
	var led sync.WaitGroup
	defer led.Wait()
	defer stop()
	led.Go(func() { _ = r.b.lead(ctx, term) })
	testenv.Eventually(t, "the call is mailed", func() bool { return len(r.call(chat).Reached) > 0 })
	stop()
	led.Wait()
	if all := s.all(); len(all) != 1 || !strings.Contains(string(all[0].Body), "Nobody has answered yet.") {
		t.Errorf("%d mails went out, want the repeated call alone: %s", len(all), all[0].Body)
	}
}

// sendUrgentAlerts handles new calls for help, as the leader would.
func (r *rig) sendUrgentAlerts() {
	r.t.Helper()
	var b desk.Batch
	err := r.desk.Store.Read(func(src desk.ReadTx) (err error) {
		b, err = desk.EventsAfter(src, desk.NodeActor("n0"), desk.TopicAll(), desk.Cursor{Seq: r.told}, 0)
		return err
	})
	if err != nil {
		r.t.Fatal(err)
	}

	for _, e := range b.Events {
		r.told = e.Seq
		if e.Kind == desk.UrgencyChanged {
			r.b.alertUrgent(r.t.Context(), e)
		}
	}
}

// claimed opens a chat claimed by ana.
func (r *rig) claimed() uint64 {
	r.t.Helper()
	now := r.desk.Store.Now()
	r.desk.Admin(&desk.SetCalendar{Calendar: desk.Calendar{Department: "reference", Open: []desk.Interval{{From: now, To: now.Add(time.Hour)}}}})
	r.desk.Admin(&desk.OpenSession{
		ID:       desktest.SessionID("ana"),
		Account:  "ana",
		FrontEnd: "web",
		Node:     "n0",
		Resource: "board",
	})

	r.desk.Admin(&desk.SetShow{ID: desktest.SessionID("ana"), Show: desk.ShowOnline})
	result, err := r.desk.Do(r.t.Context(), desk.Request{Actor: desk.PatronActor("p1"), Command: &desk.OpenChat{
		ID:         "p1",
		Department: "reference",
		Question:   "Help",
		Node:       "n0",
	}})
	if err != nil {
		r.t.Fatal(err)
	}

	r.desk.Staff("ana", &desk.ClaimChat{Chat: result.Chat})
	return result.Chat
}

// call returns the state of a chat's call for help.
func (r *rig) call(chat uint64) (c desk.HelpCall) {
	r.t.Helper()
	r.desk.Read(func(rd desk.Reader) (err error) {
		c, err = rd.HelpCall(chat)
		return err
	})
	return c
}

// fire runs the timers that are due.
func (r *rig) fire() {
	r.t.Helper()
	var timer []desk.Timer
	err := r.desk.Store.Read(func(src desk.ReadTx) error {
		timer = desk.NextTimer(src, 100)
		return nil
	})
	if err != nil {
		r.t.Fatal(err)
	}

	for _, timer := range timer {
		if timer.At <= desk.TimeOf(r.desk.Now()) {
			r.desk.Admin(&desk.FireTimer{Timer: timer})
		}
	}
}

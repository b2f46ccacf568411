// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// proof reports whether to run the long tests (`make proof`).
func proof() bool { return os.Getenv("REFDESK_PROOF") != "" }

// rounds of kill -9: two every day, ten for a proof.
func rounds() int {
	if proof() {
		return 10
	}
	return 2
}

const (
	chats      = 50
	lineEvery  = 100 * time.Millisecond // of each patron
	underLoad  = 10                     // chats on average that have a message acknowledged before a kill
	afterwards = 10                     // messages acknowledged after a restart before the next kill
)

// load is many patrons who write message after message.
type load struct {
	t       *testing.T
	patrons []*demotest.Patron
	writers []*writer // of the first patrons' chats
	stop    context.CancelFunc
	wg      sync.WaitGroup
	count   atomic.Int64 // acknowledged messages
	mu      sync.Mutex
	recent  []demotest.Ack // since the last look
	errs    []error
}

// startLoad opens chats across all nodes and sends messages until the load is stopped. An operator
// is online at first, or the department would be closed.
func startLoad(t *testing.T, r *runningDemo) *load {
	t.Helper()
	ben := xmpptest.StartSlixmpp(t, r.Login("ben", 0))
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.Nodes[0].HTTP) })
	defer ben.WaitMessage("desk@"+r.ChatDomain, "of patron") // the question is in the rings of every release
	ctx, cancel := context.WithCancel(context.Background())
	l := &load{t: t, stop: cancel}
	t.Cleanup(l.end)
	var urls []string
	for _, n := range r.Nodes {
		urls = append(urls, n.HTTP)
	}
	for i := range chats {
		p := demotest.NewPatron(urls, i)
		l.patrons = append(l.patrons, p)
		l.wg.Go(func() { l.write(ctx, p, i) })
	}
	return l
}

func (l *load) write(ctx context.Context, p *demotest.Patron, who int) {
	err := p.Open(ctx, "reference", uniqueMessage(who, 0))
	pause := time.NewTicker(lineEvery)
	defer pause.Stop()
	for n := 1; err == nil; n++ {
		l.note(p.Acked[len(p.Acked)-1])
		select {
		case <-ctx.Done():
			return
		case <-pause.C:
		}
		// A message that was begun is seen through: only then is it known whether it counts.
		err = p.Post(context.WithoutCancel(ctx), uniqueMessage(who, n))
	}
	if ctx.Err() == nil || !errors.Is(err, context.Canceled) {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.errs = append(l.errs, fmt.Errorf("patron %d: %w", who, err))
	}
}

// uniqueMessage returns a distinct text for each patron and n.
func uniqueMessage(who, n int) string {
	return "line " + strconv.Itoa(n) + " of patron " + strconv.Itoa(who) + " – é 👋 مرحبا <b>&amp;"
}

func (l *load) note(a demotest.Ack) {
	l.count.Add(1)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.recent = append(l.recent, a)
}

// end stops the patrons, waits for them, and reports what went wrong.
func (l *load) end() {
	l.stop()
	l.wg.Wait()
	for _, err := range l.errs {
		l.t.Error(err)
	}
	l.errs = nil
}

// answer has two members of staff answer the first two chats.
func (l *load) answer(r *runningDemo) {
	l.t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	stop := l.stop
	l.stop = func() { cancel(); stop() }
	for i, account := range []string{"ana", "lena"} {
		w := newWriter(l.t, r.Desk, account, l.patrons[i].Chat, i+1)
		l.writers = append(l.writers, w)
		l.wg.Go(func() {
			if err := w.write(ctx, "desk@"+r.ChatDomain); err != nil {
				l.mu.Lock()
				defer l.mu.Unlock()
				l.errs = append(l.errs, err)
			}
		})
	}
}

// waitForAcks waits until n more messages have been acknowledged.
func (l *load) waitForAcks(r *runningDemo, n int) {
	l.t.Helper()
	target := l.count.Load() + int64(n)
	r.Until(fmt.Sprintf("%d more messages are acknowledged", n), func() error {
		if got := l.count.Load(); got < target {
			return fmt.Errorf("%d are missing", target-got)
		}
		return nil
	})
}

// firstAfter waits for an acknowledgement that came after the moment, of a message begun after it,
// and says how long it took.
func (l *load) firstAfter(r *runningDemo, moment time.Time) time.Duration {
	l.t.Helper()
	var took time.Duration
	r.Until("a message is acknowledged after the kill", func() error {
		l.mu.Lock()
		defer l.mu.Unlock()
		for _, a := range l.recent {
			if a.Began.After(moment) {
				took = a.Got.Sub(moment)
				return nil
			}
		}
		l.recent = slices.DeleteFunc(l.recent, func(a demotest.Ack) bool { return a.Began.Before(moment) })
		return errors.New("none yet")
	})
	return took
}

// verify checks every patron's acknowledgements against every node's history.
func (l *load) verify(r *runningDemo) {
	l.t.Helper()
	l.end()
	wrong := 0
	for i, p := range l.patrons {
		for _, n := range r.Nodes {
			var events []demotest.Event
			r.Until("node "+n.ID+" has caught up", func() (err error) {
				if events, err = p.History(context.Background(), n.HTTP); err != nil {
					return err
				}
				if len(events) == 0 || events[len(events)-1].Seq < p.LastSeq() {
					return fmt.Errorf("it lacks what came up to %d", p.LastSeq())
				}
				return nil
			})
			for _, objection := range demotest.CheckHistory(p.Acked, events) {
				wrong++
				if wrong <= 20 {
					l.t.Errorf("patron %d on %s: %s", i, n.ID, objection)
				}
			}
		}
	}
	answers := 0
	for i, w := range l.writers {
		answers += len(w.acked)
		for _, n := range r.Nodes {
			events, err := l.patrons[i].History(context.Background(), n.HTTP)
			if err != nil {
				l.t.Fatal(err)
			}
			for _, objection := range demotest.CheckAnswers(w.acked, events) {
				wrong++
				l.t.Errorf("%s on %s: %s", w.login.JID, n.ID, objection)
			}
		}
	}
	l.t.Logf("%d lines acknowledged in %d chats, %d answers of staff among them, %d objections",
		l.count.Load()+int64(answers), len(l.patrons), answers, wrong)
}

// highLimitFlags returns flags that lift the limits on patrons, which the load would otherwise hit.
func highLimitFlags() []string {
	return []string{
		"--set", "limits.lines_burst=100000", "--set", "limits.lines_per_second=1000", "--set", "limits.chats_per_minute=100000",
	}
}

func TestKillOneNode(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 1, highLimitFlags()...)
	l := startLoad(t, r)
	l.waitForAcks(r, chats*underLoad/2)
	l.answer(r)
	l.waitForAcks(r, chats*underLoad/2)
	for round := range rounds() {
		killed := time.Now()
		r.Kill(0)
		r.Restart(0)
		t.Logf("round %d: next line acknowledged %s after the kill, the start of the program included", round, l.firstAfter(r, killed))
		l.waitForAcks(r, chats*afterwards/2)
	}
	l.verify(r)
}

func TestKillEachOfThreeNodes(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 3, highLimitFlags()...)
	l := startLoad(t, r)
	l.waitForAcks(r, chats*underLoad/2)
	l.answer(r)
	l.waitForAcks(r, chats*underLoad/2)
	for round := range max(rounds(), 3) {
		i := round % 3
		killed := time.Now()
		r.Kill(i)
		t.Logf("round %d: %s killed, next line acknowledged after %s", round, r.Nodes[i].ID, l.firstAfter(r, killed))
		l.waitForAcks(r, chats*afterwards/2)
		r.Restart(i)
		l.waitForAcks(r, chats*afterwards/2)
	}
	l.verify(r)
}

// The chat page fails over to another node when its own is killed.
func TestPageMovesToAnotherNode(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 3)
	xmpptest.StartSlixmpp(t, r.Login("ben", 0))
	page := startBrowser(t, r.Nodes[1].HTTP+"/chat/reference")
	page.ask("Is anybody there?")
	page.say("before")
	r.Kill(1)
	page.say("after")
	want := []string{"patron: Is anybody there?", "patron: before", "patron: after"}
	if got := page.lines(); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/sim"
	"refdesk/cluster/store"
	"refdesk/cmd/internal/test/demotest"
)

// traffic is patrons who write without a pause, staff who answer, and patrons' pages that follow, while a rig has faults.
type traffic struct {
	g       *rig
	patrons []*demotest.Patron
	writers []*writer
	pages   []*page
	stop    context.CancelFunc
	wg      sync.WaitGroup

	mu    sync.Mutex
	acks  []span // of patrons' messages
	stuck []string
}

// span is the time from the first try of a message to its acknowledgement.
type span struct{ began, got time.Time }

// How many take part.
const (
	trafficPatrons = 20
	trafficStaff   = 2 // who answer the first chats
	trafficPages   = 4 // that follow the last chats
)

// startTraffic opens the chats and lets everybody begin. patient is how long somebody waits for one
// message before it is stuck.
func startTraffic(g *rig, patient time.Duration) *traffic {
	g.t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	c := &traffic{g: g, stop: cancel}
	g.t.Cleanup(func() {
		c.stop()
		c.wg.Wait()
		for _, w := range c.writers {
			w.close()
		}
	})
	var urls []string
	for _, p := range g.nodes {
		urls = append(urls, p.url)
	}
	for i, account := range []string{"ana", "lena"}[:trafficStaff] {
		c.writers = append(c.writers, c.writer(account, i))
	}
	for _, w := range c.writers { // somebody is there, or the department would be closed
		w.signIn(g.t)
	}
	if err := poll(func() error { return demotest.CheckOnline(c.g.client, c.g.nodes[0].url) }); err != nil {
		g.t.Fatal(err)
	}
	for i := range trafficPatrons {
		p := demotest.NewPatron(urls, i)
		p.Client, p.Timeout = &http.Client{Transport: g.transport()}, patient
		p.Returns = i < len(urls) // so that there is somebody at every node when a fault sets in
		if err := p.Open(ctx, "reference", uniqueMessage(i, 0)); err != nil {
			g.t.Fatal(err)
		}
		c.patrons = append(c.patrons, p)
	}
	for i, w := range c.writers {
		w.chat = "c" + c.patrons[i].Chat + "@" + g.ChatDomain
		w.patient = patient
		c.wg.Go(func() {
			if err := w.write(ctx, "desk@"+g.ChatDomain); err != nil {
				c.note(err.Error())
			}
		})
	}
	for i, p := range c.patrons {
		c.wg.Go(func() { c.write(ctx, p, i) })
		if i >= trafficPatrons-trafficPages {
			s := &page{of: p}
			c.pages = append(c.pages, s)
			c.wg.Go(func() { s.follow(ctx) })
		}
	}
	return c
}

func (c *traffic) writer(account string, at int) *writer {
	w := newWriter(c.g.t, c.g.Desk, account, "", at)
	w.dial = func(ctx context.Context, addr string) (net.Conn, error) { return c.g.dial(ctx, addr) }
	return w
}

func (c *traffic) note(what string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stuck = append(c.stuck, what)
}

// write posts messages in a loop. It always finishes the current one, so that its outcome is known.
func (c *traffic) write(ctx context.Context, p *demotest.Patron, who int) {
	pause := time.NewTicker(lineEvery)
	defer pause.Stop()
	for n := 1; ; n++ {
		select {
		case <-ctx.Done():
			return
		case <-pause.C:
		}
		if err := p.Post(context.WithoutCancel(ctx), uniqueMessage(who, n)); err != nil {
			c.note(fmt.Sprintf("patron %d: %v", who, err))
			return
		}
		a := p.Acked[len(p.Acked)-1]
		c.mu.Lock()
		c.acks = append(c.acks, span{a.Began, a.Got})
		c.mu.Unlock()
	}
}

// count returns how many messages have been acknowledged.
func (c *traffic) count() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.acks)
}

// waitForAcks waits until n more messages have been acknowledged.
func (c *traffic) waitForAcks(n int) {
	c.g.t.Helper()
	target := c.count() + n
	if err := poll(func() error {
		if got := c.count(); got < target {
			return fmt.Errorf("%d of %d messages are missing", target-got, n)
		}
		return nil
	}); err != nil {
		c.note(err.Error())
	}
}

// timeToAck waits until a message sent after moment is acknowledged, and returns the time since
// moment.
func (c *traffic) timeToAck(moment time.Time) time.Duration {
	c.g.t.Helper()
	var took time.Duration
	if err := poll(func() error {
		c.mu.Lock()
		defer c.mu.Unlock()
		for _, a := range c.acks {
			if a.began.After(moment) {
				took = a.got.Sub(moment)
				return nil
			}
		}
		return errors.New("no line is acknowledged")
	}); err != nil {
		c.note(err.Error())
		return time.Since(moment)
	}
	return took
}

// gap returns how long after the moment the first message came through that was begun after it;
// slowest is the longest that any message took since.
func (c *traffic) gap(moment time.Time) (gap, slowest time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, a := range c.acks {
		if a.began.After(moment) && gap == 0 {
			gap = a.got.Sub(moment)
		}
		if a.got.After(moment) {
			slowest = max(slowest, a.got.Sub(a.began))
		}
	}
	return gap, slowest
}

// standstill returns the longest time since the moment in which no message was acknowledged.
func (c *traffic) standstill(moment time.Time) (longest time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, a := range c.acks {
		if a.got.After(moment) {
			longest, moment = max(longest, a.got.Sub(moment)), a.got
		}
	}
	return longest
}

// page simulates a patron's page, polling a different node each time.
type page struct {
	of     *demotest.Patron
	events []demotest.Event
	wrong  []string
}

// follow reads what is new until ctx ends.
func (s *page) follow(ctx context.Context) {
	pause := time.NewTicker(2 * lineEvery)
	defer pause.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-pause.C:
		}
		s.read(s.of.Nodes[rand.IntN(len(s.of.Nodes))])
	}
}

// read asks one node for what comes after the last event seen. Where a node can't answer there is another time.
func (s *page) read(node string) {
	after := uint64(0)
	if n := len(s.events); n > 0 {
		after = s.events[n-1].Seq
	}
	ctx, cancel := context.WithTimeout(context.Background(), demotest.AttemptTimeout)
	defer cancel()
	status, answer, err := s.of.Call(ctx, http.MethodGet, node+"/api/v1/chats/"+s.of.Chat+"/events?after="+strconv.FormatUint(after, 10), nil)
	if err != nil || status != http.StatusOK {
		return
	}
	var got struct {
		Events []demotest.Event `json:"events"`
		Reset  bool             `json:"reset"`
	}
	if err := json.Unmarshal(answer, &got); err != nil {
		s.wrong = append(s.wrong, err.Error())
		return
	}
	if got.Reset {
		s.wrong = append(s.wrong, "a page was told to begin anew")
	}
	for _, e := range got.Events {
		if e.Seq <= after {
			s.wrong = append(s.wrong, fmt.Sprintf("a page got event %d after %d", e.Seq, after))
		}
		after = e.Seq
		s.events = append(s.events, e)
	}
}

// outcome is the result of the checks.
type outcome struct {
	acked, lost, double int
	wrong               []string // whatever else is not as it must be
	stuck               []string
}

// check ends the traffic and checks everything that was acknowledged: at each node, once more by
// repeating messages, and in each node's records when it has been stopped.
func (c *traffic) check() outcome {
	c.g.t.Helper()
	c.stop()
	c.wg.Wait()
	var v outcome
	for i := range c.g.nodes {
		if err := poll(func() error { return c.g.checkReady(i) }); err != nil {
			c.note(err.Error())
		}
	}
	for i, p := range c.patrons {
		v.acked += len(p.Acked)
		for _, n := range c.g.nodes {
			events, err := c.read(p, n)
			if err != nil {
				c.note(fmt.Sprintf("patron %d: %v", i, err))
				continue
			}
			v.sort(demotest.CheckHistory(p.Acked, events))
		}
		v.wrong = append(v.wrong, c.repeat(p)...)
	}
	for i, w := range c.writers {
		v.acked += len(w.acked)
		for _, n := range c.g.nodes {
			if events, err := c.read(c.patrons[i], n); err == nil {
				v.sort(demotest.CheckAnswers(w.acked, events))
			}
		}
	}
	for _, s := range c.pages {
		if err := poll(func() error { // what comes by itself, such as a timer's, may come between the two
			s.read(c.g.nodes[0].url)
			whole, err := c.read(s.of, c.g.nodes[0])
			if err == nil && !slices.Equal(whole, s.events) {
				err = fmt.Errorf("a page saw %d events of %d", len(s.events), len(whole))
			}
			return err
		}); err != nil {
			v.wrong = append(v.wrong, err.Error())
		}
		v.wrong = append(v.wrong, s.wrong...)
	}
	v.wrong = append(v.wrong, c.g.agree()...)
	for i := range c.g.nodes {
		c.g.shutDown(i)
	}
	for _, n := range c.g.nodes {
		for _, objection := range c.examine(n) {
			v.wrong = append(v.wrong, n.id+": "+objection)
		}
	}
	v.stuck = c.stuck
	return v
}

// read returns the whole chat from one node, as soon as that has everything the patron was told of.
func (c *traffic) read(p *demotest.Patron, n *process) (events []demotest.Event, err error) {
	err = poll(func() (err error) {
		if events, err = p.History(context.Background(), n.url); err != nil {
			return err
		}
		if len(events) == 0 || events[len(events)-1].Seq < p.LastSeq() {
			return fmt.Errorf("%s lacks what came up to %d", n.id, p.LastSeq())
		}
		return nil
	})
	if err != nil && len(events) > 0 {
		err = nil // the check says what is missing
	}
	return events, err
}

// sort counts objections to a history.
func (v *outcome) sort(objections []string) {
	for _, o := range objections {
		switch {
		case strings.Contains(o, "is lost"), strings.Contains(o, "is there 0 times"):
			v.lost++
		case strings.Contains(o, "times"):
			v.double++
		}
		v.wrong = append(v.wrong, o)
	}
}

// repeat sends some acknowledged messages again, with their ids. The answer must be that of before.
func (c *traffic) repeat(p *demotest.Patron) (wrong []string) {
	for range min(3, len(p.Acked)-1) {
		a := p.Acked[1+rand.IntN(len(p.Acked)-1)]
		var got struct {
			Seq uint64 `json:"seq"`
		}
		body := map[string]string{"id": a.ID, "text": a.Text}
		if err := p.Insist(context.Background(), "/api/v1/chats/"+p.Chat+"/messages", body, &got); err != nil {
			wrong = append(wrong, fmt.Sprintf("repeat: %v", err))
		} else if got.Seq != a.Seq {
			wrong = append(wrong, fmt.Sprintf("line %s was acknowledged with seq %d, its repeat with %d", a.ID, a.Seq, got.Seq))
		}
	}
	return wrong
}

// examine checks the records of a node that was stopped.
func (c *traffic) examine(n *process) (wrong []string) {
	s, err := store.Open(n.dir)
	if err != nil {
		return []string{err.Error()}
	}
	defer s.Close()
	var acks []sim.Ack
	for _, p := range c.patrons {
		chat, err := strconv.ParseUint(p.Chat, 10, 64)
		if err != nil {
			return []string{err.Error()}
		}
		for _, a := range p.Acked[1:] { // the first is the question, which the chat's own id stands for
			acks = append(acks, sim.Ack{Chat: chat, ID: a.ID, Seq: a.Seq})
		}
	}
	err = s.View(context.Background(), func(src domain.ReadTx) error {
		wrong = sim.Examine(src, acks)
		return nil
	})
	if err != nil {
		wrong = append(wrong, err.Error())
	}
	return wrong
}

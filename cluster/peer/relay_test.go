// SPDX-License-Identifier: Apache-2.0

package peer

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"testing"
	"time"

	"golang.org/x/time/rate"

	"refdesk/cluster/wire"
)

// asking is three nodes whose sessions answer as answer says, by default with who asked what.
type asking struct {
	*net3
	mu     sync.Mutex
	answer func(ctx context.Context, from string, s wire.Stanza) func() []byte
}

func startAsking(t testing.TB) *asking {
	a := &asking{answer: func(_ context.Context, from string, s wire.Stanza) func() []byte {
		return func() []byte { return fmt.Appendf(nil, "%s asked %s after %d", from, s.XML, s.Seq) }
	}}

	a.net3 = startWith(t, handshakeTimeout, func(c *Config) {
		c.Asked = func(ctx context.Context, from string, s wire.Stanza) func() []byte {
			a.mu.Lock()
			defer a.mu.Unlock()
			return a.answer(ctx, from, s)
		}
	})
	return a
}

func ask(xml string) wire.Stanza { return wire.Stanza{Seq: 7, XML: []byte(xml)} }

func TestRelayRoundTrip(t *testing.T) {
	a := startAsking(t)
	large := bytes.Repeat([]byte("x"), wire.MaxStanza)
	a.answer = func(_ context.Context, from string, s wire.Stanza) func() []byte {
		return func() []byte {
			if len(s.XML) == wire.MaxStanza {
				return s.XML
			}
			return fmt.Appendf(nil, "%s asked %s after %d", from, s.XML, s.Seq)
		}
	}

	var wg sync.WaitGroup
	for i := range 200 {
		wg.Go(func() {
			xml, err := a.ports["n1"].RelayIQ("n0", ask(fmt.Sprint(i)))(t.Context())
			if want := fmt.Sprintf("n1 asked %d after 7", i); err != nil || string(xml) != want {
				t.Errorf("got %q, %v; want %q", xml, err, want)
			}
		})
	}

	wg.Wait()
	a.ports["n0"].mu.Lock()
	got := len(a.ports["n0"].conns)
	a.ports["n0"].mu.Unlock()
	if got != 1 {
		t.Errorf("%d connections carried them, want 1", got)
	}
	if xml, err := a.ports["n2"].RelayIQ("n0", wire.Stanza{XML: large})(t.Context()); err != nil || !bytes.Equal(xml, large) {
		t.Errorf("the largest: %d bytes, %v", len(xml), err)
	}

	if _, err := a.ports["n2"].RelayIQ("n0", wire.Stanza{XML: append(large, 'x')})(t.Context()); !errors.Is(err, ErrUnsent) {
		t.Errorf("one byte more: %v", err)
	}
	if _, err := a.ports["n2"].RelayIQ("n9", ask("x"))(t.Context()); !errors.Is(err, ErrUnsent) {
		t.Errorf("no such node: %v", err)
	}
}

// The answers may come in any order; what was asked arrives in its own.
func TestRelayKeepsOrder(t *testing.T) {
	a := startAsking(t)
	var got []string
	a.answer = func(_ context.Context, _ string, s wire.Stanza) func() []byte {
		got = append(got, string(s.XML))
		return func() []byte { return []byte("yes") }
	}

	var waiters []Waiter
	var want []string
	for i := range 200 {
		want = append(want, fmt.Sprint(i))
		waiters = append(waiters, a.ports["n1"].RelayIQ("n0", ask(want[i])))
	}

	for _, wait := range waiters {
		if _, err := wait(t.Context()); err != nil {
			t.Fatal(err)
		}
	}

	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("arrived as %v", got)
	}
}

func TestRelayWithoutResponse(t *testing.T) {
	a := startAsking(t)
	a.answer = func(ctx context.Context, _ string, s wire.Stanza) func() []byte {
		switch string(s.XML) {
		case "who":
			return func() []byte { return nil }
		case "long":
			return func() []byte { return make([]byte, wire.MaxStanza+1) }
		}
		return func() []byte {
			<-ctx.Done()
			return nil
		}
	}

	for _, question := range []string{"who", "long"} {
		if _, err := a.ports["n1"].RelayIQ("n0", ask(question))(t.Context()); !errors.Is(err, ErrUnanswered) {
			t.Errorf("%s: got %v, want ErrUnanswered", question, err)
		}
	}

	a.ports["n0"].relayTimeout = time.Millisecond
	if _, err := a.ports["n1"].RelayIQ("n0", ask("silence"))(t.Context()); !errors.Is(err, ErrUnanswered) {
		t.Errorf("the other side's patience is over: %v", err)
	}

	a.ports["n0"].relayTimeout, a.ports["n2"].relayTimeout = timeout, time.Millisecond
	if _, err := a.ports["n2"].RelayIQ("n0", ask("silence"))(t.Context()); !errors.Is(err, ErrUnanswered) {
		t.Errorf("our patience is over: %v", err)
	}

	gone, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := a.ports["n1"].RelayIQ("n0", ask("silence"))(gone); !errors.Is(err, context.Canceled) {
		t.Errorf("whoever asked is gone: %v", err)
	}

	r := a.ports["n1"].remote("n0").relay
	r.mu.Lock()
	defer r.mu.Unlock()

	if len(r.waiting) != 0 || r.bytes != 0 {
		t.Errorf("%d questions of %d bytes are still counted", len(r.waiting), r.bytes)
	}
}

// Whoever asks a node that dies, is away, or is asked no more, is told at once.
func TestRelayToDeadNode(t *testing.T) {
	a := startAsking(t)
	working := make(chan struct{})
	a.answer = func(ctx context.Context, _ string, _ wire.Stanza) func() []byte {
		close(working)
		return func() []byte {
			<-ctx.Done()
			return nil
		}
	}

	a.ports["n1"].relayTimeout = time.Hour
	wait := a.ports["n1"].RelayIQ("n0", ask("x"))
	<-working
	if err := a.ports["n0"].Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := wait(t.Context()); !errors.Is(err, ErrBroken) {
		t.Errorf("it died: %v", err)
	}
	if _, err := a.ports["n1"].RelayIQ("n0", ask("x"))(t.Context()); !errors.Is(err, ErrBroken) {
		t.Errorf("it is away: %v", err)
	}

	a.ports["n1"].SetPeers(a.addrs, []string{"n0"})
	if _, err := a.ports["n1"].RelayIQ("n0", ask("x"))(t.Context()); !errors.Is(err, ErrUnsent) {
		t.Errorf("it was removed: %v", err)
	}
	if err := a.ports["n1"].Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := a.ports["n1"].RelayIQ("n2", ask("x"))(t.Context()); !errors.Is(err, ErrUnsent) {
		t.Errorf("this node ends: %v", err)
	}
}

// A node without Config.Asked, such as one that is joining, refuses the connection. It is not dialled
// again for a while.
func TestRelayToOlderNode(t *testing.T) {
	n := start(t, handshakeTimeout)
	n.ports["n1"].relayTimeout = time.Hour
	for range 2 {
		if _, err := n.ports["n1"].RelayIQ("n0", ask("x"))(t.Context()); !errors.Is(err, ErrBroken) {
			t.Errorf("got %v", err)
		}
	}

	if r := n.ports["n1"].remote("n0").relay; !r.refusedUntil.After(time.Now()) {
		t.Error("it would be asked again at once")
	}
}

func TestRelayLimits(t *testing.T) {
	a := startAsking(t)
	a.answer = func(ctx context.Context, _ string, _ wire.Stanza) func() []byte {
		return func() []byte {
			<-ctx.Done()
			return nil
		}
	}

	asker := a.ports["n1"]
	r := a.ports["n1"].remote("n0").relay
	large := wire.Stanza{XML: make([]byte, wire.MaxStanza)}
	gone, cancel := context.WithCancel(t.Context())
	cancel()
	var waiters []Waiter
	for range relayBytes / wire.MaxStanza {
		waiters = append(waiters, asker.RelayIQ("n0", large))
	}

	if _, err := asker.RelayIQ("n0", large)(t.Context()); !errors.Is(err, ErrOverloaded) {
		t.Errorf("more than %d bytes: %v", relayBytes, err)
	}

	for _, wait := range waiters {
		if _, err := wait(gone); !errors.Is(err, context.Canceled) {
			t.Fatal(err)
		}
	}

	r.mu.Lock()
	for i := range uint64(relayLimit) {
		r.waiting[1<<32+i] = &pendingRequest{answer: make(chan wire.Answer, 1)}
	}
	r.mu.Unlock()
	if _, err := asker.RelayIQ("n0", ask("x"))(t.Context()); !errors.Is(err, ErrOverloaded) {
		t.Errorf("more than %d: %v", relayLimit, err)
	}

	// The other side counts for itself.
	w := a.ports["n0"].remote("n2")
	for range relayLimit {
		w.relaySlots <- struct{}{}
	}

	if _, err := a.ports["n2"].RelayIQ("n0", ask("x"))(t.Context()); !errors.Is(err, ErrOverloaded) {
		t.Errorf("the other side has %d under way: %v", relayLimit, err)
	}

	for range relayLimit {
		<-w.relaySlots
	}

	w.relayLimiter.SetBurst(0)
	if _, err := a.ports["n2"].RelayIQ("n0", ask("x"))(t.Context()); !errors.Is(err, ErrOverloaded) {
		t.Errorf("faster than the other side takes them: %v", err)
	}
}

// Whatever a peer sends instead of questions, the port goes on and nothing stays counted.
func FuzzServeStanzas(f *testing.F) {
	stanza := wire.AppendStanza(nil, ask("<iq/>"))
	f.Add(stanza)
	f.Add(append(bytes.Clone(stanza), stanza...))
	f.Add(stanza[:9])
	f.Add(wire.AppendAnswer(nil, wire.Answer{ID: 1, Verdict: wire.Unanswered}))
	f.Add(wire.AppendHint(nil, wire.Hint{Kind: "typing"}))
	f.Add([]byte("GET / HTTP/1.1\r\n\r\n"))
	p := &Port{relayTimeout: timeout, ctx: context.Background(), peers: map[string]*remote{
		"n1": {relaySlots: make(chan struct{}, 2), relayLimiter: rate.NewLimiter(rate.Inf, 0)},
	}}

	p.cfg = Config{Log: slog.New(slog.DiscardHandler), Asked: func(_ context.Context, _ string, s wire.Stanza) func() []byte {
		return func() []byte { return s.XML }
	}}

	f.Fuzz(func(t *testing.T, data []byte) {
		_ = p.serveStanzas(&closing{pipe{in: bytes.NewReader(data)}}, "n1")
		if len(p.remote("n1").relaySlots) != 0 {
			t.Error("a question is still counted")
		}
	})
}

// closing is a pipe that may be closed.
type closing struct{ pipe }

func (*closing) Close() error { return nil }

var _ net.Conn = (*closing)(nil)

// BenchmarkAsk is a question and its answer, many at a time.
func BenchmarkAsk(b *testing.B) {
	a := startAsking(b)
	a.ports["n0"].remote("n1").relayLimiter.SetLimit(rate.Inf)
	b.SetParallelism(25)
	b.RunParallel(func(pb *testing.PB) {
		for pb.Next() {
			if _, err := a.ports["n1"].RelayIQ("n0", ask("<iq type='get' id='v1'><ping xmlns='urn:xmpp:ping'/></iq>"))(context.Background()); err != nil {
				b.Error(err)
			}
		}
	})
}

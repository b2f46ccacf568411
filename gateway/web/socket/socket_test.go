// SPDX-License-Identifier: Apache-2.0

package socket

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/coder/websocket"
)

var plain = Protocol[string]{
	Name: "plain", MaxFrame: 100, ID: func(string) string { return "" },
	Decode: func(_ websocket.MessageType, data []byte) (string, error) { return string(data), nil },
}

// overPipe is the answer to a request that has come over a pipe.
type overPipe struct {
	*httptest.ResponseRecorder
	conn  net.Conn
	ahead string // what the server has read beyond the request
}

func (o overPipe) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	r := bufio.NewReader(io.MultiReader(strings.NewReader(o.ahead), o.conn))
	_, err := r.Peek(len(o.ahead))
	return o.conn, bufio.NewReadWriter(r, bufio.NewWriter(o.conn)), err
}

// accepted returns the socket of a client that has sent something behind its handshake, and the
// client's end of it.
func accepted(t *testing.T, ahead string) (*Conn[string], net.Conn) {
	t.Helper()
	server, client := net.Pipe()
	r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil)
	r.Header = http.Header{
		"Connection": {"Upgrade"}, "Upgrade": {"websocket"}, "Sec-Websocket-Version": {"13"},
		"Sec-Websocket-Key": {"AAAAAAAAAAAAAAAAAAAAAA=="}, "Sec-Websocket-Protocol": {plain.Name},
	}

	c, ok := Accept(overPipe{httptest.NewRecorder(), server, ahead}, r, plain)
	if !ok {
		t.Fatal("the handshake is refused")
	}

	t.Cleanup(c.Drop)
	return c, client
}

// frame returns a short text frame of a client, masked with zeros.
func frame(text string) string {
	return string([]byte{0x81, 0x80 | byte(len(text)), 0, 0, 0, 0}) + text
}

func TestFramesBehindTheHandshakeAreRead(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		want := append(slices.Repeat([]string{"early"}, bufferSize/5), "late")
		c, client := accepted(t, strings.Repeat(frame("early"), len(want)-1))
		go func() {
			defer client.Close()
			_, _ = io.WriteString(client, frame("late"))
		}()

		var got []string
		c.Listen(t.Context(), func(_ context.Context, f string) error { got = append(got, f); return nil }, nil)
		if !slices.Equal(got, want) {
			t.Errorf("read %d frames, want %d: %q", len(got), len(want), got)
		}
	})
}

// Every operation on an unresponsive client ends at its timeout and closes the connection.
func TestSilentClient(t *testing.T) {
	t.Parallel()
	const life = time.Minute // of the context
	for name, tc := range map[string]struct {
		wait func(context.Context, *Conn[string])
		want time.Duration
	}{
		"first frame":            {func(ctx context.Context, c *Conn[string]) { _, _ = c.First(ctx, life/2, c.Drop) }, life / 2},
		"first frame, cancelled": {func(ctx context.Context, c *Conn[string]) { _, _ = c.First(ctx, 2*life, c.Drop) }, life},
		"listen":                 {func(ctx context.Context, c *Conn[string]) { c.Listen(ctx, nil, nil) }, life},
		"write":                  {func(ctx context.Context, c *Conn[string]) { _ = c.Write(ctx, "hello") }, writeTimeout},
		"close":                  {func(_ context.Context, c *Conn[string]) { c.Close(websocket.StatusGoingAway, "") }, closeTimeout},
	} {
		synctest.Test(t, func(t *testing.T) {
			c, client := accepted(t, "")
			ctx, cancel := context.WithTimeout(t.Context(), life)
			defer cancel()

			began := time.Now()
			tc.wait(ctx, c)
			if got := time.Since(began); got != tc.want {
				t.Errorf("%s: gave up after %s, want %s", name, got, tc.want)
			}
			if rest, err := io.ReadAll(client); len(rest) > 0 || err != nil {
				t.Errorf("%s: the client reads %q, %v", name, rest, err)
			}
		})
	}
}

func TestDisconnectIsNotReportedAsError(t *testing.T) {
	t.Parallel()
	c, client := accepted(t, frame("ping"))
	_ = client.Close()

	respond := func(ctx context.Context, _ string) error { return c.Write(ctx, "pong") }
	c.Listen(t.Context(), respond, func(_ context.Context, _ string, err error) error {
		t.Errorf("sendError got %v, want no call", err)
		return err
	})
}

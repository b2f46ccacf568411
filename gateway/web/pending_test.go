// SPDX-License-Identifier: Apache-2.0

package web

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	"refdesk/cluster/lib/testenv"
)

const (
	testPendingLimit = 2
	healthRequest    = "GET /healthz HTTP/1.1\r\nHost: localhost\r\n" // without the final blank line
)

// cappedServer has a plain and a TLS listener, and allows testPendingLimit pending connections.
type cappedServer struct {
	*Server
	t             *testing.T
	plain, secure string
	cert          testenv.Certificate
}

func newCappedServer(t *testing.T) *cappedServer {
	t.Helper()
	s := &cappedServer{Server: newServer(t), t: t, cert: testenv.NewCertificate(t, "localhost")}
	s.pending.limit = testPendingLimit

	listen := func() net.Listener {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		s.must(err)
		return l
	}
	conf := s.cert.Server.Clone()
	conf.NextProtos = []string{"h2", "http/1.1", "acme-tls/1"}
	plain := listen()
	secure := tls.NewListener(listen(), conf)
	s.plain = plain.Addr().String()
	s.secure = secure.Addr().String()

	ctx, stop := context.WithCancel(context.Background())
	r := &running{done: make(chan error, 1)}
	go func() { r.done <- s.Run(ctx, plain, secure) }()
	t.Cleanup(func() { // after the clients have closed their connections
		s.awaitPending(0)
		stop()
		r.ended(t)
	})
	return s
}

func (s *cappedServer) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s *cappedServer) awaitPending(want int) {
	s.t.Helper()
	testenv.Eventually(s.t, fmt.Sprint(want, " connections are pending"), func() bool {
		s.pending.mu.Lock()
		defer s.pending.mu.Unlock()
		return s.pending.conns.Len() == want
	})
}

func (s *cappedServer) dial(addr string) net.Conn {
	s.t.Helper()
	c, err := net.Dial("tcp", addr)
	s.must(err)
	s.must(c.SetDeadline(time.Now().Add(testenv.Timeout)))
	s.t.Cleanup(func() { c.Close() })
	return c
}

func (s *cappedServer) startTLS(c net.Conn, protocol string) net.Conn {
	conf := s.cert.Client("localhost")
	conf.NextProtos = []string{protocol}
	return tls.Client(c, conf)
}

func (s *cappedServer) send(c net.Conn, text string) {
	s.t.Helper()
	_, err := io.WriteString(c, text)
	s.must(err)
}

// exchange sends text, and reads an HTTP/1 response with status 200.
func (s *cappedServer) exchange(c net.Conn, text string) {
	s.t.Helper()
	s.send(c, text)
	resp, err := http.ReadResponse(bufio.NewReader(c), nil)
	s.must(err)
	defer resp.Body.Close()

	_, err = io.ReadAll(resp.Body)
	s.must(err)
	if resp.StatusCode != http.StatusOK {
		s.t.Fatalf("status = %d, want 200", resp.StatusCode)
	}
}

func (s *cappedServer) assertClosed(c net.Conn) {
	s.t.Helper()
	if _, err := io.ReadAll(c); errors.Is(err, os.ErrDeadlineExceeded) {
		s.t.Fatal("the connection is still open, want it closed")
	}
}

// startHTTP2 returns an HTTP/2 connection on which the server has read the preface.
func (s *cappedServer) startHTTP2() (net.Conn, *http2.Framer) {
	s.t.Helper()
	c := s.startTLS(s.dial(s.secure), "h2")
	s.send(c, http2.ClientPreface)
	f := http2.NewFramer(c, c)
	s.must(f.WriteSettings())
	s.awaitFrame(f, http2.FrameSettings, http2.FlagSettingsAck)
	return c, f
}

func (s *cappedServer) awaitFrame(f *http2.Framer, kind http2.FrameType, flags http2.Flags) {
	s.t.Helper()
	for {
		frame, err := f.ReadFrame()
		s.must(err)
		if frame.Header().Type == kind && frame.Header().Flags.Has(flags) {
			return
		}
	}
}

// sendHeaders sends a HEADERS frame for /healthz.
func (s *cappedServer) sendHeaders(f *http2.Framer, stream uint32, end bool) {
	s.t.Helper()
	var block bytes.Buffer
	e := hpack.NewEncoder(&block)
	for name, value := range map[string]string{":method": "GET", ":scheme": "https", ":path": "/healthz"} {
		s.must(e.WriteField(hpack.HeaderField{Name: name, Value: value}))
	}
	s.must(f.WriteHeaders(http2.HeadersFrameParam{StreamID: stream, BlockFragment: block.Bytes(), EndStream: true, EndHeaders: end}))
}

// A stall opens a connection that stops in its handshake or headers. finish completes the request.
type stall func(s *cappedServer) (c net.Conn, finish func())

func stallHTTP1(secure bool, earlier, later string) stall {
	return func(s *cappedServer) (c net.Conn, finish func()) {
		if secure {
			c = s.startTLS(s.dial(s.secure), "http/1.1")
		} else {
			c = s.dial(s.plain)
		}

		if earlier != "" {
			s.exchange(c, earlier)
		}
		s.send(c, later)
		return c, func() { s.exchange(c, "\r\n") }
	}
}

func stallHTTP2(later bool) stall {
	return func(s *cappedServer) (net.Conn, func()) {
		c, f := s.startHTTP2()
		if later {
			s.sendHeaders(f, 1, true)
			s.awaitFrame(f, http2.FrameData, http2.FlagDataEndStream)
		}

		s.sendHeaders(f, 3, false)
		return c, func() {
			s.must(f.WriteContinuation(3, true, nil))
			s.awaitFrame(f, http2.FrameData, http2.FlagDataEndStream)
		}
	}
}

func TestOldestPendingConnectionIsClosed(t *testing.T) {
	const whole = healthRequest + "\r\n"
	for name, stall := range map[string]stall{
		"first request":     stallHTTP1(false, "", healthRequest),
		"later request":     stallHTTP1(false, whole, healthRequest),
		"pipelined request": stallHTTP1(false, whole+healthRequest, ""),
		"TLS first request": stallHTTP1(true, "", healthRequest),
		"TLS later request": stallHTTP1(true, whole, healthRequest),
		"HTTP2 first":       stallHTTP2(false),
		"HTTP2 later":       stallHTTP2(true),
		"handshake": func(s *cappedServer) (net.Conn, func()) {
			c := s.dial(s.secure)
			return c, func() { s.exchange(s.startTLS(c, "http/1.1"), whole) }
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newCappedServer(t)
			oldest, _ := stall(s)
			s.awaitPending(1)
			_, finish := stall(s)
			s.awaitPending(2)

			newest := s.dial(s.plain)
			s.assertClosed(oldest)
			s.exchange(newest, whole)
			finish()
			s.awaitPending(0)
		})
	}
}

func TestEstablishedConnectionsAreNotCounted(t *testing.T) {
	s := newCappedServer(t)
	begun := make(chan struct{})
	mount(s.Patron(), "/api/v1/wait", func(w http.ResponseWriter, r *http.Request) {
		begun <- struct{}{}
		_, _ = io.Copy(io.Discard, r.Body)
	})
	mount(s.Patron(), "/api/v1/upgrade", func(w http.ResponseWriter, _ *http.Request) {
		c, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			t.Error(err)
			return
		}
		defer c.Close()

		_ = c.SetReadDeadline(time.Now().Add(headerTimeout))
		begun <- struct{}{}
		_, _ = io.Copy(c, c)
	})

	idle := s.dial(s.plain)
	s.exchange(idle, healthRequest+"\r\n")
	_, idleHTTP2 := s.startHTTP2()

	upload := s.dial(s.plain)
	s.exchange(upload, healthRequest+"\r\n")
	s.send(upload, "POST /api/v1/wait HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n1")
	<-begun

	upgraded := s.dial(s.plain)
	s.send(upgraded, "GET /api/v1/upgrade HTTP/1.1\r\nHost: localhost\r\n\r\n")
	<-begun
	s.awaitPending(0)

	oldest := s.dial(s.plain)
	for range testPendingLimit {
		s.dial(s.plain)
	}
	s.assertClosed(oldest)

	s.exchange(upload, "2")
	s.exchange(upgraded, "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n") // which the handler echoes
	s.exchange(idle, healthRequest+"\r\n")
	s.sendHeaders(idleHTTP2, 1, true)
	s.awaitFrame(idleHTTP2, http2.FrameData, http2.FlagDataEndStream)
}

func TestLargeHTTP2FrameIsRefused(t *testing.T) {
	s := newCappedServer(t)
	_, f := s.startHTTP2()
	s.must(f.WriteRawFrame(0xff, 0, 0, make([]byte, maxFrame+1)))
	s.awaitFrame(f, http2.FrameGoAway, 0)
}

func TestACMEConnectionServesNoHTTP(t *testing.T) {
	s := newCappedServer(t)
	c := s.startTLS(s.dial(s.secure), "acme-tls/1")
	_, _ = io.WriteString(c, healthRequest+"Connection: close\r\n\r\n") // the server may have closed it
	if got, _ := io.ReadAll(c); len(got) > 0 {
		t.Errorf("response = %q, want none", got)
	}
}

func TestFullPendingSetWarnsOnce(t *testing.T) {
	var log strings.Builder
	p := newPendingSet(1, slog.New(slog.NewTextHandler(&log, nil)))
	for i, want := range []int{0, 1, 1} {
		socket, _ := net.Pipe()
		p.add(&conn{socket: socket})
		if got := strings.Count(log.String(), `WARN msg="too many http connections`); got != want {
			t.Errorf("%d warnings after %d connections, want %d", got, i+1, want)
		}
	}
}

func TestFrameScannerIgnoresReadBoundaries(t *testing.T) {
	input := bytes.NewBufferString(http2.ClientPreface)
	f := http2.NewFramer(input, nil)
	lookalike := []byte{0, 0, 0, frameHeaders, flagEndHeaders, 0, 0, 0, 1}
	err := errors.Join(
		f.WriteSettings(),
		f.WriteHeaders(http2.HeadersFrameParam{StreamID: 1, BlockFragment: lookalike}),
		f.WriteContinuation(1, false, make([]byte, 300)),
		f.WriteContinuation(1, true, nil),
		f.WriteData(1, true, lookalike),
		f.WriteRawFrame(0xff, flagEndHeaders, 0, nil),
		f.WriteHeaders(http2.HeadersFrameParam{StreamID: 3, BlockFragment: lookalike, EndHeaders: true}),
	)
	if err != nil {
		t.Fatal(err)
	}

	unfinished := input.Bytes()[:input.Len()-1]
	want := []bool{false, true, false, true}
	for size := 1; size <= len(unfinished); size++ {
		var got []bool
		s := newFrameScanner(func(reading bool) { got = append(got, reading) })
		for chunk := range slices.Chunk(unfinished, size) {
			s.scan(chunk)
		}
		if !slices.Equal(got, want) {
			t.Fatalf("reads of %d bytes: got %v, want %v", size, got, want)
		}
	}
}

// FuzzFrameScanner checks that any input gives the same notifications in one read and in many.
func FuzzFrameScanner(f *testing.F) {
	f.Add([]byte{0, 0, 1, frameHeaders, 0, 0, 0, 0, 1, 'a', 0, 0, 0, frameContinuation, flagEndHeaders, 0, 0, 0, 1}, uint8(0))
	f.Add([]byte{0, 0, 0, frameHeaders, flagEndHeaders, 0, 0, 0, 1, 0xff, 0xff, 0xff, frameHeaders}, uint8(4))

	f.Fuzz(func(t *testing.T, frames []byte, size uint8) {
		input := append([]byte(http2.ClientPreface), frames...)
		scan := func(size int) (states []bool) {
			s := newFrameScanner(func(reading bool) { states = append(states, reading) })
			for chunk := range slices.Chunk(input, size) {
				s.scan(chunk)
			}
			return states
		}

		if got, want := scan(int(size)+1), scan(len(input)); !slices.Equal(got, want) {
			t.Errorf("reads of %d bytes: got %v, want %v", int(size)+1, got, want)
		}
	})
}

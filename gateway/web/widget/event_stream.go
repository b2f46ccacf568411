// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/web"
)

// maxWait is the longest long poll.
const maxWait = 30 * time.Second

// chunkWriteTimeout is how long writing one chunk of a response may take.
const chunkWriteTimeout = 10 * time.Second

// events handles GET /chats/{chat}/events: a long poll, or a stream if the client accepts one.
func (s *Service) events(w http.ResponseWriter, r *http.Request, p patron) error {
	after, err := cursorOf(r)
	if err != nil {
		return err
	}

	wait, err := uintParam(r, "wait", 0)
	if err != nil {
		return err
	}

	ctx, release, err := s.hold(r.Context(), w, r)
	if err != nil {
		return err
	}
	defer release()

	if strings.Contains(r.Header.Get("Accept"), "text/event-stream") {
		return s.stream(ctx, w, p, after)
	}
	return s.poll(ctx, w, p, after, min(time.Duration(min(wait, 3600))*time.Second, maxWait))
}

// hold is web.Server.RegisterLongLived within the network's limit on sockets, streams and long polls.
func (s *Service) hold(
	parent context.Context, w http.ResponseWriter, r *http.Request,
) (ctx context.Context, release func(), err error) {
	net := s.server.NetworkOf(r)
	releaseSlot, ok := s.streams.TakeShare(net.Key, net.Share)
	if !ok {
		return nil, nil, web.Throttled(30*time.Second, "Too many connections are open from this network.")
	}

	ctx, done, ok := s.server.RegisterLongLived(parent, w)
	if !ok {
		releaseSlot()
		return nil, nil, &desk.Error{Code: desk.Stopping}
	}

	return ctx, func() {
		done()
		releaseSlot()
	}, nil
}

// cursorOf reads the client's cursor. Last-Event-ID (EPOCH-SEQ) takes precedence over after and epoch.
func cursorOf(r *http.Request) (desk.Cursor, error) {
	if id := r.Header.Get("Last-Event-ID"); id != "" {
		e, s, _ := strings.Cut(id, "-")
		epoch, err1 := strconv.ParseUint(e, 10, 53)
		seq, err2 := strconv.ParseUint(s, 10, 53)
		if err := errors.Join(err1, err2); err != nil {
			return desk.Cursor{}, web.BadRequest("Last-Event-ID must be EPOCH-SEQ as sent in id:.")
		}
		return desk.Cursor{Epoch: epoch, Seq: seq}, nil
	}

	seq, err := uintParam(r, "after", 0)
	if err != nil {
		return desk.Cursor{}, err
	}

	epoch, err := uintParam(r, "epoch", 0)
	return desk.Cursor{Epoch: epoch, Seq: seq}, err
}

// uintParam reads a decimal query parameter below 2^53.
func uintParam(r *http.Request, name string, fallback uint64) (uint64, error) {
	s := r.URL.Query().Get(name)
	if s == "" {
		return fallback, nil
	}

	n, err := strconv.ParseUint(s, 10, 53)
	if err != nil {
		p := web.BadRequest("The parameter " + name + " must be a decimal number.")
		p.Field = name
		return 0, p
	}
	return n, nil
}

// stream sends server-sent events with id EPOCH-SEQ and the event as data. "event: reset" comes
// before the whole chat, and comments keep an idle stream open.
func (s *Service) stream(ctx context.Context, w http.ResponseWriter, p patron, after desk.Cursor) error {
	ctx, cancel := context.WithCancel(ctx)
	out := &sse{w: w, rc: http.NewResponseController(w)}
	var keepalive sync.WaitGroup
	defer keepalive.Wait()
	defer cancel()

	began := false
	for pg, err := range s.feed(ctx, p, after) {
		if err != nil {
			if began {
				return nil // the stream ends, and the client connects again
			}
			return err
		}

		if !began {
			began = true
			defer s.presence.openStream(ctx, p)()
			h := w.Header()
			h.Set("Content-Type", "text/event-stream; charset=utf-8")
			h.Set("Cache-Control", "no-store")
			h.Set("X-Accel-Buffering", "no")
			w.WriteHeader(http.StatusOK)
			keepalive.Go(func() { out.keepAlive(ctx, cancel, s.limits.CommentEvery) })
		}

		if err := out.page(pg); err != nil {
			return nil
		}
	}

	return nil
}

// sse writes one client's event stream.
type sse struct {
	mu sync.Mutex
	w  http.ResponseWriter
	rc *http.ResponseController

	ready bool // the first page was sent
}

func (s *sse) page(pg eventPage) error {
	var buf bytes.Buffer
	if pg.Reset {
		fmt.Fprintf(&buf, "id: %d-0\nevent: reset\ndata: {\"reset\":true}\n\n", pg.Epoch)
	}

	for e, err := range pg.Events {
		if err != nil {
			return err
		}
		if buf.Len() >= chunkSize {
			if err := s.write(buf.Bytes()); err != nil {
				return err
			}
			buf.Reset()
		}

		data, err := json.Marshal(e)
		if err != nil {
			return err
		}
		fmt.Fprintf(&buf, "id: %d-%d\ndata: %s\n\n", pg.Epoch, e.Seq, data)
	}

	if buf.Len() == 0 && !s.ready {
		buf.WriteString(": ready\n\n")
	}
	s.ready = true
	return s.write(buf.Bytes())
}

func (s *sse) keepAlive(ctx context.Context, cancel context.CancelFunc, every time.Duration) {
	for lifetime.Sleep(ctx, every) {
		if s.write([]byte(": here\n\n")) != nil {
			cancel()
		}
	}
}

func (s *sse) write(data []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	// Ignore errors: httptest.ResponseRecorder does not support deadlines.
	_ = s.rc.SetWriteDeadline(time.Now().Add(chunkWriteTimeout))
	if _, err := s.w.Write(data); err != nil {
		return err
	}
	return s.rc.Flush()
}

// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"iter"
	"net/http"
	"runtime/debug"
	"sync"

	"github.com/coder/websocket"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/web"
	"refdesk/gateway/web/socket"
)

// clientFrame is a frame from the client. Type determines which other fields are used.
type clientFrame struct {
	Type    string `json:"type"`
	Token   string `json:"token"`
	After   uint64 `json:"after"`
	Epoch   uint64 `json:"epoch"`
	ID      string `json:"id"`
	Text    string `json:"text"`
	On      bool   `json:"on"`
	Seq     uint64 `json:"seq"`
	Visible bool   `json:"visible"`

	Seen *uint64 `json:"seen"`
}

// serverFrame is a frame to the client.
type serverFrame struct {
	Type       string  `json:"type"`
	Epoch      uint64  `json:"epoch,omitempty"`
	Seq        *uint64 `json:"seq,omitempty"`
	ID         string  `json:"id,omitempty"`
	Event      *Event  `json:"event,omitempty"`
	On         *bool   `json:"on,omitempty"`
	Code       string  `json:"code,omitempty"`
	Message    string  `json:"message,omitempty"`
	RetryAfter int     `json:"retry_after,omitempty"`
}

// protocol is the patron WebSocket subprotocol.
var protocol = socket.Protocol[clientFrame]{
	Name:     "refdesk.v1",
	MaxFrame: web.MaxBody,
	Decode:   decodeFrame,
	ID:       func(f clientFrame) string { return f.ID },
}

func decodeFrame(kind websocket.MessageType, data []byte) (f clientFrame, err error) {
	if kind != websocket.MessageText {
		return f, web.BadRequest("Only text frames are accepted.")
	}
	if string(data) == `{"type":"ping"}` { // fast path for the most common frame
		return clientFrame{Type: "ping"}, nil
	}

	err = decode(data, &f)
	return f, err
}

// chatConn is the socket of one client. A goroutine reads its frames. Events are sent by a worker,
// which the notifier wakes.
type chatConn struct {
	service *Service
	conn    *socket.Conn[clientFrame]
	patron  patron
	sender  *lifetime.Worker

	mu        sync.Mutex
	ready     bool        // "ready" and the first page of events were sent
	sent      desk.Cursor // cursor of the last event that was sent
	available desk.Cursor // cursor up to which there may be events to send
	typing    *bool       // pending typing notification, if any
}

// socket handles GET /chats/{chat}/socket. The server has checked the Origin header already.
func (s *Service) socket(w http.ResponseWriter, r *http.Request) error {
	if err := socket.CheckHandshake(r); err != nil {
		return err
	}

	ctx, release, err := s.hold(context.Background(), w, r) // the socket outlasts its request
	if err != nil {
		return err
	}

	conn, ok := socket.Accept(w, r, protocol)
	if !ok {
		release()
		return nil // Accept has already responded
	}

	client := &chatConn{service: s, conn: conn}
	chat := r.PathValue("chat")
	go func() { // an idle socket should not hold the memory of its request and the handlers' stack
		defer release()
		defer conn.Drop()
		defer func() {
			if p := recover(); p != nil {
				s.log.ErrorContext(ctx, "socket panicked", "panic", p, "stack", string(debug.Stack()))
			}
		}()
		client.run(ctx, chat)
	}()

	return nil
}

// run serves the socket of a chat until it ends.
func (c *chatConn) run(ctx context.Context, chat string) {
	after, err := c.auth(ctx, chat)
	if err != nil {
		if ctx.Err() == nil {
			_ = c.sendError(ctx, "", err)
			c.conn.Close(websocket.StatusPolicyViolation, web.AsProblem(err).Code)
		}
		return
	}

	c.serve(ctx, after)
}

// auth reads the first frame, which has to arrive within AuthTimeout and to have the token.
func (c *chatConn) auth(ctx context.Context, chat string) (desk.Cursor, error) {
	refusal := web.NewProblem(http.StatusUnauthorized, web.CodeUnauthorized,
		"An auth frame must be sent first, right after connecting.")
	f, err := c.conn.First(ctx, c.service.limits.AuthTimeout, func() {
		_ = c.sendError(ctx, "", refusal)
		c.conn.Close(websocket.StatusPolicyViolation, refusal.Code)
	})
	if err != nil || f.Type != "auth" {
		return desk.Cursor{}, refusal
	}

	c.patron, err = c.service.authenticate(ctx, chat, f.Token)
	return desk.Cursor{Epoch: f.Epoch, Seq: f.After}, err
}

// serve sends events and handles the client's frames until either fails. It returns when both have ended.
func (c *chatConn) serve(ctx context.Context, after desk.Cursor) {
	ctx, cancel := context.WithCancel(ctx)
	leave := c.service.presence.openStream(ctx, c.patron)
	defer leave()

	c.sent = after
	c.sender = lifetime.NewWorker(func() {
		if ctx.Err() == nil && !c.sendPending(ctx) {
			cancel()
		}
	})
	defer c.service.notifier.add(c)()
	defer c.sender.Close()
	defer cancel()

	c.sender.Wake()
	c.conn.Listen(ctx, c.handle, c.sendError)
}

// notify wakes the worker: the chat may have events up to a cursor.
func (c *chatConn) notify(due desk.Cursor) {
	c.mu.Lock()
	c.available = due
	c.mu.Unlock()
	c.sender.Wake()
}

// setTyping queues a staff typing notification and wakes the worker.
func (c *chatConn) setTyping(on bool) {
	c.mu.Lock()
	c.typing = &on
	c.mu.Unlock()
	c.sender.Wake()
}

// advance moves the cursor forward if the client is fully caught up.
func (c *chatConn) advance(at desk.Cursor) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ready && !c.behind() && c.sent.Epoch == at.Epoch {
		c.sent.Seq = max(c.sent.Seq, at.Seq)
	}
}

// behind reports whether there may be events to send. The caller holds mu.
func (c *chatConn) behind() bool {
	return c.sent.Epoch < c.available.Epoch || (c.sent.Epoch == c.available.Epoch && c.sent.Seq < c.available.Seq)
}

// sendPending sends "ready" and the backlog on its first call, and afterwards the events announced
// by the notifier. It returns false if the socket must be closed.
func (c *chatConn) sendPending(ctx context.Context) bool {
	for {
		c.mu.Lock()
		ready := c.ready
		at := c.sent
		due := c.available
		typing := c.typing
		behind := !ready || c.behind()
		c.typing = nil
		c.mu.Unlock()

		feed := c.service.feed(ctx, c.patron, at)
		if ready {
			feed = c.service.feedFrom(ctx, c.patron, at, due.Seq, false)
		}

		if behind && !c.sendPage(ctx, feed, ready) {
			return false
		}
		if typing != nil && c.conn.Write(ctx, serverFrame{Type: "typing", On: typing}) != nil {
			return false
		}
		if !behind {
			return true
		}
	}
}

// sendPage sends the first page of a feed, which is available at once. Before the first page of the
// socket it sends "ready".
func (c *chatConn) sendPage(ctx context.Context, feed iter.Seq2[eventPage, error], ready bool) bool {
	for pg, err := range feed {
		if err != nil {
			if ctx.Err() == nil {
				_ = c.sendError(ctx, "", err)
			}
			break
		}

		if !ready && c.conn.Write(ctx, serverFrame{Type: "ready", Epoch: pg.Epoch, Seq: &pg.Seq}) != nil {
			return false
		}
		if pg.Reset && c.conn.Write(ctx, serverFrame{Type: "reset"}) != nil {
			return false
		}

		for e, err := range pg.Events {
			if err != nil || c.conn.Write(ctx, serverFrame{Type: "event", Seq: &e.Seq, Event: &e}) != nil {
				return false
			}
		}

		c.mu.Lock()
		c.ready = true
		c.sent = pg.Cursor
		if c.available.Epoch <= pg.Epoch && c.available.Seq < pg.Head {
			c.available = desk.Cursor{Epoch: pg.Epoch, Seq: pg.Head}
		}
		c.mu.Unlock()
		return true
	}

	c.conn.Close(websocket.StatusGoingAway, "")
	return false
}

// handle executes a frame.
func (c *chatConn) handle(ctx context.Context, f clientFrame) error {
	switch f.Type {
	case "message":
		seq, _, err := c.service.post(ctx, c.patron, messageRequest{ID: f.ID, Text: f.Text, Seen: f.Seen})
		if err != nil {
			return err
		}
		return c.conn.Write(ctx, serverFrame{Type: "ack", ID: f.ID, Seq: &seq})
	case "typing":
		return c.service.typing(ctx, c.patron, f.On)
	case "visibility":
		return c.service.visibility(ctx, c.patron, f.Visible)
	case "seen":
		return c.service.markSeen(ctx, c.patron, seenRequest{Seq: f.Seq, Visible: f.Visible})
	case "leave":
		return c.service.leave(ctx, c.patron, leaveRequest{Seen: f.Seen})
	case "here":
		return c.service.confirmPresent(ctx, c.patron)
	case "ping":
		return c.conn.Write(ctx, serverFrame{Type: "pong"})
	}
	return web.BadRequest("Unknown frame type.")
}

// sendError sends an error frame. id identifies the failed message, if any. Clients resend the
// message after "throttled" or "unavailable".
func (c *chatConn) sendError(ctx context.Context, id string, err error) error {
	p := web.AsProblem(err)
	if p.Code == web.CodeInternal && ctx.Err() == nil {
		c.service.log.ErrorContext(ctx, "socket frame failed", "chat", c.patron.chat, "err", err)
	}

	return c.conn.Write(ctx, serverFrame{
		Type:       "error",
		ID:         id,
		Code:       p.Code,
		Message:    p.Detail,
		RetryAfter: p.RetrySeconds(),
	})
}

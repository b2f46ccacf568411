// SPDX-License-Identifier: Apache-2.0

// Package socket is the WebSocket loop that the patrons' chat and the staff's board share: the handshake, limits on the size
// and time of frames, reading one frame after another, and an orderly close.
//
// The content of the frames is up to each page's Protocol. The deadline of Write limits pages that can't keep up: a frame that
// isn't written in time breaks the connection, and the page reconnects with the cursor that it has reached.
package socket

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/coder/websocket"

	"refdesk/gateway/web"
)

const (
	writeTime = 10 * time.Second // to write one frame
	closeTime = time.Second      // for the other side to answer a close frame
)

// Protocol describes the frames of a socket. F is a frame from the client.
type Protocol[F any] struct {
	Name     string // the subprotocol to negotiate
	MaxFrame int64  // bytes of a frame from the client
	// Decode parses a frame. Its error is a *web.Problem, which is sent before the socket is closed.
	Decode func(kind websocket.MessageType, data []byte) (F, error)
	// ID returns the client's id of a frame, "" if it has none.
	ID func(F) string
}

// Conn is one client's connection. One goroutine at a time may read; any number may write.
//
// Drop is what ends a read or write. Given a context, the library would register with it for each frame, which takes a tenth of a ping's time.
type Conn[F any] struct {
	ws       *websocket.Conn
	raw      net.Conn
	protocol Protocol[F]
}

// CheckHandshake returns a problem if a request isn't a WebSocket handshake.
func CheckHandshake(r *http.Request) error {
	if !strings.EqualFold(r.Header.Get("Upgrade"), "websocket") {
		return web.BadRequest("This address takes a WebSocket handshake.")
	}
	return nil
}

// Accept completes a handshake; the caller has checked its Origin. If that fails, or the client doesn't speak the protocol, it has its answer
// already and ok is false. Otherwise the caller must finally call Drop.
func Accept[F any](w http.ResponseWriter, r *http.Request, p Protocol[F]) (c *Conn[F], ok bool) {
	h := &hijacker{ResponseWriter: w}
	ws, err := websocket.Accept(h, r, &websocket.AcceptOptions{
		Subprotocols: []string{p.Name}, InsecureSkipVerify: true, CompressionMode: websocket.CompressionDisabled,
	})
	if err != nil {
		return nil, false
	}
	ws.SetReadLimit(p.MaxFrame)
	c = &Conn[F]{ws: ws, raw: h.conn, protocol: p}
	if ws.Subprotocol() != p.Name {
		c.Close(websocket.StatusPolicyViolation, "the subprotocol is "+p.Name)
		return nil, false
	}
	return c, true
}

// First reads the first frame. If none arrives in time it calls late, which has to end the connection, and then returns.
func (c *Conn[F]) First(ctx context.Context, within time.Duration, late func()) (F, error) {
	defer context.AfterFunc(ctx, c.Drop)()
	done := make(chan struct{})
	timer := time.AfterFunc(within, func() {
		defer close(done)
		late()
	})
	f, err := c.read()
	if !timer.Stop() {
		<-done
	}
	return f, err
}

// Listen reads frames until the client leaves or ctx ends, and then drops the connection. It reads the next frame after take has returned,
// which keeps the frames in order. If take returns an error, refuse tells the client, with the frame's id. A malformed frame is refused
// without one, and closes the connection.
func (c *Conn[F]) Listen(ctx context.Context, take func(context.Context, F) error, refuse func(ctx context.Context, id string, err error) error) {
	defer c.Drop()
	defer context.AfterFunc(ctx, c.Drop)()
	for {
		f, err := c.read()
		if p, ok := errors.AsType[*web.Problem](err); ok {
			_ = refuse(ctx, "", err)
			c.Close(websocket.StatusInvalidFramePayloadData, p.Code)
		}
		if err != nil {
			return
		}
		if err := take(ctx, f); err != nil && refuse(ctx, c.protocol.ID(f), err) != nil {
			return
		}
	}
}

// read reads one frame. A *web.Problem means that the frame is malformed.
func (c *Conn[F]) read() (F, error) {
	kind, data, err := c.ws.Read(context.Background())
	if err != nil {
		var none F
		return none, err
	}
	return c.protocol.Decode(kind, data)
}

// Write sends a value as JSON. A client that doesn't accept it in time is disconnected.
func (c *Conn[F]) Write(ctx context.Context, frame any) error {
	data, err := json.Marshal(frame)
	if err := errors.Join(err, ctx.Err()); err != nil {
		return err
	}
	defer time.AfterFunc(writeTime, c.Drop).Stop()
	return c.ws.Write(context.Background(), websocket.MessageText, data)
}

// Close sends a close frame with a reason, and waits up to a second for the other side.
func (c *Conn[F]) Close(code websocket.StatusCode, reason string) {
	defer time.AfterFunc(closeTime, c.Drop).Stop()
	_ = c.ws.Close(code, reason)
}

// Drop ends the connection at once.
func (c *Conn[F]) Drop() {
	_ = c.raw.Close() // by itself, CloseNow waits for a Close that has begun
	_ = c.ws.CloseNow()
}

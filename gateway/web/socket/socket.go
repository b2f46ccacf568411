// SPDX-License-Identifier: Apache-2.0

// Package socket is the WebSocket loop shared by the patron and staff chat pages: handshake, frame
// size limits, timeouts, sequential reads and graceful close.
//
// A Protocol defines the frames. Slow clients are handled by the write timeout: the connection is
// dropped, and the client reconnects from its last cursor.
package socket

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/coder/websocket"

	"refdesk/gateway/web"
)

const (
	writeTimeout = 10 * time.Second // to write one frame
	closeTimeout = time.Second      // for the other side to answer a close frame
)

// ErrDisconnected wraps the error of a failed read or write. Browsers may leave without a close frame.
var ErrDisconnected = errors.New("socket: client disconnected")

// Protocol describes the frames of a socket. F is a frame from the client.
type Protocol[F any] struct {
	Name     string // the subprotocol to negotiate
	MaxFrame int64  // maximum size of a client frame in bytes
	// Decode parses a frame. Its error is a *web.Problem, which is sent before the socket is closed.
	Decode func(kind websocket.MessageType, data []byte) (F, error)
	// ID returns the client's id of a frame, "" if it has none.
	ID func(F) string
}

// Conn is one client's connection. One goroutine at a time may read; any number may write.
//
// Reads and writes are interrupted by Drop rather than by a context. The websocket package would
// register with the context for every frame, which costs a tenth of the time to handle a ping.
type Conn[F any] struct {
	ws       *websocket.Conn
	raw      net.Conn
	protocol Protocol[F]
}

// CheckHandshake returns a problem if a request isn't a WebSocket handshake.
func CheckHandshake(r *http.Request) error {
	if !strings.EqualFold(r.Header.Get("Upgrade"), "websocket") {
		return web.BadRequest("This endpoint requires a WebSocket handshake.")
	}
	return nil
}

// Accept completes the handshake; the caller must have checked the Origin header. If the handshake
// or subprotocol negotiation fails, Accept responds to the client and returns false. Otherwise the
// caller must eventually call Drop.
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
		c.Close(websocket.StatusPolicyViolation, "the subprotocol must be "+p.Name)
		return nil, false
	}
	return c, true
}

// First reads the first frame. If none arrives within timeout, it calls onTimeout, which must close
// the connection, and waits for it to return.
func (c *Conn[F]) First(ctx context.Context, timeout time.Duration, onTimeout func()) (F, error) {
	defer context.AfterFunc(ctx, c.Drop)()
	done := make(chan struct{})
	timer := time.AfterFunc(timeout, func() {
		defer close(done)
		onTimeout()
	})

	f, err := c.read()
	if !timer.Stop() {
		<-done
	}
	return f, err
}

// Listen passes frames to handle, one at a time and in order, until the client disconnects or ctx
// is cancelled. It then drops the connection. Errors from handle go to sendError with the frame's
// ID. A malformed frame is reported without an ID and closes the connection.
func (c *Conn[F]) Listen(
	ctx context.Context,
	handle func(context.Context, F) error,
	sendError func(ctx context.Context, id string, err error) error,
) {
	defer c.Drop()
	defer context.AfterFunc(ctx, c.Drop)()

	for {
		f, err := c.read()
		if p, ok := errors.AsType[*web.Problem](err); ok {
			_ = sendError(ctx, "", err)
			c.Close(websocket.StatusInvalidFramePayloadData, p.Code)
		}
		if err != nil {
			return
		}

		err = handle(ctx, f)
		if errors.Is(err, ErrDisconnected) || (err != nil && sendError(ctx, c.protocol.ID(f), err) != nil) {
			return
		}
	}
}

// read reads one frame. A *web.Problem means that the frame is malformed.
func (c *Conn[F]) read() (F, error) {
	kind, data, err := c.ws.Read(context.Background())
	if err != nil {
		var none F
		return none, fmt.Errorf("%w: %w", ErrDisconnected, err)
	}
	return c.protocol.Decode(kind, data)
}

// Write sends a value as JSON. A client that doesn't accept it in time is disconnected.
func (c *Conn[F]) Write(ctx context.Context, frame any) error {
	data, err := json.Marshal(frame)
	if err := errors.Join(err, ctx.Err()); err != nil {
		return err
	}
	defer time.AfterFunc(writeTimeout, c.Drop).Stop()
	if err := c.ws.Write(context.Background(), websocket.MessageText, data); err != nil {
		return fmt.Errorf("%w: %w", ErrDisconnected, err)
	}
	return nil
}

// Close sends a close frame with a reason, and waits up to a second for the other side.
func (c *Conn[F]) Close(code websocket.StatusCode, reason string) {
	defer time.AfterFunc(closeTimeout, c.Drop).Stop()
	_ = c.ws.Close(code, reason)
}

// Drop closes the connection immediately, without a close handshake.
func (c *Conn[F]) Drop() {
	_ = c.raw.Close() // CloseNow alone would wait for a Close in progress
	_ = c.ws.CloseNow()
}

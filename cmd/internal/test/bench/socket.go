// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"
)

// socket is the WebSocket of a patron's widget or a staff page.
type socket struct {
	ws                      *websocket.Conn
	ended                   chan struct{}
	lastFrame, lastActivity atomic.Int64 // Unix ms; pongs are not activity
}

// open connects, says hello and waits for ready. From then on each frame goes to receive, until the
// connection ends.
func (s *socket) open(ctx context.Context, url string, o *websocket.DialOptions, hello string, receive func([]byte)) error {
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()

	ws, _, err := websocket.Dial(ctx, url, o)
	if err != nil {
		return err
	}

	ws.SetReadLimit(maxElement)
	for err = ws.Write(ctx, websocket.MessageText, []byte(hello)); err == nil; {
		var frame []byte
		_, frame, err = ws.Read(ctx)
		switch {
		case bytes.Contains(frame, []byte(`"type":"error"`)):
			err = fmt.Errorf("%s: %s", url, frame)
		case bytes.Contains(frame, []byte(`"type":"ready"`)):
			s.ws, s.ended = ws, make(chan struct{})
			s.recordFrame(frame)
			go s.serve(receive)
			return nil
		}
	}

	_ = ws.CloseNow()
	return err
}

func (s *socket) serve(receive func([]byte)) {
	defer close(s.ended)
	for {
		_, frame, err := s.ws.Read(context.Background())
		if err != nil {
			return
		}
		s.recordFrame(frame)
		receive(frame)
	}
}

func (s *socket) recordFrame(frame []byte) {
	now := time.Now().UnixMilli()
	s.lastFrame.Store(now)
	if !bytes.Contains(frame, []byte(`"type":"pong"`)) {
		s.lastActivity.Store(now)
	}
}

func (s *socket) write(frame string) error {
	return s.ws.Write(context.Background(), websocket.MessageText, []byte(frame))
}

// pingIfDue imitates a page's keepalive. It pings after activeInterval without a frame, or after
// idleInterval once the chat is idle.
func (s *socket) pingIfDue(activeInterval, idleInterval time.Duration) {
	now := time.Now().UnixMilli()
	if now-s.lastActivity.Load() > idleAfter.Milliseconds() {
		activeInterval = idleInterval
	}
	if now-s.lastFrame.Load() >= activeInterval.Milliseconds() {
		s.lastFrame.Store(now)
		_ = s.write(`{"type":"ping"}`)
	}
}

// close closes the socket, if it was ever opened.
func (s *socket) close() {
	if s != nil && s.ws != nil {
		_ = s.ws.CloseNow()
		<-s.ended
	}
}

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

// socket is the WebSocket of a page: a patron's, or a board.
type socket struct {
	ws          *websocket.Conn
	ended       chan struct{}
	heard, said atomic.Int64 // when a frame came, and when one that wasn't only an answer; Unix ms
}

// open connects, says hello and waits for ready. From then on each frame goes to receive, until the connection ends.
func (s *socket) open(ctx context.Context, url string, o *websocket.DialOptions, hello string, receive func([]byte)) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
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
			s.hear(frame)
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
		s.hear(frame)
		receive(frame)
	}
}

func (s *socket) hear(frame []byte) {
	now := time.Now().UnixMilli()
	s.heard.Store(now)
	if !bytes.Contains(frame, []byte(`"type":"pong"`)) {
		s.said.Store(now)
	}
}

func (s *socket) write(frame string) error {
	return s.ws.Write(context.Background(), websocket.MessageText, []byte(frame))
}

// pingIfDue asks whether the node is still there, as a page does when it has heard nothing for a while. It then counts as answered.
func (s *socket) pingIfDue(quiet, calm time.Duration) {
	now := time.Now().UnixMilli()
	if now-s.said.Load() > calmAfter.Milliseconds() {
		quiet = calm
	}
	if now-s.heard.Load() >= quiet.Milliseconds() {
		s.heard.Store(now)
		_ = s.write(`{"type":"ping"}`)
	}
}

// leave closes the socket, if it was ever opened.
func (s *socket) leave() {
	if s != nil && s.ws != nil {
		_ = s.ws.CloseNow()
		<-s.ended
	}
}

// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"slices"
	"testing"

	"github.com/coder/websocket"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/auth"
)

// BoardClient is a WebSocket client that behaves like the board's script.
type BoardClient struct {
	T     testing.TB
	Conn  *websocket.Conn
	Past  []map[string]any // frames that were read and not asked for
	board Object           // as it has come until now
}

// Object is a decoded JSON object.
type Object = map[string]any

// Dial opens a socket without sending hello.
func (v *Live) Dial(token string, edit ...func(*websocket.DialOptions)) (*websocket.Conn, *http.Response, error) {
	o := &websocket.DialOptions{
		HTTPClient: v.client, Subprotocols: []string{"refdesk.board.v1"},
		HTTPHeader: http.Header{"Origin": {"http://staff.localhost"}, "Cookie": {"refdesk-staff=" + token}},
	}

	for _, f := range edit {
		f(o)
	}

	ctx, cancel := context.WithTimeout(context.Background(), testenv.Timeout)
	defer cancel()
	return websocket.Dial(ctx, "ws://staff.localhost/board/socket", o)
}

// OpenBoard opens a socket, sends hello and waits until the server is ready.
func (v *Live) OpenBoard(token string, hello Object) *BoardClient {
	v.T.Helper()
	conn, _, err := v.Dial(token)
	if err != nil {
		v.T.Fatal(err)
	}

	conn.SetReadLimit(1 << 20)
	b := &BoardClient{T: v.T, Conn: conn}
	v.T.Cleanup(func() { _ = conn.CloseNow() })
	frame := Object{"type": "hello", "page": "page-0123456789", "account": v.accountOf(token)}
	maps.Copy(frame, hello)

	b.Send(frame)
	for {
		f, err := b.Frame()
		if err != nil { // what refuses the page is for the test to look at
			return b
		}
		b.Past = append(b.Past, f)
		if f["type"] == "ready" || f["type"] == "error" {
			return b
		}
	}
}

func (v *Live) accountOf(token string) (name string) {
	v.Read(func(rd desk.Reader) error {
		s, err := rd.WebSession(auth.HashToken(token), v.Store.Now())
		if err == nil {
			name = s.Account
		}
		return err
	})
	return name
}

// Send writes a frame.
func (b *BoardClient) Send(f Object) {
	b.T.Helper()
	data, err := json.Marshal(f)
	if err != nil {
		b.T.Fatal(err)
	}

	ctx, cancel := context.WithTimeout(context.Background(), testenv.Timeout)
	defer cancel()

	if err := b.Conn.Write(ctx, websocket.MessageText, data); err != nil {
		b.T.Fatal(err)
	}
}

// Frame reads the next frame.
func (b *BoardClient) Frame() (Object, error) {
	ctx, cancel := context.WithTimeout(context.Background(), testenv.Timeout)
	defer cancel()

	_, data, err := b.Conn.Read(ctx)
	if err != nil {
		return nil, err
	}

	var f Object
	if err := json.Unmarshal(data, &f); err != nil {
		return nil, err
	}

	switch f["type"] {
	case "board":
		b.board = f["board"].(Object)
	case "changes":
		b.board = applyChanges(b.board, f["changes"].(Object))
		f = Object{"type": "board", "board": b.board}
	}
	return f, nil
}

// applyChanges applies a diff to a board, as the page's script does.
func applyChanges(board, changes Object) Object {
	next := maps.Clone(board)
	for name, x := range changes {
		old, list := board[name].([]any)
		if !list {
			next[name] = x
			continue
		}

		key := map[string]string{"colleagues": "account", "departments": "id"}[name]
		if key == "" {
			key = "chat"
		}

		patch := x.(Object)
		out, _ := patch["gone"].([]any)
		put, _ := patch["put"].([]any)
		for _, p := range put {
			out = append(out, p.(Object)["row"].(Object)[key])
		}

		rows := slices.DeleteFunc(slices.Clone(old), func(r any) bool { return slices.Contains(out, r.(Object)[key]) })
		for _, p := range put {
			rows = slices.Insert(rows, int(p.(Object)["at"].(float64)), p.(Object)["row"])
		}
		next[name] = rows
	}

	return next
}

// WaitFor reads until a frame matches, and buffers the others.
func (b *BoardClient) WaitFor(kind string, fits ...func(Object) bool) Object {
	b.T.Helper()
	ok := func(f Object) bool {
		if f["type"] != kind {
			return false
		}

		for _, g := range fits {
			if !g(f) {
				return false
			}
		}
		return true
	}

	for i, f := range b.Past {
		if ok(f) {
			b.Past = append(b.Past[:i], b.Past[i+1:]...)
			return f
		}
	}

	for {
		f, err := b.Frame()
		if err != nil {
			b.T.Fatalf("waiting for a %s frame: %v; received so far: %v", kind, err, b.Past)
		}
		if ok(f) {
			return f
		}
		b.Past = append(b.Past, f)
	}
}

// Answer waits for the response to a request.
func (b *BoardClient) Answer(id string) Object {
	b.T.Helper()
	f := b.WaitFor("answer", func(f Object) bool { return f["id"] == id })
	a, _ := f["answer"].(Object)
	return a
}

// WaitForClose reads until the socket closes and returns the close code.
func (b *BoardClient) WaitForClose() websocket.StatusCode {
	b.T.Helper()
	for {
		f, err := b.Frame()
		if errors.Is(err, context.DeadlineExceeded) {
			b.T.Fatal("the socket was not closed")
		}
		if err != nil {
			return websocket.CloseStatus(err)
		}
		b.Past = append(b.Past, f)
	}
}

// Has returns a WaitFor condition that matches frames in which key equals want.
func Has(key string, want any) func(Object) bool {
	return func(f Object) bool { return f[key] == want }
}

// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"strconv"
	"strings"
	"time"

	"github.com/coder/websocket"
)

// patron is a patron with a chat, on a socket of refdesk's API.
type patron struct {
	socket
	base        string // URL of their node
	token, chat string
	m           *meter
	conn        net.Conn // below the socket
}

// openChat asks the first question over HTTP.
func openChat(base string, m *meter) (*patron, error) {
	var secret [32]byte
	rand.Read(secret[:])
	p := &patron{base: base, token: base64.RawURLEncoding.EncodeToString(secret[:]), m: m}
	body, err := json.Marshal(map[string]string{"id": numbered(0), "token": p.token, "department": "reference", "question": "How many books can I borrow?"})
	if err != nil {
		return nil, err
	}
	for end := time.Now().Add(patience); ; time.Sleep(100 * time.Millisecond) {
		status, said, err := answer(http.Post(base+"/api/v1/chats", "application/json", bytes.NewReader(body)))
		if status == http.StatusServiceUnavailable && time.Now().Before(end) {
			continue // the same again, as the answer says
		}
		if err != nil || status >= 300 {
			return nil, fmt.Errorf("open a chat: %d %s %w", status, said, err)
		}
		var got struct{ Chat string }
		err = json.Unmarshal(said, &got)
		p.chat = got.Chat
		return p, err
	}
}

// answer returns the status and the body of the response to a request.
func answer(res *http.Response, err error) (status int, body []byte, _ error) {
	if err != nil {
		return 0, nil, err
	}
	defer res.Body.Close()
	body, err = io.ReadAll(io.LimitReader(res.Body, 64<<20))
	return res.StatusCode, body, err
}

// connect opens the chat's socket.
func (p *patron) connect() error {
	ctx := httptrace.WithClientTrace(context.Background(), &httptrace.ClientTrace{GotConn: func(c httptrace.GotConnInfo) { p.conn = c.Conn }})
	options := &websocket.DialOptions{Subprotocols: []string{"refdesk.v1"}}
	return p.open(ctx, p.base+"/api/v1/chats/"+p.chat+"/socket", options, `{"type":"auth","token":"`+p.token+`"}`, func(frame []byte) {
		if bytes.Contains(frame, []byte(`"type":"ack"`)) {
			p.m.ack(numberOf(frame))
		}
	})
}

// comeBack reconnects, if need be again and again, as the widget does.
func (p *patron) comeBack() error { return insist(100*time.Millisecond, p.connect) }

// say sends line n.
func (p *patron) say(n int) error {
	return p.write(`{"type":"message","id":"` + numbered(n) + `","text":"` + textOf(n) + `"}`)
}

// idHead is the beginning of every id; the number of the message is its end.
const idHead = "00000000-0000-4000-8000-"

func numbered(n int) string { return idHead + fmt.Sprintf("%012d", n) }

func numberOf(frame []byte) int {
	_, rest, ok := bytes.Cut(frame, []byte(idHead))
	if !ok || len(rest) < 12 {
		return 0
	}
	n, _ := strconv.Atoi(string(rest[:12]))
	return n
}

// history calls found for each line of the chat on a node.
func (p *patron) history(base string, found func(int)) error {
	req, err := http.NewRequest(http.MethodGet, base+"/api/v1/chats/"+p.chat+"/events?after=0", nil)
	if err != nil {
		return err
	}
	req.Header.Set("Authorization", "Bearer "+p.token)
	status, data, err := answer(http.DefaultClient.Do(req))
	if err != nil || status != http.StatusOK {
		return errors.Join(fmt.Errorf("history of chat %s: %d %s", p.chat, status, http.StatusText(status)), err)
	}
	numbers(data, found)
	return nil
}

func (p *patron) cut() { reset(p.conn) }

// hostPort returns the host and port of a base URL on localhost, as an address that needs no name server.
func hostPort(base string) string { return strings.Replace(base, "localhost", "127.0.0.1", 1) }

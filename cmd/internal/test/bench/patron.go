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

	"refdesk/cluster/lib/lifetime"
)

// patron is a client of the widget API with one open chat.
type patron struct {
	socket
	base        string // URL of their node
	token, chat string
	m           *meter
	conn        net.Conn      // the WebSocket's TCP connection
	operator    *client       // claims and closes the chat
	closed      lifetime.Flag // the chat was closed
}

// openChat asks the first question of a new chat over HTTP.
func (p *patron) openChat() error {
	var secret [32]byte
	rand.Read(secret[:])
	p.token = base64.RawURLEncoding.EncodeToString(secret[:])
	body, err := json.Marshal(map[string]string{"id": messageID(0), "token": p.token, "department": "reference", "question": "How many books can I borrow?"})
	if err != nil {
		return err
	}

	for end := time.Now().Add(stepTimeout); ; time.Sleep(100 * time.Millisecond) {
		status, output, err := readResponse(http.Post(p.base+"/api/v1/chats", "application/json", bytes.NewReader(body)))
		if status == http.StatusServiceUnavailable && time.Now().Before(end) {
			continue // the request is idempotent
		}
		if err != nil || status >= 300 {
			return fmt.Errorf("open a chat: %d %s %w", status, output, err)
		}

		var got struct{ Chat string }
		err = json.Unmarshal(output, &got)
		p.chat = got.Chat
		return err
	}
}

// readResponse returns the status and the body of the response to a request.
func readResponse(res *http.Response, err error) (status int, body []byte, _ error) {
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
		} else if bytes.Contains(frame, []byte(`"kind":"closed"`)) {
			p.closed.Set()
		}
	})
}

// reconnect retries connect until it succeeds, as the widget does.
func (p *patron) reconnect() error { return retry(100*time.Millisecond, p.connect) }

// sendMessage sends message n.
func (p *patron) sendMessage(n int) error {
	return p.write(`{"type":"message","id":"` + messageID(n) + `","text":"` + textOf(n) + `"}`)
}

// idPrefix and a 12-digit message number form a message's UUID.
const idPrefix = "00000000-0000-4000-8000-"

func messageID(n int) string { return idPrefix + fmt.Sprintf("%012d", n) }

func numberOf(frame []byte) int {
	_, rest, ok := bytes.Cut(frame, []byte(idPrefix))
	if !ok || len(rest) < 12 {
		return 0
	}
	n, _ := strconv.Atoi(string(rest[:12]))
	return n
}

// history calls found for each message of the chat on a node.
func (p *patron) history(base string, found func(int)) error {
	req, err := http.NewRequest(http.MethodGet, base+"/api/v1/chats/"+p.chat+"/events?after=0", nil)
	if err != nil {
		return err
	}

	req.Header.Set("Authorization", "Bearer "+p.token)
	status, data, err := readResponse(http.DefaultClient.Do(req))
	if err != nil || status != http.StatusOK {
		return errors.Join(fmt.Errorf("history of chat %s: %d %s", p.chat, status, http.StatusText(status)), err)
	}

	numbers(data, found)
	return nil
}

func (p *patron) abort() { reset(p.conn) }

// numericURL replaces localhost in a URL with 127.0.0.1, to avoid name lookups.
func numericURL(base string) string { return strings.Replace(base, "localhost", "127.0.0.1", 1) }

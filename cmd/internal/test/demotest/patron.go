// SPDX-License-Identifier: Apache-2.0

package demotest

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"time"

	"refdesk/cluster/lib/testenv"
)

// Patron is a patron on the public API. He knows all nodes and repeats what is unanswered, with the same id, elsewhere.
type Patron struct {
	Nodes   []string // base URLs
	At      int      // the node he talks to
	Client  *http.Client
	Timeout time.Duration // for one message, over all repeats
	Returns bool          // tries the first node again with each message
	home    int           // index of that
	Opening map[string]string
	Chat    string
	Acked   []Ack
}

// Ack is a message that the desk has acknowledged.
type Ack struct {
	ID, Text string
	Seq      uint64
	Began    time.Time // of the first try
	Got      time.Time
}

// Event is what the history check needs of an event of the API.
type Event struct {
	Seq  uint64 `json:"seq"`
	Kind string `json:"kind"`
	From string `json:"from"`
	By   string `json:"by"`
	ID   string `json:"id"`
	Text string `json:"text"`
	File string `json:"file"`
}

// NewPatron returns a patron who knows the base URLs in nodes, and starts with the one at index at.
func NewPatron(nodes []string, at int) *Patron {
	return &Patron{Nodes: nodes, At: at % len(nodes), home: at % len(nodes), Client: &http.Client{}, Timeout: testenv.Timeout}
}

// Open starts a chat in a department.
func (p *Patron) Open(ctx context.Context, department, question string) error {
	return p.OpenAs(ctx, department, question, nil)
}

// OpenAs opens a chat with extra request fields, such as name and email.
func (p *Patron) OpenAs(ctx context.Context, department, question string, more map[string]string) error {
	p.Opening = map[string]string{"id": NewID(), "token": Token(), "department": department, "question": question}
	maps.Copy(p.Opening, more)
	began := time.Now()
	var got struct {
		Chat string `json:"chat"`
		Seq  uint64 `json:"seq"`
	}
	if err := p.Insist(ctx, "/api/v1/chats", p.Opening, &got); err != nil {
		return fmt.Errorf("open chat: %w", err)
	}
	p.Chat = got.Chat
	p.Acked = append(p.Acked, Ack{p.Opening["id"], question, got.Seq, began, time.Now()})
	return nil
}

// Post sends a message and returns when it is acknowledged.
func (p *Patron) Post(ctx context.Context, text string) error {
	line := map[string]string{"id": NewID(), "text": text}
	began := time.Now()
	var got struct {
		Seq uint64 `json:"seq"`
	}
	if err := p.Insist(ctx, "/api/v1/chats/"+p.Chat+"/messages", line, &got); err != nil {
		return fmt.Errorf("post message: %w", err)
	}
	p.Acked = append(p.Acked, Ack{line["id"], text, got.Seq, began, time.Now()})
	return nil
}

// Insist posts body until it is answered with 200 or 201, turning to the next node after each failure. A node that is silent
// for three seconds has failed; each further time it may be silent for longer, or nothing would get through a loaded machine.
func (p *Patron) Insist(ctx context.Context, path string, body, result any) error {
	ctx, cancel := context.WithTimeout(ctx, p.Timeout)
	defer cancel()
	raw, err := json.Marshal(body)
	if err != nil {
		return err
	}
	if p.Returns {
		p.At = p.home
	}
	for silent := 3 * time.Second; ; silent = min(2*silent, p.Timeout) {
		try, end := context.WithTimeout(ctx, silent)
		status, answer, err := p.Call(try, http.MethodPost, p.Nodes[p.At]+path, raw)
		end()
		switch {
		case err == nil && (status == http.StatusOK || status == http.StatusCreated):
			return json.Unmarshal(answer, result)
		case err == nil && status < 500 && status != http.StatusTooManyRequests:
			return fmt.Errorf("%d: %s", status, answer)
		}
		p.At = (p.At + 1) % len(p.Nodes)
		select {
		case <-ctx.Done():
			return errors.Join(fmt.Errorf("no acknowledgement in %s; last %d %s", p.Timeout, status, answer), err)
		case <-time.After(50 * time.Millisecond): // before the next try
		}
	}
}

// History reads the whole chat from one node.
func (p *Patron) History(ctx context.Context, node string) ([]Event, error) {
	status, answer, err := p.Call(ctx, http.MethodGet, node+"/api/v1/chats/"+p.Chat+"/events?after=0", nil)
	if err != nil {
		return nil, err
	}
	if status != http.StatusOK {
		return nil, fmt.Errorf("history of chat %s: %d: %s", p.Chat, status, answer)
	}
	var got struct {
		Events []Event `json:"events"`
	}

	err = json.Unmarshal(answer, &got)
	return got.Events, err
}

func (p *Patron) Call(ctx context.Context, method, url string, body []byte) (int, []byte, error) {
	ctx, cancel := context.WithTimeout(ctx, testenv.Timeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, method, url, bytes.NewReader(body))
	if err != nil {
		return 0, nil, err
	}
	req.Header.Set("Authorization", "Bearer "+p.Opening["token"])
	if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	res, err := p.Client.Do(req)
	if err != nil {
		return 0, nil, err
	}
	defer res.Body.Close()
	answer, err := io.ReadAll(io.LimitReader(res.Body, 8<<20))
	return res.StatusCode, answer, err
}

// LastSeq returns the highest seq that this patron has been given.
func (p *Patron) LastSeq() uint64 {
	var s uint64
	for _, a := range p.Acked {
		s = max(s, a.Seq)
	}
	return s
}

// NewID makes a random UUID (RFC 9562, version 4).
func NewID() string {
	var b [16]byte
	rand.Read(b[:])
	b[6], b[8] = b[6]&0x0f|0x40, b[8]&0x3f|0x80
	return fmt.Sprintf("%x-%x-%x-%x-%x", b[:4], b[4:6], b[6:8], b[8:10], b[10:])
}

func Token() string {
	var b [32]byte
	rand.Read(b[:])
	return base64.RawURLEncoding.EncodeToString(b[:])
}

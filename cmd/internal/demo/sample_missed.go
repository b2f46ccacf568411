// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	neturl "net/url"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/cmd/internal/demo/sample"
	"refdesk/cmd/internal/node/adminapi"

	"github.com/coder/websocket"
)

// missedTimeout limits how long adding the missed chats may take.
const missedTimeout = 20 * time.Second

// addMissedChats fills the list of missed chats, which imports never do. The desk accepts chats only
// while staff are connected, so an operator goes online while patrons ask and leave.
func (p *plan) addMissedChats(s *seeder) (err error) {
	ctx, cancel := context.WithTimeout(s.ctx, missedTimeout)
	defer cancel()

	addr := p.members[0].http
	staff := newWebClient(addr, "staff")
	operator := p.saved.Operators[1]
	form := neturl.Values{"username": {operator.account()}, "password": {operator.WebPassword}}
	if err := staff.post(ctx, "/sign-in", form, nil); err != nil {
		return err
	}

	conn, err := staff.goOnline(ctx)
	if err != nil {
		return err
	}
	defer conn.CloseNow()
	defer func() { err = errors.Join(err, staff.post(s.ctx, "/sign-out", neturl.Values{}, nil)) }()

	if err := retry(ctx, s.checkOpen); err != nil {
		return err
	}
	for _, question := range sample.MissedChats() {
		if err := newWebClient(addr, "").askAndLeave(ctx, question); err != nil {
			return err
		}
	}
	return nil
}

// checkOpen returns an error unless Reference accepts chats.
func (s *seeder) checkOpen() error {
	var all []adminapi.DepartmentResult
	s.call("list departments", "department list", nil, &all)

	closed := slices.ContainsFunc(all, func(d adminapi.DepartmentResult) bool {
		return d.ID == sample.Department && d.State == string(desk.StateClosed)
	})
	if closed {
		return errors.New("the department is closed")
	}
	return s.err
}

// retry calls f until it succeeds or ctx ends. The node may be a follower that has not yet applied
// the previous step.
func retry(ctx context.Context, f func() error) error {
	for {
		err := f()
		if err == nil || !lifetime.Sleep(ctx, 100*time.Millisecond) {
			return err
		}
	}
}

// webClient is one visitor's HTTP session with a node. It dials the listener directly, because not
// every resolver knows staff.localhost.
type webClient struct {
	client *http.Client
	base   string
	host   string
	header http.Header
}

func newWebClient(addr, subdomain string) *webClient {
	origin := browserURL("http", addr, subdomain)
	return &webClient{
		client: &http.Client{
			Transport:     &http.Transport{DisableKeepAlives: true},
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
		base:   "http://" + addr,
		host:   strings.TrimPrefix(origin, "http://"),
		header: http.Header{"Origin": {origin}},
	}
}

// post sends url.Values as a form and any other body as JSON. It decodes the response into result
// unless that is nil.
func (c *webClient) post(ctx context.Context, path string, body, result any) error {
	contentType := "application/json"
	var encoded bytes.Buffer
	if form, ok := body.(neturl.Values); ok {
		contentType = "application/x-www-form-urlencoded"
		encoded.WriteString(form.Encode())
	} else if err := json.NewEncoder(&encoded).Encode(body); err != nil {
		return err
	}

	req, err := http.NewRequestWithContext(ctx, http.MethodPost, c.base+path, &encoded)
	if err != nil {
		return err
	}
	req.Host = c.host
	req.Header = c.header.Clone()
	req.Header.Set("Content-Type", contentType)

	resp, err := c.client.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode >= http.StatusBadRequest {
		return fmt.Errorf("POST %s: %s", path, resp.Status)
	}

	for _, cookie := range resp.Cookies() {
		c.header.Add("Cookie", cookie.Name+"="+cookie.Value)
	}
	if result == nil {
		return nil
	}
	return json.NewDecoder(resp.Body).Decode(result)
}

// goOnline opens the staff WebSocket and reports the signed-in operator as online.
func (c *webClient) goOnline(ctx context.Context) (*websocket.Conn, error) {
	options := &websocket.DialOptions{
		HTTPClient: c.client, Host: c.host, HTTPHeader: c.header, Subprotocols: []string{"refdesk.board.v1"},
	}

	var conn *websocket.Conn
	err := retry(ctx, func() (err error) {
		conn, _, err = websocket.Dial(ctx, c.base+"/board/socket", options)
		return err
	})
	if err != nil {
		return nil, err
	}

	// A failed write closes the connection.
	return conn, conn.Write(ctx, websocket.MessageText, []byte(`{"type":"hello","page":"sample-data","show":"online"}`))
}

// askAndLeave opens a chat through the patron API and leaves it unanswered.
func (c *webClient) askAndLeave(ctx context.Context, q sample.Question) error {
	secret := make([]byte, 32)
	rand.Read(secret) // never fails
	token := base64.RawURLEncoding.EncodeToString(secret)

	var opened struct{ Chat string }
	request := map[string]string{
		"id": "sample", "token": token, "department": sample.Department, "name": q.Name, "question": q.Text,
	}
	if err := c.post(ctx, "/api/v1/chats", request, &opened); err != nil {
		return err
	}

	c.header.Set("Authorization", "Bearer "+token)
	return retry(ctx, func() error { return c.post(ctx, "/api/v1/chats/"+opened.Chat+"/leave", struct{}{}, nil) })
}

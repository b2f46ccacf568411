// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/coder/websocket"

	"refdesk/cmd/internal/demo"
)

// openPage signs an operator in on a node's staff pages, loads the board, and connects its socket.
func openPage(on demo.Member, who demo.Operator) (*socket, error) {
	ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
	defer cancel()

	host := strings.Replace(strings.TrimPrefix(on.HTTP, "http://"), "127.0.0.1", "staff.localhost", 1)
	visit := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	head := http.Header{"Origin": {"http://" + host}}
	ask := func(method, path string, form url.Values, want int) error {
		r, err := http.NewRequestWithContext(ctx, method, on.HTTP+path, strings.NewReader(form.Encode()))
		if err != nil {
			return err
		}

		r.Host, r.Header = host, head.Clone()
		if form != nil {
			r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		}

		res, err := visit.Do(r)
		if err != nil {
			return err
		}
		defer res.Body.Close()

		if res.StatusCode != want {
			return fmt.Errorf("%s %s: %s", method, path, res.Status)
		}

		for _, c := range res.Cookies() {
			head.Add("Cookie", c.Name+"="+c.Value)
		}
		return nil
	}

	account, _, _ := strings.Cut(who.JID, "@")
	signedIn := false
	hello := `{"type":"hello","page":"page-of-` + account + `","account":"` + account + `","show":"online",` +
		`"changes":true,"answers":true,"bell":true}`
	board := &socket{}

	return board, retry(100*time.Millisecond, func() error { // a follower may not have applied the sign-in yet
		if !signedIn {
			if err := ask(http.MethodPost, "/sign-in", url.Values{"username": {account}, "password": {who.WebPassword}}, http.StatusSeeOther); err != nil {
				return err
			}
			signedIn = true
		}

		if err := ask(http.MethodGet, "/board", nil, http.StatusOK); err != nil {
			return err
		}

		options := &websocket.DialOptions{Host: host, HTTPHeader: head, Subprotocols: []string{"refdesk.board.v1"}}
		return board.open(ctx, on.HTTP+"/board/socket", options, hello, func([]byte) {})
	})
}

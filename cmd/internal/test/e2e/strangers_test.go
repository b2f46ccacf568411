// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"sync"
	"testing"
	"time"
)

// Staff can sign in on the web and over XMPP while another network opens 2,000 idle connections and
// guesses 500 passwords. The slowdown is logged, not asserted.
func TestAnonymousClientsCannotBlockOthers(t *testing.T) {
	if !proof() {
		t.Skip("thousands of connections take their time: make proof")
	}
	r := start(t, 1)
	const staffNetwork, strangers = "127.1.1.1", "127.9.9.9"
	signIns := func() time.Duration {
		t.Helper()
		var took []time.Duration
		for range 20 {
			c := newWebClientAt(t, staffNetwork) // a browser that nobody knows
			begin := time.Now()
			c.signIn(r.Nodes[0], r.Operator(t, "ana"))
			took = append(took, time.Since(begin))
		}
		slices.Sort(took)
		return took[len(took)/2]
	}
	quiet := signIns()

	dial := &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(strangers)}}
	for i := range 2000 {
		c, err := dial.DialContext(t.Context(), "tcp", []string{r.Nodes[0].XMPP, r.Nodes[0].SMTP}[i%2])
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close() // most were closed by the desk long before
	}
	var guesses sync.WaitGroup
	refused := make(chan int, 500)
	stranger := newWebClientAt(t, strangers)
	for worker := range 10 {
		guesses.Go(func() {
			for i := range 50 {
				form := url.Values{"username": {fmt.Sprintf("nobody-%d-%d", worker, i)}, "password": {"let me in please"}}
				res, err := stranger.client.PostForm(nodeURL(r.Nodes[0], "staff.localhost", "/sign-in"), form)
				if err != nil {
					t.Error(err)
					return
				}
				_, _ = io.Copy(io.Discard, res.Body)
				_ = res.Body.Close()
				refused <- res.StatusCode
			}
		})
	}
	busy := signIns()
	newWriter(t, r.Desk, "ben", "", 0).signIn(t)
	guesses.Wait()
	close(refused)
	late := 0
	for status := range refused {
		if status == http.StatusTooManyRequests {
			late++
		} else if status != http.StatusUnprocessableEntity {
			t.Errorf("a made-up name got %d", status)
		}
	}
	t.Logf("a sign-in takes %s, beside the strangers %s: %.1f times as long; %d of 500 guesses were put off unread", quiet, busy, float64(busy)/float64(quiet), late)
}

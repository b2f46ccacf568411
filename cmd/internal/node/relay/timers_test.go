// SPDX-License-Identifier: Apache-2.0

package relay

import (
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/wire"
	"refdesk/gateway/web/widget"
)

// twoNodes returns a hub and another one that receives its broadcasts.
func twoNodes() (local, remote *Hub) {
	timeout := func(c desk.Timeout) time.Duration {
		return map[desk.Timeout]time.Duration{desk.TimeoutTyping: 12 * time.Second, desk.TimeoutTabHidden: time.Minute}[c]
	}

	local = NewHub(timeout)
	remote = NewHub(timeout)
	local.Broadcast = func(m wire.Hint) { remote.Receive(m, nil) }
	return local, remote
}

func assertNext(t *testing.T, states <-chan bool, want bool, wantDelay time.Duration) {
	t.Helper()
	start := time.Now()
	if got := <-states; got != want || time.Since(start) != wantDelay {
		t.Errorf("got %v after %v, want %v after %v", got, time.Since(start), want, wantDelay)
	}
}

func TestTypingExpires(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		local, remote := twoNodes()
		typing, stop := remote.PublishPatronTyping(1)
		defer stop()

		for range 2 {
			<-time.After(10 * time.Second)
			local.Publish(widget.Typing{Chat: 1, FromPatron: true, On: true})
			assertNext(t, typing, true, 0)
		}
		assertNext(t, typing, false, 12*time.Second)
	})
}

func TestHiddenTabIsDelayed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		local, remote := twoNodes()
		report := func(tab widget.TabState) { local.Publish(widget.Typing{Chat: 1, FromPatron: true, Tab: tab}) }
		hidden, stop := remote.PublishTabHidden(1)
		defer stop()

		// A short absence is not reported.
		report(widget.TabHidden)
		report(widget.TabVisible)
		<-time.After(2 * time.Minute)

		report(widget.TabHidden)
		assertNext(t, hidden, true, time.Minute)

		late, stopLate := remote.PublishTabHidden(1)
		defer stopLate()
		assertNext(t, late, true, 0)

		report(widget.TabVisible)
		assertNext(t, hidden, false, 0)
	})
}

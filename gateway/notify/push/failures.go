// SPDX-License-Identifier: Apache-2.0

package push

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"refdesk/gateway/wording"
)

const (
	failureThreshold = 3              // consecutive failures of a subscription before they are reported
	failureTTL       = 24 * time.Hour // how long they are reported without another attempt
)

// failure is a run of failed deliveries to one subscription.
type failure struct {
	account string
	count   int
	last    time.Time
	err     error
}

// failureLog tracks failed deliveries. It is safe for concurrent use.
type failureLog struct {
	mu   sync.Mutex
	byID map[string]failure
}

// record notes the outcome of a delivery. A success ends the subscription's run of failures.
func (l *failureLog) record(id, account string, err error, at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if err == nil {
		delete(l.byID, id)
		return
	}

	if l.byID == nil {
		l.byID = map[string]failure{}
	}
	l.byID[id] = failure{account: account, count: l.byID[id].count + 1, last: at, err: err}
}

func (l *failureLog) reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.byID = nil
}

// failing returns the accounts with at least threshold consecutive failures, and the latest error.
func (l *failureLog) failing(now time.Time, threshold int) ([]string, error) {
	l.mu.Lock()
	defer l.mu.Unlock()

	maps.DeleteFunc(l.byID, func(_ string, f failure) bool { return now.Sub(f.last) > failureTTL })

	var accounts []string
	var latest failure
	for _, f := range l.byID {
		if f.count < threshold {
			continue
		}
		accounts = append(accounts, f.account)
		if f.last.After(latest.last) {
			latest = f
		}
	}

	slices.Sort(accounts)
	return slices.Compact(accounts), latest.err
}

// Problem describes repeated delivery failures for an admin, or returns "" if there are none.
func (s *Sender) Problem(now time.Time) string {
	accounts, err := s.failures.failing(now, failureThreshold)
	if err == nil {
		return ""
	}

	return fmt.Sprintf("Push notifications to %s keep failing, so they may miss chats and calls for help. Last error: %s. "+
		"Check that this server can make outgoing HTTPS connections, then ask them to turn push notifications off and on again.",
		wording.List(accounts), wording.OneLine(err.Error()))
}

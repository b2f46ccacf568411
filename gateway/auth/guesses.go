// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"sync"
	"time"

	"refdesk/cluster/lib/lru"
)

// An account's owner is alerted after guessAlertThreshold wrong passwords from unknown browsers
// within guessWindow, at most once per window.
const (
	guessAlertThreshold = 8
	guessWindow         = 24 * time.Hour
	maxGuessAccounts    = 4096
	guessAlertQueue     = 16 // if full, the next guess retries the alert
)

// guessCounter counts wrong passwords or codes per account, across all sources.
type guessCounter struct {
	alerts chan string

	mu     sync.Mutex
	counts lru.Cache[string, guessCount]
}

type guessCount struct {
	n       int
	since   time.Time
	alerted bool
}

func newGuessCounter() *guessCounter {
	return &guessCounter{alerts: make(chan string, guessAlertQueue), counts: lru.New[string, guessCount](maxGuessAccounts)}
}

// PasswordGuessingAlerts yields the accounts whose owners should be alerted to password guessing.
func (s *Service) PasswordGuessingAlerts() <-chan string { return s.guesses.alerts }

// CodeGuessingAlerts yields the accounts whose owners should be alerted to repeated wrong two-factor
// codes after a correct password.
func (s *Service) CodeGuessingAlerts() <-chan string { return s.codeGuesses.alerts }

// add counts n wrong guesses and queues an alert once the threshold is reached.
func (g *guessCounter) add(account string, n int) {
	g.mu.Lock()
	defer g.mu.Unlock()

	x, ok := g.counts.Get(account)
	if !ok || time.Since(x.since) > guessWindow {
		x = guessCount{since: time.Now()}
	}

	x.n += n
	if x.n >= guessAlertThreshold && !x.alerted {
		select {
		case g.alerts <- account:
			x.alerted = true
		default:
		}
	}

	g.counts.Add(account, x)
}

// SPDX-License-Identifier: Apache-2.0

package account

import (
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

// Owners are warned when somebody guesses their password in browsers that aren't known: after this many wrong ones within a
// day, and at most once a day.
const (
	guessesToTell = 8
	guessMemory   = 24 * time.Hour
	guessAccounts = 4096
	guessQueue    = 16 // owners to tell; further ones are told after the next guess
)

// guesses counts wrong passwords or codes by account, wherever they came from.
type guesses struct {
	tell chan string

	mu    sync.Mutex
	found *simplelru.LRU[string, guessed]
}

type guessed struct {
	n     int
	since time.Time
	told  bool
}

func newGuesses() *guesses {
	return &guesses{tell: make(chan string, guessQueue), found: newLRU[string, guessed](guessAccounts)}
}

// Guessed returns the accounts whose owners should be warned that somebody is guessing their password.
func (s *Service) Guessed() <-chan string { return s.guesses.tell }

// CodesGuessed returns the accounts whose owners should be warned that somebody who has their password is guessing codes.
func (s *Service) CodesGuessed() <-chan string { return s.codeGuesses.tell }

// add counts wrong guesses. With guessesToTell of them the owner is warned at once.
func (g *guesses) add(account string, n int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	x, ok := g.found.Get(account)
	if !ok || time.Since(x.since) > guessMemory {
		x = guessed{since: time.Now()}
	}
	x.n += n
	if x.n >= guessesToTell && !x.told {
		select {
		case g.tell <- account:
			x.told = true
		default:
		}
	}
	g.found.Add(account, x)
}

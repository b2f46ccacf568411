// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"strings"
	"testing"
	"testing/synctest"

	"refdesk/cluster/lib/testenv"
)

const right = "correct horse 👋 battery"

func hashOf(t *testing.T, password string) string {
	t.Helper()
	hash, err := HashWebPassword(password)
	if err != nil {
		t.Fatal(err)
	}
	return hash
}

// webHashes is a store of web passwords.
type webHashes map[string]string

func (w webHashes) WebPassword(_ context.Context, account string) (string, error) {
	if account == "down" {
		return "", errors.New("no quorum")
	}
	return w[account], nil
}

func TestWebLogin(t *testing.T) {
	hash := hashOf(t, right)
	if !strings.HasPrefix(hash, "$argon2id$v=19$m=19456,t=2,p=1$") {
		t.Errorf("kept: %s", hash)
	}

	s, err := New(Config{Domain: "desk.example", Secret: make([]byte, 16)}, nil)
	if err != nil {
		t.Fatal(err)
	}

	store := webHashes{"ana": hash, "odd": "$argon2id$v=19$m=1,t=1,p=1$AAAA$AAAA"}
	for name, tc := range map[string]struct {
		user, password string
		want           SASLCondition // "" = signed in
	}{
		"right":                   {"ana", right, ""},
		"with the domain":         {" Ana@desk.example ", right, ""},
		"wrong":                   {"ana", right + "x", NotAuthorized},
		"empty":                   {"ana", "", NotAuthorized},
		"nobody":                  {"zoe", right, NotAuthorized},
		"of another domain":       {"ana@example.org", right, NotAuthorized},
		"no name at all":          {"", "", NotAuthorized},
		"a name that can't be":    {"a\x00b", right, NotAuthorized},
		"over-long":               {"ana", strings.Repeat("x", 1<<20), NotAuthorized},
		"control characters":      {"ana", right + "\x00", NotAuthorized},
		"a hash that isn't ours":  {"odd", right, NotAuthorized},
		"a desk without a quorum": {"down", right, TemporaryFailure},
	} {
		t.Run(name, func(t *testing.T) {
			account, _, err := s.WebLogin(t.Context(), store, WebAttempt{
				Username: tc.user,
				Password: tc.password,
				From:     office,
			})

			var f *Failure
			switch {
			case tc.want == "" && (err != nil || account != "ana"):
				t.Errorf("got %q, %v", account, err)
			case tc.want != "" && (!errors.As(err, &f) || f.Condition != tc.want || account != ""):
				t.Errorf("got %q, %v", account, err)
			}
		})
	}
}

// TestGuessesFromTheSameNetwork: whoever guesses waits longer and longer, is refused before
// anything is checked, and neither keeps the owner out of the browser that they always use nor
// stays unnoticed.
func TestGuessesFromTheSameNetwork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := newService(t)
		store := webHashes{"ana": hashOf(t, right)}
		cookie := s.RememberBrowser("", "ana")
		refused := 0

		for i := range 30 {
			_, _, err := s.WebLogin(t.Context(), store, WebAttempt{
				Username: "ana",
				Password: fmt.Sprint("guess ", i),
				From:     office,
			})

			var f *Failure
			if !errors.As(err, &f) {
				t.Fatalf("guess %d: %v", i, err)
			}

			if f.Condition == TemporaryFailure {
				refused++
				if f.Wait <= 0 {
					t.Error("nobody says how long to wait")
				}
			}
		}

		if refused < 15 {
			t.Errorf("%d of 30 guesses were refused", refused)
		}
		if _, _, err := s.WebLogin(t.Context(), store, WebAttempt{Username: "ana", Password: right, From: office}); condition(err) != TemporaryFailure {
			t.Errorf("a browser that nobody knows: %v", err)
		}
		if who, _, err := s.WebLogin(t.Context(), store, WebAttempt{Username: "ana", Password: right, From: office, Browser: cookie}); err != nil || who != "ana" {
			t.Errorf("ana's own browser: %q, %v", who, err)
		}

		select {
		case who := <-s.PasswordGuessingAlerts():
			if who != "ana" {
				t.Errorf("%q hears of it", who)
			}
		default:
			t.Error("ana doesn't hear of it")
		}

		select {
		case <-s.PasswordGuessingAlerts():
			t.Error("she hears of it twice")
		default:
		}
	})
}

// TestFloodOfMadeUpNames: from one network come only so many attempts, and another isn't held up.
func TestFloodOfMadeUpNames(t *testing.T) {
	testenv.SkipIfShort(t)
	synctest.Test(t, func(t *testing.T) {
		s, _ := newService(t)
		store := webHashes{"ana": hashOf(t, right)}
		put := 0
		for i := range 2 * attemptBurst {
			if _, _, err := s.WebLogin(t.Context(), store, WebAttempt{Username: fmt.Sprint("nobody", i), Password: "x", From: office}); condition(err) == TemporaryFailure {
				put++
			}
		}

		if put != attemptBurst {
			t.Errorf("%d of %d attempts were throttled", put, 2*attemptBurst)
		}
		if _, _, err := s.WebLogin(t.Context(), store, WebAttempt{Username: "ana", Password: right, From: netip.MustParseAddr("198.51.100.1")}); err != nil {
			t.Errorf("from another network: %v", err)
		}
	})
}

// TestLogOmitsUnknownUsernames: a password is easily typed into the field of the name.
func TestLogOmitsUnknownUsernames(t *testing.T) {
	var log bytes.Buffer
	s, err := New(Config{
		Domain: domain,
		Secret: make([]byte, 16),
		Log:    slog.New(slog.NewTextHandler(&log, nil)),
	}, &fakeStore{})
	if err != nil {
		t.Fatal(err)
	}

	store := webHashes{"ana": hashOf(t, right)}
	for _, name := range []string{"ana", "hunter2hunter2"} {
		if _, _, err := s.WebLogin(t.Context(), store, WebAttempt{Username: name, Password: "wrong", From: office}); condition(err) != NotAuthorized {
			t.Errorf("%s: got %v, want not-authorized", name, err)
		}
		if _, err := plainLogin(t.Context(), s, office, "", name, "wrong"); condition(err) != NotAuthorized {
			t.Errorf("%s: got %v, want not-authorized", name, err)
		}
	}

	if got := log.String(); !strings.Contains(got, "staff=ana") || strings.Contains(got, "hunter2") {
		t.Errorf("the log says:\n%s", got)
	}
}

func TestKnownBrowsers(t *testing.T) {
	s, _ := newService(t)
	cookie := ""
	for i := range maxBrowserAccounts + 3 {
		cookie = s.RememberBrowser(cookie, fmt.Sprint("staff", i))
	}

	cookie = s.RememberBrowser(cookie, fmt.Sprint("staff", maxBrowserAccounts+2)) // once more
	for i := range maxBrowserAccounts + 3 {
		if known := s.knownBrowser(WebAttempt{Browser: cookie}, fmt.Sprint("staff", i)) != ""; known != (i >= 3) {
			t.Errorf("staff%d: known %v", i, known)
		}
	}

	other, err := New(Config{Domain: domain, Secret: []byte("another 16 bytes")}, nil)
	if err != nil {
		t.Fatal(err)
	}

	for _, bad := range []string{"", "x", "..", strings.Repeat("A", 22), strings.Repeat("x.", 1000), other.RememberBrowser("", "ana")} {
		if s.knownBrowser(WebAttempt{Browser: bad}, "ana") != "" {
			t.Errorf("%.40q is known", bad)
		}
		if s.knownBrowser(WebAttempt{Browser: s.RememberBrowser(bad, "ana")}, "ana") == "" {
			t.Errorf("after %.40q nothing is remembered", bad)
		}
	}
}

// TestHashLimiterIsFair: one network has one place at a time, known browsers come first, and a long
// queue is refused.
func TestHashLimiterIsFair(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := new(hashLimiter)
		flood := netip.MustParsePrefix("192.0.2.0/24")
		home := netip.MustParsePrefix("198.51.100.0/24")
		first, err := h.acquire(t.Context(), flood, false)
		if err != nil {
			t.Fatal(err)
		}

		ctx, leave := context.WithCancel(t.Context())
		left := make(chan error, maxQueuedPerNetwork)
		for range maxQueuedPerNetwork {
			go func() {
				release, err := h.acquire(ctx, flood, false)
				if err == nil { // its turn came before it left
					release()
				}
				left <- err
			}()
		}

		synctest.Wait()
		if _, err := h.acquire(t.Context(), flood, false); !errors.Is(err, errBusy) {
			t.Errorf("one more of the same network: %v", err)
		}

		second, err := h.acquire(t.Context(), home, false) // doesn't wait
		if err != nil {
			t.Fatal(err)
		}

		known := make(chan func(), 1)
		go func() {
			release, err := h.acquire(t.Context(), flood, true)
			if err != nil {
				t.Error(err)
			}
			known <- release
		}()

		synctest.Wait()
		first()
		first() // twice gives one back
		(<-known)()
		leave()
		for range maxQueuedPerNetwork {
			<-left
		}

		second()
		synctest.Wait()
		if len(h.running) != 0 || len(h.queue) != 0 {
			t.Errorf("at the end: %d running, %d waiting", len(h.running), len(h.queue))
		}
	})
}

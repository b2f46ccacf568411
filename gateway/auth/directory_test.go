// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"context"
	"errors"
	"slices"
	"testing"

	"refdesk/gateway/limit"
)

// campus is a Directory in which everybody's password is theirs, and opens maya's account. It is
// joined with ben's.
type campus struct {
	asked []string
	err   error
}

const theirs = "the directory's password"

func (c *campus) SignIn(_ context.Context, name, password, _ string) (string, error) {
	c.asked = append(c.asked, name)
	switch {
	case c.err != nil:
		return "", c.err
	case password != theirs:
		return "", ErrCredentials
	case name == "ben":
		return name, nil
	}

	return "maya", nil
}

func (c *campus) IsLinkedAccount(_ context.Context, account string) (bool, error) {
	return account == "ben", nil
}

func withCampus(t *testing.T) (*campus, *Service, func(name, password string) (string, error)) {
	t.Helper()
	c := &campus{}
	hash := hashOf(t, right)
	s, err := New(Config{Domain: "desk.example", Secret: make([]byte, 16), Directory: c}, nil)
	if err != nil {
		t.Fatal(err)
	}

	return c, s, func(name, password string) (string, error) {
		account, _, err := s.WebLogin(t.Context(), webHashes{"ana": hash, "ben": hash}, WebAttempt{
			Username: name,
			Password: password,
			From:     office,
		})
		return account, err
	}
}

// TestWebLoginWithTheDirectory: it is asked about people without a password of the desk, also by
// the names that only it knows, and about those with one only if they are joined with it.
func TestWebLoginWithTheDirectory(t *testing.T) {
	c, _, login := withCampus(t)
	for _, typed := range []string{"Maya", "maya@desk.example", " Maya@University.example", `UNIVERSITY\maya`} {
		if account, err := login(typed, theirs); err != nil || account != "maya" {
			t.Errorf("%q: got %q, %v; want maya", typed, account, err)
		}
	}

	for _, x := range [][3]string{{"ana", right, "ana"}, {"ana", theirs, ""}, {"ben", right, "ben"}, {"ben", theirs, "ben"}} {
		if account, err := login(x[0], x[1]); account != x[2] || (err == nil) != (account != "") {
			t.Errorf("%q: got %q, %v; want %q", x[:2], account, err, x[2])
		}
	}

	if want := []string{"maya", "maya", "maya@university.example", `university\maya`, "ben"}; !slices.Equal(c.asked, want) {
		t.Errorf("asked about %q, want %q", c.asked, want)
	}
}

// TestDirectoryOutageDoesNotUseRateLimit, except where a password of the desk was found wrong.
func TestDirectoryOutageDoesNotUseRateLimit(t *testing.T) {
	c, s, login := withCampus(t)
	c.err = ErrDirectoryUnavailable
	for n := range 3 * attemptBurst {
		if _, err := login("maya", theirs); !errors.Is(err, ErrDirectoryUnavailable) {
			t.Fatalf("try %d: %v", n, err)
		}
	}

	if _, err := login("ben", "a guess"); !errors.Is(err, ErrDirectoryUnavailable) {
		t.Errorf("ben: %v", err)
	}
	if f, _ := s.webThrottle.failures.Get(source{"ben", limit.Network(office).String()}); f.n != 1 {
		t.Errorf("a guess at a password of the desk counts %d times", f.n)
	}

	c.err = nil
	if account, err := login("maya", theirs); err != nil || account != "maya" {
		t.Errorf("it answers again: %q, %v", account, err)
	}
}

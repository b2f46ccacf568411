// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/desk"
)

// Saving a sent copy is retried with backoff and eventually abandoned.
func TestCopyIsTriedAgain(t *testing.T) {
	full := errors.New("the mailbox is full")
	for _, tc := range []struct {
		fail int
		want error
		took time.Duration
	}{{0, nil, 0}, {2, nil, 65 * time.Second}, {9, full, 665 * time.Second}} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			tries := 0
			err := retryCopy(t.Context(), func(again bool) error {
				if again != (tries > 0) {
					t.Errorf("try %d: again is %v", tries, again)
				}
				tries++
				if tries <= tc.fail {
					return full
				}
				return nil
			})
			if !errors.Is(err, tc.want) || time.Since(began) != tc.took {
				t.Errorf("after %d failures: %v, after %s", tc.fail, err, time.Since(began))
			}
		})
	}

	ctx, stop := context.WithCancel(t.Context())
	stop()
	if err := retryCopy(ctx, func(bool) error { return full }); !errors.Is(err, full) {
		t.Errorf("at the end of the term: %v", err)
	}
}

// The fallback from VERP to the plain sender survives a restart, until a new account test resets it.
func TestPlainSenderIsKept(t *testing.T) {
	r := newRig(t)
	r.useTransport(nil)
	plain := func() bool { return r.b.accounts.forAddress("help@desk.test").route.Plain.Load() }
	a := r.b.accounts.forAddress("help@desk.test")
	a.route.Plain.Store(true)
	r.b.recordPlainSender(t.Context(), a, "help@desk.test")
	r.newBridge()
	if plain() {
		t.Fatal("a new process knows it before it has read the records")
	}

	if err := r.b.accounts.reload(t.Context()); err != nil || !plain() {
		t.Errorf("it is forgotten (%v)", err)
	}

	r.desk.Admin(&desk.SetMailTestResult{Result: desk.MailTestResult{
		Account: desk.ConfiguredMail,
		Sent:    true,
		Arrived: true,
	}})

	if err := r.b.accounts.reload(t.Context()); err != nil || plain() {
		t.Errorf("a test has found that the server takes every sender (%v)", err)
	}
}

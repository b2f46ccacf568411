// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/desk"
)

var anaAtWork = source{"ana", "192.0.2.0/24"}

// try makes one attempt and returns how long it was kept waiting.
func try(t *testing.T, th *throttle, s source, right bool) (waited time.Duration, refused bool) {
	t.Helper()
	begin := time.Now()
	a, err := th.begin(t.Context(), s)
	if err != nil {
		return 0, true
	}
	defer a.end()

	if right {
		a.succeeded()
	} else {
		a.failed()
	}
	return time.Since(begin), false
}

func TestDelaysGrow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		th := newThrottle(8 * time.Second)
		var got []time.Duration
		for range 9 {
			w, _ := try(t, th, anaAtWork, false)
			got = append(got, w)
		}

		want := []time.Duration{0, 0, 0, 500, 1000, 2000, 4000, 8000, 8000}
		for i := range want {
			if got[i] != want[i]*time.Millisecond {
				t.Fatalf("waited %v", got)
			}
		}

		for _, other := range []source{{"ben", anaAtWork.from}, {"ana", "198.51.100.0/24"}} {
			if w, _ := try(t, th, other, false); w != 0 {
				t.Errorf("%v waited %v", other, w)
			}
		}

		if w, _ := try(t, th, anaAtWork, true); w != 8*time.Second {
			t.Errorf("the same source waited %v", w)
		}
		if w, _ := try(t, th, anaAtWork, false); w != 0 {
			t.Errorf("a login does not forgive: %v", w)
		}

		for range 6 {
			try(t, th, anaAtWork, false)
		}

		time.Sleep(failureTTL + time.Second)
		if w, _ := try(t, th, anaAtWork, false); w != 0 {
			t.Errorf("after a while still %v", w)
		}
	})
}

// TestOneAttemptAtATime: those that come together wait for each other, a few of them.
func TestOneAttemptAtATime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		th := newThrottle(time.Minute)
		running, most := 0, 0
		results := make(chan error, 20)
		for range cap(results) {
			go func() {
				a, err := th.begin(t.Context(), anaAtWork)
				if err == nil {
					running++
					most = max(most, running)
					time.Sleep(time.Second)
					running--
					a.failed()
					a.end()
				}

				results <- err
			}()
		}

		refused := 0
		for range cap(results) {
			if _, ok := errors.AsType[*throttledError](<-results); ok {
				refused++
			}
		}

		if most != 1 || (refused != cap(results)-maxQueuedAttempts && refused != cap(results)-maxQueuedAttempts-1) {
			t.Errorf("%d at a time, %d refused", most, refused)
		}
	})
}

// TestValidDevicePasswordIsNotThrottled: a program that keeps trying an old password holds up itself alone.
func TestValidDevicePasswordIsNotThrottled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, m := newService(t)
		password := m.enrol(t, "ana", 1)[0]
		longest := time.Duration(0)
		for range 12 {
			begin := time.Now()
			if _, err := plainLogin(t.Context(), s, office, "", "ana", "old"); condition(err) == "" {
				t.Fatalf("an old password: %v", err)
			}
			longest = max(longest, time.Since(begin))
		}

		if longest != maxDeviceDelay {
			t.Errorf("the old password waited %v", longest)
		}

		begin := time.Now()
		if _, err := plainLogin(t.Context(), s, office, "", "ana", password); err != nil || time.Since(begin) != 0 {
			t.Errorf("PLAIN: %v after %v", err, time.Since(begin))
		}
		if _, err := scramLogin(t.Context(), s, ScramSHA256, "", "ana", password); err != nil || time.Since(begin) != 0 {
			t.Errorf("SCRAM: %v after %v", err, time.Since(begin))
		}
	})
}

func TestWaitingEndsWithTheConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		th := newThrottle(8 * time.Second)
		for range 6 {
			try(t, th, anaAtWork, false)
		}

		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()

		if _, err := th.begin(ctx, anaAtWork); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v", err)
		}
		if w, refused := try(t, th, anaAtWork, true); refused || w != 3*time.Second {
			t.Errorf("the next one waited %v, refused %v", w, refused)
		}
	})
}

func TestThrottleMemoryIsBounded(t *testing.T) {
	th := newThrottle(time.Second)
	for i := range maxSources + 100 {
		try(t, th, source{fmt.Sprint("guess", i), "x"}, false)
	}
	if n := th.failures.Len(); n != maxSources {
		t.Errorf("%d failures are kept", n)
	}
}

func TestSuccessesDoNotEvictFailures(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		th := newThrottle(time.Second)
		for range freeFailures {
			try(t, th, anaAtWork, false)
		}

		for i := range maxSources {
			try(t, th, source{"ben", fmt.Sprint("browser", i)}, true)
		}

		if n := th.failures.Len(); n != 1 {
			t.Errorf("%d sources are kept, and one has failed", n)
		}
		if w, _ := try(t, th, anaAtWork, false); w != firstDelay {
			t.Errorf("after three failures, an attempt waited %v", w)
		}
	})
}

func TestPlainCacheIsBounded(t *testing.T) {
	c := newPlainCache()
	for i := range cacheSize + 10 {
		c.entries.Add(c.key("ana", fmt.Sprint(i), &desk.Device{}), nil)
	}
	if c.entries.Len() != cacheSize {
		t.Errorf("%d entries", c.entries.Len())
	}
}

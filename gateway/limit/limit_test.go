// SPDX-License-Identifier: Apache-2.0

package limit

import (
	"net/netip"
	"strconv"
	"testing"
	"testing/synctest"
	"time"
)

func TestNetwork(t *testing.T) {
	for in, want := range map[string]string{
		"192.0.2.7": "192.0.2.0/24", "::ffff:192.0.2.7": "192.0.2.0/24",
		"2001:db8:1:2:3:4:5:6": "2001:db8:1:2::/64", "fe80::1%eth0": "fe80::/64",
	} {
		if got := Network(netip.MustParseAddr(in)).String(); got != want {
			t.Errorf("%s: %s, want %s", in, got, want)
		}
	}
	if Network(netip.Addr{}).IsValid() {
		t.Error("no address has a network")
	}
}

// TestShares: a key that stands for many may do and hold as many times more, and no more than that.
func TestShares(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := NewBuckets(time.Second, 2)
		s := NewSlots(1)
		for i := range 101 {
			ok, _ := b.TakeShare("campus", 50)
			_, free := s.TakeShare("campus", 50)
			if ok != (i < 100) || free != (i < 50) {
				t.Fatalf("%d: token %v, slot %v", i, ok, free)
			}
		}

		time.Sleep(time.Second)
		for i := range 51 {
			if ok, _ := b.TakeShare("campus", 50); ok != (i < 50) {
				t.Fatalf("a second later, %d: %v", i, ok)
			}
		}
	})
}

func TestBuckets(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := NewBuckets(500*time.Millisecond, 20)
		for i := range 20 {
			if ok, _ := b.Take("a"); !ok {
				t.Fatalf("token %d is refused", i)
			}
		}

		ok, wait := b.Take("a")
		if ok || wait != 500*time.Millisecond {
			t.Errorf("without a token: %v %v", ok, wait)
		}
		if ok, _ := b.Take("b"); !ok {
			t.Error("another key has its own bucket")
		}

		time.Sleep(wait)
		if ok, _ := b.Take("a"); !ok {
			t.Error("the token did not come back when it was said to")
		}
		if ok, _ := b.Take("a"); ok {
			t.Error("more than one came back")
		}

		for i := range 1000 {
			b.Take(strconv.Itoa(i))
		}

		time.Sleep(time.Minute)
		b.Take("c")
		if len(b.limiters) != 1 {
			t.Errorf("%d buckets are kept when only one is not full", len(b.limiters))
		}
	})
}

func TestSlots(t *testing.T) {
	s := NewSlots(2)
	first, ok1 := s.Take("a")
	_, ok2 := s.Take("a")
	if _, ok := s.Take("a"); !ok1 || !ok2 || ok {
		t.Errorf("two slots: %v %v %v", ok1, ok2, ok)
	}

	other, ok := s.Take("b")
	if !ok {
		t.Error("another key has its own slots")
	}

	first()
	first() // twice gives one back
	if _, ok := s.Take("a"); !ok {
		t.Error("a slot that was released is not free")
	}
	if _, ok := s.Take("a"); ok {
		t.Error("releasing twice made two free")
	}

	other()
	if _, kept := s.held["b"]; kept {
		t.Error("a key without slots is kept")
	}
}

func TestLimitsChange(t *testing.T) {
	b := NewBuckets(time.Hour, 1)
	s := NewSlots(1)
	b.Take("a")
	release, _ := s.Take("a")
	defer release()

	b.SetRate(time.Hour, 1)
	if ok, _ := b.Take("a"); ok {
		t.Error("the same limit again fills the bucket")
	}

	b.SetRate(time.Hour, 2)
	s.SetLimit(2)
	ok, _ := b.Take("a")
	if _, free := s.Take("a"); !ok || !free {
		t.Errorf("the new limits don't count: token %v, slot %v", ok, free)
	}
}

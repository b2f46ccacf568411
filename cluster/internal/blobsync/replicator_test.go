// SPDX-License-Identifier: Apache-2.0

package blobsync

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"testing"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/lib/lifetime"
)

// newTestReplicator has no pusher.
func newTestReplicator(t *testing.T) *replicator {
	log := slog.New(slog.DiscardHandler)
	life := lifetime.New(log)
	t.Cleanup(life.Stop)
	return newReplicator(New("n0", log, life, nil, nil), "n1")
}

func TestReplicatorQueueIsBounded(t *testing.T) {
	r := newTestReplicator(t)
	name := func(i int) blob.Hash { return blob.Hash{byte(i), byte(i >> 8), 1} }
	there := make(chan struct{}, 2*maxTransfers)
	for i := range maxTransfers {
		if !r.add(name(i), there) {
			t.Fatalf("file %d is refused", i)
		}
	}

	if r.add(name(maxTransfers), there) {
		t.Error("one more is taken, though somebody waits for each")
	}

	r.release(name(7), there, true)
	if !r.add(name(maxTransfers), there) {
		t.Error("one more is refused, though nobody waits for one")
	}
	if r.transfers[name(7)] != nil || len(r.transfers) != maxTransfers || len(r.queue) != maxTransfers {
		t.Errorf("%d files wait, %d queued", len(r.transfers), len(r.queue))
	}
}

func TestReplicatorPrioritizesAwaitedFiles(t *testing.T) {
	r := newTestReplicator(t)
	there := make(chan struct{}, 3)
	for i := range byte(3) {
		r.add(blob.Hash{i}, there)
	}

	r.release(blob.Hash{0}, there, true)
	var order []byte
	for range 3 {
		l := r.next()
		order = append(order, l.hash[0])
		r.finish(l, nil)
	}

	if !bytes.Equal(order, []byte{1, 2, 0}) {
		t.Errorf("order %v", order)
	}
	if len(there) != 2 {
		t.Errorf("%d are told, want the two who wait", len(there))
	}
}

func TestReplicatorKeepsTrying(t *testing.T) {
	broken := &net.OpError{Op: "dial", Err: errors.New("refused")}
	for _, tc := range []struct {
		rule    string
		release func(*replicator, chan struct{})
		err     error
		again   bool
	}{
		{"while somebody waits", nil, broken, true},
		{"what a majority has", func(r *replicator, there chan struct{}) { r.release(blob.Hash{1}, there, true) }, broken, true},
		{"not what nobody wants", func(r *replicator, there chan struct{}) { r.release(blob.Hash{1}, there, false) }, broken, false},
		{"not what was removed here", nil, blob.ErrNotFound, false},
		{"not what is damaged", nil, fmt.Errorf("n1: %w", blob.ErrDamaged), false},
		{"not what is there", nil, nil, false},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			r := newTestReplicator(t)
			there := make(chan struct{}, 1)
			r.add(blob.Hash{1}, there)
			l := r.next()
			if tc.release != nil {
				tc.release(r, there)
			}
			if r.finish(l, tc.err) == tc.again || (len(r.queue) == 1) != tc.again || (len(r.transfers) == 1) != tc.again {
				t.Errorf("%d queued, %d in all", len(r.queue), len(r.transfers))
			}

			if (len(there) == 1) != (tc.err == nil) {
				t.Errorf("%d are told", len(there))
			}
		})
	}
}

// Whoever comes with a file shortens the rest after a failed attempt.
func TestReplicatorIsWokenByAFile(t *testing.T) {
	r := newTestReplicator(t)
	r.add(blob.Hash{1}, make(chan struct{}, 1))
	if !r.backoff(time.Hour) {
		t.Error("the node goes on, and rest says that it stops")
	}

	r.fs.life.Stop()
	if r.backoff(time.Hour) {
		t.Error("the node stops, and rest says that it goes on")
	}
}

// A file in somebody's hand that nobody wants any more and then somebody wants again is still
// carried once.
func TestReplicatorSendsAFileOnce(t *testing.T) {
	r := newTestReplicator(t)
	first := make(chan struct{}, 1)
	second := make(chan struct{}, 1)
	r.add(blob.Hash{1}, first)
	l := r.next()
	r.release(blob.Hash{1}, first, false)
	r.add(blob.Hash{1}, second)
	if len(r.queue) != 0 || len(r.transfers) != 1 {
		t.Errorf("%d queued, %d in all", len(r.queue), len(r.transfers))
	}

	r.finish(l, nil)
	if len(first) != 0 || len(second) != 1 {
		t.Errorf("told: %d of those who left, %d of those who wait", len(first), len(second))
	}
}

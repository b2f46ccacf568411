// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"io"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// brokenServer takes a minute to fail to start.
type brokenServer struct {
	xmppPeer
	setupErr error
}

func (s *brokenServer) prepare(context.Context) error { return s.setupErr }

func (s *brokenServer) start(context.Context) error {
	time.Sleep(time.Minute)
	return errors.New("port in use")
}

func TestRoundsContinueAfterFailuresAndOverBudgetUntilTheThird(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		servers := []server{
			&brokenServer{xmppPeer{title: "unprepared", syncs: true}, errors.New("no driver")},
			&brokenServer{xmppPeer{title: "a", syncs: true}, nil},
			&brokenServer{xmppPeer{title: "b", syncs: true}, nil},
			&brokenServer{xmppPeer{title: "volatile"}, nil},
		}
		sc := scale{budget: 4 * time.Minute, maxRounds: 9}
		r := runner{table: newTable(sc, servers), parts: parts{"messages": true}, progress: io.Discard}

		r.run(t.Context())

		want := []string{"unprepared, setup", "a, round 1", "b, round 1", "volatile, round 1", "b, round 2", "a, round 2", "a, round 3", "b, round 3"}
		if got := r.table.failed; !slices.Equal(got, want) {
			t.Errorf("got steps %q, want %q", got, want)
		}
	})
}

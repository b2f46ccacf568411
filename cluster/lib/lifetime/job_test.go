// SPDX-License-Identifier: Apache-2.0

package lifetime

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/desk"
)

var errBroken = errors.New("broken")

func TestJobFailing(t *testing.T) {
	noQuorum := &desk.Error{Code: desk.NoQuorum}
	for name, c := range map[string]struct {
		runs         []error
		grace, later time.Duration
		outage, want bool
	}{
		"two failures":              {runs: []error{errBroken, errBroken}},
		"three failures":            {runs: []error{errBroken, errBroken, errBroken}, want: true},
		"not in a row":              {runs: []error{errBroken, errBroken, nil, errBroken}},
		"recovered":                 {runs: []error{Permanent(errBroken), nil}, later: time.Hour},
		"no success since":          {runs: []error{errBroken}, later: time.Hour, want: true},
		"permanent":                 {runs: []error{Permanent(errBroken)}, want: true},
		"within the grace period":   {runs: []error{errBroken, errBroken, errBroken}, grace: 2 * time.Hour, later: time.Hour},
		"after the grace period":    {runs: []error{errBroken}, grace: time.Minute, later: time.Minute, want: true},
		"election":                  {runs: []error{noQuorum, noQuorum, noQuorum}},
		"timeouts despite a quorum": {runs: []error{noQuorum}, later: time.Hour, want: true},
		"outage":                    {runs: []error{noQuorum}, later: time.Hour, outage: true},
		"other error in an outage":  {runs: []error{errBroken}, later: time.Hour, outage: true, want: true},
	} {
		var jobs Jobs
		for _, err := range c.runs {
			Job{Name: "test", Grace: c.grace}.Report(WithJobs(t.Context(), &jobs), nil, err)
		}
		if c.outage {
			jobs.QuorumLost()
		}
		if got := jobs.Status(time.Now().Add(c.later))[0].Failing; got != c.want {
			t.Errorf("%s: failing = %t, want %t", name, got, c.want)
		}
	}
}

func TestRepeatRetriesUntilContextEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var jobs Jobs
		var log strings.Builder
		ctx, cancel := context.WithCancel(WithJobs(t.Context(), &jobs))
		go Job{Name: "test"}.Repeat(ctx, slog.New(slog.NewTextHandler(&log, nil)), time.Hour, func() error { return errBroken })

		time.Sleep(50 * time.Second)
		if got := jobs.Status(time.Now()); !got[0].Failing {
			t.Errorf("got %+v, want a failing job", got)
		}

		cancel()
		synctest.Wait()
		if got := jobs.Status(time.Now()); len(got) != 0 {
			t.Errorf("got %+v after the job stopped, want nothing", got)
		}
		if got := strings.Count(log.String(), "broken"); got != 1 {
			t.Errorf("the error was logged %d times, want once", got)
		}
	})
}

func TestProcessBatchGetsPastBadItems(t *testing.T) {
	queue := []int{1, 2, 3, 4, 5, 6, 7}
	list := func(limit int) ([]int, error) { return slices.Clone(queue[:min(limit, len(queue))]), nil }
	process := func(n int) error {
		if n <= 5 {
			return ItemError("item", n, errBroken)
		}
		queue = slices.DeleteFunc(queue, func(x int) bool { return x == n })
		return nil
	}

	const want = "item 1: broken; item 2: broken; item 3: broken; and 2 more"
	for range 3 {
		if err := ProcessBatch(t.Context(), 2, list, process); !errors.Is(err, errBroken) || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	if len(queue) != 5 {
		t.Errorf("the queue holds %v, want only the bad items", queue)
	}
}

// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"strings"
	"time"
)

const allParts = "messages,logins,kill,crowd,shift"

// parts is the set of measurements selected by -parts.
type parts map[string]bool

func parseParts(list string) (parts, error) {
	selected := parts{}
	for name := range strings.SplitSeq(list, ",") {
		name = strings.TrimSpace(name)
		if !slices.Contains(strings.Split(allParts, ","), name) {
			return nil, fmt.Errorf("unknown part %q; choose from %s", name, allParts)
		}
		selected[name] = true
	}

	return selected, nil
}

// A server is terminated if one step takes this long, which unblocks its clients.
const (
	roundTimeout = 3 * time.Minute
	longTimeout  = 5 * time.Minute // for setup and the crowd and shift parts
)

// runner measures the servers of a table one at a time. A failed step leaves a gap in the table,
// and the run continues.
type runner struct {
	table    *table
	parts    parts
	document string // updated after each step, unless empty
	progress io.Writer
	errs     []error
}

// run measures everything once, then repeats the message phases on the durable servers until
// minRounds are done and the time budget is spent, or ctx is done.
func (r *runner) run(ctx context.Context) {
	sc := r.table.sc
	var servers []server
	for _, s := range r.table.servers {
		if r.step(ctx, s, "setup", longTimeout, s.prepare) {
			servers = append(servers, s)
		}
	}

	for _, s := range servers {
		r.measure(ctx, s, "round 1", roundTimeout, func(ctx context.Context, f results) error {
			return measureRound(ctx, s, sc, s.placements(), r.parts, f)
		})
	}

	servers = slices.DeleteFunc(servers, func(s server) bool { return !s.durable() })
	for round := 2; r.parts["messages"] && round <= sc.maxRounds; round++ {
		if round > minRounds && time.Since(r.table.began) >= sc.budget {
			break
		}

		slices.Reverse(servers) // so that no server always follows the same one
		for _, s := range servers {
			r.measure(ctx, s, fmt.Sprint("round ", round), roundTimeout, func(ctx context.Context, f results) error {
				return measureRound(ctx, s, sc, s.placements()[:1], parts{"messages": true}, f)
			})
		}
	}

	for _, s := range servers {
		if r.parts["crowd"] {
			r.measure(ctx, s, "crowd", longTimeout, func(_ context.Context, f results) error { return measureIdle(s, sc, f) })
		}
		if d, ok := s.(*desk); ok && r.parts["shift"] {
			r.measure(ctx, s, "shift", longTimeout, func(_ context.Context, f results) error { return d.measureShift(sc, f) })
		}
	}
}

// A measurement adds results from a running server to f.
type measurement func(ctx context.Context, f results) error

// measure starts the server and records the results of m, including those from before a failure.
func (r *runner) measure(ctx context.Context, s server, name string, timeout time.Duration, m measurement) {
	f := results{}
	r.step(ctx, s, name, timeout, func(ctx context.Context) error {
		if err := s.start(ctx); err != nil {
			return fmt.Errorf("start: %w", err)
		}
		return m(ctx, f)
	})

	r.table.record(s, f)
	if rate, ok := f[throughputKey(s)]; ok {
		fmt.Fprintf(r.progress, "        %s messages/s\n", number(rate, 0))
	}
	if r.document != "" && len(r.table.samples) > 0 {
		if err := r.table.write(r.document); err != nil {
			r.errs = append(r.errs, err)
		}
	}
}

// step runs f, stops the server and reports whether f succeeded. A panic counts as a failure.
func (r *runner) step(ctx context.Context, s server, name string, timeout time.Duration, f func(context.Context) error) bool {
	if ctx.Err() != nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	label := s.name() + ", " + name
	fmt.Fprintf(r.progress, "%6s  %s\n", time.Since(r.table.began).Round(time.Second), label)
	err := func() (err error) {
		defer func() {
			if p := recover(); p != nil {
				err = fmt.Errorf("panic: %v\n%s", p, debug.Stack())
			}
		}()
		defer s.stop()
		return f(ctx)
	}()
	if err == nil {
		return true
	}

	err = fmt.Errorf("%s: %w", label, errors.Join(err, ctx.Err()))
	fmt.Fprintln(r.progress, "FAILED ", err)
	r.errs = append(r.errs, err)
	r.table.failed = append(r.table.failed, label)
	return false
}

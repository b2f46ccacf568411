// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"cmp"
	"context"
	"sync"

	"refdesk/cluster/desk"
)

// Compare computes a report and, unless before is nil, the totals of the period that it is compared
// with. It reads the two periods concurrently, each in its own View.
func Compare(ctx context.Context, v desk.Viewer, actor desk.Actor, q Query, before *desk.StatsFilter) (*Report, *Tally, error) {
	var baseline *Tally
	var baselineErr error
	var wg sync.WaitGroup
	if before != nil {
		wg.Go(func() {
			baseline, baselineErr = desk.Read(ctx, v, actor, func(rd desk.Reader) (*Tally, error) {
				r, err := newReport(rd, q)
				if err != nil {
					return nil, err
				}
				return r.Baseline(ctx, rd, *before)
			})
		})
	}

	report, err := desk.Read(ctx, v, actor, func(rd desk.Reader) (*Report, error) { return Read(ctx, rd, q) })
	wg.Wait()
	return report, baseline, cmp.Or(err, baselineErr)
}

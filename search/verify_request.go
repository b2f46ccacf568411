// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"time"

	"github.com/RoaringBitmap/roaring/v2"
)

// verification holds what the searches of one request have found out about phrases, and their common time
// limit. It is not safe for concurrent use.
type verification struct {
	now      func() time.Time
	start    time.Time // of the first search
	verdicts map[verdictKey]*verdicts
}

// verdictKey identifies a phrase in a segment.
type verdictKey struct {
	segment      *columns
	phrase       string // see phrase.key
	messagesOnly bool
}

// verdicts lists the documents that were checked for a phrase, and those that contain it.
type verdicts struct{ checked, found roaring.Bitmap }

type verificationKey struct{}

// ForRequest returns a context in which consecutive searches verify each document at most once, and share
// one time limit for that.
func ForRequest(ctx context.Context) context.Context {
	if verificationOf(ctx) != nil {
		return ctx
	}
	return context.WithValue(ctx, verificationKey{}, &verification{now: time.Now, verdicts: map[verdictKey]*verdicts{}})
}

func verificationOf(ctx context.Context) *verification {
	v, _ := ctx.Value(verificationKey{}).(*verification)
	return v
}

// deadline returns the time at which a share of the request's timeout has passed.
func (v *verification) deadline(timeout time.Duration, share float64) time.Time {
	if v.start.IsZero() {
		v.start = v.now()
	}
	return v.start.Add(time.Duration(share * float64(timeout)))
}

func (v *verification) verdictsFor(key verdictKey) *verdicts {
	if v.verdicts[key] == nil {
		v.verdicts[key] = &verdicts{}
	}
	return v.verdicts[key]
}

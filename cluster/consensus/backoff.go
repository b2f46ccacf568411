// SPDX-License-Identifier: Apache-2.0

package consensus

import "time"

const (
	decayInterval  = time.Minute // the count drops by one after each interval without a false alarm
	maxFalseAlarms = 3           // cap on the count
)

// backoff computes the election timeout multiplier. A false alarm is a term that ended although its
// leader was only slow. The first has no effect, and each further one doubles the timeout, up to a
// factor of four. The count decays by one per minute. The zero value is ready to use.
type backoff struct {
	count int       // false alarms, before decay
	term  uint64    // term of the last false alarm
	last  time.Time // time of the last false alarm
}

// add counts a false alarm and reports whether it is new. Several nodes may report the same term,
// some of them late.
func (b *backoff) add(term uint64, now time.Time) bool {
	if term <= b.term {
		return false
	}
	*b = backoff{count: min(b.falseAlarms(now)+1, maxFalseAlarms), term: term, last: now}
	return true
}

// falseAlarms returns how many false alarms still count.
func (b *backoff) falseAlarms(now time.Time) int {
	return max(0, b.count-int(now.Sub(b.last)/decayInterval))
}

// factor returns the timeout multiplier.
func (b *backoff) factor(now time.Time) int { return 1 << max(0, b.falseAlarms(now)-1) }

// untilDecay returns the time until the count next decays.
func (b *backoff) untilDecay(now time.Time) time.Duration {
	return decayInterval - now.Sub(b.last)%decayInterval
}

// SPDX-License-Identifier: Apache-2.0

package consensus

import "time"

const (
	calmStep  = time.Minute // each one without a false alarm takes one off the count
	maxAlarms = 3           // more aren't counted
)

// backoff is the rule for how long nodes wait for a silent leader. A false alarm is a term that ended although its leader was only
// slow. One changes nothing; each further one doubles the timeouts, up to four times their usual length; and each calm minute takes
// one back. The zero value is a calm desk.
type backoff struct {
	count int       // of the false alarms, at the last one
	term  uint64    // of the last one
	last  time.Time // when it was added
}

// add counts a false alarm, and reports whether it is news. Several nodes may report the same term, and some of them late.
func (b *backoff) add(term uint64, now time.Time) bool {
	if term <= b.term {
		return false
	}
	*b = backoff{count: min(b.alarms(now)+1, maxAlarms), term: term, last: now}
	return true
}

// alarms returns how many false alarms still count.
func (b *backoff) alarms(now time.Time) int { return max(0, b.count-int(now.Sub(b.last)/calmStep)) }

// factor returns by how much the usual timeouts are multiplied.
func (b *backoff) factor(now time.Time) int { return 1 << max(0, b.alarms(now)-1) }

// nextStep returns how long it is until the current calm minute is over.
func (b *backoff) nextStep(now time.Time) time.Duration { return calmStep - now.Sub(b.last)%calmStep }

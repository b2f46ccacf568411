// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// waitBuckets are the upper bounds of the wait histogram's buckets. No estimate is given for longer
// waits.
var waitBuckets = [...]time.Duration{time.Minute, 2 * time.Minute, 3 * time.Minute, 5 * time.Minute, 10 * time.Minute}

// The wait estimate uses the last waitDays open days, and needs at least minWaitSamples samples.
const (
	waitDays       = 28
	minWaitSamples = 10
)

// waitCounts is a histogram of waits over waitBuckets. The last bucket counts longer waits.
type waitCounts [len(waitBuckets) + 1]uint64

// waitHour is a department's wait histogram for one hour. Hours without waits have no record, so
// the days that have records are the department's open days.
type waitHour struct {
	Department string `departure:"history"`
	Hour       uint64 // since the epoch
	Counts     waitCounts
}

func (w *waitHour) table() Table { return "wait" }
func (w *waitHour) key() key     { return departmentKey(w.Department).num(w.Hour) }

// firstWait is how long a chat waited until the claim that led to its first reply, or until it was
// missed. Chat itself only records the latest claim.
type firstWait struct {
	Chat uint64
	Wait uint64 // milliseconds

	// When and where the wait ended, which identifies the waitHour that counts it.
	At         Time   `since:"6"`
	Department string `since:"6" departure:"history"`
}

func (w *firstWait) table() Table { return "first-wait" }
func (w *firstWait) key() key     { return chatKey(w.Chat) }

func (w *firstWait) duration() time.Duration { return time.Duration(w.Wait) * time.Millisecond }

func hourOf(t Time) uint64 { return uint64(max(t, 0)) / uint64(time.Hour/time.Millisecond) }

// countWait records the wait of a chat that is being claimed or missed. If the chat is requeued
// before its first reply, the same wait continues.
func (s *state) countWait(chat *Chat) {
	if (chat.ClaimedAt != 0 && chat.Answered) || chat.Practice() {
		return
	}
	if chat.MissedAt != 0 { // it was counted then
		return
	}

	s.uncountWait(chat)
	put(s, &firstWait{
		Chat:       chat.Number,
		Wait:       uint64(s.waitTime(chat) / time.Millisecond),
		At:         s.now,
		Department: chat.Department,
	})

	w := get[waitHour](s, departmentKey(chat.Department).num(hourOf(s.now)))
	if w == nil {
		w = &waitHour{Department: chat.Department, Hour: hourOf(s.now)}
		s.pruneWaits(chat.Department)
	}

	w.Counts[waitBucket(s.waitTime(chat))]++
	put(s, w)
}

// uncountWait removes a requeued chat's earlier wait from the histogram, so that it counts once.
func (s *state) uncountWait(chat *Chat) {
	earlier := get[firstWait](s, chatKey(chat.Number))
	if earlier == nil || earlier.At == 0 {
		return
	}

	w := get[waitHour](s, departmentKey(earlier.Department).num(hourOf(earlier.At)))
	if bucket := waitBucket(earlier.duration()); w != nil && w.Counts[bucket] > 0 {
		w.Counts[bucket]--
		putOrRemove(s, w, w.Counts.total() > 0)
	}
}

func waitBucket(d time.Duration) int {
	bucket, _ := slices.BinarySearch(waitBuckets[:], d)
	return bucket
}

// pruneWaits removes the hours of a department that are older than its last waitDays open days.
func (s *state) pruneWaits(department string) {
	_, old := waitHours(s.tx, department)
	for _, w := range old {
		remove(s, w)
	}
}

// waitHours returns the hours of a department's last waitDays open days, and the older ones, newest
// first.
func waitHours(src ReadTx, department string) (recent, old []*waitHour) {
	all := scan[waitHour](src, Range{Prefix: string(departmentKey(department)), Desc: true})
	days := 0
	for i, w := range all {
		if i == 0 || w.Hour/24 != all[i-1].Hour/24 {
			days++
		}
		if days > waitDays {
			return all[:i], all[i:]
		}
	}

	return all, nil
}

func (w *waitCounts) total() (all uint64) {
	for _, n := range w {
		all += n
	}
	return all
}

// percentile80 returns the upper bound of the bucket with the 80th percentile, or 0 if that is the
// overflow bucket or there are too few samples.
func (w *waitCounts) percentile80() time.Duration {
	all := w.total()
	sum := uint64(0)
	if all < minWaitSamples {
		return 0
	}

	for i, bound := range waitBuckets {
		sum += w[i]
		if sum*5 >= all*4 {
			return bound
		}
	}
	return 0
}

func (w *waitCounts) merge(o *waitCounts) {
	for i, n := range o {
		w[i] += n
	}
}

// WaitMinutes estimates the wait of a patron who arrives now: the 80th percentile of recent waits,
// rounded up to 1, 2, 3, 5 or 10 minutes, or 0 if there is no reliable estimate. It uses the same
// hour of the week or, if that has too few samples, all hours.
func (r Reader) WaitMinutes(department string, now Time) int {
	const week = 7 * 24
	var same, all waitCounts
	recent, _ := waitHours(r.src, department)
	for _, w := range recent {
		all.merge(&w.Counts)
		if w.Hour%week == hourOf(now)%week {
			same.merge(&w.Counts)
		}
	}

	if same.total() >= minWaitSamples {
		return int(same.percentile80() / time.Minute)
	}
	return int(all.percentile80() / time.Minute)
}

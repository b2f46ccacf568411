// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// waitSteps are the times that an expected wait is rounded up to. Nothing is said about longer ones.
var waitSteps = [...]time.Duration{time.Minute, 2 * time.Minute, 3 * time.Minute, 5 * time.Minute, 10 * time.Minute}

// An expected wait is computed from the last waitDays open days, unless those have fewer than fewWaits waits.
const (
	waitDays = 28
	fewWaits = 10
)

// waitCounts counts waits by the smallest step that they stay within; the last element counts longer ones.
type waitCounts [len(waitSteps) + 1]uint64

// waitHour counts the waits of a department in one hour of one day. Hours without waits have none, so a department's newest 28 days
// here are its last open days.
type waitHour struct {
	Department string
	Hour       uint64 // since the epoch
	Counts     waitCounts
}

func (w *waitHour) table() Table { return "wait" }
func (w *waitHour) key() key     { return departmentKey(w.Department).num(w.Hour) }

// firstWait is how long a chat's patron waited until somebody claimed it who answered, or until it was missed. The chat itself only
// knows when it was last claimed.
type firstWait struct {
	Chat uint64
	Wait uint64 // milliseconds
}

func (w *firstWait) table() Table { return "first-wait" }
func (w *firstWait) key() key     { return chatKey(w.Chat) }

// firstWaits returns a function that tells how long the patrons of some chats, sorted by number, waited until somebody claimed
// them. For chats without a firstWait, it is the time until the last claim.
func firstWaits(src Source, page []*Chat) func(*Chat) time.Duration {
	known := map[uint64]time.Duration{}
	if len(page) > 0 {
		for _, w := range scan[firstWait](src, Range{After: string(chatKey(page[0].Number - 1)), Limit: len(page)}) {
			known[w.Chat] = time.Duration(w.Wait) * time.Millisecond
		}
	}
	return func(chat *Chat) time.Duration {
		if wait, ok := known[chat.Number]; ok {
			return wait
		}
		return max(0, chat.ClaimedAt.Sub(chat.Since))
	}
}

func hourOf(t Time) uint64 { return uint64(max(t, 0)) / uint64(time.Hour/time.Millisecond) }

// countWait counts how long a chat waited that is now claimed or missed. If it returns to the queue before anybody has answered,
// the wait goes on.
func (s *state) countWait(chat *Chat) {
	if chat.ClaimedAt != 0 && (chat.Answered || s.meta.Level < level4) || chat.Practice() {
		return
	}
	if s.meta.Level >= level3 {
		put(s, &firstWait{Chat: chat.Number, Wait: uint64(s.waited(chat) / time.Millisecond)})
	}
	w := get[waitHour](s, departmentKey(chat.Department).num(hourOf(s.now)))
	if w == nil {
		w = &waitHour{Department: chat.Department, Hour: hourOf(s.now)}
		s.forgetWaits(chat.Department)
	}
	w.Counts.add(s.waited(chat))
	put(s, w)
}

func (w *waitCounts) add(d time.Duration) {
	step, _ := slices.BinarySearch(waitSteps[:], d)
	w[step]++
}

// forgetWaits removes the hours of a department that are older than its last waitDays open days.
func (s *state) forgetWaits(department string) {
	_, old := waitHours(s.tx, department)
	for _, w := range old {
		remove(s, w)
	}
}

// waitHours returns the hours of a department's last waitDays open days, and the older ones, newest first.
func waitHours(src Source, department string) (recent, old []*waitHour) {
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

// percentile80 returns the step that 80 % of the waits stay within; 0 if they are longer than the last step or too few.
func (w *waitCounts) percentile80() time.Duration {
	all, sum := w.total(), uint64(0)
	if all < fewWaits {
		return 0
	}
	for i, most := range waitSteps {
		if sum += w[i]; sum*5 >= all*4 {
			return most
		}
	}
	return 0
}

func (w *waitCounts) plus(o *waitCounts) {
	for i, n := range o {
		w[i] += n
	}
}

// WaitMinutes returns how long a patron who arrives now will probably wait in a department: 80 % of the waits stayed within these
// 1, 2, 3, 5 or 10 minutes. 0 means that there is no honest answer. It considers the same hour of the week first and, if that had
// too few waits, all hours.
func (r Reader) WaitMinutes(department string, now Time) int {
	const week = 7 * 24
	var same, all waitCounts
	recent, _ := waitHours(r.src, department)
	for _, w := range recent {
		all.plus(&w.Counts)
		if w.Hour%week == hourOf(now)%week {
			same.plus(&w.Counts)
		}
	}
	if same.total() >= fewWaits {
		return int(same.percentile80() / time.Minute)
	}
	return int(all.percentile80() / time.Minute)
}

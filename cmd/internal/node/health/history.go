// SPDX-License-Identifier: Apache-2.0

package health

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"
)

// Timing sets how quickly problems are reported.
type Timing struct {
	Interval time.Duration // between two checks
	Lasting  time.Duration // how long a problem must be present, in total, before it is emailed
	Recovery time.Duration // how long it must be absent to count as resolved
}

// DefaultTiming returns the timing of a real desk.
func DefaultTiming() Timing {
	return Timing{Interval: alertInterval, Lasting: 5 * time.Minute, Recovery: 10 * time.Minute}
}

// key identifies a problem while its details change. A user-caused problem does not continue a
// failure that has the same symptom.
func (p problem) key() string {
	name := cmp.Or(p.title, symptom(strings.TrimPrefix(p.text, peerPrefix(p.peer))))
	return fmt.Sprintf("%s/%t/%s", p.peer, p.userCaused, name)
}

// symptom returns the first clause of a problem's text, without numbers.
func symptom(text string) string {
	text, _, _ = strings.Cut(text, ": ")
	text, _, _ = strings.Cut(text, ". ")
	return strings.Join(strings.FieldsFunc(text, unicode.IsDigit), "")
}

// episode is a problem from its first sighting until it is resolved. It may come and go meanwhile.
type episode struct {
	lastSeen  time.Time
	present   time.Duration // in total, between consecutive sightings
	announced bool
	noEmail   bool // it neither starts a digest nor delays the recovery message
}

// assessment is the result of a periodic check.
type assessment struct {
	current   []string // all problems
	announced []string // those that a check has announced to the connected admins
	digest    []string // those that an email lists
	lasting   bool     // one of them warrants a digest
	recovered bool     // there has been nothing to email about for Timing.Recovery
	sender    bool     // this node emails the admins
}

// history follows the problems over time. Every node keeps one, so that a new leader knows how long
// they have lasted. It is safe for concurrent use.
type history struct {
	mu        sync.Mutex
	started   time.Time
	checked   time.Time
	episodes  map[string]*episode
	wasSender bool
	troubled  bool // admins may have been told of a problem, but not of the recovery
	latest    assessment
}

// record adds the result of a check, and returns what to tell the connected admins, if anything.
func (h *history) record(now time.Time, timing Timing, list []problem, sender bool) (notice string) {
	h.mu.Lock()
	defer h.mu.Unlock()

	if h.episodes == nil {
		h.episodes = map[string]*episode{}
		h.started = now
	}

	// A new sender waits for one check, by which time it has its predecessor's emailState.
	h.latest = assessment{current: texts(list), sender: sender && h.wasSender}
	h.wasSender = sender

	var news []string
	for _, p := range list {
		e := h.episodes[p.key()]
		if e == nil {
			e = &episode{noEmail: p.failedAlert || p.userCaused}
			h.episodes[p.key()] = e
		} else if e.lastSeen.Equal(h.checked) {
			e.present += now.Sub(h.checked)
		}
		e.lastSeen = now

		if e.present > 0 && !e.announced {
			e.announced = true
			h.troubled = true
			if !p.hasEvent {
				news = append(news, p.text)
			}
		}
		if e.announced && !p.hasEvent {
			h.latest.announced = append(h.latest.announced, p.text)
		}

		if e.present >= timing.Lasting && !e.noEmail {
			h.latest.lasting = true
		}
		if !p.failedAlert {
			h.latest.digest = append(h.latest.digest, p.text)
		}
	}
	h.checked = now

	maps.DeleteFunc(h.episodes, func(_ string, e *episode) bool { return now.Sub(e.lastSeen) >= timing.Recovery })
	h.latest.recovered = now.Sub(h.started) >= timing.Recovery // a restart is not a recovery
	for _, e := range h.episodes {
		if e.announced && !e.noEmail {
			h.latest.recovered = false
		}
	}

	if h.troubled && len(h.episodes) == 0 {
		h.troubled = false
		return "The desk's problems are resolved."
	}
	return noticeText(news)
}

func (h *history) assessment() assessment {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.latest
}

func noticeText(list []string) string {
	if len(list) == 0 {
		return ""
	}
	return "The desk needs attention:\n- " + strings.Join(list, "\n- ")
}

// Current returns the problems as of the last periodic check. Unlike Status, it never blocks. The
// caller must not modify the result.
func (m *Monitor) Current() []string { return m.history.assessment().current }

// Notice returns a message for an admin who connects, or "" if there are no problems. It omits those
// that the next check will announce. Problems that have an event are read from the store, because
// the event may have been sent since the last check, and no check announces them.
func (m *Monitor) Notice(ctx context.Context) string {
	members, _ := m.Store.Members.List(ctx) // the periodic check reports an unreadable store
	list := slices.Clone(m.history.assessment().announced)

	for _, p := range m.eventProblems(ctx, members, m.Store.Now()) {
		if p.hasEvent && !slices.Contains(list, p.text) {
			list = append(list, p.text)
		}
	}
	return noticeText(list)
}

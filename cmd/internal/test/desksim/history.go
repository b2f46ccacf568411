// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"math/rand/v2"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// historySteps is the length of a history. Many short histories find more than a few long ones.
const historySteps = 70

// history is a repeatable run of the simulation.
type history struct {
	seed      uint64
	level     uint64 // the feature level at which the promises must hold
	upgradeAt int    // the first step at that level; 0 = the desk starts there
	bug       func(*simulation, desk.Command) desk.Command
	steps     []step // set by generate
}

// newHistory returns the history of a seed. Every fifth begins at desk.Floor.
func newHistory(seed, level uint64) *history {
	h := &history{seed: seed, level: level}
	if seed%5 == 4 {
		h.upgradeAt = historySteps / 2
	}
	return h
}

// generate draws the history's steps while it plays them.
func (h *history) generate() *simulation {
	s, generators := h.begin()
	seeds := rand.NewPCG(h.seed, 2)

	h.steps = nil
	for n := 1; n <= historySteps && s.failure == nil; n++ {
		h.upgradeBefore(s, n)
		h.steps = append(h.steps, s.runNext(n, seeds, generators))
	}

	// The previous level keeps its defects, so the desk is upgraded just before it meets one.
	if s.failure != nil && s.level() < h.level {
		h.upgradeAt = s.step
		return h.generate()
	}

	s.finish()
	return s
}

// runNext tries steps until one has something to do, and returns it.
func (s *simulation) runNext(number int, seeds rand.Source, generators []*generator) (next step) {
	for range 100 {
		next = step{number, seeds.Uint64()}
		if s.run(next, generators) {
			break
		}
	}
	return next
}

// replay plays some of the history's steps.
func (h *history) replay(steps []step) *simulation {
	s, generators := h.begin()
	for _, st := range steps {
		h.upgradeBefore(s, st.number)
		s.run(st, generators)
		if s.failure != nil {
			return s
		}
	}

	h.upgradeBefore(s, historySteps)
	s.finish()
	return s
}

func (h *history) begin() (*simulation, []*generator) {
	s := newSimulation(h.seed, h.level)
	if h.upgradeAt == 0 {
		s.setUp(h.level)
	} else {
		s.setUp(desk.Floor)
	}
	if s.chance(25) {
		s.addLibraries()
	}

	s.bug = h.bug
	s.watchPromises()
	return s, s.mix(h.seed)
}

func (h *history) upgradeBefore(s *simulation, step int) {
	if step >= h.upgradeAt && s.level() < h.level {
		s.asNode(&desk.RaiseLevel{Level: h.level})
	}
}

// shrink removes steps for as long as the history still fails in the same way, and returns the last
// failing run.
func (h *history) shrink(failed *simulation) *simulation {
	for size := max(len(h.steps)/2, 1); size > 0; {
		before := len(h.steps)
		for end := len(h.steps); end > 0; end -= size {
			fewer := slices.Concat(h.steps[:max(end-size, 0)], h.steps[end:])
			s := h.replay(fewer)
			if s.failure != nil && s.failure.kind == failed.failure.kind && s.level() == h.level {
				h.steps = fewer
				failed = s
			}
		}

		if size > 1 || len(h.steps) == before {
			size /= 2
		}
	}
	return failed
}

// report describes a failure and the commands that led to it.
func (s *simulation) report() string {
	lines := []string{s.failure.promise + ": " + s.failure.message}
	for _, entry := range s.log[:s.failure.logged] {
		if entry.step > 0 && entry.Effective && !isRoutine(entry) {
			lines = append(lines, entry.String())
		}
	}
	return strings.Join(lines, "\n")
}

// isRoutine reports whether an entry would only lengthen a report.
func isRoutine(e Entry) bool {
	switch x := e.Envelope.Command.(type) {
	case *desk.FireTimer:
		return slices.Contains([]desk.TimerKind{desk.TimerMissedList, desk.TimerDuty, desk.TimerStaffReconnect, desk.TimerRing, desk.TimerRingAck}, x.Timer.Kind)
	case *desk.ComposeMail, *desk.ClaimMail, *desk.MailDataSent, *desk.CloseSession:
		return true
	}
	return e.Reply.Value == desk.ResultMore
}

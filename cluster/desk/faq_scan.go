// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// FAQScan is the state of the latest search for frequent questions in a library's past chats. The
// leader runs it, and a new leader starts an unfinished one again.
type FAQScan struct {
	Library   string // "" = the departments outside any library
	Number    uint64 // counts the scans; 0 = there has been none
	Percent   uint64
	Finished  Time // 0 while it runs
	Truncated bool // it found more questions than it could list
}

func (x *FAQScan) table() Table { return "faq-scan" }
func (x *FAQScan) key() key     { return key("").word(x.Library) }

// Running reports whether the scan has been requested and has not finished.
func (x FAQScan) Running() bool { return x.Number != 0 && x.Finished == 0 }

func latestFAQScan(src ReadTx, library string) FAQScan {
	none := &FAQScan{Library: library}
	return *cmp.Or(load[FAQScan](src, none.key()), none)
}

// FAQScans returns the latest scan of each library whose FAQs the actor may edit.
func (r Reader) FAQScans() (out []FAQScan) {
	for _, library := range r.writableFAQLibraries() {
		out = append(out, latestFAQScan(r.src, library))
	}
	return out
}

// writableFAQLibraries lists the libraries whose FAQs the actor may edit, with "" for the shared FAQs.
func (r Reader) writableFAQLibraries() []string {
	return slices.DeleteFunc(append(r.FAQLibraries(0), ""), func(library string) bool { return !r.CanWriteFAQs(library) })
}

// RunningFAQScans lists the unfinished scans. Nodes only.
func (r Reader) RunningFAQScans() []*FAQScan {
	return slices.DeleteFunc(scanAuthorized[FAQScan](r, NodeOperations, Range{}), func(x *FAQScan) bool { return !x.Running() })
}

// StartFAQScan requests a scan, unless one is running.
type StartFAQScan struct{ Library string }

func (x *StartFAQScan) apply(s *state) (Result, error) {
	if err := s.authorizeFAQs(x.Library); err != nil {
		return Result{}, err
	}

	if latest := latestFAQScan(s.tx, x.Library); !latest.Running() {
		put(s, &FAQScan{Library: x.Library, Number: latest.Number + 1})
	}
	return Result{}, nil
}

// MinedQuestion refers to one example of a question that a scan found.
type MinedQuestion struct {
	Chat, MessageNumber uint64
	Count               uint64 // how many of the department's chats ask it
}

// MaxMinedQuestions limits the result of a scan.
const MaxMinedQuestions = 500

// ReportFAQScan records a scan's progress. At 100 percent it ends the scan, and Questions replace
// the unreviewed results of the previous one. A report for any but the running scan is ignored.
type ReportFAQScan struct {
	Library   string
	Number    uint64
	Percent   uint64
	Questions []MinedQuestion
	Truncated bool
}

func (x *ReportFAQScan) apply(s *state) (Result, error) {
	if x.Percent > 100 || len(x.Questions) > MaxMinedQuestions {
		return Result{}, refuse(Invalid)
	}

	latest := latestFAQScan(s.tx, x.Library)
	if !latest.Running() || latest.Number != x.Number {
		return Result{}, nil
	}

	latest.Percent = x.Percent
	if x.Percent == 100 {
		latest.Finished = s.now
		latest.Truncated = x.Truncated
		s.replaceMinedPhrasings(x.Library, x.Questions)
	}

	put(s, &latest)
	return Result{}, nil
}

func (s *state) replaceMinedPhrasings(library string, questions []MinedQuestion) {
	for _, w := range find[Phrasing](s, phrasingsIn(PhrasingMined)) {
		if slices.Contains(w.Libraries, library) {
			remove(s, w)
		}
	}

	for _, q := range questions {
		w := &Phrasing{Number: q.Chat, Entry: q.MessageNumber, Count: q.Count, State: PhrasingMined, At: s.now, Libraries: []string{library}}
		if old := get[Phrasing](s, w.key()); old == nil || old.pending() {
			put(s, w)
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// A signature or a pasted sentence repeats removed text with less of its context than a quote has.
// Such text is only flagged, so the match can be looser than for masking.

// telltaleContext is the length of fingerprint from which a context counts, whatever it surrounds.
const telltaleContext = 8

var (
	sentenceBreak = lazyregexp.New(`[.!?]\s|[。！？]`)
	// detailMark matches a sign of a label or of contact details, which tells "Tel 0161" from "Dear Ana".
	detailMark = lazyregexp.New(`[\pN@:]`)
)

// ownTextRepeats reports whether the unquoted lines have text in the immediate context of a gap.
func (c *comparison) ownTextRepeats(gaps []gap) bool {
	var own strings.Builder
	for _, l := range c.lines {
		if !l.quoted {
			own.WriteString(l.text + "\n")
		}
	}

	s := newSearchText(own.String(), true)
	for _, whole := range gaps {
		for _, g := range whole.excerpts() {
			telltale := len(fingerprint(g.before+g.after)) >= telltaleContext
			for _, p := range s.find(g) {
				text := s.text[p.from:p.to]
				if (telltale || detailMark().MatchString(g.before+text)) && !placeholders().MatchString(text) && c.mayBeRemoved(s, p) {
					return true
				}
			}
		}
	}
	return false
}

// mayBeRemoved reports whether a span that fits a gap needs checking. A line that the thread already
// has does not, unless it may be from a message that is itself unchecked.
func (c *comparison) mayBeRemoved(s *searchText, p span) bool {
	return p.to-p.from <= maxRemovedBytes && (c.thread.Flagged || !c.touchesKnownLine(s, p))
}

// excerpts returns g with each side of its context cut to the sentence, the line or the adjacent line.
func (g gap) excerpts() (all []gap) {
	earlier := placeholders().Split(g.before, -1)
	g.before = earlier[len(earlier)-1]

	lineBefore, lineAfter := g.ownLine()
	above := strings.Split(g.before, "\n")
	below := strings.Split(g.after, "\n")
	sentences := sentenceBreak().Split(g.before, -1)
	befores := []string{lineBefore, sentences[len(sentences)-1], strings.Join(above[max(0, len(above)-2):], "\n")}
	afters := []string{lineAfter, sentenceBreak().Split(g.after, 2)[0], strings.Join(below[:min(2, len(below))], "\n")}

	for _, before := range befores {
		for _, after := range afters {
			v := gap{before: before, placeholder: g.placeholder, after: after}
			if len(fingerprint(before+after)) >= minContext && !slices.Contains(all, v) {
				all = append(all, v)
			}
		}
	}
	return all
}

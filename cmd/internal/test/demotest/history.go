// SPDX-License-Identifier: Apache-2.0

package demotest

import (
	"fmt"
	"slices"
)

// ManyScripts has what programs tend to change on the way: an umlaut, an emoji of several code points, text that runs from the right,
// markup and an entity.
const ManyScripts = `Grüße 👩‍🏫👋 مرحبا <b>&amp;</b> "q" \n 'x' {{.}}`

// CheckHistory compares a patron's acknowledgements with a node's events and returns all
// violations. Each acknowledged message must appear exactly once with its text and seq, and seq
// must strictly increase.
func CheckHistory(acked []Ack, events []Event) []string {
	var wrong []string
	byID := map[string][]Event{}
	texts := map[string]int{}
	var last uint64
	for _, e := range events {
		if e.Seq <= last {
			wrong = append(wrong, fmt.Sprintf("seq %d comes after %d", e.Seq, last))
		}
		last = e.Seq
		if e.Kind != "message" || e.From != "patron" {
			continue
		}
		byID[e.ID] = append(byID[e.ID], e)
		texts[e.Text]++
	}
	for id, es := range byID {
		if len(es) > 1 {
			wrong = append(wrong, fmt.Sprintf("id %s is there %d times", id, len(es)))
		}
	}
	for text, n := range texts {
		if n > 1 {
			wrong = append(wrong, fmt.Sprintf("%q is there %d times", text, n))
		}
	}
	for _, a := range acked {
		es := byID[a.ID]
		switch {
		case len(es) == 0:
			wrong = append(wrong, fmt.Sprintf("%q was acknowledged with seq %d and is lost", a.Text, a.Seq))
		case es[0].Text != a.Text:
			wrong = append(wrong, fmt.Sprintf("%q became %q", a.Text, es[0].Text))
		case es[0].Seq != a.Seq:
			wrong = append(wrong, fmt.Sprintf("%q was acknowledged with seq %d and has %d", a.Text, a.Seq, es[0].Seq))
		}
	}
	return wrong
}

// CheckAnswers compares what the server acknowledged with what the patron of the chat reads: each
// message exactly once.
func CheckAnswers(acked []string, events []Event) []string {
	var wrong []string
	there := map[string]int{}
	for _, e := range events {
		if e.Kind == "message" && e.From == "staff" {
			there[e.Text]++
			if !slices.Contains(acked, e.Text) {
				wrong = append(wrong, fmt.Sprintf("%q was never acknowledged", e.Text))
			}
		}
	}
	for _, text := range acked {
		if n := there[text]; n != 1 {
			wrong = append(wrong, fmt.Sprintf("%q was acknowledged and is there %d times", text, n))
		}
	}
	return wrong
}

// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

// A word that nothing has must not hide the matches of the others, however the tickets score.
func TestPartialMatchesFillBothTabs(t *testing.T) {
	for _, tickets := range []int{0, 1, maxRelaxedHits + 5} {
		const chats = maxRelaxedHits + 5

		x := open(t)
		var docs []Doc
		for i := range chats + tickets {
			d := line(fmt.Sprint(i), "I wonder whether I can renew the loan that I took out in the spring")
			d.Chat = uint64(i + 1)
			if i >= chats {
				d.Kind = Ticket
				d.Title = "Renew loan"
			}
			docs = append(docs, d)
		}
		x.add(docs...)

		for _, text := range []string{"renew dvd", "renew zzzqq", "renew loan Norway"} {
			for kind, stored := range map[Kind]int{ChatMessage: chats, Ticket: tickets} {
				got := x.search(text, Options{Group: true, Related: true, shownKinds: []Kind{kind}}).Total
				if want := min(stored, maxRelaxedHits); int(got) != want {
					t.Errorf("%s with %d tickets: got %d of kind %s, want %d", text, tickets, got, kind, want)
				}
			}
		}
	}
}

func TestPartOfCallNumberIsNoMatch(t *testing.T) {
	td := newTestDesk(t)
	for i, question := range []string{"Where is the atlas?", "Is room 73 free?", "I need 823.914", "Where is PR6.5?"} {
		td.converse(&desk.OpenChat{ID: fmt.Sprint(i), Question: question})
	}

	for text, want := range map[string]string{"QA76.1": "", "QA76.73": "", "823.914 giraffe": "3", "PR6.73": "4", "giraffe 73": "2"} {
		if got := sortedNumbers(td.page(text)); got != want {
			t.Errorf("%s: found %q, want %q", text, got, want)
		}
	}
}

func TestSpellingInContext(t *testing.T) {
	x := open(t)
	x.addMessages("renew the last book", "a late fee", "a group room", "my library card", "the town map")

	for text, want := range map[string]string{
		"renew bok": "bok:book", "late fe": "fe:fee", "grup room": "grup:group", "library crd": "crd:card", "town mpa": "mpa:map",
		"bok": "", "late bok": "", "renew Bok": "", "town MPA": "", `renew "bok"`: "", "renew -bok": "", "lost book": "", "library car": "",
	} {
		if got := fmt.Sprint(x.search(text, Options{Related: true}).Corrected); got != "map["+want+"]" {
			t.Errorf("%s: corrected %s, want %q", text, got, want)
		}
		if got := x.search(text, Options{}).Corrected; len(got) > 0 {
			t.Errorf("%s: a strict search corrected %v, want nothing", text, got)
		}
	}
}

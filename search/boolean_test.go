// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/search/query"
)

// addChats indexes chats, numbered from 1, that consist of the given messages.
func (x *testIndex) addChats(chats ...[]string) {
	var docs []Doc
	for i, texts := range chats {
		chat := &desk.Chat{Number: uint64(i + 1), Opened: desk.TimeOf(day)}
		var messages []*desk.ChatMessage
		for _, text := range texts {
			m := &desk.ChatMessage{Seq: uint64(len(docs)), At: chat.Opened, Text: text}
			messages = append(messages, m)
			docs = append(docs, messageDoc(chatMetadata(chat), m))
		}
		docs = append(docs, chatDoc(chat, messages))
	}
	x.add(docs...)
}

func TestBooleanSearch(t *testing.T) {
	x := open(t)
	x.addChats([]string{"laptop", "late fee"}, []string{"laptop charger"}, []string{"the fee is late"}, []string{"atlas"})

	for q, want := range map[string][]uint64{
		"laptop NOT fee":             {2},
		`fee NOT "late fee"`:         {3},
		"laptop AND fee":             {1},
		"chargers OR atlas":          {2, 4},
		"zebra OR atl*":              {4},
		`"late fee" OR atlas`:        {1, 4},
		"(fee OR atlas) AND laptop":  {1},
		"(laptop AND fee) OR atlas":  {1, 4},
		"NOT (laptop OR atlas)":      {3},
		"charger OR id:3":            {2, 3},
		"laptop (zebra OR -charger)": {1},
	} {
		res := x.search(q, Options{Group: true, Facets: []string{"dept"}})
		var got []uint64
		for _, h := range res.Hits {
			got = append(got, h.Chat)
		}

		slices.Sort(got)
		if !slices.Equal(got, want) || int(res.Total) != len(want) {
			t.Errorf("%s: got %v with a total of %d, want %v", q, got, res.Total, want)
		}
	}
}

func TestFullNameKeepsOperators(t *testing.T) {
	names := nameDirectory{{key: query.Staff, id: "ana", names: []string{"Ana Lima"}}}
	if got, want := names.parse("staff:ana LIMA ILL NOT fee").String(), "ILL -fee staff:ana"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestNamedNumberRanksFirst(t *testing.T) {
	x := open(t)
	x.add(
		threadWith(&desk.Ticket{Number: 11, Name: "Ida Mae Berry", Subject: "Atlas"}).ticketDoc(),
		threadWith(&desk.Ticket{Number: 12, Subject: "Room 11"}, &desk.TicketEntry{Text: "11 people at 11"}).ticketDoc(),
	)

	for _, q := range []string{"#11", "11", "[#11]"} {
		if got, want := x.find(q, Options{Group: true}), ticketID(11)+" "+ticketID(12); got != want {
			t.Errorf("%s: got %q, want %q", q, got, want)
		}
	}
}

func threadWith(t *desk.Ticket, entries ...*desk.TicketEntry) *thread {
	return &thread{root: t, parts: []*desk.Ticket{t}, entries: entries}
}

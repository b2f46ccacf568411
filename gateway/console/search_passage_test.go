// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"testing"

	"refdesk/cluster/desk"
)

// fixedResults answers every search with the same page.
type fixedResults struct {
	fakeSearcher
	page desk.SearchResults
}

func (f fixedResults) Search(context.Context, desk.Actor, string, desk.SearchOptions) (desk.SearchResults, error) {
	return f.page, nil
}

func TestFindShowsAnswersAndTotal(t *testing.T) {
	reply := &desk.MatchingMessage{Role: string(desk.FromStaff), By: "ben", Text: desk.Excerpt{Text: "In the map room."}}
	hit := func(number uint64, role string, highlights []desk.Highlight, reply *desk.MatchingMessage) desk.SearchHit {
		text := desk.Excerpt{Text: "Tithe maps?", Highlights: highlights}
		return desk.SearchHit{Number: number, Name: "Mia", Text: text, Messages: []desk.MatchingMessage{{Role: role, Text: text}}, Reply: reply}
	}

	match := []desk.Highlight{{Start: 0, End: 5}}
	sr := newScriptRunner(t)
	sr.c.opts.Find = fixedResults{page: desk.SearchResults{Total: 40, Next: "4", Hits: []desk.SearchHit{
		hit(11, string(desk.FromPatron), match, reply),
		hit(12, string(desk.FromPatron), match, nil),
		hit(13, string(desk.FromPatron), nil, reply), // found by a filter, so the question is news
		hit(14, desk.FoundInNote, match, reply),
	}}}

	sr.assertTalk(`sally: !find "tithe maps" & tag:old`,
		"4 of 40 conversations:",
		`Chat 11, Mia, Ben: "In the map room."`,
		`Chat 12, Mia: "Tithe maps?"`,
		`Chat 13, Mia: "Tithe maps?"`,
		`ote): "Tithe maps?"`,
		"More: https://staff.desk.example/search?q=%22tithe+maps%22+%26+tag%3Aold\n")

	loose := desk.SearchResults{Relaxed: true, Total: 1, Hits: []desk.SearchHit{hit(11, string(desk.FromPatron), match, reply)}}
	sr.c.opts.Find = fixedResults{page: loose}
	sr.assertTalk("sally: !find tithe barns", `Chat 11, Mia: "Tithe maps?"`)
}

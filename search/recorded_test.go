// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestFindRecordedQuestions(t *testing.T) {
	td := newTestDesk(t)
	do := func(actor desk.Actor, c desk.Command) desk.Result {
		t.Helper()
		result, err := td.searcher.store.Do(t.Context(), desk.Request{Actor: actor, Command: c})
		if err != nil {
			t.Fatal(err)
		}
		return result
	}

	admin := desk.Actor{Kind: desk.AdminKind}
	do(admin, &desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps", RecordsText: true}})
	do(admin, &desk.RecordQuestion{Department: "maps", Channel: desk.ChannelDesk, Text: "Another department's map"})
	now := do(admin, &desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", RecordsText: true}}).At

	const day = 24 * time.Hour
	texts := []string{"Renewing tithe maps", "A map of the café", "如何续借图书", "Floods since March"}
	for i, text := range texts {
		at := now.Add(-time.Duration(i) * 2 * day)
		do(ana, &desk.RecordQuestion{Department: "reference", Channel: desk.ChannelPhone, Tag: "research", Text: text, At: at})
	}

	find := func(text string) desk.SearchResults {
		t.Helper()
		page, err := td.searcher.Search(t.Context(), ana, text, Options{Questions: 10, Now: now.Std()})
		if err != nil {
			t.Fatal(err)
		}
		return page
	}

	yesterday := now.Add(-day).Std().UTC().Format(time.DateOnly)
	for text, want := range map[string]string{
		"map": "01", "renew the map": "0", "CAFE": "1", "tith*": "0", "map -tithe": "1", "cafe OR flood": "13",
		`"tithe maps"`: "0", `"maps tithe"`: "", "续借": "2", "书": "2", "floods since March": "3",
		"dept:reference": "0123", "dept:maps": "", "map staff:ana staff:ben tag:research": "01", "map -staff:ana": "",
		"map last:1d": "0", "map -after:" + yesterday: "1", "map is:ticket": "", "": "", "?": "",
	} {
		got := ""
		for _, h := range find(text).Questions {
			got += fmt.Sprint(slices.Index(texts, h.Text.Text))
		}
		if got != want {
			t.Errorf("%q: got questions %q, want %q", text, got, want)
		}
	}

	for range maxScannedQuestions {
		do(ana, &desk.RecordQuestion{Department: "reference", Channel: desk.ChannelDesk, Text: "Where is the printer?"})
	}
	if got := find("cafe").Remarks; !strings.Contains(fmt.Sprint(got), "Only the newest") {
		t.Errorf("got remarks %q, want one about the limit", got)
	}
	if got := find("cafe before:" + yesterday).QuestionTotal; got != 1 {
		t.Errorf("got %d questions beyond the limit with a date filter, want 1", got)
	}
}

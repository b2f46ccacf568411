// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
)

func TestFindRenamedTags(t *testing.T) {
	f := newTestDesk(t)
	admin := desk.Actor{Kind: desk.AdminKind}
	f.do(admin, &desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", RecordsText: true}})
	for i, tags := range [][]string{{"Overdue"}, {"fines", "overdue"}, {"overdue"}} {
		department := []string{"reference", "reference", "digital"}[i]
		f.do(patron, &desk.AskQuestion{ID: formatNumber(uint64(i)), Department: department, Question: "A late atlas", Email: "p@example.org"})
		f.do(admin, &desk.TagTicket{Ticket: uint64(i + 1), Tags: tags})
	}
	f.do(ana, &desk.RecordQuestion{Department: "reference", Channel: desk.ChannelDesk, Tag: "borrowing", Text: "A late atlas"})
	f.do(admin, &desk.RenameTag{Department: "reference", Was: "overdue", Now: "fines"})
	f.do(admin, &desk.RenameTag{Department: "reference", Was: "borrowing", Now: "fines"})
	f.do(admin, &desk.SetTicketSubject{Ticket: 1, Subject: "Indexed again after the rename"})

	assertFinds := func(text string, questions int, want ...uint64) desk.SearchResults {
		t.Helper()
		page, err := f.searcher.Search(t.Context(), admin, text, Options{Questions: 5, Facets: []string{"tag"}})
		if err != nil {
			t.Fatal(err)
		}

		var got []uint64
		for _, h := range page.Hits {
			got = append(got, h.Number)
		}
		if slices.Sort(got); !slices.Equal(got, want) || page.QuestionTotal != questions {
			t.Errorf("%s: got %v and %d recorded questions, want %v and %d", text, got, page.QuestionTotal, want, questions)
		}
		return page
	}

	assertFinds("tag:fines", 1, 1, 2)
	assertFinds("tag:overdue", 1, 1, 2, 3)
	assertFinds("tag:overdue tag:FINES", 1, 1, 2)
	assertFinds("atlas -tag:fines", 0, 3)

	facets := assertFinds("atlas", 1, 1, 2, 3).Facets["tag"]
	if want := []desk.FacetCount{{Value: "fines", Docs: 2}, {Value: "overdue", Docs: 1}}; !cmp.Equal(facets, want) {
		t.Errorf("got facets %v, want %v", facets, want)
	}

	page, err := f.searcher.SearchOpened(t.Context(), desk.OpenedSearch{
		Text: "tag:fines", Tickets: true, OpenedFilter: desk.OpenedFilter{Departments: []string{"reference"}, To: 1 << 62},
	})
	if err != nil || len(page.Hits) != 2 {
		t.Errorf("the staff API's search: got %v, %v, want two tickets", page.Hits, err)
	}

	f.do(admin, &desk.SeparateTag{Department: "reference", Name: "overdue"})
	assertFinds("tag:fines", 1, 2)
}

func TestFindRenamedTagsByWord(t *testing.T) {
	f := newTestDesk(t)
	admin := desk.Actor{Kind: desk.AdminKind}
	f.do(admin, &desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference"}})
	for i, ticket := range []struct{ department, question, tag string }{
		{"reference", "A late atlas", "overdue"},
		{"reference", "An overdue atlas", "maps"},
		{"digital", "A late atlas", "overdue"},
		{"reference", "A late globe", "overdue"},
		{"reference", "A lost atlas", "IT"},
	} {
		f.do(patron, &desk.AskQuestion{ID: formatNumber(uint64(i)), Department: ticket.department, Question: ticket.question, Email: "p@example.org"})
		f.do(admin, &desk.TagTicket{Ticket: uint64(i + 1), Tags: []string{ticket.tag}})
	}
	f.do(admin, &desk.RenameTag{Department: "reference", Was: "overdue", Now: "Zloty charges"})
	f.do(admin, &desk.RenameTag{Department: "reference", Was: "IT", Now: "电脑"})

	assertFinds := func(text string, want ...uint64) desk.SearchResults {
		t.Helper()
		page, err := f.searcher.Search(t.Context(), admin, text, Options{})
		if err != nil {
			t.Fatal(err)
		}

		var got []uint64
		for _, h := range page.Hits {
			got = append(got, h.Number)
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("%s: got %v with the remarks %q, want %v", text, got, page.Remarks, want)
		}
		return page
	}

	assertFinds("zloty charge", 1, 4)
	assertFinds("zloty atlas", 1)
	assertFinds("zlo*", 1, 4)
	assertFinds(`"zloty charges"`, 1, 4)
	assertFinds(`"charges zloty"`)
	assertFinds("zloty OR maps", 1, 2, 4)
	assertFinds("atlas -zloty", 2, 3, 5)
	assertFinds("电脑", 5)

	page := assertFinds("zloty", 1, 4)
	for _, h := range page.Hits {
		if len(page.Remarks) > 0 || len(h.Details) != 1 || h.Details[0].Text.Text != "Zloty charges" {
			t.Errorf("got the details %+v and the remarks %q, want only the tag's new name", h.Details, page.Remarks)
		}
	}

	page, err := f.searcher.SearchOpened(t.Context(), desk.OpenedSearch{
		Text: "zloty", Tickets: true, OpenedFilter: desk.OpenedFilter{Departments: []string{"reference"}, To: 1 << 62},
	})
	if err != nil || len(page.Hits) > 0 {
		t.Errorf("the staff API's search: got %v, %v, want nothing, because it ignores details", page.Hits, err)
	}

	f.do(admin, &desk.SeparateTag{Department: "reference", Name: "overdue"})
	assertFinds("zloty")
}

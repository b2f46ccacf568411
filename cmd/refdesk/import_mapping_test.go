// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"io"
	"maps"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/faqfile"
	"refdesk/gateway/format/sheet"
)

func TestMappingPromptAndFile(t *testing.T) {
	read := func(file string, columns, values []string) (*importMapping, *faqfile.Table) {
		t.Helper()
		m, err := newImportMapping(faqfile.Headings(), file, columns, values)
		if err != nil {
			t.Fatal(err)
		}
		table, err := faqfile.Read(strings.NewReader("Question,Answer,Tier\nA?,a,East\nB?,b,West\n"), faqfile.Options{Overrides: m.given(), Table: true})
		if err != nil {
			t.Fatal(err)
		}
		return m, table
	}

	m, table := read("", []string{"Tier=state"}, nil)
	prompt := &prompter{in: bufio.NewReader(strings.NewReader("typo\npublished\n\n")), out: io.Discard}
	if err := prompt.askValues(t.Context(), fileFlags{mapping: m}, table.Report); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "mapping.json")
	if err := m.save(file, table.Report); err != nil {
		t.Fatal(err)
	}

	_, table = read(file, nil, []string{"tier=WEST=staff-only"})
	if table.FAQs[0].State != desk.FAQPublished || table.FAQs[1].State != desk.FAQStaffOnly {
		t.Errorf("got %+v, want A published and B staff only", table.FAQs)
	}

	for _, mistyped := range []string{"Tier=West=drfat", "Teir=West=draft"} {
		if m, table := read(file, nil, []string{mistyped}); m.check(table.Report) == nil {
			t.Errorf("%s: got no error", mistyped)
		}
	}
}

func TestColumnsAreAskedAboutOnce(t *testing.T) {
	m, _ := newImportMapping(faqfile.Headings(), "", nil, nil)
	var out strings.Builder
	prompt := &prompter{in: bufio.NewReader(strings.NewReader("Aera=topics\narea=topics\n")), out: &out}

	for _, wantQuestion := range []bool{true, false} {
		table, err := faqfile.Read(strings.NewReader("Question,Answer,Area,Tier\nA?,a,Maps,East\nB?,b,Fees,West\n"), faqfile.Options{Overrides: m.given(), Table: true})
		if strictErr := m.checkComplete(table.Report); (strictErr != nil) != wantQuestion {
			t.Errorf("--strict: got %v, want an error: %t", strictErr, wantQuestion)
		}

		asked, err := prompt.askColumns(t.Context(), fileFlags{names: faqfile.Headings(), mapping: m}, table.Report, err)
		if err != nil || asked != wantQuestion {
			t.Fatalf("asked = %t, %v, want %t\n%s", asked, err, wantQuestion, &out)
		}
	}
	if want := map[string]string{"Area": "topics", "Tier": ""}; !maps.Equal(m.Columns, want) {
		t.Errorf("columns = %q, want %q", m.Columns, want)
	}
}

func TestEnterDoesNotPublishAnAssumedGroup(t *testing.T) {
	m, err := newImportMapping(faqfile.Headings(), "", []string{"Group=group"}, nil)
	if err != nil {
		t.Fatal(err)
	}

	assumed := &sheet.Value{Text: "Desk manual", Choice: "published", Preset: "published", Assumed: true}
	target := sheet.Target{Options: []sheet.Option{{ID: "draft"}, {ID: "published"}}}
	report := sheet.Report{Values: []*sheet.ValueColumn{{Heading: "Group", Target: target, Values: []*sheet.Value{assumed}}}}

	prompt := &prompter{in: bufio.NewReader(strings.NewReader("\n")), out: io.Discard}
	err = prompt.askValues(t.Context(), fileFlags{mapping: m, grantsAccess: true}, report)
	if got := m.Values["Group"]["Desk manual"]; err != nil || got != "draft" {
		t.Errorf("got %q, %v; want draft", got, err)
	}
}

// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

func TestRestrictedFAQsAreDrafts(t *testing.T) {
	for _, tc := range []struct {
		headings, public, restricted string
		given                        sheet.Overrides
	}{
		{"draft", "FALSE", "TRUE", nil},
		{"draft", "false", "true", sheet.Overrides{"draft": "state"}},
		{"user_segment_ids", "[]", "[7]", nil},
		{"Status,Visibility", "Published,Everyone", "Published,Faculty", nil},
		{"Status,Group", "Published,Loans", "Published,Desk (internal)", nil},
		{"post_status,post_password", "publish,", "publish,secret", nil},
		{"Marking", "General", "Strictly confidential", nil},
		{"Notes", "check the link", "Don't publish until May", nil},
		{"OK for the website", "x", "", nil},
		{"Embargo", "", "until further notice", nil},
		{"KB Status", "Live", "Parked", nil},
		{"IsVisibleInPkb,IsVisibleInPrm", "true,false", "false,true", nil},
		{"introtext,access", ",1", ",3", nil},
		{"Status,Tier", "Public,Front", "Draft,Back", nil},
		{"ispublished", "2", "0", nil},
		{"Published", "x", "", nil},
		{"published_at", "2026-01-05 10:00", "NULL", nil},
		{"Members only?", "no", "yes", nil},
		{"Nur intern", "nein", "ja", nil},
		{"Scope", "General", "Staff only", nil},
		{"Statut", "Publié", "Brouillon", nil},
		{"folder_id,status", "7,2", "7,1", nil},
		{"catid,type", "7,0", "7,1", nil},
		{"Shared with", "Everyone", "Shelvers", nil},
		{"Category", "Staff picks", "Staff handbook", nil},
		{"folder_visibility,status", "1,2", "3,2", nil},
		{"In die FAQ aufnehmen", "Ja", "Nein", nil},
		{"Afficher sur le portail,Show on home page", "Oui,no", "Non,no", nil},
		{"Validité", "valide", "invalide", nil},
		{"Target audience", "Everyone", "Shelvers", nil},
		{"Editorial stage,ping_status", "Approved,closed", "With legal,closed", nil},
		{"Visible since", "2020-01-01", "2098-01-01", nil},
		{"Date d'expiration", "2098-01-01", "31/01/2020", nil},
		{"published_at", "1/25/2020", "2098-01-01", nil},
	} {
		file := fmt.Sprintf("title,body,%s\nA?,a,%s\nB?,b,%s\n", tc.headings, tc.public, tc.restricted)
		got := formatResult(Read(strings.NewReader(file), Options{Overrides: tc.given, Table: true}))
		if !strings.HasPrefix(got, "published a ") || !strings.Contains(got, "\ndraft b ") || strings.Contains(got, "secret") {
			t.Errorf("%s: got\n%swant only A published", tc.headings, got)
		}
	}

	got, err := ReadText(strings.NewReader("# A?\nvisibility: internal\nstate: published\na\n"))
	if err != nil || got[0].State != desk.FAQDraft {
		t.Errorf("text format: got %+v, %v, want a draft", got, err)
	}
}

func TestNumberAndShortAnswerColumns(t *testing.T) {
	got, err := Read(strings.NewReader("FAQ#,Title,Short Answer,Answer\n7,Dogs?,No,Not indoors."), Options{Table: true})
	if err != nil || got.FAQs[0].Question != "Dogs?" || got.FAQs[0].Answer != "No\n\nNot indoors." {
		t.Errorf("got %+v, %v, want the title with both answers", got.FAQs, err)
	}
}

func TestUnknownColumns(t *testing.T) {
	for _, tc := range []struct {
		headings, first, second, want string
		given                         sheet.Overrides
	}{
		{"Tier", "Front", "Back", "warn", nil},
		{"Tier", "", "2", "warn", nil},
		{"Vetted", "yes", "no", "unmapped", nil},
		{"Pulled on", "", "2026-01-05", "unmapped", nil},
		{"Campus access", "A", "B", "unmapped", nil},
		{"Status,Clearance", "Public,Front", "Public,Back", "unmapped", nil},
		{"Clearance", "Front", "Back", "import", sheet.Overrides{"clearance": ""}},
		{"Status,Stale", "Public,yes", "Public,no", "warn", nil},
		{"Tier", "Back office", "back office", "warn", nil},
		{"Tier", "Back office", "Back office", "import", sheet.Overrides{"tier": ""}},
		{"Clearance", "Back", "Back", "unmapped", nil},
		{"Tier", "", "", "import", nil},
		{"Post Type", "post", "post", "import", nil},
		{"Post Type", "handbook", "handbook", "warn", nil},
		{"Legacy ID,Ref,Checked", "1,K-101,2026-01-05", "2,K-102,2026-02-05", "import", nil},
		{"lastEditor,Pinned,Up votes", "Ida,yes,1", "Tom,no,0", "import", nil},
		{"Background", "", "This comes up at the start of term", "import", nil},
	} {
		file := fmt.Sprintf("title,body,%s\nA?,a,%s\nB?,b,%s\n", tc.headings, tc.first, tc.second)
		table, err := Read(strings.NewReader(file), Options{Overrides: tc.given, Table: true})

		values := len(slices.Compact([]string{tc.first, tc.second}))
		got := formatResult(table, err)
		switch {
		case table.Unmapped() == values && !strings.Contains(got, "published "):
			got = "unmapped"
		case strings.Count(got, "published ") != 2:
		case len(table.Remarks) > 0:
			got = "warn"
		default:
			got = "import"
		}
		if got != tc.want {
			t.Errorf("%s: got %s, want %s", file, got, tc.want)
		}
	}
}

func TestLabelInTitle(t *testing.T) {
	for title, want := range map[string]desk.FAQState{
		"[Internal] Keys":            desk.FAQDraft,
		"DRAFT: Fines":               desk.FAQDraft,
		"Alarm (staff only)":         desk.FAQDraft,
		"Private rooms: how to book": desk.FAQPublished,
	} {
		got, err := Read(strings.NewReader("Name,Answer__c\n"+title+",a"), Options{Table: true})
		if err != nil || got.FAQs[0].State != want {
			t.Errorf("%s: got %+v, %v, want %s", title, got.FAQs, err, want)
		}
	}
}

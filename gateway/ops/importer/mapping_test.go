// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// planMapped plans an import with choices of the form "heading=field" or "heading=value=option".
func planMapped(t *testing.T, d *Importer, kind desk.ImportKind, text string, choices ...string) (*Plan, error) {
	f := &File{Import: desk.Import{At: desktest.Start, By: "nora"}, Body: strings.NewReader(text)}
	for _, choice := range choices {
		name, value, _ := strings.Cut(choice, "=")
		if cell, option, ok := strings.Cut(value, "="); ok {
			name = sheet.ValueKey(name, cell)
			value = option
		}
		f.Columns = append(f.Columns, desk.FieldValue{Name: name, Value: value})
	}
	return d.Plan(t.Context(), kind, f)
}

func TestMapping(t *testing.T) {
	const (
		faqs      = desk.ImportedFAQs
		questions = desk.ImportedQuestions
		chats     = desk.ImportedChats
		sites     = "Question,Answer,Site\nKites?,a,Web\nSafe?,b,Intranet"
	)
	long := strings.Repeat(strings.Repeat("1 may ", 500)+",x\n", 100)
	d := newQuestionDesk(t)

	for _, tc := range []struct {
		kind                desk.ImportKind
		file, choices, want string
	}{
		{faqs, "Question,Answer\nKites?,a", "", "a|published"},
		{faqs, "Question,Answer,Author\nKites?,a,Ida\nSafe?,b,Tom", "", "a|published Safe?|b|published"},
		{faqs, sites, "", "a|published Safe?|b|draft"},
		{faqs, "Question,Answer,Status,Site\nKites?,a,Published,Web\nSafe?,b,Published,Intranet", "Site=group", "b|draft"},
		{faqs, "Question,Answer,Status,Site\nKites?,a,Published,Web\nSafe?,b,Published,Intranet", "", "b|draft"},
		{faqs, "Question,Answer,Status,Wing\nKites?,a,Published,East\nSafe?,b,Published,West", "", "a|published Safe?|b|published"},
		{faqs, "Question,Answer,Status,Where\nKites?,a,Published,Web\nSafe?,b,Published,Staff portal", "", "b|draft"},
		{faqs, "Question,Answer,Status,Where\nKites?,a,Published,Web\nSafe?,b,Published,Private wiki", "", "b|draft"},
		{faqs, "Question,Answer,Status,Group\nKites?,a,Public,Ask us\nMaps?,b,Public,Archives", "", "a|published Maps?|b|published"},
		{faqs, "Question,Answer,Area\nKites?,a,Borrowing\nMaps?,b,Research\nSafe?,c,Cellar", "", "a|published Maps?|b|published Safe?|c|published"},
		{faqs, "Question,Answer,For\nKites?,a,Lobby\nSafe?,b,Technology", "For=Lobby=published", "a|published Safe?|b|draft"},
		{faqs, "Question,Answer,Location\nSafe?,b,Intranet", "", "b|draft"},
		{faqs, "Question,Answer,Area\nKites?,a,Staff picks\nRooms?,b,Private study", "", "a|published Rooms?|b|published"},
		{faqs, sites, "Site=web=published Site=Intranet=staff-only", "a|published Safe?|b|staff-only"},
		{faqs, "Question,Answer,Status\nKites?,a,Public", "Status=Public=drfat", "a|draft"},
		{faqs, "Question,Answer,Group\nSafe?,b,Back", "Group=Back=draft", "b|draft"},
		{questions, "Jotted,Clock,Via\n2026-03-02,9:15,Telefon", "", "2026-03-02 09:15|Phone"},
		{questions, "Fecha,Hora,Method\n2026-03-02,5:15,Correo electrónico", "", "2026-03-02 05:15|Email"},
		{questions, "Date,Time\n3/24/2026 12:00:00 AM,2:35 PM", "", "2026-03-24 14:35"},
		{questions, "Date,Time\n2026-03-24T00:00:00,0.75", "", "2026-03-24 18:00"},
		{questions, "Date,Time\n2026-03-24,1899-12-30 14:35:00", "", "2026-03-24 14:35"},
		{questions, "Jotted,Via\n2026-03-02 9:15,Desk", "", "09:15|Desk"},
		{questions, "Date,Via\n2026-03-02 9:15,E-mail\n2026-03-02 9:20,In person", "", "09:15|Email"},
		{questions, "Date,Memo\n2026-03-02 9:15,phone charger\n2026-03-02 9:20,called back", "", "09:15|Desk"},
		{questions, "Date,Memo\n2026-03-02 9:15,Zoom\n2026-03-02 9:20,", "", "09:15|Desk"},
		{questions, "Date,Notes\n2026-03-02 9:15,Zoom", "", "09:15|Desk"},
		{questions, "Jotted,Filed\n2026-03-02,2026-03-04", "", `choose one of ["Jotted" "Filed"]`},
		{questions, "Date,Method,Time spent (hours)\n2026-03-02,Text chat,1.25", "", "Chat|||Over 15"},
		{questions, "Date,Method,Duration (mm:ss)\n2026-03-02,Virtual - email,03:30", "", "Email|||Under 5"},
		{questions, "Date,Method,Question type\n2026-03-02,Desk (no appointment),1 - Directional question", "", "Desk|Directional||| "},
		{questions, "Date,Method,Topic,Duration\n2026-03-02,Hatch,L,ages", "Method=Hatch=desk Topic=L=borrowing Duration=ages=long", "Desk|borrowing||Over 15"},
		{questions, "Date,Topic\n" + long, "", "«Date» holds long text"},
		{chats, "Date,Question\n" + long, "", "«Date» holds long text"},
		{chats, "Jotted,Name,Reach,Question,Answer\n2026-03-02,Ida Fenn,fenn@p.test,Why?,So.", "", "Ida Fenn <fenn@p.test>"},
		{chats, "Date,Name,Reach,Question,Answer\n2026-03-02,Ida Fenn,boss@p.test,Why?,So.", "", "|Ida Fenn|"},
		{chats, "Date,Staff,Question,Answer\n2026-03-02,Owl,Why?,So.", "Staff=Owl=nils", "by nils"},
		{desk.ImportedPatrons, "Name,Reach\nIda Fenn,ida@p.test", "", "Ida Fenn|ida@p.test"},
	} {
		p, err := planMapped(t, d, tc.kind, tc.file, strings.Fields(tc.choices)...)
		got := fmt.Sprintln(err)
		for _, row := range p.Rows {
			got += strings.Join(row.Cells, "|") + " "
		}
		if !strings.Contains(textutil.Fold(got), textutil.Fold(tc.want)) {
			t.Errorf("%.100q with %q: got %q, want %q", tc.file, tc.choices, got, tc.want)
		}
	}
}

func TestGuessedValuesGetAWarning(t *testing.T) {
	d := newQuestionDesk(t)
	for _, tc := range []struct{ heading, cell, want string }{
		{"Method", "Not in person", "«Not in person» counts as Desk"},
		{"Method", "Call number help", "«Call number help» counts as Phone"},
		{"Method", "Walk-up", ""},
		{"Method", "Virtual", "«Virtual» counts as Video"},
		{"Method,Subject", "Phone,Maps", `may hold the field "topic"`},
		{"Method,Duration", "Phone,1:30", "read as hours and minutes"},
		{"Method,Duration", "Phone,0:01:30", ""},
		{"Method,Duration (mm:ss)", "Phone,1:30", ""},
		{"Method,Topic", "Phone,Missed appointment", "«Missed appointment» counts as a consultation"},
		{"Method,Topic,Consultation", "Phone,Appointment,yes", ""},
	} {
		p, err := planMapped(t, d, desk.ImportedQuestions, "Date,"+tc.heading+"\n2026-03-02 9:15,"+tc.cell)
		got := fmt.Sprint(p.Remarks)
		if err != nil || !strings.Contains(got, tc.want) || (tc.want == "" && len(p.Remarks) > 0) {
			t.Errorf("%q: got %s, %v, want the warning %q", tc.cell, got, err, tc.want)
		}
	}
}

func TestRepeatedImportWithStatusKeepsFAQsPublished(t *testing.T) {
	const file = "Question,Answer,Status,Clearance\nKites?,a,Published,East\nBats?,b,Draft,East\nDrums?,old,Published,West\n"
	d := newQuestionDesk(t)
	p, err := planMapped(t, d, desk.ImportedFAQs, file, "Clearance=")
	if err == nil {
		err = p.Apply(t.Context(), d, func(int, int) {})
	}
	if err != nil {
		t.Fatal(err)
	}

	for _, tc := range []struct {
		old, edited, want string
		skipped           int
	}{
		{"Bats?", "Owls?,c,Published,East\nBats?", "[[Owls? c draft]]", 0},
		{"old,Published,West", "secret,Published,Cellar", "[]", 1},
		{"old,Published,West", "old,Draft,West", "[[Drums? old draft]]", 0},
	} {
		p, err := planMapped(t, d, desk.ImportedFAQs, strings.Replace(file, tc.old, tc.edited, 1))
		var changes [][]string
		for _, row := range p.Rows {
			changes = append(changes, row.Cells[:3])
		}
		if got := fmt.Sprint(changes); err != nil || got != tc.want || p.Skipped != tc.skipped {
			t.Errorf("%q: got %s, %d skipped, %v, want %s, %d skipped", tc.edited, got, p.Skipped, err, tc.want, tc.skipped)
		}
	}
}

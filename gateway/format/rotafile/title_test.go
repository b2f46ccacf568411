// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"strings"
	"testing"
)

func TestTitleAttribution(t *testing.T) {
	for want, titles := range map[string][]string{
		"ana": {
			"Ana covering for Zoë", "Ana for Ben Okoro", "Ana (covers Zoe, sick)", "Zoë covered by Ana", "Zoë -> Ana",
			"Ana statt Zoë", "Ana remplace Zoë", "Ana in for Greta", "Lima, Ana", "Ana L.", "Ana's chat shift", "Check-out desk: Ana",
			"Zoë off - covered by Ana", "Rare books: Ana", "Ana Lima research desk", "Ana 11:15", "Ana on call",
		},
		"ana ben": {"Ana & Ben Okoro", "Ben O. and Ana"},
		"": {
			"Canceled: Ana Lima", "Abgesagt: Ana", "Annulé : Ana", "Ana for Zoë (cancelled)", "Ana out", "Ana Lima OOO", "Ana Lima A/L",
			"Ana Lima Resturlaub", "Ana Porter", "Porter, Ana", "Ana P.", "Mary Ana", "Ana or Zoë", "Ana?", "Cover for Ana Lima",
			"Greta for Ana", "Ana covered by Greta", "Ana Lima dentist", "Ana Lima shadows Ben Okoro", "Ana Lima not in",
			"ana@elsewhere.example", "Cover needed: Ana Lima", "Vertretung Ana Lima",
			"Ana Lima moving house", "Ana Lima (A/L)", "Ana Lima - AL", "Ana 1:1", "Call with Ana", "Ana (Zoë's shift)",
		},
	} {
		for _, title := range titles {
			for _, file := range []string{
				vevent("SUMMARY:"+title, "DTSTART:20261218T090000", "DURATION:PT1H"),
				"Subject;Day;From;To\n" + title + ";mon;9;13",
			} {
				result, err := Import([]byte(file), reference("UTC"), sampleStaff(), thursday, ImportOptions{})
				var got []string
				for _, shift := range result.Shifts {
					got = append(got, shift.Staff)
				}
				if err != nil || strings.Join(got, " ") != want || (want == "" && result.Skipped != 1) {
					t.Errorf("%s: got %swant %q", title, formatResult(result, err), want)
				}
			}
		}
	}
}

func TestTableLayouts(t *testing.T) {
	const (
		shift   = "ana: mon 2027-01-18 9:00-13:00\n"
		weekly  = "who,days,from,to\nana,mon,"
		outlook = "Subject,Start Date,Start Time,End Time,All day event,Show time as\nAna Lima,"
	)
	for _, tc := range []struct{ file, prefix string }{
		{"Member,Work Email,Start Date,Start Time,End Time\nA,a.lima@library.example,1/18/2027,09:00,13:00", shift},
		{"Betreff,Beginnt am,Beginnt um,Endet um\nAna,18.1.2027,09:00:00,13:00:00", shift},
		{"Objet,Début,Début,Fin,Fin\nAna,18/1/2027,09:00,18/1/2027,13:00", shift},
		{"Staff,Start,End\nAna,2027-01-18T09:00,2027-01-18T13:00", shift},
		{"Staff,Start,End\nAna,2027-01-18T10:00+01:00,2027-01-18T13:00:00Z", shift},
		{"Nom,Prénom,Date,Horaire\nLima,Ana,2027-01-18,9h – 13h", shift},
		{weekly + "9:00,1:00", "ana: mon 9:00-13:00\nline 2: 9:00-1:00 was read as"},
		{weekly + "10a,noon", "ana: mon 10:00-12:00\n"},
		{weekly + "0830,1230", "ana: mon 8:30-12:30\n"},
		{weekly + "8,midnight", "ana: mon 20:00-"},
		{"Nombre,Fecha,Horario\nAna,2027-01-18,de 9 a 13", shift},
		{weekly + "1,5", "ana: mon 13:00-17:00\nline 2:"},
		{weekly + "2,4pm", "ana: mon 14:00-16:00\nline 2:"},
		{weekly + "7,9", "ana: mon 7:00-9:00\nline 2:"},
		{weekly + "02:00,06:00\nzoe,sun,22:00,02:00", "ana: mon 2:00-6:00\nzoe: sun 22:00-2:00\nline 2:"},
		{outlook + "4/3/2027,9:00:00 AM,1:00:00 PM,False,2", "error: line 2: 4/3/2027 may be"},
		{outlook + "14/3/2027,09:00,13:00,False,4", "line 2: «Ana Lima» is leave"},
		{"who,days,from,to,Pay code\nana,mon,9,13,Unpaid leave", "line 2: ana is not on duty"},
		{"who,days,from,to,Replaced by\nana,mon,9,13,Zoë", "line 2: it is unclear whether"},
		{"Staff,Date,Scheduled Start,Scheduled End,Reminder\nAna,2027-01-18,9:00,13:00,Off", shift},
		{"who,days,from,to,Status\nana,mon,9,13,Cancelled", "line 2: ana is not on duty"},
		{"who,days,from,to,Notes\nana,mon,9,13,Annual leave", "line 2: ana is not on duty"},
		{"who,days,from,to,Notes\nana,mon,9,13,covers Ben's leave", "ana: mon 9:00-13:00\nline 2:"},
	} {
		got := formatResult(Import([]byte(tc.file), reference("UTC"), sampleStaff(), thursday, ImportOptions{}))
		if !strings.HasPrefix(got, tc.prefix) {
			t.Errorf("%s\ngot %swant it to start with %s", tc.file, got, tc.prefix)
		}
	}
}

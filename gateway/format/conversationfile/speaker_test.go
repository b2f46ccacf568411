// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestSpeakerAttribution(t *testing.T) {
	for name, tc := range map[string]struct {
		row              string // patron, assignee and initial question
		transcript, want string
		warns            bool
	}{
		"colleague without an account":   {"Ida Fenn,Ana Ruiz,", "Uwe: Hi\nIda: Hi\nAna: Yes", "Uwe patron ana", false},
		"partner with our first name":    {"Ida,Ana Ruiz,", "Bea: Hi\nIda: Hi", "Bea patron", false},
		"patron with our first name":     {",,", "Help Desk: Hi\nBea: Hi", "Help Desk patron", false},
		"patron named like the assignee": {",Ana Ruiz,", "Ana: Hi\nAna Ruiz: Hi", "patron ana", false},
		"patron's address":               {",Ana Ruiz,", "bea@home.test: Hi\nAna: Hi", "patron ana", false},
		"repeated question":              {",,Is the lift working?", "Uwe: Hi\nBea: Is the lift working?", "patron Uwe patron", false},
		"question as first line":         {"Ida,,Lift?", "Ida: Lift?\nOr stairs\nUwe: Yes", "patron Uwe", false},
		"similar username":               {"Ida,blee,", "Ida: Hi\nblee: Yes", "patron blee (earlier)", false},
		"silent patron":                  {"Ida,,Lift?", "10:00 - Uwe: Yes", "patron Uwe", true},
		"no evidence":                    {",,Lift?", "Uwe: Yes\nIda: Good", "patron Uwe patron", true},
		"time in a message":              {"Ida,,", "10:00:01 - Ida: Hi\n11:30 suits me: ok\n10:00:09 - Uwe: Yes", "patron Uwe", false},
		"label in a message":             {"Ida,,", "Ida: Hi\nTitle: Emma\nUwe: Yes", "patron Uwe", false},
		"IRC log":                        {"Ida,,", "[10:00] <Ida> Hi\n[10:01] <Uwe> Look: here", "patron Uwe", false},
		"name before time":               {"Ida,,", "Ida (10:00): Hi\nUwe (10:01): Yes", "patron Uwe", false},
		"event":                          {"Ida,,", "10:00:01 - Ida: Hi\n10:00:05 - Uwe joined\n10:00:09 - Uwe: Yes", "patron system Uwe", false},
		"renamed patron": {
			",,", "(10:00:01) Guest 4: Hi\n(10:00:02) Guest 4 is now known as Bea\n(10:00:03) Bea: Hi\n(10:00:09) Uwe: Yes",
			"patron system patron Uwe", false,
		},
		"queue": {",ana,", "10:00AM x1@web.libraryh3lp.com: Room 210:01AM q@chat.libraryh3lp.com: Yes", "patron ana", false},
	} {
		t.Run(name, func(t *testing.T) {
			file := "started,guest,operator,question,text\n2026-03-02 10:00," + tc.row + `,"` + tc.transcript + `"`
			o := options()
			o.Kind = desk.ImportedChats
			f, err := Read(strings.NewReader(file), o)
			if err != nil {
				t.Fatal(err)
			}

			c, messages := f.At(0)
			var got []string
			for _, l := range messages {
				got = append(got, cmp.Or(l.By, string(l.From)))
			}
			if strings.Join(got, " ") != tc.want || (len(f.Remarks) > 0) != tc.warns || c.Claimed == 0 {
				t.Errorf("got %swant a claimed chat of %q, warning: %t", formatResult(f, nil), tc.want, tc.warns)
			}
		})
	}
}

func TestColumnsAreRead(t *testing.T) {
	const ticket = `tickets 26-03-14 09:15:00 reference "Ida" ida@p.test with ana open "X"`
	for _, tc := range []struct{ file, want string }{
		{"Date,Details,Answer\n2026-03-14,Red or blue?,Blue.", `staff : "Blue."`},
		{"Date,Details,Answer\n2026-03-14,Hello,Hello", `staff : "Hello"`},
		{"Date,Question,Details,Wait\n2026-03-14,<Emma>,Is it in?,1", `patron : "<Emma>"`},
		{"Date,Time,Question,Entered By\n2026-03-14,2:35 PM,X,Ana Ruiz", `14:35:00 reference ""  with ana`},
		{"Heure,Date,Question\n14h35,14/03/2026 00:00,X", "26-03-14 14:35:00"},
		{"Date,Time,Question\n2026-03-14,0915,X", "26-03-14 09:15:00"},
		{
			"Objet du ticket;Statut du ticket;Date de début;Nom de l'usager;Adresse e-mail du client;Nom de l'agent\n" +
				"X;Ouvert;14/3/2026 9:15;Ida;ida@p.test;ana", ticket,
		},
		{"Eingangsdatum,Startuhrzeit,Frage\n14.3.2026,9:15,X", "26-03-14 09:15:00"},
		{"Date,Time,Question\n46095,0.5,X", "26-03-14 12:00:00"},
		{"Date,Start Time,End Time,Question\n2026-03-14,23:50,00:10,X", "for 20m0s"},
		{"Session Date,Session Start Time,Session End Time,Question\n2026-03-14,9:00,9:20,X", "for 20m0s"},
		{"Date,Transcript\n2026-03-14,\"14:00 - Ida: Hi?\n14:05 - Uwe: Yes\"", "for 5m0s"},
		{"Date,Transcript\n2026-03-14 9:00,\"( 1s ) Ida: Hi?\n( 2m 3s ) Uwe: Yes\"", "for 2m3s"},
		{"Date,Name,Transcript\n2026-03-14 9:00,Ida,[14 March 2026 09:01] Ida: Hi", `patron : "Hi"`},
		{"Date,Name,Transcript\n2026-03-14 9:00,Ida,2026-03-14T10:01:00+01:00 Ida: Hi", `patron : "Hi"`},
		{"Created (PST),Question\n2026-03-14 10:00,X", "names a time zone"},
		{"Date,Details,Cc\n2026-03-14,X," + strings.Repeat("a@p.test ", desk.MaxCc+1), "only the first 20 Cc"},
		{"Logged by,When logged,When completed,Question\nUwe,2026-03-14 9:00,2026-03-14 9:20,X", "for 20m0s"},
		{"Created (UTC),Question\n2026-07-14 10:00,X", "26-07-14 10:00:00"},
		{"Titre;Statut;Date d'ouverture;Demandeur;Courriel;Technicien\nX;En cours (Planifié);14-03-2026 09:15;Ida;ida@p.test;Ruiz Ana", ticket},
		{"Erstellt;Status;Besitzer;Kundenname;Von;Betreff\n14.03.2026 09:15;offen;ana;Ida;I <ida@p.test>;X", ticket},
		{"Título;Estado;Fecha de apertura;Solicitante;De;Agente\nX;En curso;14/3/2026 9:15;Ida;ida@p.test;ana", ticket},
	} {
		if got := formatResult(Read(strings.NewReader(tc.file), options())); !strings.Contains(got, tc.want) {
			t.Errorf("%s\ngot %swant it to contain %s", tc.file, got, tc.want)
		}
	}
}

func TestParseDuration(t *testing.T) {
	const want = 1230 * time.Second
	for heading, cells := range map[string][]string{
		"Duration":        {"1230", "1,230", "1.230", "1 230", "1'230", "1,230.00", "1230,0", "0:20:30", "20:30", "20m 30s", "PT20M30S", "20.5 min"},
		"Dauer (Minuten)": {"20,5", "20.500"},
		"duration_ms":     {"1,230,000"},
	} {
		for _, cell := range cells {
			if got, _ := parseDuration(cell, heading, longestChat); got != want {
				t.Errorf("%s %q: got %s, want %s", heading, cell, got, want)
			}
		}
	}

	for _, cell := range []string{"1-5 minutes", "NaN", "-3", "99999999999999", "3 books"} {
		if got, _ := parseDuration(cell, "", longestChat); got >= 0 {
			t.Errorf("%q: got %s, want it rejected", cell, got)
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package stafffile

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestOnlyActiveStaffGetAccounts(t *testing.T) {
	for _, tc := range []struct{ headings, allowed, denied string }{
		{"accountEnabled", "True", "False"},
		{"is_active", "1", ""},
		{"Aktiv", "WAHR", "FALSCH"},
		{"suspended,deleted_at", "false,NULL", "false,2026-01-05"},
		{"userAccountControl", "512", "514"},
		{"Status", "Active", "On hold"},
		{"Login locked?", "no", "yes"},
		{"Employment", "Current", "Retired"},
		{"End date", "2199-01-01", "2020-01-01"},
		{"roles", `"Customer,Agent"`, "Customer"},
		{"role", "Reference Librarian", "Former librarian"},
		{"role", "", "Caretaker"},
		{"Mailbox kind", "UserMailbox", "EquipmentMailbox"},
		{"Status", "Part-time", "Bot"},
		{"Separation date", "", "2020-01-31"},
		{"Description", "Disabled readers' contact", "Left in May"},
		{"shell", "/bin/sh", "/usr/sbin/nologin"},
		{"userType,Issuer", "Member,Here", "Guest,Elsewhere"},
		{"Title", "Archivist", "Archivist - retired"},
		{"Date disabled", "", "2020-01-31"},
		{"userType", "Member", "Guest"},
		{"Profil", "Technicien", "Self-Service"},
		{"Role,Affiliation", "Agent,Faculty", "Agent,Ex-employee"},
		{"accountExpires", "0", "131000000000000000"},
		{"accountExpires", "9223372036854775807", "1.31E+17"},
		{"Org Unit Path [Required]", "/Library", "/Library/Leavers"},
		{"Estado de la cuenta", "Activa", "En pausa"},
		{"Fecha de caducidad", "", "31/01/2020"},
	} {
		file := fmt.Sprintf("name,%s\nTia Moss,%s\nRex Gone,%s\n", tc.headings, tc.allowed, tc.denied)
		got, err := Read(strings.NewReader(file), Options{})
		if err != nil || len(got.People) != 1 || got.People[0].Name != "Tia Moss" || got.People[0].Role != desk.RoleOperator {
			t.Errorf("%s: got %+v, %v, want only Tia, as an operator", tc.headings, got.People, err)
		}
		if len(got.Remarks) != 1 || !strings.Contains(got.Remarks[0].Text, "Rex Gone") {
			t.Errorf("%s: got %v, want a warning about Rex", tc.headings, got.Remarks)
		}
	}
}

func TestBestColumns(t *testing.T) {
	const want = "tia Tia Moss tia@l.example"
	for _, file := range []string{
		"userPrincipalName,displayName,mail\nt9@cloud.example,\"Tia Moss, MLIS\",tia@l.example",
		"UPN,Name,proxyAddresses\nt9@cloud.example,Tia Moss,smtp:t@l.example;SMTP:tia@l.example;SIP:t@l.example",
		"UserFirstname,UserLastname,Adresse électronique\nTia,Moss,tia@l.example",
		"profile.firstName,profile.lastName,profile.email\nTia,Moss,tia@l.example",
		"Nom;Prénom;Courriel\nMoss;Tia;tia@l.example",
		"Username,Name,Email,Work email\ntia,Tia Moss,#N/A,tia@l.example",
	} {
		table, err := Read(strings.NewReader(file), Options{})
		if err != nil {
			t.Fatal(err)
		}

		p := table.People[0]
		if got := p.Account + " " + p.Name + " " + p.Email; got != want {
			t.Errorf("%s: got %q, want %q", file, got, want)
		}
	}
}

func TestUnknownColumnsAndLabelledNames(t *testing.T) {
	for file, want := range map[string]int{
		"name,Cohort\nTia Moss,Red\nIda Fenn,Blue":                     2,
		"name,Standing\nTia Moss,Here\nRex Gone,Elsewhere":             0,
		"name,Enabled,Cohort\nTia Moss,yes,Red\nIda Fenn,yes,Blue":     2,
		"name,Contract,Floor\nTia Moss,Full-time,1\nIda Fenn,Casual,2": 2,
		"cn\nTia Moss (Maps)\nRex Gone (left)\nDISABLED - Uma Gone":    1,
	} {
		got, err := Read(strings.NewReader(file), Options{})
		if len(got.People) != want || (err != nil && got.Unmapped() == 2) != (want == 0) {
			t.Errorf("%s: got %+v, %v, want %d people", file, got.People, err, want)
		}
	}
}

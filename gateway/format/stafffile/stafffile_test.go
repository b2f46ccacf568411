// SPDX-License-Identifier: Apache-2.0

package stafffile

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestRead(t *testing.T) {
	departments := []desk.DepartmentView{{ID: "reference", Name: "Reference", Default: true}, {ID: "maps", Name: "Maps & Plans"}}
	staff := []*desk.Staff{{Account: "ana", Email: "Ana@library.example"}, {Account: "bo.lee"}}
	for name, tc := range map[string]struct{ file, want string }{
		"LibApps": {
			"First Name,Last Name,Email,Account Level,Departments,Last Login\nZoë,Ní Brún,zoe.brun@library.example,Admin,\"maps & plans; reference\",2026\nAna,Ruiz,ana@library.example,Regular,,\nCy,Roe,cy@,Regular,,\nBo,Lee,bo.lee@library.example,Regular,Films,\n",
			`zoe.brun "Zoë Ní Brún" Zoë zoe.brun@library.example lead [maps reference]; bo.lee2 "Bo Lee" Bo bo.lee@library.example operator []; 1 known; 4: «cy@» is not a valid email address; skipped; 5: Bo Lee was not added to a department: «Films» does not exist; unread ["Last Login"]`,
		},
		"Google Workspace": {
			"First Name [Required],Last Name [Required],Email Address [Required],Password [Required],Org Unit Path [Required],Department,Status [READ ONLY]\nTia,Moss,tia@library.example,****,/Desk,Maps & Plans,Active\nRex,Gone,rex@library.example,****,/Desk,,Suspended\n",
			`tia "Tia Moss" Tia tia@library.example operator [maps]; 0 known; 3: Rex Gone is not marked as active («Status [READ ONLY]» is «Suspended»); skipped; unread ["Password [Required]"]`,
		},
		"Microsoft 365": {
			"Block credential,Department,Display name,First name,Last name,User principal name\nFalse,Reference,Tia Moss,Tia,Moss,tia@library.example\nTrue,,Rex Gone,Rex,Gone,rex@library.example\n",
			`tia "Tia Moss" Tia tia@library.example operator [reference]; 0 known; 3: Rex Gone is not marked as active («Block credential» is «True»); skipped`,
		},
		"Microsoft 365 in German": {"Anzeigename;Benutzerprinzipalname;Abteilung\nTia Moss;tia@library.example;Reference\n", `tia "Tia Moss" Tia tia@library.example operator [reference]; 0 known`},
		"somebody twice":          {"Name,Email\nTia Moss,tia@library.example\nTia Moss,tia@library.example\nAna Ruiz,ana@library.example\n", `tia "Tia Moss" Tia tia@library.example operator [reference]; 1 known`},
		"names alone":             {"Name\n\"Moss, Tia\"\n李雷\n", `tia.moss "Tia Moss" Tia  operator [reference]; li.lei "李雷" 李雷  operator [reference]; 0 known`},
		"nothing of use":          {"Colour\nred\n", `no name or email column was found; the headings are ["Colour"]`},
		"only a heading":          {"Name\n", "the file has no people to import"},
		"an odd quotation":        {"Name,Email\n\"Bo,x\n", "the file has no people to import: line 2: its quotation marks don't match"},
	} {
		table, err := Read(strings.NewReader(tc.file), Options{Departments: departments, Staff: staff})
		got := fmt.Sprint(err)
		if err == nil {
			var out []string
			for _, p := range table.People {
				out = append(out, fmt.Sprintf("%s %q %s %s %s %v", p.Account, p.Name, p.PublicName, p.Email, p.Role, p.Departments))
			}

			out = append(out, fmt.Sprint(table.Known, " known"))
			for _, m := range table.Remarks {
				out = append(out, fmt.Sprintf("%d: %s", m.Line, m.Text))
			}

			if len(table.Unread) > 0 {
				out = append(out, fmt.Sprintf("unread %q", table.Unread))
			}
			got = strings.Join(out, "; ")
		}

		if got != tc.want {
			t.Errorf("%s:\ngot  %s\nwant %s", name, got, tc.want)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add([]byte("name,email\nBo,bo@library.example\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		table, err := Read(strings.NewReader(string(data)), Options{})
		if err != nil {
			return
		}

		seen := map[string]bool{}
		for _, p := range table.People {
			if seen[p.Account] || p.Account == "" || strings.Trim(p.Account, "abcdefghijklmnopqrstuvwxyz0123456789.-_") != "" || p.Role == desk.RoleAdmin {
				t.Fatalf("got %+v, want a non-admin with a valid, unique username", p)
			}
			seen[p.Account] = true
		}
	})
}

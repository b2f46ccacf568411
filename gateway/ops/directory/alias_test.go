// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestBestColumnsAndAliases(t *testing.T) {
	want := desk.Patron{
		Last: "Moss", First: "Letitia", PreferredName: "Tia", Email: "t@c.example",
		Phone: "01 234", ID: "0042", OtherID: "lm7", Group: "Faculty",
	}
	for _, file := range []string{
		"User Id,Primary Identifier,First Name,Preferred First Name,Last Name,User Type,User Group," +
			"Identifier Type,Identifier Value,Preferred Email,Preferred Phone Number\n" +
			"99,lm7,Letitia,Tia,Moss,Internal,Faculty,Staff ID,555,t@c.example,01 234\n" +
			"99,lm7,LETITIA,Tia,Moss,Internal,faculty,Barcode,0042,t@c.example,01 234\n",
		"cardnumber,primary_id,surname,firstname,preferred_name,B_email,email,emailpro,phone,mobile,categorycode\n" +
			`0042,lm7,Moss,Letitia,Tia,old@c.example,none,t@c.example,\N,01 234,Faculty`,
	} {
		table, err := Read(strings.NewReader(file), nil)
		if err != nil {
			t.Fatal(err)
		}
		x, err := newIndex(string(Encode(table.People)))
		if err != nil {
			t.Fatal(err)
		}

		for _, query := range []string{"Letitia Moss", "Tia Moss", "0042", "lm7"} {
			if got, _ := x.search(query); len(got) != 1 || got[0] != want {
				t.Errorf("%s: got %+v, want %+v", query, got, want)
			}
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/charmap"
	utf "golang.org/x/text/encoding/unicode"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

func TestRead(t *testing.T) {
	ada := desk.Patron{
		Last:  "Quill",
		First: "Ada",
		Email: "ada@example.org",
		Phone: "01 234",
		ID:    "0042",
		Group: "student",
	}
	for _, tc := range []struct {
		rule, text string
		want       []desk.Patron
		unread     []string
	}{
		{"headings as a library system writes them", "Surname,First Name,E-mail Address,Mobile Phone,Patron Barcode,Patron Group\nQuill,Ada,ada@example.org,01 234,0042,student\n", []desk.Patron{ada}, nil},
		{"semicolons, in German", "Nachname;Vorname;E-Mail;Telefon;Ausweisnummer;Gruppe\r\nQuill;Ada;ada@example.org;01 234;0042;student\r\n", []desk.Patron{ada}, nil},
		{"tabs, in French", "Nom\tPrénom\tCourriel\tTéléphone\tMatricule\tCatégorie\nQuill\tAda\tada@example.org\t01 234\t0042\tstudent", []desk.Patron{ada}, nil},
		{"old line ends", "last,first,email,phone,id,group\rQuill,Ada,ada@example.org,01 234,0042,student\r", []desk.Patron{ada}, nil},
		{"Excel names its separator", "sep=;\nlast;first;email;phone;id;group\nQuill;Ada;ada@example.org;01 234;\"=\"\"0042\"\"\";student\n", []desk.Patron{ada}, nil},
		{"a whole name, last name first", "Name,E-mail\n\"Quill, Ada\",ada@example.org\n", []desk.Patron{{Last: "Quill", First: "Ada", Email: "ada@example.org"}}, nil},
		{"a whole name as spoken", "Full name,E-mail\nAda van Quill,ada@example.org\n", []desk.Patron{{Last: "Quill", First: "Ada van", Email: "ada@example.org"}}, nil},
		{"name beside first name is the last", "Name,Vorname,Mail\nQuill,Ada,\n", []desk.Patron{{Last: "Quill", First: "Ada"}}, nil},
		{"the first address that there is", "Last,Email 1,Email 2\nQuill,,ada@example.org; a@b.example\n", []desk.Patron{{Last: "Quill", Email: "ada@example.org"}}, nil},
		{"Koha: the card's number, not the internal one", "borrowernumber,cardnumber,surname,firstname,email\n17,0042,Quill,Ada,ada@example.org\n", []desk.Patron{{
			Last:  "Quill",
			First: "Ada",
			Email: "ada@example.org",
			ID:    "0042",
		}}, nil},
		{"Sierra, with several cards", "\"RECORD #(PATRON)\",\"PATRN NAME\",\"P BARCODE\",\"EMAIL ADDR\",\"TELEPHONE\",\"P TYPE\"\n\"p17\",\"Quill, Ada\",\"0042\";\"0007\",\"ada@example.org\",\"01 234\",\"student\"\n", []desk.Patron{ada}, nil},
		{"Symphony, with bars and a title", "Users of 2026-12-01\n\nUser ID|Last Name|First Name|Email|Phone|Profile\n0042|Quill|Ada|ada@example.org|01 234|student\n", []desk.Patron{ada}, nil},
		{"Evergreen", "id,card,barcode,family_name,first_given_name,email,other_phone,day_phone,profile\n17,9,0042,Quill,Ada,ada@example.org,05 678,01 234,student\n", []desk.Patron{ada}, nil},
		{
			"FOLIO", "active,username,id,barcode,externalSystemId,patronGroup,personal.lastName,personal.firstName,personal.email,personal.phone\ntrue,aquill,7d1c,0042,u7,student,Quill,Ada,ada@example.org,01 234\n",
			[]desk.Patron{ada},
			[]string{"active"},
		},
		{
			"Google's contacts", "First Name,Last Name,Labels,E-mail 1 - Label,E-mail 1 - Value,Phone 1 - Label,Phone 1 - Value\nAda,Quill,* myContacts,Work,ada@example.org ::: a@b.example,Mobile,01 234 ::: 01 235\n",
			[]desk.Patron{{Last: "Quill", First: "Ada", Email: "ada@example.org", Phone: "01 234"}},
			[]string{"Labels", "E-mail 1 - Label", "Phone 1 - Label"},
		},
		{
			"somebody twice, and two of one name", "Last,First,Barcode,Email,Phone\nQuill,Ada,0042,,01 234\nQuill,Ada,0042,ada@example.org,\nQuill,Ada,0043,,01 234\nMoss,Ben,,ben@example.org,\nMoss,Ben,,ben@example.org,\n",
			[]desk.Patron{{
				Last:  "Quill",
				First: "Ada",
				ID:    "0042",
				Email: "ada@example.org",
				Phone: "01 234",
			}, {Last: "Quill", First: "Ada", ID: "0043", Phone: "01 234"}, {Last: "Moss", First: "Ben", Email: "ben@example.org"}},
			nil,
		},
		{"a number in groups, as it is printed on the card", "Last,Barcode\nQuill,2 1234 00567 8901\nMoss,AB 12\n", []desk.Patron{{Last: "Quill", ID: "21234005678901"}, {Last: "Moss", ID: "AB 12"}}, nil},
		{"columns that nothing is known about", "Last,Fines,Id,\nQuill,12.50,7,\n", []desk.Patron{{Last: "Quill", ID: "7"}}, []string{"Fines"}},
		{"what a cell holds is only text", "Last,Id\n\"=HYPERLINK(\"\"http://x\"\")\",\"<b>\u202e\x1b[2J\n7\"\n", []desk.Patron{{Last: `=HYPERLINK("http://x")`, ID: "<b> [2J 7"}}, nil},
	} {
		t.Run(tc.rule, func(t *testing.T) {
			got, err := Read(strings.NewReader(tc.text), nil)
			if err != nil {
				t.Fatal(err)
			}
			if d := cmp.Diff(tc.want, got.People); d != "" {
				t.Errorf("patrons (-want +got):\n%s", d)
			}
			got.Remarks = slices.DeleteFunc(got.Remarks, func(r sheet.Warning) bool {
				return (tc.rule == "Evergreen" || tc.rule == "FOLIO") && strings.Contains(r.Text, "keeps only one") // they have several IDs
			})
			if d := cmp.Diff(tc.unread, got.Unread); d != "" || len(got.Remarks) > 0 {
				t.Errorf("got remarks %v, want none; unread columns (-want +got):\n%s", got.Remarks, d)
			}
		})
	}
}

func TestEncodings(t *testing.T) {
	text := "Last,First,Id\nMüller,Zoë,7\n"
	for name, encode := range map[string]func(string) (string, error){
		"UTF-8":               func(s string) (string, error) { return s, nil },
		"UTF-8 with its mark": func(s string) (string, error) { return "\ufeff" + s, nil },
		"Windows-1252":        charmap.Windows1252.NewEncoder().String,
		"UTF-16, as Excel":    utf.UTF16(utf.LittleEndian, utf.UseBOM).NewEncoder().String,
		"UTF-16, big":         utf.UTF16(utf.BigEndian, utf.UseBOM).NewEncoder().String,
		"UTF-16LE":            utf.UTF16(utf.LittleEndian, utf.IgnoreBOM).NewEncoder().String,
		"UTF-16BE":            utf.UTF16(utf.BigEndian, utf.IgnoreBOM).NewEncoder().String,
	} {
		t.Run(name, func(t *testing.T) {
			data, err := encode(text)
			if err != nil {
				t.Fatal(err)
			}

			got, err := Read(strings.NewReader(data), sheet.Overrides{sheet.EncodingKey: name}) // ignored unless needed
			if err != nil {
				t.Fatal(err)
			}
			if d := cmp.Diff([]desk.Patron{{Last: "Müller", First: "Zoë", ID: "7"}}, got.People); d != "" {
				t.Errorf("patrons (-want +got):\n%s", d)
			}
		})
	}
}

// A row that can't be read costs nobody else their place.
func TestRemarks(t *testing.T) {
	got, err := Read(strings.NewReader(strings.Join([]string{
		"Last,First,Email,Id",
		"Adams,Ann,ann@example.org,1",
		",,lost@example.org,2",
		`"Baker,Bob,bob@example.org,3`,
		"Clark,Cy,ask,4",
		",,,",
		`Dunn,"D" D,dd@example.org,5`,
		"Evans," + strings.Repeat("e", 300) + ",,6",
		"Young,Yan,yan@example.org,2.1234E+13",
		"Ford\n",
	}, "\n")), nil)
	if err != nil {
		t.Fatal(err)
	}

	var names []string
	for _, p := range got.People {
		names = append(names, p.Last)
	}

	if d := cmp.Diff([]string{"Adams", "Clark", "Young", "Ford"}, names); d != "" {
		t.Errorf("names (-want +got):\n%s", d)
	}

	want := []sheet.Warning{
		{Line: 3, Text: "there is no name; skipped"},
		{Line: 4, Text: "its quotation marks don't match; skipped"},
		{Line: 5, Text: "«ask» is not a valid email address and was ignored"},
		{Line: 7, Text: "its quotation marks don't match; skipped"},
		{Line: 8, Text: "a cell is longer than 200 bytes; skipped"},
		{Line: 9, Text: "«2.1234E+13» was rounded by a spreadsheet and was ignored; format the column as text and export it again"},
	}

	if d := cmp.Diff(want, got.Remarks); d != "" || got.Skipped != 4 {
		t.Errorf("skipped %d rows, want 4; remarks (-want +got):\n%s", got.Skipped, d)
	}
}

func TestReadRejectsInvalidFiles(t *testing.T) {
	for name, tc := range map[string]struct{ text, want string }{
		"empty":             {"", "the file is empty"},
		"no headings":       {"Quill,Ada,ada@example.org\n", "no name or last name column was found"},
		"nothing but names": {"Last,First\nQuill,Ada\n", "no email, phone or library card column"},
	} {
		if _, err := Read(strings.NewReader(tc.text), nil); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: got error %v, want one containing %q", name, err, tc.want)
		}
	}
}

// Whatever a file holds, what was read of it can be kept, searched and shown on one line.
func FuzzRead(f *testing.F) {
	f.Add([]byte("Last,First,Email,Id\nQuill,Ada,ada@example.org,7\n"))
	f.Add([]byte("name;mail\r\n\"Quill; Ada\";x\r\n\"\"\"\";\"\n"))
	f.Add([]byte("\xff\xfel\x00a\x00s\x00t\x00\t\x00i\x00d\x00\n\x00"))
	f.Add([]byte("sep=\"\nlast\"id\n\"\"\"\n"))

	f.Fuzz(func(t *testing.T, data []byte) {
		got, err := Read(strings.NewReader(string(data)), nil)
		if err != nil {
			return
		}

		file := Encode(got.People)
		x, err := newIndex(string(file))
		if err != nil {
			t.Fatalf("indexing the encoded directory: %v\n%q", err, file)
		}
		if len(x.rows) != len(got.People) {
			t.Fatalf("%d people of %d", len(x.rows), len(got.People))
		}

		for _, p := range got.People {
			if strings.ContainsAny(fmt.Sprint(p), "\n\t\r\x00\x1b\u202e") {
				t.Errorf("got %+q, want no control characters", p)
			}
			if _, n := x.search(p.FullName()); n == 0 && len(nameWords(p.FullName())) <= maxWords && !strings.ContainsAny(p.FullName(), "@0123456789") {
				t.Errorf("%q isn't found", p.FullName())
			}
		}
	})
}

func TestCompare(t *testing.T) {
	file := func(people ...desk.Patron) string { return string(Encode(people)) }
	ada := desk.Patron{Last: "Quill", First: "Ada", ID: "1"}
	ben := desk.Patron{Last: "Moss", First: "Ben"}
	cleo := desk.Patron{Last: "Ray", First: "Cleo"}
	moved := ada
	moved.Email = "ada@example.org"

	for name, tc := range map[string]struct {
		old, new   string
		same, gone int
		differ     string
	}{
		"no directory yet":  {"", file(ada, ben), 0, 0, "Ben Moss new, Ada Quill new, "},
		"the same":          {file(ada, ben), file(ben, ada), 2, 0, ""},
		"another address":   {file(ada, ben), file(moved, ben), 1, 0, "Ada Quill known, "},
		"one goes, one new": {file(ada, ben), file(ada, cleo), 1, 1, "Cleo Ray new, "},
		"two of one name":   {file(ada, ada), file(ada, moved, moved), 1, 0, "Ada Quill known, Ada Quill new, "},
	} {
		differ := ""
		same, gone := Compare(tc.old, tc.new, func(p desk.Patron, known bool) {
			differ += p.FullName() + map[bool]string{true: " known, ", false: " new, "}[known]
		})
		if same != tc.same || gone != tc.gone || differ != tc.differ {
			t.Errorf("%s: %d the same, %d gone, %s", name, same, gone, differ)
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/gateway/format/sheet"
)

func readMapped(file string, overrides sheet.Overrides) (*File, error) {
	o := options()
	o.Columns = overrides
	return Read(strings.NewReader(file), o)
}

// assertSides checks each conversation's patron and the sides of its messages. It does so again with
// every column confirmed, as the import page submits them.
func assertSides(t *testing.T, file, want string) {
	t.Helper()
	overrides := sheet.Overrides{}
	for range 2 {
		f, err := readMapped(file, overrides)
		if err != nil {
			t.Errorf("%s\ngot %v", file, err)
			return
		}

		got := ""
		for i := range f.Len() {
			c, messages := f.At(i)
			got += strings.TrimSpace(c.Name+" "+c.Email) + ":"
			for _, l := range messages {
				got += string(l.From[:1])
			}
			got += ";"
		}
		if got != want {
			t.Errorf("%s\nwith %v: got %q, want %q", file, overrides, got, want)
		}

		for _, c := range f.Columns {
			overrides[sheet.Key(c.Heading)] = c.Holds
		}
	}
}

const messageRows = `
1,2026-11-16 10:05,Ida Fenn,Do you lend chargers?
1,2026-11-16 10:06,Jo Marsh,At the desk.
2,2026-11-17 11:30,Sam Ford,Where are the atlases?
2,2026-11-17 11:31,Jo Marsh,Beside the lift.
`

func TestRowsThatShareAnIDAreJoined(t *testing.T) {
	for _, id := range []string{"Chat ID", "ID", "Conversation", "Chat #", "Transcript", "Session", "Thread ID", "Ticket No."} {
		for _, sender := range []string{"From", "Name", "Who", "Sent by", "Sender"} {
			for _, text := range []string{"Message", "Content", "Messages"} {
				assertSides(t, fmt.Sprintf("%s,Time,%s,%s", id, sender, text)+messageRows, "Ida Fenn:ps;Sam Ford:ps;")
			}
		}
	}

	for file, want := range map[string]string{
		"conversation,sent,from,role,text\n1,@,Jo,librarian,Hi\n1,@,Mia,student,DVDs?":                   "Mia:sp;",
		"Chat ID,Time,Who,Side,Text\n1,@,Jo,Staff,Yes?\n1,@,Mia,Patron,DVDs":                             "Mia:sp;",
		"Chat ID,Time,Patron,Who,Text\n1,@,Mia,Mia,DVDs?\n1,@,Mia,Jo,Yes":                                "Mia:ps;",
		"Chat ID,Time,Patron,Agent,Text\n1,@,Mia,,DVDs?\n1,@,,Jo,Yes":                                    "Mia:ps;",
		"ID,Session ID,Time,From,Text\n1,a7,@,Mia,DVDs?\n2,a7,@,Jo,Yes":                                  "Mia:ps;",
		"Chat ID,Time,Text\n1,@,DVDs?\n1,@,Hello?":                                                       ":pp;",
		"Chat ID,Time,From,Email,Text\n1,@,Ana Ruiz,ana@library.example,Hi\n1,@,Mia,m@patron.test,DVDs?": "Mia m@patron.test:sp;",
	} {
		assertSides(t, strings.ReplaceAll(file, ",@,", ",2026-11-16 10:05,"), want)
	}
}

func TestUnrelatedRowsStayApart(t *testing.T) {
	for file, want := range map[string]string{
		"Desk,Date,Name,Message\n1,@,Mia,DVDs?\n1,@,Tom,Maps?":                                         "Mia:p;Tom:p;",
		"Replies,Date,Name,Message\n1,@,Mia,DVDs?\n1,@,Tom,Maps?":                                      "Mia:p;Tom:p;",
		"ID,Date,Name,Message,Via\n1,@,Mia,DVDs?,Phone\n1,@,Mia,Maps?,Web":                             "Mia:p;Mia:p;",
		"ID,Date,Name,Message,Answer\n1,@,Mia,DVDs?,Yes\n1,@,Tom,Maps?,No":                             "Mia:ps;Tom:ps;",
		"Chat ID,Date,Name,Email,Message\n1,@,Mia,m@a.test,DVDs?\n1,@,Tom,t@a.test,Maps?":              "Mia m@a.test:p;Tom t@a.test:p;",
		"Chat ID,Date,Name,Transcript\n1,@,Mia,\"Mia: A?\nJo: B\"\n1,@,Tom,\"Tom: C?\nJo: D\"":         "Mia:ps;Tom:ps;",
		"Number,Date,Name,Message\n1,2026-10-01,Mia,A?\n2,2026-10-02,Tom,B?\n1,@,Sam,C?\n2,@,Kim,Why?": "Mia:p;Tom:p;Sam:p;Kim:p;",
	} {
		assertSides(t, strings.ReplaceAll(file, ",@,", ",2026-11-16 10:05,"), want)
	}
}

func TestPossibleSplitIsReported(t *testing.T) {
	for file, want := range map[string]string{
		"Ref,Time,From,Message" + messageRows:                                          `map «Ref» to "id"`,
		"Chat ID,Date,From,Text\n1,2026-11-16,m@a.test,A?\n1,2026-11-16,t@a.test,Yes.": `map «From» to "author"`,
	} {
		if got := formatResult(readMapped(file, nil)); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestUnknownColumnOfSentencesNeedsAChoice(t *testing.T) {
	const row = "\n2026-11-17,Obituary,I am looking for a notice from May 1952."
	for _, tc := range []struct {
		headings string
		given    sheet.Overrides
		want     string
	}{
		{"Date,Subject,Enquiry", nil, "«Enquiry» is ignored, so only subjects"},
		{"Date,Name,Enquiry", nil, "error: the column «Enquiry»"},
		{"Date,Subject,Enquiry", sheet.Overrides{"enquiry": "message"}, `patron : "I am looking`},
		{"Date,Subject,Enquiry", sheet.Overrides{"enquiry": ""}, `patron : "Obituary"`},
		{"Date,Subject,Staff notes", nil, `patron : "Obituary"`},
		{"Date,Question,Outcome", nil, `patron : "Obituary"`},
	} {
		if got := formatResult(readMapped(tc.headings+row, tc.given)); !strings.Contains(got, tc.want) {
			t.Errorf("%s with %v: got %s, want %s", tc.headings, tc.given, got, tc.want)
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

func options() Options {
	dublin, err := time.LoadLocation("Europe/Dublin")
	if err != nil {
		panic(err)
	}

	return Options{
		Zone:        dublin,
		Now:         time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC),
		Departments: map[string]string{"": "reference", "maps": "maps"},
		Staff: []*desk.Staff{{
			Account:    "ana",
			Name:       "Ana Ruiz",
			PublicName: "Ana",
			Email:      "ana@library.example",
		}, {Account: "bea", Name: "Bea Lee"}},
	}
}

// formatResult formats a parsed file, one line per conversation and message.
func formatResult(f *File, err error) string {
	if err != nil {
		return "error: " + err.Error()
	}

	var b strings.Builder
	for i := range f.Len() {
		c, messages := f.At(i)
		fmt.Fprintf(&b, "%s %s %s %q %s with %s", f.Kind, c.Opened.Std().Format("06-01-02 15:04:05"), c.Department, c.Name, c.Email, c.Staff)
		if c.Ended != 0 {
			fmt.Fprintf(&b, " for %s", c.Ended.Sub(c.Opened))
		}
		if c.Claimed > c.Opened {
			fmt.Fprintf(&b, ", waited %s", c.Claimed.Sub(c.Opened))
		}

		fmt.Fprintf(&b, " %s %q %q %d\n", c.State, c.Subject, c.Tags, c.Score)
		for _, l := range messages {
			note := ""
			if l.Note {
				note = " note"
			}
			fmt.Fprintf(&b, "  %s %s %s%s: %q\n", l.At.Std().Format("15:04:05"), l.From, l.By, note, l.Text)
		}
	}

	for _, r := range f.Remarks {
		fmt.Fprintf(&b, "line %d: %s\n", r.Line, r.Text)
	}

	if len(f.Unread) > 0 {
		fmt.Fprintf(&b, "unread %q\n", f.Unread)
	}
	return b.String()
}

const libchat = `ID,Name,Contact Info,Widget,Department,Answerer,Timestamp,Wait Time (seconds),Duration (seconds),Rating (0-4),Comment,Initial Question,Message Count,Internal Note,Transcript,Tags,Referrer
7,Mia,mia@patron.test,Side,Maps,Ana Ruiz,2026-03-14 23:58:10,20,300,4,Thank you!,Where is the atlas?,4,,"23:58:10 - Mia: Where is the atlas?
23:58:30 - Ana: Hello! I&#x27;ll look.
It is <a href=""https://library.example/a?x=1&amp;y=2"">on level 2</a>.
00:01:05 - System: Ana Ruiz sent a file
00:03:00 - Mia: Thanks",maps; atlas,https://library.example/
8,,,Side,,,2026-03-13 10:00:00,,,,,Is anybody there?,1,,,,
9,Guest,555-1234,Side,Somewhere,Rex,2026-03-15 09:00:00,5,10,,,,2,shelf B,"09:00:01 - rex: Hi, how can I help?
09:00:09 - 21234000012345: Renew please",,
`

func TestLibAnswersChats(t *testing.T) {
	want := `chats 26-03-13 10:00:00 reference ""  with  for 0s  "" [] 0
  10:00:00 patron : "Is anybody there?"
chats 26-03-14 23:58:10 maps "Mia" mia@patron.test with ana for 5m0s, waited 20s  "" ["maps" "atlas"] 5
  23:58:10 patron : "Where is the atlas?"
  23:58:30 staff ana: "Hello! I'll look.\nIt is on level 2 (https://library.example/a?x=1&y=2)."
  00:01:05 system : "Ana Ruiz sent a file"
  00:03:00 patron : "Thanks"
chats 26-03-15 09:00:00 reference "Guest"  with Rex for 10s, waited 5s  "" [] 0
  09:00:01 staff Rex: "Hi, how can I help?"
  09:00:09 patron : "Renew please"
  09:00:10 staff Rex note: "555-1234"
  09:00:10 staff Rex note: "shelf B"
unread ["Widget" "Message Count"]
`
	if got := formatResult(Read(strings.NewReader(libchat), options())); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestTickets(t *testing.T) {
	file := `Tickets of 2026
Ticket ID;Queue;Question;Details;Asked On;Status;Owner;Name;Email;Answer;Thread;Tags
1;Maps;Atlas;<p>Do you have the <b>big</b> atlas?</p><p>Mia</p>;14/03/2026 10:00;Closed;Ana Ruiz;Mia;mia@patron.test;;"14/03/2026 11:30 - Ana Ruiz: Yes, we do.
15/03/2026 09:00 - Bea Lee (note): reserved";maps
2;Maps;Old maps;;15/03/2026 10:00;Open;;Bo;bo@patron.test;;;
3;;Hours;When are you open?;16/03/2026 10:00;Closed;Gone Person;;;From nine to five.;;
4;;Later;?;16/03/2027 10:00;New;;;;;;
`

	want := `tickets 26-03-14 10:00:00 maps "Mia" mia@patron.test with ana for 23h0m0s closed "Atlas" ["maps"] 0
  10:00:00 patron : "Do you have the big atlas?\nMia"
  11:30:00 staff ana: "Yes, we do."
  09:00:00 staff bea note: "reserved"
tickets 26-03-15 10:00:00 maps "Bo" bo@patron.test with  open "Old maps" [] 0
  10:00:00 patron : "Old maps"
tickets 26-03-16 10:00:00 reference ""  with Gone Person for 0s closed "Hours" [] 0
  10:00:00 patron : "When are you open?"
  10:00:00 staff Gone Person: "From nine to five."
line 7: 16/03/2027 10:00 is in the future; skipped
`

	if got := formatResult(Read(strings.NewReader(file), options())); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// Zendesk exports each comment as a row, and a ticket's rows need not be adjacent.
func TestARowForEachMessage(t *testing.T) {
	file := `Ticket ID,Subject,Created at,Author,Comment,Public
12,Renewal,2026-03-14 10:05,Bea Lee,<p>It is reserved.</p>,true
13,Hours,2026-03-14 11:00,bo@patron.test,When do you close?,true
12,Renewal,2026-03-14 10:00,Mia Fenn,The button is grey.,true
12,Renewal,2026-03-14 10:04,Ana,She has fines.,false
12,Renewal,2026-03-15 08:00,Mia Fenn,Thank you.,true
12,Renewal,2026-03-15 09:00,Mia Fenn,,true
`

	want := `tickets 26-03-14 10:00:00 reference "Mia Fenn"  with bea for 22h0m0s, waited 5m0s closed "Renewal" [] 0
  10:00:00 patron : "The button is grey."
  10:04:00 staff ana note: "She has fines."
  10:05:00 staff bea: "It is reserved."
  08:00:00 patron : "Thank you."
tickets 26-03-14 11:00:00 reference "bo@patron.test" bo@patron.test with  for 0s closed "Hours" [] 0
  11:00:00 patron : "When do you close?"
line 0: rows with the same «Ticket ID» are joined as messages of one conversation; to keep all rows apart, ignore that column and map «Author» to "name"
`

	if got := formatResult(Read(strings.NewReader(file), options())); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}

	chats := "Chat ID,Sent at,Sender,Message,Started\n5,2026-03-14 10:00:07,Mia,Hello?,2026-03-14 10:00\n5,2026-03-14 10:01,Ana,Hello!,2026-03-14 10:00\n"
	want = "chats 26-03-14 10:00:00 reference \"Mia\"  with ana for 1m0s, waited 1m0s  \"\" [] 0\n  10:00:07 patron : \"Hello?\"\n  10:01:00 staff ana: \"Hello!\"\n" +
		`line 0: rows with the same «Chat ID» are joined as messages of one conversation; to keep all rows apart, ignore that column and map «Sender» to "name"` + "\n"
	if got := formatResult(Read(strings.NewReader(chats), options())); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestFreshdesk(t *testing.T) {
	file := "Ticket ID,Subject,Description,Status,Priority,Agent,Group,Created time,Resolved time,Closed time,Full name,Title,Email\n" +
		"7,Lost card,My card is gone.,Closed,Low,Ana Ruiz,Maps,2026-03-14 10:00:00,2026-03-14 12:00:00,2026-03-16 12:00:00,Mia Fenn,Student,mia@patron.test\n"
	want := "tickets 26-03-14 10:00:00 maps \"Mia Fenn\" mia@patron.test with ana for 2h0m0s closed \"Lost card\" [] 0\n  10:00:00 patron : \"My card is gone.\"\n" +
		"line 0: «Resolved time» and «Closed time» differ in 1 of the rows, first on line 2, but the field \"ended\" keeps only one; to choose, ignore or remap a column\n" +
		"line 2: «Title» was ignored, because another column has the subject; to keep it, map it to \"details\"\nunread [\"Priority\"]\n"
	if got := formatResult(Read(strings.NewReader(file), options())); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestReadReportsProblems(t *testing.T) {
	for name, tc := range map[string]struct{ file, want string }{
		"no date":         {"Name,Transcript\nMia,Hello\n", "error: no start date column was found"},
		"nothing said":    {"Timestamp,Name\n2026-01-01,Mia\n", "error: no transcript, question or message column was found"},
		"day or month":    {"Timestamp,Transcript\n03/02/2026 10:00,Mia: a\n", "error: line 2: 03/02/2026 10:00 may be 3 February 2026 or 2 March 2026"},
		"only a heading":  {"Timestamp,Transcript\n", "error: there are no conversations in the file"},
		"nothing of use":  {"Timestamp,Transcript\n,x\n2026-01-01,\n", "error: the file has no rows that can be imported"},
		"a text as such":  {"Timestamp,Transcript\n2026-01-01,They met at the desk.\n", `system : "They met at the desk."`},
		"names, no times": {"Timestamp,Transcript\n2026-01-01,\"Mia: Hello?\nAna: Hello!\nMia: Bye\"\n", "patron : \"Hello?\"\n  00:00:00 staff ana: \"Hello!\"\n  00:00:00 patron : \"Bye\""},
		"too many tags":   {"Timestamp,Transcript,Tags\n2026-01-01,Mia: Hello?," + strings.Repeat("maps|", 21), "only the first 20 tags are kept"},
	} {
		if got := formatResult(Read(strings.NewReader(tc.file), options())); !strings.Contains(got, tc.want) {
			t.Errorf("%s: got %s, want it to contain %q", name, got, tc.want)
		}
	}

	o := options()
	o.Columns = sheet.Overrides{"when": "opened", "log": "transcript"}
	if got := formatResult(Read(strings.NewReader("When,Log\n2026-01-01,Mia: a\n"), o)); !strings.Contains(got, "Mia: a") {
		t.Errorf("columns that were named: %s", got)
	}
}

// Every message keeps its speaker and its text, whatever its length and content.
func TestImportKeepsAllText(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		words := rapid.StringMatching(`[a-zé<&:,;"]{1,5}( [a-zé(){}\n]{1,5}){0,3}`)
		at := time.Date(2026, 3, 1, 8, 0, 0, 0, time.UTC)
		var log strings.Builder
		var all []string

		for i := range rapid.IntRange(1, 6).Draw(t, "messages") {
			text := words.Draw(t, "text")
			all = append(all, strings.Join(strings.Fields(new(conversation).plainText(text)), " "))
			fmt.Fprintf(&log, "%s - %s: %s\n", at.Add(time.Duration(i)*time.Minute).Format("15:04:05"), []string{"Mia", "Ana"}[i%2], text)
		}

		file := "Timestamp\tName\tTranscript\n2026-03-01 08:00\tMia\t\"" + strings.ReplaceAll(log.String(), `"`, `""`) + "\"\n"
		f, err := Read(strings.NewReader(file), options())
		if err != nil {
			t.Fatalf("reading the transcript: %v\nfile:\n%s", err, file)
		}

		_, messages := f.At(0)
		got := make([]string, len(messages))
		for i, l := range messages {
			got[i] = strings.Join(strings.Fields(l.Text), " ")
			if (l.From == desk.FromPatron) != (l.By == "") {
				t.Fatalf("got %+v, want By to be empty exactly for patron lines", l)
			}
		}

		if strings.Join(got, "|") != strings.Join(all, "|") {
			t.Fatalf("got %q\nwant %q\nof %s", got, all, file)
		}
	})
}

func FuzzRead(f *testing.F) {
	f.Add([]byte(libchat))
	f.Add([]byte("Timestamp,Transcript\n20001,x\n40001,x\n"))
	f.Add([]byte("id,created,author,comment,public\n1,2026-01-02,a,b,no\n1,2026-01-01,c,d,\n2,x,,e,\n"))
	f.Add([]byte("Timestamp,Transcript\n2026-01-01,\"1:00 a:b\n2:00 a: <b\"\n"))

	f.Fuzz(func(t *testing.T, data []byte) {
		file, err := Read(strings.NewReader(string(data)), options())
		if err != nil {
			return
		}

		last := desk.Time(0)
		for i := range file.Len() {
			c, messages := file.At(i)
			if c.Opened < last || len(messages) == 0 {
				t.Fatalf("%+v after %d with %d lines", c, last, len(messages))
			}
			last = c.Opened
		}
	})
}

// A conversation of many megabytes is skipped without affecting the others.
func TestALongConversation(t *testing.T) {
	long := strings.Repeat("a: b\nc: d\n", maxConversationBytes/10)
	file := "Timestamp,Transcript\n2026-01-01,\"" + strings.ReplaceAll(long, "\n", "\v") + "\"\n2026-01-02,Mia: Hello\n"
	got := formatResult(Read(strings.NewReader(file), options()))
	if !strings.Contains(got, `"Mia: Hello"`) || !strings.Contains(got, "line 2: it is longer than 2 MB; skipped\n") {
		t.Errorf("got %.300s, want the short conversation imported and the long one skipped", got)
	}
}

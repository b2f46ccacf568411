// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"regexp"
	"strings"
	"testing"

	"refdesk/gateway/format/sheet"
)

// withDates expands "@16" to a date in November.
func withDates(file string) string { return strings.ReplaceAll(file, "@", "2026-11-") }

const restartingNumbers = "\n1,@16 10:00,Mia,DVDs?\n2,@16 11:00,Tom,Maps?\n1,@17 10:00,Sam,Fees?\n2,@17 11:00,Kim,Keys?"

func TestDifferentPatronsStayApartUntilAdviceIsFollowed(t *testing.T) {
	const oneID = "\n#,@16 10:00,Mia,DVDs?\n#,@16 10:01,Tom,Maps\n#,@16 10:02,Sam,Fees\n#,@16 10:03,Kim,Keys"
	for _, file := range []string{
		"Chat No,Date,Name,Message" + restartingNumbers,
		"Ticket ID,Date,Name,Message" + restartingNumbers,
		"Chat ID,Date,Name,Message" + strings.ReplaceAll(oneID, "#", "1.7E+12"),
		"Ticket ID,Date,Name,Message" + strings.ReplaceAll(oneID, "#", "0"),
	} {
		file = withDates(file)
		assertSides(t, file, "Mia:p;Tom:p;Sam:p;Kim:p;")

		overrides := sheet.Overrides{}
		for _, m := range regexp.MustCompile(`«([\w ]+)» to "(\w+)"`).FindAllStringSubmatch(formatResult(readMapped(file, nil)), -1) {
			overrides[sheet.Key(m[1])] = m[2]
		}
		if got := formatResult(readMapped(file, overrides)); !strings.Contains(got, "are joined") {
			t.Errorf("with %v: got %s, want joined rows", overrides, got)
		}
	}

	assertSides(t, withDates("Thread ID,Date,Sender,Message"+restartingNumbers), ":p;:p;:p;:p;")
}

func TestDialoguesAreJoinedWithinTwelveHours(t *testing.T) {
	for rows, want := range map[string]string{
		"1,@16 23:59,Mia,DVDs?\n1,@17 00:01,Jo,Which?":                                        "Mia:ps;",
		"1,@16,Mia,DVDs?\n1,@16,Jo,Yes\n2,@16,Tom,Maps?\n2,@16,Al,No":                         "Mia:ps;Tom:ps;",
		"1,@16,Jo,Welcome\n1,@16,Mia,DVDs?\n1,@16,Jo,Yes":                                     "Mia:sps;",
		"1,@16 10:00,Mia,DVDs?\n1,@18 10:00,Ana Ruiz,Yes":                                     "Mia:ps;",
		"1,@16 10:00,Mia,A?\n1,@16 10:01,Jo,B\n1,@17 10:00,Tom,C?\n1,@17 10:01,Jo,D":          "Mia:ps;Tom:ps;",
		"1,@16,Mia,A?\n1,@16,Jo,B\n2,@16,Tom,C?\n2,@16,Jo,D\n1,@17,Sam,E?":                    "Mia:ps;Tom:ps;Sam:p;",
		"1,@16 10:00,Mia,A?\n2,@16 11:00,Tom,B?\n1,@17 10:00,Sam,C?\n2,@18 10:00,Sam,Thanks.": "Mia:p;Tom:p;Sam:p;Sam:p;",
	} {
		assertSides(t, withDates("Chat ID,Date,From,Message\n"+rows), want)
	}

	assertSides(t, withDates("Ticket ID,Date,From,Message\n1,@16,Mia,DVDs\n1,@19,Jo,Yes\n2,@17,Tom,Maps\n2,@20,Jo,No"), "Mia:ps;Tom:ps;")
}

func TestOpenTicketNeedsItsQuestion(t *testing.T) {
	const closed = "Date,Subject,Status,Outcome\n@16,Atlas,Closed,Sent them to the map room.\n"
	for row, wantError := range map[string]bool{"": false, "@17,Fees,Open,": false, "@17,Fees,Open,What do I owe you?": true} {
		if _, err := readMapped(withDates(closed+row), nil); (err != nil) != wantError {
			t.Errorf("%q: got %v, want an error: %t", row, err, wantError)
		}
	}
}

func TestLongWaitMovesTheEnd(t *testing.T) {
	for cells, want := range map[string]string{
		"150,40":      "for 3m10s, waited 2m30s",
		"150,":        "for 2m30s, waited 2m30s",
		"20,40":       "for 40s, waited 20s",
		"90000000,40": "would end in the future",
	} {
		file := withDates("Date,Question,Staff,Wait,Duration\n@16 10:00,Maps?,ana," + cells)
		if got := formatResult(readMapped(file, nil)); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", cells, got, want)
		}
	}
}

func TestDoubtfulJoinIsReported(t *testing.T) {
	for rows, want := range map[string]string{
		restartingNumbers:                    `map «Chat ID» to "daily id"`,
		"\n0,@16,Mia,DVDs?\n0,@16,Tom,Maps?": "2 rows are joined by «0»",
	} {
		if got := formatResult(readMapped(withDates("Chat ID,Date,Author,Message"+rows), nil)); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/testenv"
)

// sampleStaff returns Ana, two Bens and Zoë Ní Bhriain in the reference department, Dora in
// another, and the disabled Otto.
func sampleStaff() []*desk.Staff {
	ref := []string{"reference"}
	return []*desk.Staff{
		{
			Account:     "ana",
			Name:        "Ana Lima",
			PublicName:  "Ana",
			Role:        desk.RoleOperator,
			Departments: ref,
			Email:       "a.lima@library.example",
		},
		{Account: "ben", Name: "Ben Okoro", PublicName: "Ben", Role: desk.RoleOperator, Departments: ref},
		{Account: "ben.r", Name: "Ben Ruiz", PublicName: "Ben", Role: desk.RoleTrainee, Departments: ref},
		{Account: "zoe", Name: "Zoë Ní Bhriain", PublicName: "Zoë", Role: desk.RoleLead, Departments: ref},
		{
			Account:     "dora",
			Name:        "Dora Nagy",
			PublicName:  "Dora",
			Role:        desk.RoleOperator,
			Departments: []string{"digital"},
		},
		{
			Account:     "otto",
			Name:        "Otto Frey",
			PublicName:  "Otto",
			Role:        desk.RoleOperator,
			Departments: ref,
			Disabled:    true,
		},
	}
}

var thursday = time.Date(2026, 12, 17, 12, 0, 0, 0, time.UTC)

func reference(zone string) desk.Department {
	return desk.Department{ID: "reference", Name: "Reference", TimeZone: zone}
}

// formatResult formats an import result, one line per item.
func formatResult(in Imported, err error) string {
	var b strings.Builder
	if err != nil {
		return "error: " + err.Error() + "\n"
	}

	for i := range in.Shifts {
		fmt.Fprintf(&b, "%s: %s", in.Shifts[i].Staff, rota.Describe(&in.Shifts[i]))
		if in.Shifts[i].Location != "" {
			fmt.Fprintf(&b, " (%s)", in.Shifts[i].Location)
		}
		b.WriteByte('\n')
	}

	for _, r := range in.Remarks {
		fmt.Fprintf(&b, "line %d: %s\n", r.Line, r.Text)
	}

	if in.Over > 0 {
		fmt.Fprintf(&b, "%d over\n", in.Over)
	}
	return b.String()
}

// vevent returns a calendar with one event, whose first property is on line 3.
func vevent(properties ...string) string {
	return "BEGIN:VCALENDAR\r\nBEGIN:VEVENT\r\n" + strings.Join(properties, "\r\n") + "\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n"
}

func TestReadEvents(t *testing.T) {
	const from, to = "DTSTART;TZID=Europe/Dublin:20261207T090000", "DTEND;TZID=Europe/Dublin:20261207T130000"
	for _, tc := range []struct {
		name, file, want string
	}{
		{"weekly, with a place", vevent("SUMMARY:Ana Lima", from, to, "RRULE:FREQ=WEEKLY;BYDAY=MO,TU,WE,FR", `LOCATION:Booking desk\, level 1`), "ana: mon-wed,fri 9:00-13:00 from 2026-12-07 (Booking desk, level 1)\n"},
		{"without a day it is that of its beginning", vevent("SUMMARY:Chat: Zoë", from, to, "RRULE:FREQ=WEEKLY"), "zoe: mon 9:00-13:00 from 2026-12-07\n"},
		{"daily until a moment before the shift", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=DAILY;UNTIL=20261224T080000Z"), "ana: every day 9:00-13:00 from 2026-12-07 until 2026-12-23\n"},
		{"daily until a day", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=DAILY;UNTIL=20261224"), "ana: every day 9:00-13:00 from 2026-12-07 until 2026-12-24\n"},
		{"daily on some weekdays", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=DAILY;BYDAY=SA,SU"), "ana: sat,sun 9:00-13:00 from 2026-12-07\n"},
		{"so many times, exceptions counted", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=WEEKLY;BYDAY=MO,TH;COUNT=5", "EXDATE;TZID=Europe/Dublin:20261217T090000,20261221T090000"), "ana: mon,thu 9:00-13:00 from 2026-12-07 until 2026-12-21, not on 2026-12-17 2026-12-21\n"},
		{"every other week, which begins on Sunday", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=WEEKLY;INTERVAL=2;WKST=SU;BYDAY=SU,MO"), "ana: every 2 weeks on sun 9:00-13:00 from 2026-12-20\nana: every 2 weeks on mon 9:00-13:00 from 2026-12-07\n"},
		{"every third day", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=DAILY;INTERVAL=3"), "ana: every 3 days 9:00-13:00 from 2026-12-07\n"},
		{"folded lines and an alarm", vevent("SUMM", " ARY:An", "\ta Lima", "BEGIN:VALARM", "DTSTART:x", "END:VALARM", "DTSTART:20261218T090000", "DURATION:PT1H30M"), "ana: fri 2026-12-18 9:00-10:30\n"},
		{"by night", vevent("SUMMARY:ana", "DTSTART:20261218T220000", "DTEND:20261219T020000"), "ana: fri 2026-12-18 22:00-2:00\n"},
		{"all day", vevent("SUMMARY:ana", "DTSTART;VALUE=DATE:20261218"), "ana: fri 2026-12-18 0:00-24:00\n"},
		{"all day, several days", vevent("SUMMARY:ana", "DTSTART;VALUE=DATE:20261218", "DTEND;VALUE=DATE:20261221"), "ana: every day 0:00-24:00 from 2026-12-18 until 2026-12-20\n"},
		{"UTC, in summer time", vevent("SUMMARY:ana", "DTSTART:20270701T080000Z", "DTEND:20270701T120000Z"), "ana: thu 2027-07-01 9:00-13:00\n"},
		{"by address, several people", vevent("SUMMARY:Reference", from, to, "RRULE:FREQ=WEEKLY", `ATTENDEE;CN="Lima: Ana";PARTSTAT=ACCEPTED:mailto:A.Lima@library.example`, "ATTENDEE:MAILTO:zoe@elsewhere.example", "ATTENDEE;PARTSTAT=DECLINED:mailto:ben@library.example", "ATTENDEE;CUTYPE=ROOM:mailto:ben.r@library.example"), "ana: mon 9:00-13:00 from 2026-12-07\nzoe: mon 9:00-13:00 from 2026-12-07\n"},
		{"two names", vevent("SUMMARY:Ben Ruiz + Ana Lima", "DTSTART:20261218T090000", "DURATION:PT1H"), "ana: fri 2026-12-18 9:00-10:00\nben.r: fri 2026-12-18 9:00-10:00\n"},
		{"a time zone with a name of its own", vevent("SUMMARY:ana", "DTSTART;TZID=GMT Standard Time:20261218T090000", "DTEND;TZID=GMT Standard Time:20261218T100000"), "ana: fri 2026-12-18 9:00-10:00\n"},
		{"Windows' name of a time zone", vevent("SUMMARY:ana", "DTSTART;TZID=Eastern Standard Time:20261218T060000", "DURATION:PT1H"), "ana: fri 2026-12-18 11:00-12:00\n"},
		{"a series in UTC that is over before the clocks change", vevent("SUMMARY:ana", "DTSTART:20270405T080000Z", "DURATION:PT1H", "RRULE:FREQ=WEEKLY;COUNT=3"), "ana: mon 9:00-10:00 from 2027-04-05 until 2027-04-19\n"},
		{"one that isn't", vevent("SUMMARY:ana", "DTSTART:20270405T080000Z", "DURATION:PT1H", "RRULE:FREQ=WEEKLY;COUNT=40"), "line 2: it repeats in the time zone UTC, whose daylight saving dates differ from the department's (Europe/Dublin); skipped\n"},
		{"a time zone in step with ours", vevent("SUMMARY:ana", "DTSTART;TZID=Europe/Lisbon:20261218T090000", "DURATION:PT1H", "RRULE:FREQ=WEEKLY"), "ana: fri 9:00-10:00 from 2026-12-18\n"},
		{"over", vevent("SUMMARY:ana", "DTSTART:20261216T090000", "DURATION:PT1H"), "1 over\n"},
		{"cancelled", vevent("SUMMARY:ana", "DTSTART:20261218T090000", "DURATION:PT1H", "STATUS:CANCELLED"), ""},

		{"a time zone out of step", vevent("SUMMARY:ana", "DTSTART;TZID=America/New_York:20261218T090000", "DURATION:PT1H", "RRULE:FREQ=WEEKLY"), "line 2: it repeats in the time zone America/New_York, whose daylight saving dates differ from the department's (Europe/Dublin); skipped\n"},
		{"two Bens", vevent("SUMMARY:Chat with Ben", from, to), "line 2: «ben» may be ben or ben.r; write the username; skipped\n"},
		{"nobody", vevent("SUMMARY:Staff party", from, to), "line 2: «Staff party» does not match a staff member; skipped\n"},
		{"somebody who left", vevent("SUMMARY:Otto Frey", from, to), "line 2: «Otto Frey» does not match a staff member; skipped\n"},
		{"another department's", vevent("SUMMARY:Dora Nagy", from, to), "line 2: Dora Nagy is not a member of Reference; skipped\n"},
		{"yearly", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=YEARLY"), "line 2: it repeats «yearly»; shifts can only repeat daily or weekly; skipped\n"},
		{"monthly, twice", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=MONTHLY;COUNT=3"), "ana: thu 2027-01-07 9:00-13:00\nana: sun 2027-02-07 9:00-13:00\n1 over\n"},
		{"on first Saturdays, but for one", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=MONTHLY;BYDAY=1SA;UNTIL=20270401", "EXDATE:20270206T090000"), "ana: sat 2027-01-02 9:00-13:00\nana: sat 2027-03-06 9:00-13:00\n"},
		{"on each second month's last workday", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=MONTHLY;INTERVAL=2;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-1;UNTIL=20270501"), "ana: thu 2026-12-31 9:00-13:00\nana: fri 2027-02-26 9:00-13:00\nana: fri 2027-04-30 9:00-13:00\n"},
		{"on no day of a month", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=MONTHLY;BYMONTHDAY=32"), "line 2: it repeats on «32», which is not a day of the month; skipped\n"},
		{"declined", vevent("SUMMARY:Ana Lima", from, to, "ATTENDEE;PARTSTAT=DECLINED:mailto:a.lima@library.example"), "line 2: «Ana Lima» was declined or is tentative; skipped\n"},
		{"tentative", vevent("SUMMARY:ana", from, to, "STATUS:TENTATIVE"), "line 2: it is tentative; skipped\n"},
		{"leave by its name", vevent("SUMMARY:Ana Lima – annual leave", "DTSTART;VALUE=DATE:20270111", "DTEND;VALUE=DATE:20270116"), "line 2: «Ana Lima – annual leave» is leave, not a shift; skipped\n"},
		{"out of office", vevent("SUMMARY:ana", from, to, "X-MICROSOFT-CDO-BUSYSTATUS:OOF"), "line 2: «ana» is leave, not a shift; skipped\n"},
		{"a letter cut by a fold", vevent("SUMMARY:Zo\xc3\r\n \xab", "DTSTART:20261218T090000", "DURATION:PT1H"), "zoe: fri 2026-12-18 9:00-10:00\n"},
		{"first Monday", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=WEEKLY;BYDAY=1MO"), "line 2: it repeats on «1MO»; shifts can only repeat on weekdays such as MO; skipped\n"},
		{"other parts of a rule", vevent("SUMMARY:ana", from, to, "RRULE:FREQ=WEEKLY;BYMONTH=1"), "line 2: it repeats by BYMONTH, which is not supported; skipped\n"},
		{"further dates", vevent("SUMMARY:ana", from, to, "RDATE:20261218T090000"), "line 2: it repeats by RDATE, which is not supported; skipped\n"},
		{"no time", vevent("SUMMARY:ana", "DTSTART:2026-12-18", "DURATION:PT1H"), "line 2: DTSTART «2026-12-18» is not a valid time; skipped\n"},
		{"no length", vevent("SUMMARY:ana", "DTSTART:20261218T090000"), "line 2: it doesn't end after it begins; skipped\n"},
		{"too long", vevent("SUMMARY:ana", "DTSTART:20261218T090000", "DURATION:P3D"), "line 2: it lasts longer than a day; skipped\n"},
		{"cut off", "BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:ana", "line 2: the event has no end; skipped\n"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if got := formatResult(Import([]byte(tc.file), reference("Europe/Dublin"), sampleStaff(), thursday, ImportOptions{})); got != tc.want {
				t.Errorf("got\n%swant\n%s", got, tc.want)
			}
		})
	}
}

// Some programs write all times in UTC, and name the time zone by whose clocks a series repeats.
func TestRecurringEventInUTC(t *testing.T) {
	series := func(zone, start, rule string) string {
		return "BEGIN:VCALENDAR\r\nX-WR-TIMEZONE:" + zone + "\r\nBEGIN:VEVENT\r\nSUMMARY:ana\r\nDTSTART:" + start + "Z\r\nDURATION:PT2H\r\nRRULE:FREQ=" + rule + "\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n"
	}
	for name, tc := range map[string]struct{ zone, file, want string }{
		"the department's":           {"Europe/Dublin", series("Europe/Dublin", "20270614T080000", "WEEKLY;BYDAY=MO"), "ana: mon 9:00-11:00 from 2027-06-14\n"},
		"one in step, Windows' name": {"Europe/Dublin", series("GMT Standard Time", "20270111T090000", "WEEKLY"), "ana: mon 9:00-11:00 from 2027-01-11\n"},
		"another one":                {"Europe/Dublin", series("America/New_York", "20270614T130000", "WEEKLY"), "line 3: it repeats in the time zone America/New_York, whose daylight saving dates differ from the department's (Europe/Dublin); skipped\n"},
		"a day ahead":                {"Australia/Sydney", series("Australia/Sydney", "20270110T220000", "WEEKLY;BYDAY=SU,WE"), "ana: mon,thu 9:00-11:00 from 2027-01-11\n"},
		"a day ahead, by its days":   {"Australia/Sydney", series("Australia/Sydney", "20270110T220000", "WEEKLY;BYDAY=MO"), "ana: mon 9:00-11:00 from 2027-01-11\n"},
		"every other week, from Sunday on": {
			"Australia/Sydney", series("Australia/Sydney", "20270110T220000", "WEEKLY;INTERVAL=2;WKST=SU;BYDAY=SU,SA"),
			"ana: every 2 weeks on sun 9:00-11:00 from 2027-01-17\nana: every 2 weeks on mon 9:00-11:00 from 2027-01-11\n",
		},
		"by the month, a day ahead": {
			"Australia/Sydney", series("Australia/Sydney", "20270110T220000", "MONTHLY;BYDAY=2SU"),
			"line 3: it repeats monthly in a time zone where the date differs from the department's (Australia/Sydney); skipped\n",
		},
	} {
		if got := formatResult(Import([]byte(tc.file), reference(tc.zone), sampleStaff(), thursday, ImportOptions{})); got != tc.want {
			t.Errorf("%s: got\n%swant\n%s", name, got, tc.want)
		}
	}
}

// One day of a series that was moved or cancelled is an event of its own with the same UID (RFC
// 5545 §3.8.4.4).
func TestMovedOccurrenceOfRecurringEvent(t *testing.T) {
	file := "BEGIN:VCALENDAR\n" +
		"BEGIN:VEVENT\nUID:1\nRECURRENCE-ID:20261221T090000\nSUMMARY:ana\nDTSTART:20261222T140000\nDURATION:PT1H\nEND:VEVENT\n" +
		"BEGIN:VEVENT\nUID:1\nSUMMARY:ana\nDTSTART:20261207T090000\nDURATION:PT1H\nRRULE:FREQ=WEEKLY\nEND:VEVENT\n" +
		"BEGIN:VEVENT\nUID:1\nRECURRENCE-ID:20261228T090000\nSTATUS:CANCELLED\nSUMMARY:ana\nDTSTART:20261228T090000\nEND:VEVENT\nEND:VCALENDAR"
	want := "ana: mon 9:00-10:00 from 2026-12-07, not on 2026-12-21 2026-12-28\nana: tue 2026-12-22 14:00-15:00\n"
	if got := formatResult(Import([]byte(file), reference("Europe/Dublin"), sampleStaff(), thursday, ImportOptions{})); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

// An event with the same UID can give the rest of a series to another person, or move it to another day
// (RFC 5545 §3.2.13).
func TestThisAndFutureOverride(t *testing.T) {
	series := "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:1\nSUMMARY:ana\nDTSTART:20261221T090000\nDURATION:PT1H\nRRULE:FREQ=WEEKLY;BYDAY=MO;COUNT=5\nEND:VEVENT\n"
	ben := "BEGIN:VEVENT\nUID:1\nRECURRENCE-ID;RANGE=THISANDFUTURE:20270104T090000\nSUMMARY:Ben Okoro\nDTSTART:20270105T140000\nDURATION:PT1H\nEND:VEVENT\n"
	zoe := "BEGIN:VEVENT\nUID:1\nRECURRENCE-ID;RANGE=THISANDFUTURE:20270118T090000\nSUMMARY:zoe\nDTSTART:20270118T090000\nDURATION:PT1H\nEND:VEVENT\nEND:VCALENDAR"
	want := "ana: mon 9:00-10:00 from 2026-12-21 until 2027-01-03\nben: tue 14:00-15:00 from 2027-01-05 until 2027-01-17\nzoe: mon 2027-01-18 9:00-10:00\n"
	if got := formatResult(Import([]byte(series+ben+zoe), reference("Europe/Dublin"), sampleStaff(), thursday, ImportOptions{})); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

// Outlook defines its time zones in the file, under names of its own.
func TestTimeZonesOfTheFile(t *testing.T) {
	zone := func(name, standard, daylight string) string {
		out := "BEGIN:VCALENDAR\nBEGIN:VTIMEZONE\nTZID:" + name + "\nBEGIN:STANDARD\nDTSTART:16010101T030000\nTZOFFSETFROM:+0200\nTZOFFSETTO:" + standard + "\n"
		if daylight != "" {
			out += "RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10\nEND:STANDARD\nBEGIN:DAYLIGHT\nDTSTART:16010101T020000\nTZOFFSETFROM:+0100\nTZOFFSETTO:" + daylight + "\nRRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=3\nEND:DAYLIGHT\n"
		} else {
			out += "END:STANDARD\n"
		}
		return out + "END:VTIMEZONE\n"
	}

	event := func(name, day string) string {
		return "BEGIN:VEVENT\nSUMMARY:ana\nDTSTART;TZID=" + name + ":" + day + "T090000\nDURATION:PT1H\nEND:VEVENT\n"
	}

	for _, tc := range []struct{ file, want string }{
		{zone("W. Europe Standard Time", "+0100", "+0200") + event("W. Europe Standard Time", "20270111") + event("W. Europe Standard Time", "20270712"), "ana: mon 2027-01-11 8:00-9:00\nana: mon 2027-07-12 8:00-9:00\n"},
		{zone("Desk", "+0530", "") + event("Desk", "20270111") + event("Desk", "20270712"), "ana: mon 2027-01-11 3:30-4:30\nana: mon 2027-07-12 4:30-5:30\n"},
		{zone("Odd", "x", "") + event("Odd", "20270111"), "ana: mon 2027-01-11 9:00-10:00\nline 12: unknown time zone «Odd»; using Europe/Dublin instead\n"},
	} {
		if got := formatResult(Import([]byte(tc.file+"END:VCALENDAR"), reference("Europe/Dublin"), sampleStaff(), thursday, ImportOptions{})); got != tc.want {
			t.Errorf("got\n%swant\n%s", got, tc.want)
		}
	}
}

func TestReadTable(t *testing.T) {
	for _, tc := range []struct{ name, file, want string }{
		{
			"a week", "\ufeffWho,Days,From,To,Place\nana,mon-fri,9:00,13:00,Booking desk\nBen Okoro,\"tue,thu\",13,17:30,remote\n\nzoe,2026-12-24,10:00,12:00,\n",
			"ana: mon-fri 9:00-13:00 (Booking desk)\nben: tue,thu 13:00-17:30 (remote)\nzoe: thu 2026-12-24 10:00-12:00\n",
		},
		{
			"semicolons, dates", "days;who;from;to;first;last;except\nsat sun;ana;22:00;2:00;2026-12-19;2027-02-28;2026-12-26, 2026-12-27\n",
			"ana: sat,sun 22:00-2:00 from 2026-12-19 until 2027-02-28, not on 2026-12-26 2026-12-27\n",
		},
		{
			"what isn't understood", "who,days,from,to\nana,someday,9,10\nnobody,mon,9,10\nana,mon,9,9\nana,31/11/2026,9,10\nana,mon,25:00,26\nana,mon,9,10\n",
			"ana: mon 9:00-10:00\n" +
				"line 2: \"someday\" is not a day; use mon, tue, wed, thu, fri, sat or sun; skipped\n" +
				"line 3: «nobody» does not match a staff member; skipped\n" +
				"line 4: \"9-9\" is not a time range; use the format 9:00-17:30; skipped\n" +
				"line 5: \"31/11/2026\" is not a date; use the format 2026-12-24; skipped\n" +
				"line 6: \"25:00-26\" is not a time range; use the format 9:00-17:30; skipped\n",
		},
		{"no such columns", "name,when\nana,mon\n", "error: the column «days» is missing; the columns are: who, days, from, to, place, first, last, except\n"},
		{"nothing", "", "error: the file is empty\n"},
		{
			"Deputy", "First Name,Last Name,Email,Start Date,Start Time,End Date,End Time,Location,Area,Published,Open\nAna,L.,a.lima@library.example,2027-01-11,09:00:00,2027-01-11,13:00:00,Main,Chat,Yes,No\n",
			"ana: mon 2027-01-11 9:00-13:00 (Main)\n" +
				"line 0: «Location» and «Area» differ in 1 of the rows, first on line 2, but the field \"place\" keeps only one; to choose, ignore or remap a column\n",
		},
		{
			"When2Work", "Employee Name,Position,Category,Date,Day,Start Time,End Time,Paid Hours,Description\nAna Lima,Chat,Desk,1/11/2027,Monday,9:00am,1:00pm,4,\n",
			"ana: mon 2027-01-11 9:00-13:00 (Chat)\nline 2: 1/11/2027 was read as 11 January 2027, as in US exports; if the day comes first, set the date order\n",
		},
		{
			"a calendar's own", "Subject,Start Date,Start Time,End Date,End Time,All Day Event,Description,Location\nAna Lima,01/11/2027,9:00 AM,01/11/2027,1:00 PM,False,,Main desk\nBen Okoro,01/12/2027,,01/13/2027,,True,,\n",
			"ana: mon 2027-01-11 9:00-13:00 (Main desk)\nline 3: it lasts all day; skipped\n",
		},
		{
			"in German, with a title, in a spreadsheet's way", "Dienstplan Januar\t\t\t\n\t\t\t\nMitarbeiterin\tDatum\tBeginn\tEnde\nAna Lima\t11.01.2027\t9.00\t13.00 Uhr\n",
			"ana: mon 2027-01-11 9:00-13:00\n",
		},
		{
			"one date shows how the others are meant", "who,date,from,to\nana,03/02/2027,9,10\nana,16/02/2027,9,10\n",
			"ana: wed 2027-02-03 9:00-10:00\nana: tue 2027-02-16 9:00-10:00\n",
		},
		{"no date does", "who,date,from,to\nana,03/02/2027,9,10\n", "error: line 2: 03/02/2027 may be 3 February 2027 or 2 March 2027\n"},
		{"they don't agree", "who,date,from,to\nana,16/02/2027,9,10\nana,02/16/2027,9,10\n", "error: line 3: some dates have the day first and others the month, such as 02/16/2027; write them all as 2026-12-24\n"},
		{"Latin-1", "who,days,from,to\nZo\xeb,mon,9,10\n", "error: line 2 is not UTF-8\n"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if got := formatResult(Import([]byte(tc.file), reference("Europe/Dublin"), sampleStaff(), thursday, ImportOptions{})); got != tc.want {
				t.Errorf("got\n%swant\n%s", got, tc.want)
			}
		})
	}
}

func TestReadIsBounded(t *testing.T) {
	one := "BEGIN:VEVENT\nSUMMARY:ana\nDTSTART:20261218T090000\nDURATION:PT1H\nRRULE:FREQ=DAILY;COUNT=999999999\nEND:VEVENT\n"
	for name, tc := range map[string]struct{ file, want string }{
		"bytes":  {strings.Repeat("x", MaxFile+1), "larger than 512 KiB"},
		"events": {"BEGIN:VCALENDAR\n" + strings.Repeat("BEGIN:VEVENT\nEND:VEVENT\n", maxEntries+1), "more than 5000 events"},
		"shifts": {"BEGIN:VCALENDAR\n" + strings.Repeat(one, desk.MaxShifts+1), "the file has 1001 shifts"},
		"rows":   {"who,days,from,to\n" + strings.Repeat("x,,,\n", maxEntries+1), "more than 5000 rows"},
	} {
		begun := time.Now()
		if got := formatResult(Import([]byte(tc.file), reference(""), sampleStaff(), thursday, ImportOptions{})); !strings.Contains(got, tc.want) {
			t.Errorf("%s: got %.200s", name, got)
		}
		if took := time.Since(begun); took > testenv.Timeout {
			t.Errorf("%s took %s", name, took)
		}
	}
}

// Whatever a file contains, the shifts that are read from it are valid for the desk.
func FuzzRead(f *testing.F) {
	f.Add([]byte(vevent("SUMMARY:ana", "DTSTART;TZID=Europe/Dublin:20261207T090000", "DURATION:PT4H", "RRULE:FREQ=WEEKLY;INTERVAL=2;WKST=SU;BYDAY=MO,SU;COUNT=9", "EXDATE:20261221T090000")))
	f.Add([]byte(vevent("SUMMARY:ana", "DTSTART;VALUE=DATE:20261207", "RRULE:FREQ=DAILY;UNTIL=20270101", "UID:1")))
	f.Add([]byte("BEGIN:VCALENDAR\nX-WR-TIMEZONE:Pacific/Auckland\n" + strings.TrimPrefix(vevent("SUMMARY:ana", "DTSTART:20261207T220000Z", "DURATION:PT4H", "RRULE:FREQ=WEEKLY;BYDAY=MO,SU;UNTIL=20270601T000000Z"), "BEGIN:VCALENDAR\r\n")))
	f.Add([]byte("who,days,from,to,place,first,last,except\nana,mon-fri,9:00,13:00,x,2026-12-01,2027-01-01,2026-12-24\n"))

	f.Fuzz(func(t *testing.T, data []byte) {
		in, err := Import(data, reference("Europe/Dublin"), sampleStaff(), thursday, ImportOptions{})
		if err != nil || len(in.Shifts) == 0 {
			return
		}

		s := newStore(t)
		if err := s.Admin(&desk.SetRota{Department: "reference", Version: 1, Shifts: in.Shifts}); err != nil && !strings.Contains(err.Error(), "staff") {
			t.Fatalf("the desk refuses %+v: %v", in.Shifts, err)
		}
		if _, err := rota.Expand(reference("Europe/Dublin"), nil, in.Shifts, thursday); err != nil {
			t.Fatal(err)
		}
	})
}

func TestImportLargestFile(t *testing.T) {
	file := "who,days,from,to\nana,mon,9:00,12:00\n"
	file += strings.Repeat(" ", 512<<10-len(file))
	if _, err := Import([]byte(file), reference(""), sampleStaff(), thursday, ImportOptions{}); err != nil {
		t.Errorf("importing 512 KiB = %v, want nil", err)
	}
}

func newStore(t *testing.T, shifts ...desk.Shift) *desktest.Store {
	t.Helper()
	s := desktest.NewCurrentStore()
	if err := s.Library(); err != nil {
		t.Fatal(err)
	}
	if err := s.Admin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Hours: rota.AlwaysOpen()}}); err != nil {
		t.Fatal(err)
	}

	setRota(t, s, 0, shifts...)
	for _, who := range []string{"ana", "ben", "lena"} {
		if err := s.Connect(who); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func setRota(t *testing.T, s *desktest.Store, edition uint64, shifts ...desk.Shift) {
	t.Helper()
	if err := s.Admin(&desk.SetRota{Department: "reference", Version: edition, Shifts: shifts}); err != nil {
		t.Fatal(err)
	}
	if err := rota.Refresh(t.Context(), s, desk.NodeActor("n0"), "reference", 0, s.Now().Std()); err != nil {
		t.Fatal(err)
	}
}

// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

func TestExportsOfOtherSystems(t *testing.T) {
	hesk := func(cells ...string) string {
		return `<Row><Cell><Data ss:Type="String"><![CDATA[` + strings.Join(cells, `]]></Data></Cell><Cell><Data ss:Type="String"><![CDATA[`) + "]]></Data></Cell></Row>\n"
	}
	for name, tc := range map[string]struct {
		file, want string
		cc         []string
	}{
		"osTicket": {
			"Ticket Number,Date Created,Subject,From,From Email,Help Topic,Current Status,Last Updated,Closed Date,Agent Assigned\n" +
				"100,3/2/26 9:05\u202fAM,Scanner,Ida Fenn,ida@patron.test,Devices,Resolved,3/20/26 1:00 PM,3/14/26 9:05 AM,\"Ruiz, Ana\"\n" +
				"101,3/4/26 4:45 PM,Atlas,Bo,bo@patron.test,,Open,3/4/26 4:45 PM,,\n102,3/5/26 8:00 AM,Fees,,,,Escalated,,,\n",
			`tickets 26-03-02 09:05:00 reference "Ida Fenn" ida@patron.test with ana for 288h0m0s closed "Scanner" ["Devices"] 0
  09:05:00 patron : "Scanner"
tickets 26-03-04 16:45:00 reference "Bo" bo@patron.test with  open "Atlas" [] 0
  16:45:00 patron : "Atlas"
tickets 26-03-05 08:00:00 reference ""  with  for 0s closed "Fees" [] 0
  08:00:00 patron : "Fees"
line 0: «Closed Date» and «Last Updated» differ in 1 of the rows, first on line 2, but the field "ended" keeps only one; to choose, ignore or remap a column
line 4: the status «Escalated» is unknown, so its tickets are imported as closed; map it to open if they are not
`, nil,
		},
		"Request Tracker": {
			"id\tSubject\tStatus\tQueueName\tOwner\tRequestors\tCc\tStarted\tCreated\tResolved\n" +
				"7\t\"Emma\" is lost\tresolved\tMaps\taruiz (Ana Ruiz)\t\"Fenn, Ida\" <ida@patron.test>, bo@patron.test\t<cy@patron.test>\tNot set\tMon Mar 02 14:00:00 2026\tTue Mar 03 14:00:00 2026\n" +
				"8\tVPN\tstalled\tGeneral\tNobody in particular\tbo@patron.test\t\tNot set\tTue Mar 03 09:00:00 2026\tNot set\n",
			`tickets 26-03-02 14:00:00 maps "Fenn, Ida" ida@patron.test with ana for 24h0m0s closed "\"Emma\" is lost" [] 0
  14:00:00 patron : "\"Emma\" is lost"
tickets 26-03-03 09:00:00 reference "" bo@patron.test with  open "VPN" [] 0
  09:00:00 patron : "VPN"
line 0: «Created» and «Started» differ in 2 of the rows, first on line 2, but the field "opened" keeps only one; to choose, ignore or remap a column
`,
			[]string{"bo@patron.test", "cy@patron.test"},
		},
		"HESK": {
			`<?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"><Worksheet ss:Name="Sheet1"><Table>` +
				hesk("Tracking ID", "Date", "Updated", "Resolved at", "Name", "Email", "Followers", "Status", "Subject", "Message", "Owner", "Replies", "Reply messages") +
				hesk("A-1", "2026-03-02T10:00:00.000", "2026-03-09T10:00:00.000", "2026-03-02T13:00:00.000", "Ida", "ida@patron.test", "Bo <bo@patron.test>", "Resolved", "Card", "It is gone.", "Ana Ruiz", "2",
					"Reply by Ida\nDate: 2026-03-02T12:00:00.000\nThanks.\n---\nReply by Ana Ruiz\nDate: 2026-03-02T11:00:00.000\nHello,\nhere it is.\n---\n") +
				hesk("A-2", "2026-03-03T10:00:00.000", "", "", "Bo", "", "", "Waiting reply", "Fees", "How much?", "", "0", "") + "</Table></Worksheet></Workbook>",
			`tickets 26-03-02 10:00:00 reference "Ida" ida@patron.test with ana for 3h0m0s closed "Card" [] 0
  10:00:00 patron : "It is gone."
  11:00:00 staff ana: "Hello,\nhere it is."
  12:00:00 patron : "Thanks."
tickets 26-03-03 10:00:00 reference "Bo"  with  open "Fees" [] 0
  10:00:00 patron : "How much?"
line 0: «Resolved at» and «Updated» differ in 1 of the rows, first on line 2, but the field "ended" keeps only one; to choose, ignore or remap a column
line 0: «Reply messages» and «Replies» differ in 1 of the rows, first on line 2, but the field "transcript" keeps only one; to choose, ignore or remap a column
`,
			[]string{"bo@patron.test"},
		},
		"LibraryH3lp": {
			"id,guest,queue,started,wait,duration,operator,transcript\n5,x7k@web.chat.test,maps,2026-03-02 10:00:05.25-05,5,60,ana,\"x7k@web.chat.test: Hello?\nana: Hello!\"\n",
			`chats 26-03-02 15:00:05 maps "x7k@web.chat.test"  with ana for 1m0s, waited 5s  "" [] 0
  15:00:05 patron : "Hello?"
  15:00:05 staff ana: "Hello!"
`, nil,
		},
	} {
		f, err := Read(strings.NewReader(tc.file), options())
		if got := formatResult(f, err); got != tc.want {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, tc.want)
		} else if c, _ := f.At(0); !slices.Equal(c.Cc, tc.cc) {
			t.Errorf("%s: copies to %q", name, c.Cc)
		}
	}
}

func TestTicketStatus(t *testing.T) {
	o := options()
	o.Columns = sheet.Overrides{sheet.ValueKey("Status", "Parked"): "pending"}

	for cells, want := range map[string]desk.TicketState{
		"Waiting for support,":            desk.TicketOpen,
		"On-hold,Soon.":                   desk.TicketOpen,
		"Pending vendor,Soon.":            desk.TicketOpen,
		"Awaiting customer service,Soon.": desk.TicketOpen,
		"Replied by customer,Which?":      desk.TicketOpen,
		"Pending,":                        desk.TicketOpen,
		"Pending,Which?":                  desk.TicketPending,
		"Awaiting patron's reply,":        desk.TicketPending,
		"En attente du client,Lequel ?":   desk.TicketPending,
		"Parked,":                         desk.TicketPending,
		"Closed by customer,":             desk.TicketClosed,
	} {
		f, err := Read(strings.NewReader("Date,Subject,Status,Answer\n2026-03-02,Maps,"+cells), o)
		if err != nil {
			t.Fatal(err)
		}
		if c, _ := f.At(0); c.State != want || (f.Pending == 1) != (want == desk.TicketPending) {
			t.Errorf("%s: got %s, %d pending, want %s", cells, c.State, f.Pending, want)
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// Chats ring for staff on an imported rota. Other staff stay online until they send "off", and then
// get no chats until they send "on".
func TestRotaDecidesWhoIsRung(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 1)
	bot, dir := "desk@"+r.ChatDomain, r.DataDir(0)
	ana := xmpptest.StartSlixmpp(t, r.Login("ana", 0))
	ben := xmpptest.StartSlixmpp(t, r.Login("ben", 0))
	ben.WaitMessage(bot, "You are online: chats ring for you.")

	file := filepath.Join(t.TempDir(), "rota.ics")
	yesterday := time.Now().UTC().AddDate(0, 0, -1).Format("20060102")
	text := "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nBEGIN:VEVENT\r\nUID:1\r\nSUMMARY:Ana\r\nLOCATION:Booking desk\r\nDTSTART;VALUE=DATE:" + yesterday +
		"\r\nRRULE:FREQ=DAILY\r\nEND:VEVENT\r\nBEGIN:VEVENT\r\nUID:2\r\nSUMMARY:Summer party\r\nDTSTART:" + yesterday + "T170000\r\nDURATION:PT2H\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n"
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	if said := r.mustRun("rota", "import", file, "--dry-run", "--dir", dir); !strings.Contains(said, "Nothing has been changed yet") || !strings.Contains(said, "On now: ") {
		t.Errorf("a try says %q", said)
	}
	if said := r.mustRun("rota", "list", "--dir", dir); !strings.Contains(said, "has no rota") {
		t.Errorf("after a try the rota is %q", said)
	}
	r.mustRun("rota", "import", file, "--department", "reference", "--dir", dir)
	if said := r.mustRun("rota", "list", "--dir", dir); !strings.Contains(said, "every day 0:00-24:00") || !strings.Contains(said, "Booking desk") {
		t.Errorf("the rota is %q", said)
	}
	ben.Say(bot, "status")
	ben.WaitMessage(bot, "You are on")
	ben.Say(bot, "off")
	ben.WaitMessage(bot, "You are off")

	const question = "Who is there today?"
	r.ask("Ivo", "ivo@example.org", question)
	number := numberIn(t, ana.WaitMessage(bot, question).Text)
	ben.Say(bot, "rota")
	ben.WaitMessage(bot, "you offline") // what was sent to him before has come by now
	for _, e := range ben.Events() {
		if strings.Contains(e.Text, question) {
			t.Errorf("it rings for Ben, who is off: %q", e.Text)
		}
	}
	ben.Say(bot, "on")
	ben.WaitMessage(bot, question)
	ben.Say(bot, number)
	ben.WaitMessage("c"+number+"@"+r.ChatDomain, question)

	r.mustRun("rota", "clear", "--dir", dir)
	ana.Say(bot, "status")
	ana.WaitMessage(bot, "You are online: chats ring for you.")
}

func TestRotaImportKeepsOtherDatesAndRefusesDoubts(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	day := func(offset int) string { return time.Now().AddDate(0, 0, offset).Format(time.DateOnly) }
	shiftOn := func(offset int) string { return writePlainFile(t, "who,days,from,to\nana,"+day(offset)+",9,13\n") }
	list := func() string { return runOnFirstNode(t, r, "rota", "list") }

	assertImports := func(want string, args ...string) {
		t.Helper()
		if got := runOnFirstNode(t, r, append([]string{"rota", "import"}, args...)...); !strings.Contains(got, want) {
			t.Errorf("%q: got %q, want %q", args, got, want)
		}
	}
	assertRefused := func(file, want string) {
		t.Helper()
		before := list()
		code, _, errs := demotest.Run(t, "rota", "import", file, "--dir", r.DataDir(0))
		if code == 0 || !strings.Contains(errs, want) || list() != before {
			t.Errorf("got exit %d and %q, want a refusal with %q that changes nothing", code, errs, want)
		}
	}

	assertImports("1 new", shiftOn(2))
	assertImports("= ana", shiftOn(5), "--dry-run")
	assertImports("1 new, 0 removed, 0 unchanged. Shifts that stay before", shiftOn(5))
	assertRefused(shiftOn(40), "--answer gap=accept")
	assertImports("1 new, 0 removed", shiftOn(40), "--answer", "gap=accept")
	assertImports("0 new, 0 removed, 1 unchanged", shiftOn(40))
	assertRefused(shiftOn(5), "--answer later-shifts=delete")
	assertImports("0 new, 1 removed", shiftOn(5), "--answer", "later-shifts=delete")

	oneWeek := writePlainFile(t, "Week commencing "+day(7)+"\nwho,days,from,to\nben,mon,9,13\n")
	assertRefused(oneWeek, "--answer weekly=no")
	assertImports("1 new, 0 removed", oneWeek, "--answer", "weekly=no")
	assertRefused(writePlainFile(t, "who,days,from,to\nana,mon,13:00,17:00\nben,mon,9:30,5:00\n"), "line 3: 9:30-5:00 needs am or pm")
	if got := list(); !strings.Contains(got, day(2)) || !strings.Contains(got, day(5)) || strings.Contains(got, day(40)) {
		t.Errorf("got the rota %q, want the first two shifts and not the deleted one", got)
	}
}

func TestRotaImportKeepsEndedShifts(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	runOnFirstNode(t, r, "dept", "set", "reference", "--time-zone", "UTC")
	day := func(offset int) string { return time.Now().UTC().AddDate(0, 0, offset).Format(time.DateOnly) }
	importDaily := func(who, first string) string {
		return runOnFirstNode(t, r, "rota", "import", writePlainFile(t, "who,days,from,to,first\n"+who+",mon-sun,9,13,"+first+"\n"))
	}

	importDaily("ana", day(-10))
	if got, want := importDaily("ben", day(-3)), "Past shifts that stay: 1."; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got, want := runOnFirstNode(t, r, "rota", "list"), "until "+day(-4); !strings.Contains(got, want) {
		t.Errorf("got the rota %q, want Ana's shifts %s", got, want)
	}
}

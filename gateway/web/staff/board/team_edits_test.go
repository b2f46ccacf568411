// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func stanzaWith(child string) string {
	return "<message xmlns='jabber:client'><body/>" + child + "</message>"
}

func corrects(id string) string {
	return stanzaWith("<replace xmlns='urn:xmpp:message-correct:0' id='" + id + "'/>")
}

func retracts(id string) string {
	return stanzaWith("<retract xmlns='urn:xmpp:message-retract:1' id='" + id + "'/>")
}

func TestEditedMessagesAreHidden(t *testing.T) {
	type sent struct{ from, id, xml string }
	original := sent{"ben", "a", stanzaWith("<origin-id xmlns='urn:xmpp:sid:0' id='origin'/>")}
	for name, c := range map[string]struct {
		then []sent
		want string
	}{
		"retracted":        {[]sent{{"ben", "b", retracts("a")}}, ""},
		"by origin ID":     {[]sent{{"ben", "b", retracts("origin")}}, ""},
		"corrected twice":  {[]sent{{"ben", "b", corrects("a")}, {"ben", "c", corrects("a")}}, "Version-c"},
		"chain retracted":  {[]sent{{"ben", "b", corrects("a")}, {"ben", "c", corrects("b")}, {"ben", "d", retracts("a")}}, ""},
		"by the recipient": {[]sent{{"ana", "b", retracts("a")}}, "Version-a"},
		"unknown target":   {[]sent{{"ben", "b", corrects("x")}}, "Version-a Version-b"},
		"ID used again":    {[]sent{{"ben", "b", retracts("a")}, original}, "Version-a"},
	} {
		t.Run(name, func(t *testing.T) {
			v := stafftest.NewLive(t)
			for _, m := range append([]sent{original}, c.then...) {
				to := map[string]string{"ana": "ben", "ben": "ana"}[m.from]
				v.Do(m.from, &desk.SendStanza{To: to, ID: m.id, Body: "Version-" + m.id, XML: m.xml})
				v.Do(m.from, &desk.PostRoomMessage{Department: "reference", ID: m.id, Body: "Version-" + m.id, XML: m.xml})
			}

			ana := v.As("ana")
			assertTeamCount(t, ana, []string{"", "2", "4"}[len(strings.Fields(c.want))])
			for place, text := range map[string]string{
				"bell":             strings.Join(bellOf(v, "ana"), " "),
				"room":             ana.Get(referenceRoom).Body,
				"recipient's page": ana.Get("/team?with=ben").Body,
				"sender's page":    v.As("ben").Get("/team?with=ana").Body,
			} {
				if got := strings.Join(regexp.MustCompile(`Version-.`).FindAllString(text, -1), " "); got != c.want {
					t.Errorf("%s shows %q, want %q", place, got, c.want)
				}
			}
			assertTeamCount(t, ana, "")
		})
	}
}

func TestRoomMentionNotifiesOnlyItsReaders(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	ana.Post(referenceRoom, "text", "@ben @dora the printer is down")
	ana.Get(referenceRoom).AssertContains(t, http.StatusOK, "can’t read this room")
	l.As("ben").Get("/team?with=ana").AssertContains(t, http.StatusOK, "I mentioned you in the Reference")
	assertTeamCount(t, l.As("dora"), "")
}

func TestBrowserWithdrawnTextLeavesOpenPage(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	s.Open("/team?with=ben")
	v.Do("ben", &desk.SendStanza{To: "ana", ID: "a", Body: "Oops", XML: stanzaWith("")})
	s.WaitFor(`$("#team-log").textContent.includes("Oops") && $("#notices").textContent.includes("Oops")`)
	v.Do("ben", &desk.SendStanza{To: "ana", ID: "b", XML: retracts("a")})
	s.WaitFor(`!all("#team-log, #notices, #latest").some((el) => el.textContent.includes("Oops"))`)

	v.Do("ben", &desk.PostRoomMessage{Department: "reference", Body: "The printer is down."})
	s.Open(referenceRoom)
	own := v.OpenTicket("Renew?", "bea@patron.example")
	v.Do("lena", &desk.AssignTicket{Ticket: own, To: "ana"})
	s.WaitFor(`$("#notices").textContent.includes("assigned you")`)
	v.IngestPatronMail("m1", "Telescopes?")
	s.WaitFor(`$("#notices").textContent.includes("New ticket 2")`)

	v.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{Account: "ana", Name: "Ana", PublicName: "Ana", Role: desk.RoleOperator}})
	s.WaitFor(`!$("#team-forbidden").hidden && !$("[data-message]") && !$("#notices").textContent.includes("New ticket")`)
	v.Do("lena", &desk.AssignTicket{Ticket: own, To: "lena"})
	s.WaitFor(`!$("#notices").textContent.includes("assigned you")`)
}

// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/notify/notice"
	"refdesk/gateway/web/internal/olddesktest"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// bellOf returns the texts in the bell of a newly opened page.
func bellOf(v *stafftest.Live, account string, recall ...uint64) (texts []string) {
	b := v.OpenBoard(v.Session(account), stafftest.Object{"recall": recall})
	notices, _ := b.WaitFor("bell")["notices"].([]any)
	for _, n := range notices {
		texts = append(texts, n.(stafftest.Object)["text"].(string))
	}
	return texts
}

func TestBellListsWhatStillMatters(t *testing.T) {
	for name, c := range map[string]struct {
		then func(v *stafftest.Live, ticket uint64)
		want []string
	}{
		"unchanged": {func(*stafftest.Live, uint64) {}, []string{"assigned you ticket"}},
		"reassigned": {func(v *stafftest.Live, n uint64) {
			v.Do("lena", &desk.AssignTicket{Ticket: n, To: "ben"})
		}, []string{"is now assigned to Ben"}},
		"assigned twice": {func(v *stafftest.Live, n uint64) {
			v.Do("lena", &desk.AssignTicket{Ticket: n, To: "ben"})
			v.Do("lena", &desk.AssignTicket{Ticket: n, To: "ana"})
		}, []string{"assigned you ticket"}},
		"no longer readable": {func(v *stafftest.Live, _ uint64) {
			v.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{Account: "ana", Name: "Ana", PublicName: "Ana", Role: desk.RoleTrainee}})
		}, nil},
		"a message outlasts the events": {func(v *stafftest.Live, _ uint64) {
			v.Do("lena", &desk.SendDirectMessage{To: "ana", Body: "Welcome back"})
			if err := v.Store.Advance(20 * 24 * time.Hour); err != nil {
				v.T.Fatal(err)
			}
			if _, err := v.Store.Do(t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.Expire{}}); err != nil {
				v.T.Fatal(err)
			}
		}, []string{"Welcome back"}},
	} {
		t.Run(name, func(t *testing.T) {
			v := stafftest.NewLive(t)
			n := v.OpenTicket("Renew?", "bea@patron.example")
			v.Do("lena", &desk.AssignTicket{Ticket: n, To: "ana"})
			bellOf(v, "ana") // fills the cache

			c.then(v, n)
			if got := bellOf(v, "ana"); !slices.EqualFunc(got, c.want, strings.Contains) {
				t.Errorf("bell = %q, want %q", got, c.want)
			}
		})
	}
}

func TestBellKeepsEveryUnreadMessage(t *testing.T) {
	v := stafftest.NewLive(t)
	var last uint64
	for i := range 45 {
		last = v.Do("lena", &desk.SendDirectMessage{To: "ana", Body: fmt.Sprint("Message ", i)}).Seq
	}
	if got := len(bellOf(v, "ana")); got != 45 {
		t.Errorf("got %d unread messages, want 45", got)
	}
	if got := bellOf(v, "ben", last); got != nil {
		t.Errorf("a colleague recalled %q, want nothing", got)
	}

	v.Do("ana", &desk.MoveReadMarker{Seq: last})
	if got := len(bellOf(v, "ana")); got != 30 {
		t.Errorf("got %d read messages, want 30", got)
	}
}

// assertWaiting checks how many notices are unread in Ana's bell, and due to her XMPP client.
func assertWaiting(t *testing.T, l *stafftest.Library, wantUnread, wantUndelivered int) {
	t.Helper()
	got, err := desk.Get(t.Context(), l.Store, desk.StaffActor("ana", ""), func(r desk.Reader) [2]int {
		inbox := notice.Open(r, "ana")
		return [2]int{len(inbox.Recent(inbox.Events(0), desktest.Start, 0)), len(inbox.Undelivered(0, desktest.Start))}
	})
	if want := [2]int{wantUnread, wantUndelivered}; err != nil || got != want {
		t.Errorf("unread and undelivered = %v, %v, want %v", got, err, want)
	}
}

func TestReadMarkerLeavesEncryptedMessageForXMPP(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.Do("lena", &desk.SendStanza{To: "ana", Body: notice.EncryptedPlaceholder, XML: "<message/>"})
	last := l.Do("lena", &desk.SendDirectMessage{To: "ana", Body: "Lunch?"})
	assertWaiting(t, l, 2, 2)

	l.Do("ana", &desk.MoveReadMarker{Seq: last.Seq})
	assertWaiting(t, l, 0, 1)
}

func TestUpgradeStartsNoticesAsRead(t *testing.T) {
	l := stafftest.UpgradedLibrary(t, olddesktest.Open(t, "message"))
	l.As("ana").Get("/team?with=lena").AssertContains(t, 200, "Lunch?")
	assertWaiting(t, l, 0, 1)
}

// storedText is everything in the tab's and the browser's storage.
const storedText = `JSON.stringify([{ ...sessionStorage }, { ...localStorage }])`

func TestBrowserBellIsFilledByServer(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	v.Do("lena", &desk.SendDirectMessage{To: "ana", Body: "Where is the key?"})
	s, _ := startShift(t, v)
	s.WaitFor(`$("#notices-new").textContent === "1" && $("#latest").textContent.includes("the key")`)

	v.IngestPatronMail("m1", "Telescopes?")
	const listed = `all("#told-colleagues li").length === 1 && all("#told-desk a[href^='/tickets/']").length === 1`
	s.WaitFor(listed)
	s.Open("/faqs")
	s.WaitFor(listed + ` && $("#notices-new").textContent === "2" && $("#team-unread").textContent === "1"`)
	if got := s.Text(storedText); strings.Contains(got, "the key") || strings.Contains(got, "New ticket") {
		t.Errorf("storage = %s, want no notification text", got)
	}

	s.Click(`[popovertarget="notices"]`)
	s.WaitFor(`$("#team-unread").textContent === ""`)
	s.Open("/board")
	s.WaitFor(listed + ` && $("#notices-new").textContent === ""`)
}

func TestBrowserBellListsUnreadRowsFirst(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	ticket := v.OpenTicket("Atlas?", "mia@patron.example")
	for i := range 8 {
		v.Do("lena", &desk.SendDirectMessage{To: "ana", Body: fmt.Sprint("Message ", i)})
	}
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Resize(1280, 595)
	const bell = `[popovertarget="notices"]`

	s.WaitFor(`$("#notices-new").textContent === "8"`)
	s.Click(bell)
	s.WaitFor(`all("#told-new li").length === 8 && $("#team-unread").textContent === ""`)
	s.Run(`$("#told").scrollTop = 1000`)
	s.Click(bell)
	s.WaitFor(`all("#told-colleagues li").length === 8 && $("#told li").textContent.includes("Message 7")`)

	v.Do("lena", &desk.AssignTicket{Ticket: ticket, To: "ana"})
	v.Do("lena", &desk.SendDirectMessage{To: "ana", Body: "Lunch?"})
	s.WaitFor(`$("#notices-new").textContent === "2"`)
	s.Click(bell)
	s.WaitFor(`$("#team-unread").textContent === "" && all("#told-new li").length === 2 && $("#told-new").textContent.includes("assigned you")`)
	s.WaitInView("bell-new", "#told-new li")
	s.WaitFor(`getComputedStyle($("#told-new li")).fontWeight > getComputedStyle($("#told-colleagues li")).fontWeight`)
}

func TestBrowserSignOutDiscardsUnsentText(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v, "Mia")
	s.Press("Half an answer")
	s.Open("/team")
	s.Click("#team-text")
	s.Press("Half a message")

	// A session that ends without signing out keeps the text.
	var sessions []*desk.WebSession
	v.Read(func(r desk.Reader) error {
		sessions = r.WebSessions("ana")
		return nil
	})
	v.Do("ana", &desk.CloseWebSession{Hash: sessions[0].Hash})
	s.SignIn("ana")
	s.WaitFor(`$("#pane-text").value === "Half an answer"`)

	s.Run(`window.confirm = (text) => ((window.asked = text), false), $('form[action="/sign-out"]').requestSubmit()`)
	s.WaitFor(`window.asked === "You have unsent text in Team chat and chat 1. Sign out and discard it?"`)

	s.Run(`window.confirm = () => true, $('form[action="/sign-out"]').requestSubmit()`)
	s.WaitFor(`$("#unsent-list")?.textContent.includes("Half an answer")`)
	s.Click(`form[action="/sign-out/chats"] button.main`)
	s.WaitFor(`location.pathname === "/sign-in" && !` + storedText + `.includes("Half")`)
}

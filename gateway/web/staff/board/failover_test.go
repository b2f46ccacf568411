// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// The page reconnects when its connection goes silent without closing. Without a quorum, it marks a
// message as unsent and delivers it later.
func TestBrowserNodeFallsSilent(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Minute })
	n := v.OpenChat("p1", "Mia", "Hello?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	relay := testenv.NewRelay(t, v.Server.Listener.Addr().String())
	v.Server.URL = "http://" + relay.Addr
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#start")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`all("#pane-lines li:not(.claimed)").length === 1`)
	relay.Silence()
	v.PostAsPatron("p1", n, "l2", "Can you hear me?")
	s.WaitFor(`all("#pane-lines li:not(.claimed)").length === 2 && $("#dock-link").textContent === ""`)

	v.Store.Refuse(&desk.Error{Code: desk.NoQuorum})
	s.Say("Yes")
	s.WaitFor(`$("#dock-link").textContent.startsWith("The server is temporarily unavailable.") && $("#pane-lines .draft .meta").textContent === "not sent yet"`)
	v.Store.Refuse(nil)
	s.WaitFor(`$("#dock-link").textContent === "" && all("#pane-lines .mine .tick").length === 1`)
}

// Without a quorum, a form is returned with its values, except passwords. Retrying applies it once.
func TestFormsArePreservedWithoutQuorum(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	const text = "The scanner on the 2nd floor\r\nblinks <b>red</b> & \"beeps\"."
	fields := []string{"key", "form-key-0001", "department", "reference", "subject", "Scanner", "email", "mia@example.org", "text", text}
	l.Store.Refuse(&desk.Error{Code: desk.NoQuorum})
	p := ana.Post("/tickets/new", fields...)
	p.AssertContains(t, http.StatusServiceUnavailable, "Your text has been kept")

	for _, want := range []string{`action="/tickets/new"`, `name="key" value="form-key-0001"`, `name="email" value="mia@example.org"`, "blinks &lt;b&gt;red&lt;/b&gt; &amp; &#34;beeps&#34;.</textarea>"} {
		if !strings.Contains(p.Body, want) {
			t.Errorf("the page lacks %s", want)
		}
	}

	if p := ana.Post("/password", "old", "x y", "password", "a secret that mustn't stand there", "again", "x"); strings.Contains(p.Body, "a secret") {
		t.Error("the page echoes a password")
	}

	l.Store.Refuse(nil)
	first := ana.Post("/tickets/new", fields...)
	second := ana.Post("/tickets/new", fields...)
	if first.Status != http.StatusSeeOther || first.Location() != second.Location() {
		t.Errorf("resubmission: got %d to %s, then a redirect to %s; want 303 to the same URL", first.Status, first.Location(), second.Location())
	}
}

// Reading a chat updates the user's other pages, including those opened later or on other nodes.
func TestReadMarkersSyncAcrossPages(t *testing.T) {
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Hello?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	seq := float64(v.PostAsPatron("p1", n, "l2", "Anybody?").Seq)
	one := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	two := v.OpenBoard(v.Session("ana"), stafftest.Object{"page": "another-page-01", "show": "online"})
	one.Send(stafftest.Object{"type": "open", "chat": n})
	one.WaitFor("chat")
	one.Send(stafftest.Object{"type": "got", "chat": n, "seq": seq})
	two.WaitFor("read", stafftest.Has("chat", float64(n)), stafftest.Has("seq", seq))
	v.OpenBoard(v.Session("ana"), stafftest.Object{"page": "another-page-02", "show": "online"}).WaitFor("read", stafftest.Has("seq", seq))
	v.Pages.ApplyReadMarker("ana", n, uint64(seq)+5) // another node says so
	one.WaitFor("read", stafftest.Has("seq", seq+5))
}

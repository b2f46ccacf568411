// SPDX-License-Identifier: Apache-2.0

package privacy_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// Admins can filter and export the audit log of role changes, chat reads and exports. Repeated reads
// of a chat are logged once.
func TestAuditLog(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.OpenChat("p1", "Ida", "Hello?")
	l.Do("ana", &desk.ClaimChat{Chat: 1})
	for _, who := range []string{"ana", "ben", "ben"} {
		l.As(who).Get("/chats/1").AssertContains(t, http.StatusOK, "Hello?")
	}

	rosa := l.As("rosa")
	rosa.Get("/figures.csv")
	rosa.SaveAndFollow("/people/ben", "name", "Ben Ito", "public_name", "Ben", "role", "lead", "departments", "reference")
	p := rosa.Get("/audit?what=read")
	p.AssertContains(t, http.StatusOK, "ben read chat 1 (assigned to ana)")
	if n := strings.Count(p.Text(), "read chat 1"); n != 1 {
		t.Errorf("%d entries, want 1: %s", n, p.Text())
	}

	rosa.Get("/audit?by=rosa").AssertContains(t, http.StatusOK, "changed ben’s account", "role: from operator to lead", "downloaded the statistics")
	for path, want := range map[string]bool{"/audit": false, "/audit?what=all": true, "/audit?what=sign-in": true} {
		if strings.Contains(rosa.Get(path).Text(), "rosa signed in") != want {
			t.Errorf("%s shows sign-ins = %t, want %t", path, !want, want)
		}
	}

	for _, of := range []string{"1", "%231", "ana"} {
		rosa.Get("/audit?of="+of).AssertContains(t, http.StatusOK, "ben read chat 1 (assigned to ana)")
	}

	rosa.Get("/audit?of=2").AssertContains(t, http.StatusOK, "No entries match")
	rosa.Get("/audit?by=nobody").AssertContains(t, http.StatusOK, "No entries match")
	if p := rosa.Get("/audit.csv?what=exported"); p.Status != http.StatusOK || !strings.Contains(p.Body, ",rosa,exported,audit log,0,0,") {
		t.Errorf("audit export = %d %s, want 200 and an entry for the export itself", p.Status, p.Body)
	}
	l.As("lena").Get("/audit").AssertContains(t, http.StatusForbidden)
}

// Opening a colleague's chat over the socket is audited once. A waiting chat is audited only if it is
// opened again after a colleague claims it.
func TestBoardReadsAreAudited(t *testing.T) {
	v := stafftest.NewLive(t)
	d := &stafftest.DepartmentData{Library: v.Library}
	lena := v.OpenBoard(v.Session("lena"), stafftest.Object{"show": "online"})
	theirs := v.OpenChat("p1", "Ida", "Hello?")
	v.Do("ana", &desk.ClaimChat{Chat: theirs})
	for range 2 {
		lena.Send(stafftest.Object{"type": "open", "chat": theirs})
		lena.WaitFor("chat", stafftest.Has("chat", float64(theirs)))
		lena.Past = nil
	}
	v.Eventually("opening it is noted", func() bool { return d.AuditCount("lena") == 1 })

	waits := v.OpenChat("p2", "Mia", "Is anybody there?")
	lena.Send(stafftest.Object{"type": "open", "chat": waits})
	lena.WaitFor("chat", stafftest.Has("chat", float64(waits)))
	v.Do("ben", &desk.ClaimChat{Chat: waits})
	lena.WaitFor("head", func(f stafftest.Object) bool {
		return f["chat"] == float64(waits) && f["head"].(stafftest.Object)["state"] == "claimed"
	})
	if n := d.AuditCount("lena"); n != 1 {
		t.Errorf("got %d audit entries before Lena read Ben's chat, want 1", n)
	}
	lena.Send(stafftest.Object{"type": "open", "chat": waits})
	v.Eventually("looking again is noted", func() bool { return d.AuditCount("lena") == 2 })
}

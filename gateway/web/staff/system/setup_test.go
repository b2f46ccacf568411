// SPDX-License-Identifier: Apache-2.0

package system_test

import (
	"context"
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

func TestSetupPage(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) {
		d.Admin.Cluster = stafftest.ThreeNodes{}
		d.Tickets.Replier = nil
	})
	l.As("rosa").Get("/setup").AssertContains(t, http.StatusOK, "7 of 9 steps left", "until an admin has an email address", "No department has opening hours yet.")

	l.DoAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps", TimeZone: "UTC", Hours: rota.AlwaysOpen()}})
	l.As("rosa").Get("/setup").AssertContains(t, http.StatusOK,
		"6 of 9 steps left", "ends on 3 May 2027", "The last backup is from 2 March", "3 nodes vote", "No email has been sent recently", "Add the library’s website",
		"You are not in a department", "See whether its machine is on")

	mail, _ := l.QueueReply("Is the café open?", "Yes.", stafftest.SystemMailBody)
	deliverMail(l, mail)
	l.As("rosa").Get("/setup").AssertContains(t, http.StatusOK, "but none has arrived recently")
	l.IngestForgedMail("1")
	l.As("rosa").Get("/setup").AssertContains(t, http.StatusOK, "5 of 9 steps left", "Email is being sent and received.")
}

// The certificate instructions need only a reload if the desk already serves HTTPS.
func TestSetupOfACertificate(t *testing.T) {
	for url, want := range map[string]string{"http://staff.desk.example": "tls_listen = \":443\"", "https://staff.desk.example": "systemctl reload refdesk : [tls.acme]"} {
		l := stafftest.NewLibrary(t, func(c *session.Config, d *staff.Deps) { c.URL, d.Admin.Cluster = url, newNode{} })
		l.As("rosa").Get("/setup").AssertContains(t, http.StatusOK, want)
	}
}

// newNode is a desk of one node as init leaves it.
type newNode struct{}

func (newNode) LogContains(context.Context, ...string) (bool, error) { return false, nil }

func (newNode) Nodes(context.Context) (adminops.ClusterStatus, error) {
	return adminops.ClusterStatus{
		Here:      "n0",
		Leader:    "n0",
		Quorum:    true,
		Untrusted: true,
		Nodes:     []adminops.NodeRow{{ID: "n0", Voter: true, Up: true}},
	}, nil
}

// The setup checklist updates live, and its last step opens the Chats page and the patron's chat page.
func TestBrowserSetup(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Admin.Cluster = newNode{} })
	s := stafftest.NewScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.SignIn("rosa")
	s.Open("/setup")
	s.WaitFor(`$("#setup .state.bad") && $("#try-h + p").textContent.includes("You are not in a department")`)
	s.CheckLayout("setup")

	v.Do("", &desk.SetStaff{Staff: desk.Staff{
		Account:     "rosa",
		Name:        "Rosa",
		PublicName:  "Rosa",
		Role:        desk.RoleAdmin,
		Departments: []string{"reference"},
	}})

	s.WaitFor(`$("a[data-beside]")`)
	s.CheckBothWidths("setup-ready")
	s.Run(`window.open = (url) => sessionStorage.setItem("beside", url)`)
	s.Click("a[data-beside]")
	s.WaitFor(`location.pathname === "/board" && sessionStorage.getItem("beside").endsWith("/chat/reference")`)
	v.Do("rosa", &desk.ClaimChat{Chat: v.OpenChat("p1", "Mia", "Where are the maps?")})
	s.Open("/setup")
	s.WaitFor(`$("#try-h + p").textContent === "Your first chat has been answered."`)
}

// deliverMail marks an outgoing email as accepted by the mail server.
func deliverMail(l *stafftest.Library, mail uint64) {
	l.T.Helper()
	l.ClaimMail(mail)
	l.Do("", &desk.MailSent{ID: mail, Term: 7, QueueID: "4B3F"})
}

func TestSetupSaysHowToRenameALocalDesk(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Admin.ChatURL = "http://localhost:8080" })
	l.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: "desk.name", Value: "Willow Library"}})
	p := l.As("rosa").Get("/setup")
	p.AssertContains(t, http.StatusOK, "from other machines")
	if got := p.LinkTo("Library details"); got != "/details" {
		t.Errorf("link to Library details = %q, want /details", got)
	}
}

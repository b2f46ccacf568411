// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"context"
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/admin"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

func TestSetupPage(t *testing.T) {
	l := newLibrary(t, func(_ *session.Config, d *Deps) { d.Admin.Cluster = cluster3{}; d.Tickets.Replier = nil })
	l.as("rosa").get("/setup").assertContains(t, http.StatusOK, "6 of 8 steps left", "No department has opening hours yet.")

	l.doAsAdmin(&desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps", TimeZone: "UTC", Hours: rota.Always()}})
	l.as("rosa").get("/setup").assertContains(t, http.StatusOK,
		"5 of 8 steps left", "ends on 3 May 2027", "The last backup is from 2 March", "3 nodes vote", "No email has been sent recently", "Add the library’s website",
		"You are not in a department", "See whether its machine is on")

	mail, _ := l.queueReply("Is the café open?", "Yes.", letterBody)
	l.deliverMail(mail)
	l.as("rosa").get("/setup").assertContains(t, http.StatusOK, "but none has arrived recently")
	l.ingestForgedMail("1")
	l.as("rosa").get("/setup").assertContains(t, http.StatusOK, "4 of 8 steps left", "Email is being sent and received.")
}

// The certificate instructions need only a reload if the desk already serves HTTPS.
func TestSetupOfACertificate(t *testing.T) {
	for url, want := range map[string]string{"http://staff.desk.example": "tls_listen = \":443\"", "https://staff.desk.example": "systemctl reload refdesk : [tls.acme]"} {
		l := newLibrary(t, func(c *session.Config, d *Deps) { c.URL, d.Admin.Cluster = url, newNode{} })
		l.as("rosa").get("/setup").assertContains(t, http.StatusOK, want)
	}
}

// newNode is a desk of one node as init leaves it.
type newNode struct{}

func (newNode) LogHolds(context.Context, ...string) (bool, error) { return false, nil }

func (newNode) Nodes(context.Context) (admin.ClusterStatus, error) {
	return admin.ClusterStatus{
		Here:      "n0",
		Leader:    "n0",
		Quorum:    true,
		Untrusted: true,
		Nodes:     []admin.NodeRow{{ID: "n0", Voter: true, Up: true}},
	}, nil
}

// The setup checklist updates live, and its last step opens the Chats page and the patron's chat page.
func TestBrowserSetup(t *testing.T) {
	v := newLive(t, func(_ *session.Config, d *Deps) { d.Admin.Cluster = newNode{} })
	s := newScreen(t, v)
	s.Inject(webtest.Axe(t))
	s.signIn("rosa")
	s.open("/setup")
	s.waitFor(`$("#setup .state.bad") && $("#try-h + p").textContent.includes("You are not in a department")`)
	s.checkLayout("setup")

	v.do("", &desk.SetStaff{Staff: desk.Staff{
		Account:     "rosa",
		Name:        "Rosa",
		PublicName:  "Rosa",
		Role:        desk.RoleAdmin,
		Departments: []string{"reference"},
	}})

	s.waitFor(`$("a[data-beside]")`)
	s.checkBothWidths("setup-ready")
	s.run(`window.open = (url) => sessionStorage.setItem("beside", url)`)
	s.click("a[data-beside]")
	s.waitFor(`location.pathname === "/board" && sessionStorage.getItem("beside").endsWith("/chat/reference")`)
	v.do("rosa", &desk.ClaimChat{Chat: v.openChat("p1", "Mia", "Where are the maps?")})
	s.open("/setup")
	s.waitFor(`$("#try-h + p").textContent === "Your first chat has been answered."`)
}

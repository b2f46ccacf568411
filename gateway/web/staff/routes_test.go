// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// effect says what a page does with the chats and tickets of a department, and with the department
// itself.
type effect string

const (
	nothing effect = "does nothing with a department's questions"
	reads   effect = "shows what its patrons are called or wrote"
	changes effect = "changes its questions or the department"
)

// pageRight says who may open a page, and what it does in their own department.
type pageRight struct {
	route string
	least desk.Role
	does  effect
}

// Short names for the tables of permissions.
const (
	anybody  = session.Anybody
	viewer   = desk.RoleViewer
	trainee  = desk.RoleTrainee
	operator = desk.RoleOperator
	lead     = desk.RoleLead
	admins   = desk.RoleAdmin
)

// pageRights says once more, apart from the table of routes, whose each page is. In a foreign
// department no page reads or changes anything for anybody but an admin.
var pageRights = []pageRight{
	{"GET /{$}", viewer, nothing},
	{"GET /sign-in", anybody, nothing},
	{"POST /sign-in", anybody, nothing},
	{"POST /sign-in/code", anybody, nothing},
	{"GET /sign-in/provider", anybody, nothing},
	{"GET /sign-in/provider/callback", anybody, nothing},
	{"POST /sign-out", anybody, nothing},
	{"GET /sign-out/chats", trainee, nothing},
	{"POST /sign-out/chats", trainee, nothing},
	{"GET /forgot", anybody, nothing},
	{"POST /forgot", anybody, nothing},
	{"GET /link/{token}", anybody, nothing},
	{"POST /link/{token}", anybody, nothing},
	{"GET /link/sign-in/{token}", anybody, nothing},
	{"GET /link/provider/{token}", anybody, nothing},
	{"GET /link/not-me/{token}", anybody, nothing},
	{"POST /link/not-me/{token}", anybody, nothing},
	{"GET /confirm/provider", viewer, nothing},
	{"GET /help", viewer, nothing},
	{"GET /help/{file...}", viewer, nothing},
	{"GET /welcome", viewer, nothing},
	{"GET /devices", viewer, nothing},
	{"POST /devices", viewer, nothing},
	{"POST /devices/revoke", viewer, nothing},
	{"POST /devices/profile", trainee, nothing},
	{"POST /devices/queues", operator, nothing},
	{"POST /devices/mail", operator, nothing},
	{"POST /devices/lines", trainee, nothing},
	{"GET /devices/provider", viewer, nothing},
	{"POST /devices/push", trainee, nothing},
	{"POST /devices/provider/now", viewer, nothing},
	{"GET /devices/directory", viewer, nothing},
	{"POST /devices/directory", viewer, nothing},
	{"POST /password", viewer, nothing},
	{"GET /second-step", viewer, nothing},
	{"POST /second-step", viewer, nothing},
	{"POST /second-step/off", viewer, nothing},
	{"POST /sessions/end", viewer, nothing},
	{"GET /replies", trainee, nothing},
	{"POST /replies", trainee, nothing},
	{"POST /replies/delete", trainee, nothing},
	{"GET /replies.csv", trainee, nothing},
	{"GET /board", trainee, reads},
	{"GET /board/shift", trainee, nothing},
	{"GET /board/socket", trainee, nothing},
	{"GET /board/alive", trainee, nothing},
	{"GET /chats", trainee, reads},
	{"GET /chats/{chat}", trainee, reads},
	{"GET /chats/{chat}/patron", trainee, reads},
	{"POST /chats/{chat}/say", trainee, nothing},
	{"POST /chats/{chat}/drop", trainee, nothing},
	{"POST /chats/{chat}/files", trainee, nothing},
	{"GET /chats/{chat}/do/{command}", trainee, nothing},
	{"POST /chats/{chat}/do/{command}", trainee, changes},
	{"GET /libraries/{id}/card", trainee, nothing},
	{"POST /libraries/{id}/confirm", lead, nothing},
	{"GET /missed", operator, reads},
	{"POST /missed/dismiss", operator, changes},
	{"POST /missed/{chat}/claim", operator, changes},
	{"POST /missed/{chat}/ticket", operator, changes},
	{"GET /missed/{chat}/lookup", operator, reads},
	{"POST /missed/{chat}/reach", operator, changes},
	{"POST /missed/{chat}/dismiss", operator, changes},
	{"GET /urgent", operator, nothing},
	{"POST /urgent/contacts", admins, nothing},
	{"POST /urgent/{chat}/settle", operator, nothing},
	{"GET /tickets", operator, reads},
	{"GET /away", operator, nothing},
	{"POST /away", operator, nothing},
	{"GET /tickets/new", operator, nothing},
	{"POST /tickets/new", operator, nothing},
	{"POST /tickets/new/files", operator, nothing},
	{"POST /tickets/new/kept", operator, nothing},
	{"POST /tickets/new/answers", operator, nothing},
	{"POST /tickets/new/lookup", operator, nothing},
	{"POST /tickets/close", operator, changes},
	{"POST /tickets/overlooked", operator, nothing},
	{"POST /tickets/assign", operator, changes},
	{"POST /tickets/tag", operator, changes},
	{"POST /tickets/postpone", operator, changes},
	{"POST /tickets/spam", operator, changes},
	{"POST /tickets/move", operator, nothing},
	{"POST /tickets/restore", operator, nothing},
	{"POST /tickets/preview", operator, nothing},
	{"GET /tickets/{ticket}", operator, reads},
	{"POST /tickets/{ticket}/reply", operator, changes},
	{"POST /tickets/{ticket}/files", operator, nothing},
	{"POST /tickets/{ticket}/forward", operator, changes},
	{"POST /tickets/{ticket}/forward/kept", operator, nothing},
	{"POST /tickets/{ticket}/note", operator, changes},
	{"POST /tickets/{ticket}/assign", operator, changes},
	{"POST /tickets/{ticket}/state", operator, changes},
	{"POST /tickets/{ticket}/tags", operator, changes},
	{"POST /tickets/{ticket}/subject", operator, changes},
	{"POST /tickets/{ticket}/requester", operator, changes},
	{"POST /tickets/{ticket}/merge", operator, changes},
	{"POST /tickets/{ticket}/unmerge", operator, nothing},
	{"POST /tickets/{ticket}/postpone", operator, changes},
	{"POST /tickets/{ticket}/spam", operator, changes},
	{"POST /tickets/{ticket}/draft", operator, nothing},
	{"POST /tickets/{ticket}/kept", operator, nothing},
	{"POST /tickets/{ticket}/entries/{entry}/{what}", operator, nothing},
	{"GET /tickets/{ticket}/entries/{entry}/original", operator, nothing},
	{"GET /tickets/{ticket}/entries/{entry}/pictures/{file}", operator, nothing},
	{"GET /tickets/{ticket}/entries/{entry}/mail", operator, nothing},
	{"GET /tickets/{ticket}/entries/{entry}/files/{file}", operator, nothing},
	{"GET /tickets/{ticket}/entries/{entry}/uploads/{id}", operator, nothing},
	{"GET /tickets/{ticket}/redact", operator, nothing},
	{"POST /tickets/{ticket}/redact", operator, nothing},
	{"GET /search", operator, nothing},
	{"GET /answers", trainee, nothing},
	{"GET /outbox", operator, reads},
	{"POST /outbox/incoming", operator, nothing},
	{"POST /outbox/text", operator, nothing},
	{"GET /outbox/{mail}", operator, reads},
	{"POST /outbox/{mail}/reply", operator, nothing},
	{"GET /figures", viewer, nothing},
	{"GET /figures.csv", viewer, nothing},
	{"GET /figures/annual", viewer, nothing},
	{"GET /figures/annual.csv", viewer, nothing},
	{"POST /departments/{id}/topics", lead, changes},
	{"GET /figures/libraries.csv", lead, nothing},
	{"POST /figures/address", admins, nothing},
	{"GET /figures/{token}/{file}", anybody, nothing},
	{"GET /chats.csv", lead, reads},
	{"GET /chats.json", lead, reads},
	{"GET /tickets.csv", lead, reads},
	{"GET /tickets.json", lead, reads},
	{"GET /faqs", viewer, nothing},
	{"POST /faqs/bulk/change", lead, nothing},
	{"GET /faqs/export/faqs.csv", lead, nothing},
	{"GET /faqs/export/redirects.csv", lead, nothing},
	{"GET /faqs/pictures/f/{id}", viewer, nothing},
	{"POST /faqs/{slug}/reviewed", viewer, nothing},
	{"GET /faq/{slug}", viewer, nothing},
	{"GET /faq-proposals/{chat}", trainee, nothing}, // it masks the name
	{"POST /faq-proposals/{chat}", trainee, nothing},
	{"GET /faqs/new", lead, nothing},
	{"POST /faqs/new", lead, nothing},
	{"POST /faqs/preview", lead, nothing},
	{"GET /patrons", lead, nothing},
	{"POST /patrons/clear", lead, nothing},
	{"GET /faqs/{slug}", viewer, nothing},
	{"POST /faqs/{slug}", lead, nothing},
	{"POST /faqs/{slug}/delete", lead, nothing},
	{"POST /faqs/wordings/add", lead, nothing},
	{"POST /faqs/wordings/dismiss", lead, nothing},
	{"POST /faqs/wordings/restore", lead, nothing},
	{"GET /faq-suggestions", lead, nothing},
	{"POST /faq-suggestions", lead, nothing},
	{"POST /faq-suggestions/undo", lead, nothing},
	{"POST /faq-suggestions/scan", lead, nothing},
	{"GET /synonyms", lead, nothing},
	{"POST /synonyms", lead, nothing},
	{"GET /search-model", lead, nothing},
	{"GET /departments", lead, nothing},
	{"POST /departments", admins, nothing},
	{"POST /default-department", admins, nothing},
	{"GET /libraries", lead, nothing},
	{"POST /libraries", admins, nothing},
	{"GET /libraries/{id}", lead, nothing},
	{"POST /libraries/{id}", lead, nothing},
	{"GET /libraries/{id}/export.zip", lead, nothing},
	{"POST /libraries/unowned/adopt", admins, nothing},
	{"GET /libraries/{id}/remove", admins, nothing},
	{"GET /libraries/{id}/people/{account}", lead, nothing},
	{"POST /libraries/{id}/people/{account}", lead, nothing},
	{"POST /libraries/{id}/people/{account}/disable", lead, nothing},
	{"POST /libraries/{id}/remove", admins, nothing},
	{"GET /departments/{id}", lead, nothing},
	{"POST /departments/{id}", lead, changes},
	{"POST /departments/{id}/archive", admins, nothing},
	{"POST /departments/{id}/unarchive", admins, nothing},
	{"POST /departments/{id}/delete", admins, nothing},
	{"GET /departments/{id}/fields", lead, nothing},
	{"POST /departments/{id}/fields", lead, changes},
	{"POST /tickets/{ticket}/fields", operator, changes},
	{"GET /record", trainee, nothing},
	{"POST /record", trainee, nothing},
	{"POST /record/{question}", trainee, nothing},
	{"POST /record/{question}/undo", trainee, nothing},
	{"GET /record/export.csv", lead, nothing},
	{"POST /departments/{id}/tickets", lead, changes},
	{"GET /libraries/{id}/people", lead, nothing},
	{"POST /libraries/{id}/people", lead, nothing},
	{"GET /calendar/{account}/{token}/shifts.ics", anybody, nothing},
	{"POST /calendar", trainee, nothing},
	{"GET /rota", viewer, nothing},
	{"GET /rota/{id}", viewer, nothing},
	{"POST /rota/{id}", lead, nothing},
	{"POST /rota/{id}/swap", trainee, nothing},
	{"POST /rota/{id}/import", lead, nothing},
	{"POST /rota/{id}/preview", lead, nothing},
	{"GET /people", admins, nothing},
	{"POST /people", admins, nothing},
	{"POST /default-department/people", admins, nothing},
	{"GET /people/{account}", admins, nothing},
	{"POST /people/{account}", admins, changes},
	{"POST /people/{account}/address", admins, nothing},
	{"POST /people/{account}/invite", admins, nothing},
	{"POST /people/{account}/second-step", admins, nothing},
	{"POST /people/{account}/disable", admins, changes},
	{"POST /people/{account}/separate", admins, nothing},
	{"POST /people/{account}/namesake", admins, nothing},
	{"GET /sign-ins", admins, nothing},
	{"GET /mail-accounts", admins, nothing},
	{"GET /mail-accounts/new", admins, nothing},
	{"POST /mail-accounts/new", admins, nothing},
	{"GET /mail-accounts/signed-in", admins, nothing},
	{"GET /mail-accounts/{id}", admins, nothing},
	{"POST /mail-accounts/{id}", admins, nothing},
	{"POST /mail-accounts/{id}/sign-in", admins, nothing},
	{"POST /mail-accounts/{id}/mailbox", admins, nothing},
	{"POST /mail-accounts/{id}/skipped", admins, nothing},
	{"POST /mail-accounts/{id}/test", admins, nothing},
	{"POST /mail-accounts/{id}/remove", admins, nothing},
	{"GET /api-keys", admins, nothing},
	{"POST /api-keys", admins, nothing},
	{"POST /api-keys/{id}/revoke", admins, nothing},
	{"GET /webhooks", admins, nothing},
	{"POST /webhooks", admins, nothing},
	{"POST /webhooks/{id}/test", admins, nothing},
	{"POST /webhooks/{id}/remove", admins, nothing},
	{"GET /sms", admins, nothing},
	{"POST /sms", admins, nothing},
	{"GET /sms/{id}", admins, nothing},
	{"POST /sms/{id}", admins, nothing},
	{"POST /sms/{id}/test", admins, nothing},
	{"POST /sms/{id}/remove", admins, nothing},
	{"GET /settings", lead, nothing},
	{"GET /audit", admins, nothing},
	{"GET /audit.csv", admins, nothing},
	{"GET /nodes", admins, nothing},
	{"POST /settings/{name}", admins, nothing},
	{"GET /setup", admins, nothing},
	{"GET /bans", lead, nothing},
	{"POST /bans/{chat}/lift", lead, nothing},
	{"GET /widget", lead, nothing},
	{"POST /widget", lead, nothing},
	{"POST /widget/sites", lead, nothing},
	{"GET /erase", admins, nothing},
	{"POST /erase", admins, nothing},
	{"POST /erase/now", admins, nothing},
	{"GET /erase/{id}", admins, nothing},
	{"POST /faqs/pictures/add", lead, nothing},
}

// importRights are those of the pages of each kind of import. What somebody imports is theirs,
// whatever their department.
func importRights() (out []pageRight) {
	for kind, least := range map[string]desk.Role{"faqs": lead, "people": admins, "replies": trainee, "patrons": lead, "chats": lead, "questions": lead} {
		for _, route := range []string{"GET /import/KIND", "POST /import/KIND", "GET /import/KIND/{id}", "POST /import/KIND/{id}", "POST /import/KIND/{id}/undo"} {
			out = append(out, pageRight{strings.Replace(route, "KIND", kind, 1), least, nothing})
		}
	}
	return out
}

// Every route is requested with every role, for records inside and outside the user's department. An
// insufficient role gets 403 or a redirect to sign in.
func TestEachRouteForEachRole(t *testing.T) {
	rights := slices.Concat(pageRights, importRights(), legacyRights)
	for _, rt := range stafftest.NewLibrary(t).Pages.Routes() {
		name := rt.Method + " " + rt.Path
		i := slices.IndexFunc(rights, func(r pageRight) bool { return r.route == name })
		if i < 0 {
			t.Errorf("route %s is missing from pageRights", name)
			continue
		}

		right := rights[i]
		rights = slices.Delete(rights, i, i+1)
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := tryRoute(t, rt, right, "reference", viewer); got != right.does {
				t.Errorf("in the user's own department, the route %s; want: %s", got, right.does)
			}
			tryRoute(t, rt, right, "digital", admins)
		})
	}

	for _, r := range rights {
		t.Errorf("pageRights lists the unknown route %s", r.route)
	}
}

// tryRoute asks for a page about what is in a department, as nobody and as each role, from the
// lowest. Whoever is below the page's role or below serves, the lowest role that has to do with the
// department, must neither see nor change anything. It returns what the page does for the others.
func tryRoute(t *testing.T, rt staff.Route, right pageRight, department string, serves desk.Role) effect {
	l := stafftest.NewLibrary(t)
	d := stafftest.FillDepartment(l, department)
	does := nothing
	for role := session.Anybody; role <= admins; role++ {
		v := l.Visit()
		if role != session.Anybody {
			v = l.As(stafftest.AccountsByRole()[role])
		}

		before := departmentState(d)
		p := requestRoute(d, v, rt)
		got := nothing
		if strings.Contains(strings.ToLower(p.Body), d.Word) {
			got = reads
		} else if departmentState(d) != before {
			got = changes
		}

		signIn := p.Status == http.StatusSeeOther && strings.HasPrefix(p.Location(), "/sign-in")
		signsOut := rt.Method == http.MethodPost && strings.HasPrefix(rt.Path, "/sign-out")
		switch {
		case role == session.Anybody && right.least > role && !signIn:
			t.Errorf("signed out: got %d %s, want a redirect to sign in", p.Status, p.Text())
		case role != session.Anybody && right.least > role:
			p.AssertContains(t, http.StatusForbidden, "Your role does not allow this")
		case right.least <= role && (signIn != signsOut || p.Status >= http.StatusInternalServerError || (p.Status == http.StatusForbidden && role >= serves)):
			t.Errorf("role %s was refused: %d %s %s", role, p.Status, p.Location(), p.Text())
		}

		if got != nothing && (role < right.least || role < serves) {
			t.Errorf("for role %q without permission, the route %s (department %s)", role, got, department)
		}
		if got != nothing {
			does = got
		}
	}

	return does
}

// unnoted lists the pages that show what patrons are called or wrote without an entry in the audit
// log, by the reason.
var unnoted = map[string][]string{
	"a list has a line of each; whoever opens one has an entry": {
		"GET /board", "GET /chats", "GET /missed", "GET /tickets", "GET /outbox", "GET /search",
	},
}

// Every route that shows a colleague's patron data must write an audit entry or be listed in unnoted.
func TestReadsAreAudited(t *testing.T) {
	var listed []string
	for _, routes := range unnoted {
		listed = append(listed, routes...)
	}

	for _, rt := range stafftest.NewLibrary(t).Pages.Routes() {
		found := &stafftest.FakeFinder{}
		l := stafftest.NewLibrary(t, func(_ *session.Config, deps *staff.Deps) { deps.Tickets.Finder = found })
		d := stafftest.FillDepartment(l, "reference")
		found.Found = desk.Findings{Total: 1, Hits: []desk.FindHit{{Ticket: true, Number: d.Ticket, Name: d.Word}}}
		d.Waiting = d.Claimed // chats that wait are everybody's
		before := d.AuditCount("rosa")
		shows := strings.Contains(strings.ToLower(requestRoute(d, l.As("rosa"), rt).Body), d.Word)
		noted := d.AuditCount("rosa") > before
		name := rt.Method + " " + rt.Path

		switch known := slices.Contains(listed, name); {
		case shows && !noted && !known:
			t.Errorf("%s shows patron data without an audit entry", name)
		case known && (noted || !shows):
			t.Errorf("%s needs no exemption: shows patron data = %v, audited = %v", name, shows, noted)
		}
	}
}

func TestUnknownPathsAreNotFound(t *testing.T) {
	l := stafftest.NewLibrary(t)
	for _, path := range []string{"/nothing", "/people/", "/people/nobody", "/faqs/none", "/outbox/x", "/outbox/99", "/departments/none", "/link/", "/../etc/passwd", "/api/v1/departments"} {
		p := l.As("rosa").Get(path)
		if p.Status != http.StatusNotFound && p.Status != http.StatusTemporaryRedirect && p.Status != http.StatusMovedPermanently {
			t.Errorf("%s: status = %d, want 404 or a redirect", path, p.Status)
		}
	}
	l.Visit().Get("/nothing").AssertContains(t, http.StatusNotFound, "There is no page at this URL", "Sign in")
}

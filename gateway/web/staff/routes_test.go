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
	{route: "GET /{$}", least: viewer, does: nothing},
	{route: "GET /sign-in", least: anybody, does: nothing},
	{route: "POST /sign-in", least: anybody, does: nothing},
	{route: "POST /sign-in/code", least: anybody, does: nothing},
	{route: "GET /sign-in/provider", least: anybody, does: nothing},
	{route: "GET /sign-in/provider/callback", least: anybody, does: nothing},
	{route: "POST /sign-out", least: anybody, does: nothing},
	{route: "GET /sign-out/chats", least: trainee, does: nothing},
	{route: "POST /sign-out/chats", least: trainee, does: nothing},
	{route: "GET /forgot", least: anybody, does: nothing},
	{route: "POST /forgot", least: anybody, does: nothing},
	{route: "GET /link/{token}", least: anybody, does: nothing},
	{route: "POST /link/{token}", least: anybody, does: nothing},
	{route: "GET /link/sign-in/{token}", least: anybody, does: nothing},
	{route: "GET /link/provider/{token}", least: anybody, does: nothing},
	{route: "GET /link/not-me/{token}", least: anybody, does: nothing},
	{route: "POST /link/not-me/{token}", least: anybody, does: nothing},
	{route: "GET /confirm/provider", least: viewer, does: nothing},
	{route: "GET /help", least: viewer, does: nothing},
	{route: "GET /help/{file...}", least: viewer, does: nothing},
	{route: "GET /welcome", least: viewer, does: nothing},
	{route: "GET /devices", least: viewer, does: nothing},
	{route: "POST /devices", least: viewer, does: nothing},
	{route: "POST /devices/revoke", least: viewer, does: nothing},
	{route: "POST /devices/profile", least: trainee, does: nothing},
	{route: "POST /devices/queues", least: operator, does: nothing},
	{route: "POST /devices/mail", least: operator, does: nothing},
	{route: "POST /devices/lines", least: trainee, does: nothing},
	{route: "GET /devices/provider", least: viewer, does: nothing},
	{route: "POST /devices/push", least: trainee, does: nothing},
	{route: "POST /devices/provider/now", least: viewer, does: nothing},
	{route: "GET /devices/directory", least: viewer, does: nothing},
	{route: "POST /devices/directory", least: viewer, does: nothing},
	{route: "POST /password", least: viewer, does: nothing},
	{route: "GET /second-step", least: viewer, does: nothing},
	{route: "POST /second-step", least: viewer, does: nothing},
	{route: "POST /second-step/off", least: viewer, does: nothing},
	{route: "POST /sessions/end", least: viewer, does: nothing},
	{route: "GET /replies", least: trainee, does: nothing},
	{route: "POST /replies", least: trainee, does: nothing},
	{route: "POST /replies/delete", least: trainee, does: nothing},
	{route: "GET /replies.csv", least: trainee, does: nothing},
	{route: "GET /board", least: trainee, does: reads},
	{route: "GET /board/shift", least: trainee, does: nothing},
	{route: "GET /board/socket", least: trainee, does: nothing},
	{route: "GET /board/alive", least: trainee, does: nothing},
	{route: "GET /chats", least: trainee, does: reads},
	{route: "GET /chats/{chat}", least: trainee, does: reads},
	{route: "GET /chats/{chat}/patron", least: trainee, does: reads},
	{route: "POST /chats/{chat}/say", least: trainee, does: nothing},
	{route: "POST /chats/{chat}/drop", least: trainee, does: nothing},
	{route: "POST /chats/{chat}/files", least: trainee, does: nothing},
	{route: "GET /chats/{chat}/do/{command}", least: trainee, does: nothing},
	{route: "POST /chats/{chat}/do/{command}", least: trainee, does: changes},
	{route: "GET /libraries/{id}/card", least: trainee, does: nothing},
	{route: "POST /libraries/{id}/confirm", least: lead, does: nothing},
	{route: "GET /missed", least: operator, does: reads},
	{route: "POST /missed/dismiss", least: operator, does: changes},
	{route: "POST /missed/restore", least: operator, does: nothing},
	{route: "POST /missed/{chat}/claim", least: operator, does: changes},
	{route: "POST /missed/{chat}/ticket", least: operator, does: changes},
	{route: "GET /missed/{chat}/lookup", least: operator, does: reads},
	{route: "POST /missed/{chat}/reach", least: operator, does: changes},
	{route: "POST /missed/{chat}/answered", least: operator, does: changes},
	{route: "POST /missed/{chat}/dismiss", least: operator, does: changes},
	{route: "GET /urgent", least: operator, does: nothing},
	{route: "POST /urgent/contacts", least: admins, does: nothing},
	{route: "POST /urgent/{chat}/settle", least: operator, does: nothing},
	{route: "GET /tickets", least: operator, does: reads},
	{route: "GET /away", least: operator, does: nothing},
	{route: "POST /away", least: operator, does: nothing},
	{route: "GET /tickets/new", least: operator, does: nothing},
	{route: "POST /tickets/new", least: operator, does: nothing},
	{route: "POST /tickets/new/files", least: operator, does: nothing},
	{route: "POST /tickets/new/kept", least: operator, does: nothing},
	{route: "POST /tickets/new/answers", least: operator, does: nothing},
	{route: "POST /tickets/new/lookup", least: operator, does: nothing},
	{route: "POST /tickets/close", least: operator, does: changes},
	{route: "POST /tickets/overlooked", least: operator, does: nothing},
	{route: "POST /tickets/assign", least: operator, does: changes},
	{route: "POST /tickets/tag", least: operator, does: changes},
	{route: "POST /tickets/postpone", least: operator, does: changes},
	{route: "POST /tickets/spam", least: operator, does: changes},
	{route: "POST /tickets/move", least: operator, does: nothing},
	{route: "POST /tickets/restore", least: operator, does: nothing},
	{route: "POST /tickets/preview", least: operator, does: nothing},
	{route: "GET /tickets/{ticket}", least: operator, does: reads},
	{route: "POST /tickets/{ticket}/reply", least: operator, does: changes},
	{route: "POST /tickets/{ticket}/files", least: operator, does: nothing},
	{route: "POST /tickets/{ticket}/forward", least: operator, does: changes},
	{route: "POST /tickets/{ticket}/forward/kept", least: operator, does: nothing},
	{route: "POST /tickets/{ticket}/note", least: operator, does: changes},
	{route: "POST /tickets/{ticket}/assign", least: operator, does: changes},
	{route: "POST /tickets/{ticket}/state", least: operator, does: changes},
	{route: "POST /tickets/{ticket}/tags", least: operator, does: changes},
	{route: "POST /tickets/{ticket}/subject", least: operator, does: changes},
	{route: "POST /tickets/{ticket}/requester", least: operator, does: changes},
	{route: "POST /tickets/{ticket}/merge", least: operator, does: changes},
	{route: "POST /tickets/{ticket}/wrong-person", least: operator, does: nothing},
	{route: "POST /tickets/{ticket}/unmerge", least: operator, does: nothing},
	{route: "POST /tickets/{ticket}/postpone", least: operator, does: changes},
	{route: "POST /tickets/{ticket}/spam", least: operator, does: changes},
	{route: "POST /tickets/{ticket}/draft", least: operator, does: nothing},
	{route: "POST /tickets/{ticket}/share-draft", least: operator, does: nothing},
	{route: "POST /tickets/{ticket}/kept", least: operator, does: nothing},
	{route: "POST /tickets/{ticket}/entries/{entry}/{what}", least: operator, does: nothing},
	{route: "GET /tickets/{ticket}/entries/{entry}/original", least: operator, does: nothing},
	{route: "GET /tickets/{ticket}/entries/{entry}/pictures/{file}", least: operator, does: nothing},
	{route: "GET /tickets/{ticket}/entries/{entry}/mail", least: operator, does: nothing},
	{route: "GET /tickets/{ticket}/entries/{entry}/files/{file}", least: operator, does: nothing},
	{route: "GET /tickets/{ticket}/entries/{entry}/uploads/{id}", least: operator, does: nothing},
	{route: "GET /drafts/files/{id}", least: operator, does: nothing},
	{route: "GET /chats/{chat}/remove", least: trainee, does: nothing},
	{route: "GET /tickets/{ticket}/redact", least: operator, does: nothing},
	{route: "POST /tickets/{ticket}/redact", least: operator, does: nothing},
	{route: "GET /search", least: operator, does: nothing},
	{route: "POST /reply-hints", least: trainee, does: nothing},
	{route: "GET /answers", least: trainee, does: nothing},
	{route: "GET /outbox", least: operator, does: reads},
	{route: "POST /outbox/incoming", least: operator, does: nothing},
	{route: "POST /outbox/text", least: operator, does: nothing},
	{route: "GET /outbox/{mail}", least: operator, does: reads},
	{route: "POST /outbox/{mail}/reply", least: operator, does: nothing},
	{route: "GET /figures", least: viewer, does: nothing},
	{route: "GET /figures.csv", least: viewer, does: nothing},
	{route: "GET /figures/annual", least: viewer, does: nothing},
	{route: "GET /figures/annual.csv", least: viewer, does: nothing},
	{route: "POST /departments/{id}/topics", least: lead, does: changes},
	{route: "GET /figures/libraries.csv", least: lead, does: nothing},
	{route: "POST /figures/address", least: admins, does: nothing},
	{route: "GET /figures/{token}/{file}", least: anybody, does: nothing},
	{route: "GET /chats.csv", least: lead, does: reads},
	{route: "GET /chats.json", least: lead, does: reads},
	{route: "GET /tickets.csv", least: lead, does: reads},
	{route: "GET /tickets.json", least: lead, does: reads},
	{route: "GET /faqs", least: viewer, does: nothing},
	{route: "POST /faqs/bulk/change", least: lead, does: nothing},
	{route: "POST /faqs/bulk/rename-topic", least: lead, does: nothing},
	{route: "POST /faqs/{slug}/delete-history", least: lead, does: nothing},
	{route: "GET /deleted-faqs", least: lead, does: nothing},
	{route: "POST /deleted-faqs/{id}/restore", least: lead, does: nothing},
	{route: "POST /deleted-faqs/{id}/delete", least: lead, does: nothing},
	{route: "GET /broken-faq-links", least: lead, does: nothing},
	{route: "GET /faqs/export/faqs.csv", least: lead, does: nothing},
	{route: "GET /faqs/export/redirects.csv", least: lead, does: nothing},
	{route: "GET /faqs/pictures/f/{id}", least: viewer, does: nothing},
	{route: "POST /faqs/{slug}/reviewed", least: viewer, does: nothing},
	{route: "GET /faq", least: anybody, does: nothing},
	{route: "GET /faq/{slug}", least: viewer, does: nothing},
	{route: "GET /faq-proposals/{chat}", least: trainee, does: nothing}, // it masks the name
	{route: "POST /faq-proposals/{chat}", least: trainee, does: nothing},
	{route: "GET /faqs/new", least: lead, does: nothing},
	{route: "POST /faqs/new", least: lead, does: nothing},
	{route: "POST /faqs/preview", least: lead, does: nothing},
	{route: "POST /faqs/preview/answer", least: lead, does: nothing},
	{route: "POST /faqs/editor/html", least: lead, does: nothing},
	{route: "POST /faqs/editor/markdown", least: lead, does: nothing},
	{route: "GET /faqs/links/find", least: lead, does: nothing},
	{route: "POST /patrons/clear", least: lead, does: nothing},
	{route: "GET /faqs/{slug}", least: viewer, does: nothing},
	{route: "POST /faqs/{slug}", least: lead, does: nothing},
	{route: "POST /faqs/{slug}/delete", least: lead, does: nothing},
	{route: "POST /faqs/wordings/add", least: lead, does: nothing},
	{route: "POST /faqs/wordings/dismiss", least: lead, does: nothing},
	{route: "POST /faqs/wordings/restore", least: lead, does: nothing},
	{route: "GET /faq-suggestions", least: lead, does: nothing},
	{route: "POST /faq-suggestions", least: lead, does: nothing},
	{route: "POST /faq-suggestions/undo", least: lead, does: nothing},
	{route: "POST /faq-suggestions/scan", least: lead, does: nothing},
	{route: "GET /off-campus", least: admins, does: nothing},
	{route: "POST /off-campus", least: admins, does: nothing},
	{route: "GET /synonyms", least: lead, does: nothing},
	{route: "POST /synonyms", least: lead, does: nothing},
	{route: "GET /search-model", least: lead, does: nothing},
	{route: "GET /departments", least: lead, does: nothing},
	{route: "POST /departments", least: admins, does: nothing},
	{route: "POST /default-department", least: admins, does: nothing},
	{route: "GET /libraries", least: lead, does: nothing},
	{route: "POST /libraries", least: admins, does: nothing},
	{route: "GET /libraries/{id}", least: lead, does: nothing},
	{route: "POST /libraries/{id}", least: lead, does: nothing},
	{route: "GET /libraries/{id}/export.zip", least: lead, does: nothing},
	{route: "POST /libraries/unowned/adopt", least: admins, does: nothing},
	{route: "GET /libraries/{id}/remove", least: admins, does: nothing},
	{route: "GET /libraries/{id}/people/{account}", least: lead, does: nothing},
	{route: "POST /libraries/{id}/people/{account}", least: lead, does: nothing},
	{route: "POST /libraries/{id}/people/{account}/disable", least: lead, does: nothing},
	{route: "POST /libraries/{id}/remove", least: admins, does: nothing},
	{route: "GET /departments/{id}", least: lead, does: nothing},
	{route: "POST /departments/{id}", least: lead, does: changes},
	{route: "POST /departments/{id}/archive", least: admins, does: nothing},
	{route: "POST /departments/{id}/unarchive", least: admins, does: nothing},
	{route: "POST /departments/{id}/delete", least: admins, does: nothing},
	{route: "GET /departments/{id}/period", least: lead, does: nothing},
	{route: "POST /departments/{id}/period", least: lead, does: nothing}, // the fixture has no opening hours
	{route: "GET /departments/{id}/rule", least: lead, does: nothing},
	{route: "POST /departments/{id}/rule", least: lead, does: nothing}, // the form has neither a sender nor a phrase
	{route: "GET /departments/{id}/members", least: lead, does: nothing},
	{route: "POST /departments/{id}/members", least: admins, does: nothing},
	{route: "GET /departments/{id}/fields", least: lead, does: nothing},
	{route: "POST /departments/{id}/fields", least: lead, does: changes},
	{route: "GET /departments/{id}/tags", least: lead, does: nothing},
	{route: "POST /departments/{id}/tags", least: lead, does: changes},
	{route: "POST /tickets/{ticket}/fields", least: operator, does: changes},
	{route: "GET /record", least: trainee, does: nothing},
	{route: "POST /record", least: trainee, does: nothing},
	{route: "POST /record/{question}", least: trainee, does: nothing},
	{route: "POST /record/{question}/undo", least: trainee, does: nothing},
	{route: "GET /record/export.csv", least: lead, does: nothing},
	{route: "GET /libraries/{id}/people", least: lead, does: nothing},
	{route: "POST /libraries/{id}/people", least: lead, does: nothing},
	{route: "GET /calendar/{account}/{token}/shifts.ics", least: anybody, does: nothing},
	{route: "POST /calendar", least: trainee, does: nothing},
	{route: "GET /team", least: viewer, does: nothing},
	{route: "POST /team", least: viewer, does: nothing},
	{route: "GET /rota", least: viewer, does: nothing},
	{route: "GET /rota/{id}", least: viewer, does: nothing},
	{route: "POST /rota/{id}", least: lead, does: nothing},
	{route: "POST /rota/{id}/swap", least: trainee, does: nothing},
	{route: "POST /rota/{id}/import", least: lead, does: nothing},
	{route: "POST /rota/{id}/preview", least: lead, does: nothing},
	{route: "GET /people", least: admins, does: nothing},
	{route: "POST /people", least: admins, does: nothing},
	{route: "POST /default-department/people", least: admins, does: nothing},
	{route: "GET /people/{account}", least: admins, does: nothing},
	{route: "POST /people/{account}", least: admins, does: changes},
	{route: "POST /people/{account}/address", least: admins, does: nothing},
	{route: "POST /people/{account}/queues", least: admins, does: nothing},
	{route: "POST /people/{account}/invite", least: admins, does: nothing},
	{route: "POST /people/{account}/second-step", least: admins, does: nothing},
	{route: "POST /people/{account}/disable", least: admins, does: changes},
	{route: "POST /people/{account}/separate", least: admins, does: nothing},
	{route: "POST /people/{account}/namesake", least: admins, does: nothing},
	{route: "GET /sign-ins", least: admins, does: nothing},
	{route: "GET /mail-accounts", least: admins, does: nothing},
	{route: "GET /mail-accounts/new", least: admins, does: nothing},
	{route: "POST /mail-accounts/new", least: admins, does: nothing},
	{route: "GET /mail-accounts/signed-in", least: admins, does: nothing},
	{route: "GET /mail-accounts/{id}", least: admins, does: nothing},
	{route: "POST /mail-accounts/{id}", least: admins, does: nothing},
	{route: "POST /mail-accounts/{id}/sign-in", least: admins, does: nothing},
	{route: "POST /mail-accounts/{id}/mailbox", least: admins, does: nothing},
	{route: "POST /mail-accounts/{id}/skipped", least: admins, does: nothing},
	{route: "POST /mail-accounts/{id}/test", least: admins, does: nothing},
	{route: "POST /mail-accounts/{id}/remove", least: admins, does: nothing},
	{route: "GET /api-keys", least: admins, does: nothing},
	{route: "POST /api-keys", least: admins, does: nothing},
	{route: "POST /api-keys/{id}/revoke", least: admins, does: nothing},
	{route: "GET /webhooks", least: admins, does: nothing},
	{route: "POST /webhooks", least: admins, does: nothing},
	{route: "POST /webhooks/{id}/test", least: admins, does: nothing},
	{route: "POST /webhooks/{id}/remove", least: admins, does: nothing},
	{route: "GET /sms", least: admins, does: nothing},
	{route: "POST /sms", least: admins, does: nothing},
	{route: "GET /sms/{id}", least: admins, does: nothing},
	{route: "POST /sms/{id}", least: admins, does: nothing},
	{route: "POST /sms/{id}/test", least: admins, does: nothing},
	{route: "POST /sms/{id}/remove", least: admins, does: nothing},
	{route: "GET /settings", least: lead, does: nothing},
	{route: "GET /audit", least: admins, does: nothing},
	{route: "GET /audit.csv", least: admins, does: nothing},
	{route: "GET /nodes/problems", least: admins, does: nothing},
	{route: "GET /nodes", least: admins, does: nothing},
	{route: "POST /settings/{name}", least: admins, does: nothing},
	{route: "GET /details", least: admins, does: nothing},
	{route: "POST /details", least: admins, does: nothing},
	{route: "GET /setup", least: admins, does: nothing},
	{route: "GET /bans", least: lead, does: nothing},
	{route: "POST /bans/{chat}/lift", least: lead, does: nothing},
	{route: "GET /widget", least: lead, does: nothing},
	{route: "POST /widget", least: lead, does: nothing},
	{route: "POST /widget/sites", least: lead, does: nothing},
	{route: "GET /erase", least: admins, does: nothing},
	{route: "POST /erase", least: admins, does: nothing},
	{route: "POST /erase/export", least: admins, does: nothing},
	{route: "POST /erase/now", least: admins, does: nothing},
	{route: "GET /erase/{id}", least: admins, does: nothing},
	{route: "POST /faqs/pictures/add", least: lead, does: nothing},
}

// importRights returns the expected permissions of each kind of import's pages. An import belongs
// to the user who started it, whatever their department.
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
	rights := slices.Concat(pageRights, importRights())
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

// tryRoute requests a page about a department's records, signed out and then as each role from the
// lowest. Users below the page's role or below serves, the lowest role with access to the
// department, must neither see nor change anything. It returns the page's effect for the others.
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
		found := &stafftest.FakeSearcher{}
		l := stafftest.NewLibrary(t, func(_ *session.Config, deps *staff.Deps) { deps.Tickets.Searcher = found })
		d := stafftest.FillDepartment(l, "reference")
		found.Found = desk.SearchResults{Total: 1, Hits: []desk.SearchHit{{Ticket: true, Number: d.Ticket, Name: d.Word}}}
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

// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/admin"
	"refdesk/gateway/web/staff/session"
)

// legacyImportPaths maps the path of an import page to the paths of its forms in release 0.2.0.
var legacyImportPaths = map[string]struct{ upload, undo string }{
	"/import/faqs":    {undo: "/import/faqs/undo"},
	"/import/people":  {undo: "/import/people/undo"},
	"/import/replies": {upload: "/replies/import", undo: "/replies/import/undo"},
	"/import/patrons": {upload: "/patrons"},
}

// legacyRoutes lists aliases for the routes of earlier releases. No current page uses them, but
// scripts may, as may a page that was loaded before an upgrade.
func (p *Pages) legacyRoutes() []Route {
	form := session.ParsedForm
	a := p.admin
	routes := []Route{
		{post, "/departments/clock", desk.RoleAdmin, form(a.LegacyDeadline)},
		{post, "/devices/push/allow", desk.RoleAdmin, form(a.LegacySwitch(desk.PushSetting))},
		{post, "/nodes/address", desk.RoleAdmin, form(a.LegacySetting(desk.AddressSetting, "address"))},
		{post, "/second-step/rule", desk.RoleAdmin, form(a.LegacySignInRule)},
		{post, "/staff-mail", desk.RoleAdmin, form(a.LegacySwitch(desk.StaffMailSetting))},
		{post, "/staff-xmpp", desk.RoleAdmin, form(a.LegacyStaffDomain)},
		{post, "/widget/color", desk.RoleAdmin, form(a.LegacyColor)},
		{post, "/widget/parameters", desk.RoleAdmin, form(a.LegacySetting(desk.ParametersSetting, "parameters"))},
	}

	for _, k := range admin.ImportKinds() {
		kind := func(*http.Request, *session.Identity) (admin.ImportKind, error) { return k, nil }
		paths := legacyImportPaths[k.Path]
		if paths.upload != "" {
			routes = append(routes, Route{post, paths.upload, k.Least, form(session.With(kind, a.LegacyImport))})
		}
		if paths.undo != "" {
			routes = append(routes, Route{post, paths.undo, k.Least, form(session.With(kind, a.LegacyUndoImport))})
		}
	}
	return routes
}

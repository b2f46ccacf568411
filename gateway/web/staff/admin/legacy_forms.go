// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// The handlers in this file accept the forms of earlier releases. They only translate field names.
// Validation and permission checks are those of the current forms.

// LegacySetting returns a handler that sets a setting to the value of a form field.
func (p *Pages) LegacySetting(name, field string) session.Handler {
	return func(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
		return p.forwardSetting(w, r, who, name, r.PostFormValue(field))
	}
}

// LegacySwitch returns a handler that turns a setting on if the checkbox "on" has any value.
func (p *Pages) LegacySwitch(name string) session.Handler {
	return func(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
		value := ""
		if r.PostFormValue("on") != "" {
			value = desk.SettingOn
		}
		return p.forwardSetting(w, r, who, name, value)
	}
}

// LegacyDeadline handles POST /departments/clock, where 0 restores the default.
func (p *Pages) LegacyDeadline(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	seconds := strings.TrimLeft(r.PostFormValue("deadline"), " 0")
	return p.forwardSetting(w, r, who, desk.DeadlineSetting, seconds)
}

// LegacyColor handles POST /widget/color, where the button "own" restores the default.
func (p *Pages) LegacyColor(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	color := r.PostFormValue("color")
	if r.PostFormValue("own") != "" {
		color = ""
	}
	return p.forwardSetting(w, r, who, desk.ColorSetting, color)
}

// LegacyStaffDomain handles POST /staff-xmpp, where "same" selects the configured XMPP domain.
func (p *Pages) LegacyStaffDomain(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	domain := ""
	if r.PostFormValue("same") != "" {
		domain = p.deps.Connect.Library
	}
	return p.forwardSetting(w, r, who, desk.StaffDomainSetting, domain)
}

// LegacySignInRule handles POST /second-step/rule, which served two forms.
func (p *Pages) LegacySignInRule(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if r.PostForm.Has("idle") {
		return p.forwardSetting(w, r, who, desk.IdleDaysSetting, r.PostFormValue("idle"))
	}
	return p.forwardSetting(w, r, who, desk.SecondFactorSetting, r.PostFormValue("rule"))
}

// forwardSetting handles r as POST /settings/{name}. It rewrites the path too, so that a form
// that asks for re-authentication is submitted to the current route.
func (p *Pages) forwardSetting(
	w http.ResponseWriter, r *http.Request, who *session.Identity, name, value string,
) error {
	r = r.Clone(r.Context())
	r.URL.Path = session.SettingsPath + "/" + name
	r.SetPathValue("name", name)
	r.PostForm.Set("value", value)

	return p.SetSetting(w, r, who)
}

// LegacyImport handles an upload form of release 0.2.0, which imports unless "do" is "try".
func (p *Pages) LegacyImport(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind) error {
	if r.PostFormValue("do") != "try" {
		r.PostForm.Set("do", "import")
	}
	return p.ReadImport(w, r, who, k)
}

// LegacyUndoImport handles an undo form of release 0.2.0, which has the import's ID in a field.
func (p *Pages) LegacyUndoImport(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind) error {
	r.SetPathValue("id", r.PostFormValue("import"))
	return p.UndoImport(w, r, who, k)
}

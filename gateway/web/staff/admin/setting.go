// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"net/http"
	"net/url"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// SetSetting handles POST /settings/{name}. It saves any setting and redirects to that setting's
// page.
func (p *Pages) SetSetting(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	s, _ := desk.SettingNamed(r.PathValue("name"))
	save := func(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
		if r.PostFormValue("usual") != "" {
			return p.setSetting(w, r, who, s, "")
		}
		return p.setSetting(w, r, who, s, r.PostFormValue("value"))
	}

	switch {
	case s.Page == "":
		return session.PageNotFound()
	case s.NeedsReauth:
		return p.RequireReauth(save)(w, r, who)
	}
	return save(w, r, who)
}

func (p *Pages) setSetting(
	w http.ResponseWriter, r *http.Request, who *session.Identity, s desk.SettingInfo, typed string,
) error {
	if s.Page == detailsPath { // which may have to ask for confirmation
		return p.setDetails(w, r, who, url.Values{s.Name: {typed}})
	}

	value, err := p.formManager(r, who).SetSetting(r.Context(), s, typed)
	if err != nil && s.Label != "" { // show the form again with the submitted value
		return p.Render(w, r, who, "setting", session.Page{Title: s.Label, Err: err, Data: &struct {
			form.ValidationError
			Name string
		}{Name: s.Name}})
	}

	message := strings.ReplaceAll(s.Set, "$value", value)
	if value == s.Default {
		message = s.Unset
	}
	return p.finish(w, r, s.Page, "Saved. "+message, err)
}

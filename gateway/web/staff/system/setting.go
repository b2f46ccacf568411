// SPDX-License-Identifier: Apache-2.0

package system

import (
	"net/http"
	"net/url"

	"refdesk/cluster/desk"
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
	return p.SaveSetting(w, r, who, s, typed)
}

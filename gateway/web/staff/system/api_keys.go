// SPDX-License-Identifier: Apache-2.0

package system

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

var scopeLabels = map[string]string{
	desk.ScopeCreateTickets:   "Create tickets",
	desk.ScopeReadTickets:     "Read tickets’ status, times and tags",
	desk.ScopeReadChats:       "Read chats’ status, times and tags",
	desk.ScopeReadText:        "Also read and search their messages, notes and names",
	desk.ScopeCreateQuestions: "Record desk and phone questions",
}

type apiKeyRow struct {
	Name, Scopes, Departments, Expires string
	LastUsed                           desk.Time
	Expired, Expiring                  bool
}

type apiKeysData struct {
	form.ValidationError
	Rows        []apiKeyRow
	Typed       desk.NewAPIKey
	Scopes      []form.Choice
	Departments []form.Choice
	Lifetimes   []form.Choice
	Added       string // name of a new key
	Secret      string // its secret, shown once
}

// APIKeysPage handles GET /api-keys.
func (p *Pages) APIKeysPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showAPIKeys(w, r, who, apiKeysData{}, nil)
}

func (p *Pages) showAPIKeys(w http.ResponseWriter, r *http.Request, who *session.Identity, data apiKeysData, formErr error) error {
	data.Lifetimes = form.Choices(cmp.Or(data.Typed.Expires, strconv.Itoa(desk.DefaultAPIKeyDays)),
		"30", "30 days", "90", "90 days", "365", "1 year", "730", "2 years", "1825", "5 years")
	for _, scope := range desk.APIScopes() {
		data.Scopes = append(data.Scopes, form.NewChoice(scope, scopeLabels[scope], slices.Contains(data.Typed.Scopes, scope)))
	}

	page := session.Page{Title: "API keys", Section: session.APIKeysPath, Data: &data, Err: formErr}
	return p.Show(w, r, who, "api-keys", page, func(rd desk.Reader) error {
		views := rd.DepartmentNames()
		data.Departments = form.DepartmentChoices(views, data.Typed.Departments...)
		departmentName := session.DepartmentNames(views)
		zone := rota.DefaultZone(rd)

		for _, k := range rd.APIKeys() {
			var departments []string
			for _, id := range k.Departments {
				departments = append(departments, departmentName(id))
			}

			data.Rows = append(data.Rows, apiKeyRow{
				Name:        k.Name,
				Scopes:      strings.Join(k.Scopes, ", "),
				Departments: cmp.Or(strings.Join(departments, ", "), "All"),
				Expires:     k.Expires.Std().In(zone).Format("2 Jan 2006"),
				LastUsed:    k.LastUsed,
				Expired:     k.Expired(p.Now()),
				Expiring:    k.NearExpiry(p.Now()),
			})
		}
		return nil
	})
}

// AddAPIKey handles POST /api-keys. Only this response shows the secret.
func (p *Pages) AddAPIKey(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	x := desk.NewAPIKey{
		Name:        form.Field(r, "name"),
		Scopes:      r.PostForm["scopes"],
		Departments: r.PostForm["departments"],
		Expires:     form.Field(r, "expires"),
	}

	key, secret, err := p.FormManager(r, who).AddAPIKey(r.Context(), x)
	if err != nil {
		return p.showAPIKeys(w, r, who, apiKeysData{Typed: x}, err)
	}
	return p.showAPIKeys(w, r, who, apiKeysData{Added: key.Name, Secret: secret}, nil)
}

// RevokeAPIKey handles POST /api-keys/{id}/revoke.
func (p *Pages) RevokeAPIKey(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	name := r.PathValue("id")
	err := p.FormManager(r, who).RevokeAPIKey(r.Context(), name)
	return p.Finish(w, r, session.APIKeysPath, "The API key "+name+" was revoked.", err)
}

// SPDX-License-Identifier: Apache-2.0

package system

import (
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

const detailsPath = "/details"

// detailsData is the template data for the Library details page.
type detailsData struct {
	form.ValidationError
	Fields       []detailField
	Seen         string // see form.Fingerprint
	HasLibraries bool

	// Set while the page asks for confirmation of a shorter period for transcripts.
	Years  int
	Cutoff string // the date before which text is deleted
}

// detailField is a setting with its value in the form.
type detailField struct {
	desk.SettingInfo
	Value string
}

// readDetails returns the page's settings with their stored values.
func readDetails(rd desk.Reader) detailsData {
	data := detailsData{HasLibraries: rd.HasLibraries()}
	var values []any
	for _, s := range desk.Settings() {
		if s.Page == detailsPath {
			value := s.Format(rd.Setting(s.Name))
			data.Fields = append(data.Fields, detailField{s, value})
			values = append(values, value)
		}
	}

	data.Seen = form.Fingerprint(values...)
	return data
}

// DetailsPage handles GET /details.
func (p *Pages) DetailsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data, err := desk.Get(r.Context(), p, who.Actor, readDetails)
	if err != nil {
		return err
	}
	return p.showDetails(w, r, who, data, nil)
}

func (p *Pages) showDetails(w http.ResponseWriter, r *http.Request, who *session.Identity, data detailsData, formErr error) error {
	page := session.Page{Title: "Library details", Section: detailsPath, Data: &data, Err: formErr}
	if data.Cutoff != "" {
		page.Title = "Delete older transcripts?"
	}
	return p.Render(w, r, who, "details", page)
}

// SetDetails handles POST /details.
func (p *Pages) SetDetails(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.setDetails(w, r, who, r.PostForm)
}

// setDetails saves the settings that are named in typed. If that would delete transcripts, it saves
// nothing and asks first.
func (p *Pages) setDetails(w http.ResponseWriter, r *http.Request, who *session.Identity, typed url.Values) error {
	data, err := desk.Get(r.Context(), p, who.Actor, readDetails)
	if err != nil {
		return err
	}

	var changes []adminops.SettingChange
	for i, f := range data.Fields {
		if input := form.Line(typed.Get(f.Name)); typed.Has(f.Name) && input != f.Value {
			data.Fields[i].Value = input
			changes = append(changes, adminops.SettingChange{Setting: f.SettingInfo, Input: input})
		}
	}

	settings, err := adminops.ParseSettings(changes)
	switch {
	case len(changes) > 0 && p.IsStaleForm(r, who, data.Seen):
		err = form.Stale("these details")
	case slices.Contains(settings, desk.Setting{Name: desk.NameSetting}):
		err = form.Invalid("Enter the library’s name.", desk.NameSetting).Err()
	case err == nil:
		err = p.readDeletion(r, who, &data, settings)
	}
	if err != nil || data.Cutoff != "" {
		return p.showDetails(w, r, who, data, err)
	}

	if err := p.FormManager(r, who).SetSettings(r.Context(), changes); err != nil {
		return p.showDetails(w, r, who, data, err)
	}
	return p.RedirectWithSuccess(w, r, detailsPath, "The library’s details were saved.")
}

// readDeletion sets data.Years and data.Cutoff if settings shorten the period for transcripts, unless
// the request confirms that very period.
func (p *Pages) readDeletion(r *http.Request, who *session.Identity, data *detailsData, settings []desk.Setting) error {
	i := slices.IndexFunc(settings, func(s desk.Setting) bool { return s.Name == desk.TextYearsSetting })
	if i < 0 {
		return nil
	}

	years, err := strconv.Atoi(settings[i].Value)
	if err != nil { // the field was emptied
		years = desk.DefaultTextYears
	}

	return p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		if years < rd.TextRetentionYears() && r.PostFormValue("confirmed") != strconv.Itoa(years) {
			cutoff := p.Now().Add(-desk.TextRetention(years))
			data.Years = years
			data.Cutoff = cutoff.Std().In(rota.DefaultZone(rd)).Format("2 January 2006")
		}
		return nil
	})
}

// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"cmp"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// fieldsData is the template data for the custom field editor.
type fieldsData struct {
	form.ValidationError
	*desk.Department
	MayChange bool
	Lists     []fieldList
	Targets   *routeTargets
}

// fieldList holds either the staff fields or the pre-chat questions.
type fieldList struct {
	PreChat bool
	Fields  []fieldForm
	Limit   int
	New     fieldForm
}

// fieldForm is the form that adds or edits one field.
type fieldForm struct {
	desk.CustomField // as stored; Name is empty for a new field
	PreChat          bool
	Index            int
	Seen             string // see form.Fingerprint
	Rejected         bool   // the form was submitted with an error

	NewLabel string
	Options  []desk.FormerChoice // the stored options and their new names
	Added    string              // more options, one per line
}

func newFieldList(fields []desk.CustomField, preChat bool, limit int, typed fieldForm) fieldList {
	list := fieldList{PreChat: preChat, Limit: limit, New: fieldForm{PreChat: preChat}}
	if typed.Rejected && typed.Name == "" && typed.PreChat == preChat {
		list.New = typed
	}

	for i, f := range fields {
		item := fieldForm{CustomField: f, PreChat: preChat, NewLabel: f.Title()}
		for _, option := range f.Choices {
			item.Options = append(item.Options, desk.FormerChoice{Was: option, Now: option})
		}
		if typed.Name == f.Name {
			item = typed
			item.Label = f.Label
			item.Choices = f.Choices
		}

		item.Index = i
		item.Seen = form.Fingerprint(&f)
		list.Fields = append(list.Fields, item)
	}
	return list
}

// FieldsPage handles GET /departments/{id}/fields.
func (p *Pages) FieldsPage(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	return p.showFields(w, r, who, d, fieldForm{}, nil)
}

func (p *Pages) showFields(
	w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department, typed fieldForm, formErr error,
) error {
	data := &fieldsData{Department: d, MayChange: who.Manages(d.ID)}
	page := session.Page{Title: "Custom fields, " + d.Name, Section: "/departments", Data: data, Err: formErr}
	return p.Show(w, r, who, "customfields", page, func(rd desk.Reader) error {
		if rd.IsPartner(d.ID) {
			return session.PageNotFound()
		}

		data.Targets = p.readRouteTargets(rd, d)
		data.Lists = []fieldList{
			newFieldList(d.Fields, false, desk.MaxStaffFields, typed),
			newFieldList(d.Questions, true, desk.MaxFormQuestions, typed),
		}
		showCurrentRouteTags(rd, d, data.Lists[1].Fields)
		return nil
	})
}

// showCurrentRouteTags gives the tags of routes the names that they now have in the receiving department.
func showCurrentRouteTags(rd desk.Reader, d *desk.Department, questions []fieldForm) {
	for i := range questions {
		routes := slices.Clone(questions[i].Routes)
		for n, route := range routes {
			routes[n].Tag = currentRouteTag(rd, d, route)
		}
		questions[i].Routes = routes
	}
}

func currentRouteTag(rd desk.Reader, d *desk.Department, route desk.OptionRoute) string {
	return session.OrNil(rd.Department(cmp.Or(route.Department, d.ID))).CurrentTag(route.Tag)
}

// ChangeField handles POST /departments/{id}/fields.
func (p *Pages) ChangeField(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	if !who.Manages(d.ID) {
		return &desk.Error{Code: desk.NotAllowed}
	}

	page := "/departments/" + d.ID + "/fields"
	change := adminops.FieldChange{Department: d.ID, Name: form.Field(r, "name")}
	if change.Name != "" && p.IsStaleForm(r, who, activeFieldFingerprint(d, change.Name)) {
		return p.RedirectWithError(w, r, page, "Nothing was changed, because a colleague has just edited this field. Please try again.")
	}

	var typed fieldForm
	message := "Field saved."
	switch r.PostFormValue("do") {
	case "read-scale":
		change.ReadScale = true
		message = "READ scale added."
	case "remove":
		change.Remove = true
		message = "Field removed. Its past values stay in statistics and exports."
	case "move":
		change.Position = form.ParseNumberField(r.PostFormValue("position"))
		message = "Field moved."
	default:
		typed = parseFieldForm(r, &change)
	}

	if _, err := p.FormManager(r, who).ChangeField(r.Context(), change); err != nil {
		return p.showFields(w, r, who, d, typed, err)
	}
	return p.DoneWithWarnings(w, r, page, message, form.OneLineListWarning("option", nil, form.Lines(typed.Added)))
}

// activeFieldFingerprint returns a field's fingerprint, or "" if it has been removed.
func activeFieldFingerprint(d *desk.Department, name string) string {
	for _, f := range d.RetiredFields {
		if f.Name == name {
			return ""
		}
	}
	return form.Fingerprint(d.CustomField(name))
}

// parseFieldForm fills in change, and returns the form to show if the change is rejected.
func parseFieldForm(r *http.Request, change *adminops.FieldChange) fieldForm {
	typed := fieldForm{
		CustomField: desk.CustomField{Name: change.Name, Required: r.PostFormValue("required") != ""},
		PreChat:     r.PostFormValue("pre_chat") != "",
		Rejected:    true,
		NewLabel:    form.Field(r, "label"),
		Added:       form.Text(r.PostFormValue("options")),
	}

	var options []string
	for _, pair := range form.FieldPairs(r, "was", "option") {
		option := form.Line(pair.Value)
		typed.Options = append(typed.Options, desk.FormerChoice{Was: pair.Name, Now: option})
		options = append(options, option)

		if route, ok := parseRoute(r, pair.Name); ok && option != "" {
			typed.Routes = append(typed.Routes, route)
			route.Option = option
			change.Routes = append(change.Routes, route)
		}
	}
	options = append(options, form.Lines(typed.Added)...)

	if change.Name == "" {
		change.Name = typed.NewLabel
		change.New = true
	}
	change.PreChat = typed.PreChat
	change.Label = &typed.NewLabel
	change.Required = &typed.Required
	typed.Multiline = r.PostFormValue("multiline") != ""
	change.Multiline = &typed.Multiline
	if r.PostForm.Has("holds_name") {
		typed.HoldsName = desk.PersonNameFlag(r.PostFormValue("holds_name"))
		change.HoldsName = &typed.HoldsName
	}
	if r.PostForm.Has("ask") {
		typed.Ask = desk.QuestionPlacement(r.PostFormValue("ask"))
		change.Ask = &typed.Ask
	}
	change.Options = &options
	change.Renamed = typed.Options
	return typed
}

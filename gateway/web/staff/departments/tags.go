// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/adminops"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// tagsData is the template data for the page that renames and merges a department's tags.
type tagsData struct {
	form.ValidationError
	*desk.Department
	MayChange bool
	Choices   []form.Choice
	NewName   string // as typed
	Earlier   []earlierTag
}

// earlierTag is an earlier name of a tag.
type earlierTag struct {
	Name, Current string
	Through       string // the name that it was given, if that has been renamed in turn
}

// TagsPage handles GET /departments/{id}/tags.
func (p *Pages) TagsPage(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	return p.showTags(w, r, who, d, adminops.TagRename{}, nil)
}

func (p *Pages) showTags(
	w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department, typed adminops.TagRename, formErr error,
) error {
	data := &tagsData{Department: d, MayChange: who.Manages(d.ID), NewName: typed.Now}
	for _, f := range slices.Backward(d.FormerTags) {
		earlier := earlierTag{Name: f.Was, Current: d.CurrentTag(f.Was)}
		if !strings.EqualFold(f.Now, earlier.Current) {
			earlier.Through = f.Now
		}
		data.Earlier = append(data.Earlier, earlier)
	}

	err := p.ViewStats(r, who.Actor, func(rd desk.Reader) error {
		switch {
		case rd.IsPartner(d.ID):
			return session.PageNotFound()
		case !data.MayChange:
			return nil
		}

		used, err := rd.UsedTags(d)
		data.Choices = tagChoices(d, used, typed.Was)
		return err
	})
	if err != nil {
		return err
	}

	page := session.Page{Title: "Tags, " + d.Name, Section: "/departments", Data: data, Err: formErr}
	return p.Render(w, r, who, "tags", page)
}

// tagChoices returns the listed tags, followed by those that only records carry.
func tagChoices(d *desk.Department, used []string, selected string) []form.Choice {
	var listed, others []form.Choice
	for _, tag := range used {
		if len(d.Tags) == 0 || slices.Contains(d.Tags, tag) {
			listed = append(listed, form.NewChoice(tag, tag, tag == selected))
		} else {
			others = append(others, form.NewChoice(tag, tag+" (not on the list)", tag == selected))
		}
	}
	return append(listed, others...)
}

// ChangeTags handles POST /departments/{id}/tags, which renames a tag or separates an earlier name.
func (p *Pages) ChangeTags(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	if !who.Manages(d.ID) {
		return &desk.Error{Code: desk.NotAllowed}
	}

	var message string
	var err error
	rename := adminops.TagRename{Department: d.ID, Was: form.Field(r, desk.FieldTag), Now: form.Field(r, desk.FieldNewTag)}
	if r.PostForm.Has("separate") {
		message, err = p.FormManager(r, who).SeparateTag(r.Context(), d.ID, r.PostFormValue("separate"))
	} else {
		message, err = p.FormManager(r, who).RenameTag(r.Context(), rename)
	}

	if err != nil {
		return p.showTags(w, r, who, d, rename, err)
	}
	return p.RedirectWithSuccess(w, r, "/departments/"+d.ID+"/tags", message)
}

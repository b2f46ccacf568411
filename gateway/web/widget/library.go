// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"slices"

	"refdesk/cluster/desk"
)

// libraryView is one of several libraries that share the desk, as patrons see it.
type libraryView struct {
	Name  string `json:"name"`
	URL   string `json:"url,omitempty"`   // its website
	Color string `json:"color,omitempty"` // such as "#7a1f3d"

	id               string
	singleDepartment bool // the library has only one department
}

// addLibraries sets the Library field of each department that belongs to one.
func addLibraries(rd desk.Reader, views []departmentView) {
	for _, l := range rd.Libraries() {
		for i := range views {
			if slices.Contains(l.Departments, views[i].ID) {
				views[i].Library = &libraryView{
					Name:             l.Name,
					URL:              l.URL,
					Color:            l.Color,
					id:               l.ID,
					singleDepartment: len(l.Departments) == 1,
				}
			}
		}
	}
}

// library returns the id of the department's library, "" if it belongs to none.
func (v departmentView) library() string {
	if v.Library == nil {
		return ""
	}
	return v.Library.id
}

// title returns the title of the department's pages. On a shared desk it starts with the library's
// name, which is what patrons look for.
func (v departmentView) title() string {
	switch {
	case v.Library == nil:
		return v.Name
	case v.Library.singleDepartment:
		return v.Library.Name
	}
	return v.Library.Name + ", " + v.Name
}

// forFAQ returns the department under which to show q: the requested one, or else one from the
// FAQ's library. It returns NotFound if the requested department is outside that library.
func (all departmentViews) forFAQ(q *desk.FAQ, requested string) (departmentView, error) {
	v := all.byID(requested)
	if q.Library == "" || v.library() == q.Library {
		return v, nil
	}

	own, ok := all.first(func(v departmentView) bool { return v.library() == q.Library })
	if !ok || v.ID != "" {
		return v, &desk.Error{Code: desk.NotFound, Field: desk.FieldFAQ}
	}
	return own, nil
}

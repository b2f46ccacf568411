// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// libraryItem is a library in the list.
type libraryItem struct {
	*desk.Library
	Has       []string // names of its departments
	Confirmed session.Moment
}

// librariesData is the data of the list of libraries, with a form for a new one.
type librariesData struct {
	form.Mistake
	Libraries []libraryItem // for leads, their own
	Name      string        // of the new one, as typed
	Free      []form.Choice // departments that belong to none
}

// libraryData is the data of a library's page.
type libraryData struct {
	form.Mistake
	desk.Library
	Ring        string // RingBackup as typed
	Departments []form.Choice
	Confirmed   session.Moment
	Shade       string // what the field for the colour shows
}

// LibrariesPage handles GET /libraries: the libraries that share the desk. Leads see their own.
func (p *Pages) LibrariesPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showLibraries(w, r, who, librariesData{}, nil)
}

func (p *Pages) showLibraries(w http.ResponseWriter, r *http.Request, who *session.Identity, data librariesData, formErr error) error {
	page := session.Page{Title: "Libraries", Section: "/libraries", Data: &data, Err: formErr}
	return p.Show(w, r, who, "libraries", page, func(rd desk.Reader) error {
		all, err := rd.Libraries()
		if err != nil {
			return err
		}
		departments, err := rd.DepartmentNames()
		if err != nil {
			return err
		}
		names := session.DepartmentNames(departments)
		taken := map[string]bool{}
		for _, l := range all {
			x := libraryItem{Library: l, Confirmed: p.Moment(l.CardConfirmed)}
			for _, id := range l.Departments {
				taken[id], x.Has = true, append(x.Has, names(id))
			}
			if mine, err := rd.WritesFAQs(l.ID); err != nil {
				return err
			} else if mine {
				data.Libraries = append(data.Libraries, x)
			}
		}
		free := slices.DeleteFunc(departments, func(d desk.DepartmentView) bool { return taken[d.ID] })
		data.Free = choicesOf(free, r.PostForm["departments"]...)
		return nil
	})
}

// AddLibrary handles POST /libraries.
func (p *Pages) AddLibrary(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	l, err := p.manage(r, who).AddLibrary(r.Context(), form.Field(r, "name"), r.PostForm["departments"])
	if err != nil {
		return p.showLibraries(w, r, who, librariesData{Name: form.Field(r, "name")}, err)
	}
	return p.Done(w, r, "/libraries/"+l.ID, "Its patrons see "+l.Name+" from now on. Next, write the card for whoever answers them.")
}

// LibraryPage handles GET /libraries/{id}.
func (p *Pages) LibraryPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	l, err := p.ownLibrary(r, who)
	if err != nil {
		return err
	}
	return p.showLibrary(w, r, who, libraryData{Library: *l, Ring: decimal(l.RingBackup)}, nil)
}

// ownLibrary reads the library of a page's address, for its leads and the administrators.
func (p *Pages) ownLibrary(r *http.Request, who *session.Identity) (l *desk.Library, err error) {
	err = p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		if l, err = rd.Library(r.PathValue("id")); err != nil {
			return err
		}
		mine, err := rd.WritesFAQs(l.ID)
		if err == nil && !mine {
			err = &desk.Error{Code: desk.NotAllowed}
		}
		return err
	})
	return l, err
}

func (p *Pages) showLibrary(w http.ResponseWriter, r *http.Request, who *session.Identity, data libraryData, formErr error) error {
	data.Shade, data.Confirmed = cmp.Or(data.Color, buttonColor), p.Moment(data.CardConfirmed)
	page := session.Page{Title: data.Name, Section: "/libraries", Data: &data, Err: formErr}
	return p.Show(w, r, who, "library", page, func(rd desk.Reader) error {
		all, err := rd.DepartmentNames()
		data.Departments = choicesOf(all, data.Library.Departments...)
		return err
	})
}

// SetLibrary handles POST /libraries/{id}.
func (p *Pages) SetLibrary(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	old, err := p.ownLibrary(r, who)
	if err != nil {
		return err
	}
	data := libraryData{Library: *old, Ring: strings.TrimSpace(r.PostFormValue("ring"))}
	l := &data.Library
	if who.Admin() {
		l.Name, l.Departments = form.Field(r, "name"), r.PostForm["departments"]
	}
	l.Card, l.Color, l.URL = form.Text(r.PostFormValue("card")), r.PostFormValue("color"), form.Field(r, "url")
	l.Helpline, l.RingBackup = form.Field(r, "helpline"), typedNumber(data.Ring)
	if r.PostFormValue("own") != "" {
		l.Color = ""
	}
	if _, err := p.manage(r, who).SetLibrary(r.Context(), *l); err != nil {
		return p.showLibrary(w, r, who, data, err)
	}
	return p.Done(w, r, "/libraries/"+url.PathEscape(l.ID), l.Name+" is saved.")
}

// RemoveLibrary handles POST /libraries/{id}/remove.
func (p *Pages) RemoveLibrary(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if err := p.manage(r, who).RemoveLibrary(r.Context(), r.PathValue("id")); err != nil && session.Refusal(err, desk.NotFound) == nil {
		return err
	}
	return p.Done(w, r, "/libraries", "The library was removed. Its departments are still there.")
}

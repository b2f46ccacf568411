// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/faqfile"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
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
	l := desk.Library{Name: form.Field(r, "name"), Departments: r.PostForm["departments"]}
	l.ID = faqfile.Slug(l.Name)
	_, err := session.Read(p.Service, r, who, desk.Reader.Library, l.ID)
	if err == nil {
		err = form.Wrong("There is a library with that name already.", "name").Err()
	} else if session.Refusal(err, desk.NotFound) != nil {
		_, err = p.Submit(r, who, &desk.SetLibrary{Library: l})
		err = session.Explain(err, libraryMistake, desk.Invalid, desk.Exists, desk.NotFound, desk.Busy)
	}
	if err != nil {
		return p.showLibraries(w, r, who, librariesData{Name: l.Name}, err)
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
	l.Card, l.Color, l.URL = form.Text(r.PostFormValue("card")), strings.ToLower(r.PostFormValue("color")), form.Field(r, "url")
	l.Helpline = wording.OneLine(r.PostFormValue("helpline"))
	if r.PostFormValue("own") != "" {
		l.Color = ""
	}
	if clean := desk.CleanWebAddress(l.URL); clean != "" {
		l.URL = clean
	}
	seconds, ok := form.Number(data.Ring, 3600)
	if l.RingBackup = uint64(seconds); !ok {
		err = libraryMistake(&desk.Error{Code: desk.Invalid, Field: "ring_backup"}).Err()
	} else {
		_, err = p.Submit(r, who, &desk.SetLibrary{Library: *l})
		err = session.Explain(err, libraryMistake, desk.Invalid, desk.Exists, desk.NotFound)
	}
	if err != nil {
		return p.showLibrary(w, r, who, data, err)
	}
	return p.Done(w, r, "/libraries/"+url.PathEscape(l.ID), l.Name+" is saved.")
}

// RemoveLibrary handles POST /libraries/{id}/remove.
func (p *Pages) RemoveLibrary(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if _, err := p.Submit(r, who, &desk.RemoveLibrary{ID: r.PathValue("id")}); err != nil && session.Refusal(err, desk.NotFound) == nil {
		return err
	}
	return p.Done(w, r, "/libraries", "The library was removed. Its departments are still there.")
}

// libraryMistake explains in the form's words why the desk refused a library.
func libraryMistake(e *desk.Error) form.Mistake {
	return mistakeOf(e, map[string]string{
		"id":          "Please write a name with letters or digits, of at most 200 characters.",
		"name":        "Please write a name, of at most 200 characters.",
		"departments": "Please choose at least one department, and none that belongs to another library.",
		"border":      "One of these departments is answered by another library’s all the time, so that its staff could read everything. On the department’s page, make them backups instead.",
		"color":       "Please choose the colour again.",
		"url":         "Please copy the address of the website from your browser, such as https://library.example.",
		"ring_backup": "Please write a number of seconds from 10 to 3,600, or nothing.",
		"card":        "The card has at most 10,000 characters.",
		"helpline":    helplineTooLong,
	})
}

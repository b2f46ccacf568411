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

type libraryItem struct {
	*desk.Library
	Has       []string // names of its departments, with the short ones
	Confirmed session.Moment
}

// librariesData is the data of the list of libraries, with a form for a new one.
type librariesData struct {
	form.Mistake
	Libraries []libraryItem // for leads, their own
	Name      string        // of the new one, as typed
	Free      []form.Choice // departments that belong to none
	Unowned   string        // what belongs to no library, for administrators
	Owners    []form.Choice // whose it can be
	Second    bool          // the next library is the second one, so that the form asks whose that is
}

type libraryData struct {
	form.Mistake
	desk.Library
	Seen        string // see form.Fingerprint
	Ring        string // RingBackup as typed
	Departments []form.Choice
	Confirmed   session.Moment
	Shade       string        // what the field for the colour shows
	People      []form.Choice // who can be its contacts
}

// removalData is the data of the page that says what removing a library means.
type removalData struct {
	ID, To string
	Heirs  []form.Choice
	Plan   []string
}

// LibrariesPage handles GET /libraries: the libraries that share the desk. Leads see their own.
func (p *Pages) LibrariesPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showLibraries(w, r, who, librariesData{}, nil)
}

func (p *Pages) showLibraries(w http.ResponseWriter, r *http.Request, who *session.Identity, data librariesData, formErr error) error {
	if who.Admin() {
		var err error
		if data.Unowned, err = p.manage(r, who).Unowned(r.Context()); err != nil {
			return err
		}
	}
	page := session.Page{Title: "Libraries", Section: "/libraries", Data: &data, Err: formErr}
	return p.Show(w, r, who, "libraries", page, func(rd desk.Reader) error {
		all := rd.Libraries()
		departments := rd.DepartmentNames()
		names := session.DepartmentNames(departments)
		taken := map[string]bool{}
		data.Owners, data.Second = staying(all, ""), len(all) == 1
		for _, l := range all {
			x := libraryItem{Library: l, Confirmed: p.Moment(l.CardConfirmed)}
			for _, id := range l.Departments {
				taken[id], x.Has = true, append(x.Has, names(id)+" ("+id+")")
			}
			if rd.WritesFAQs(l.ID) {
				data.Libraries = append(data.Libraries, x)
			}
		}
		free := slices.DeleteFunc(departments, func(d desk.DepartmentView) bool { return taken[d.ID] })
		data.Free = choicesOf(free, r.PostForm["departments"]...)
		return nil
	})
}

// staying lists the libraries that haven't been removed.
func staying(all []*desk.Library, chosen string) (out []form.Choice) {
	for _, l := range all {
		if l.Left == 0 {
			out = append(out, form.NewChoice(l.ID, l.Name, l.ID == chosen))
		}
	}
	return out
}

// Adopt handles POST /libraries/unowned/adopt.
func (p *Pages) Adopt(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	said, err := p.manage(r, who).Adopt(r.Context(), form.Field(r, "whose"))
	return p.outcome(w, r, "/libraries", said, err)
}

// AddLibrary handles POST /libraries. With "whose", a library gets what belongs to none: "+" is the new one.
func (p *Pages) AddLibrary(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	l, err := p.manage(r, who).AddLibrary(r.Context(), form.Field(r, "name"), r.PostForm["departments"])
	if err != nil {
		return p.showLibraries(w, r, who, librariesData{Name: form.Field(r, "name")}, err)
	}
	said := "Its patrons see " + l.Name + " from now on. Next, write the card for the staff who answer them."
	if whose := strings.Replace(r.PostFormValue("whose"), "+", l.ID, 1); whose != "" {
		adopted, err := p.manage(r, who).Adopt(r.Context(), whose)
		return p.outcome(w, r, "/libraries/"+l.ID, adopted+" "+said, err)
	}
	return p.Done(w, r, "/libraries/"+l.ID, said)
}

// LibraryPage handles GET /libraries/{id}.
func (p *Pages) LibraryPage(w http.ResponseWriter, r *http.Request, who *session.Identity, l *desk.Library) error {
	return p.showLibrary(w, r, who, libraryData{Library: *l, Seen: form.Fingerprint(l), Ring: decimal(l.RingBackup)}, nil)
}

// OwnLibrary reads the library in a page's path, for its leads and the administrators.
func (p *Pages) OwnLibrary(r *http.Request, who *session.Identity) (*desk.Library, error) {
	return desk.Read(r.Context(), p, who.Actor, func(rd desk.Reader) (*desk.Library, error) {
		l, err := rd.Library(r.PathValue("id"))
		if err == nil && !rd.WritesFAQs(l.ID) {
			return nil, &desk.Error{Code: desk.NotAllowed}
		}
		return l, err
	})
}

func (p *Pages) showLibrary(w http.ResponseWriter, r *http.Request, who *session.Identity, data libraryData, formErr error) error {
	data.Shade, data.Confirmed = cmp.Or(data.Color, buttonColor), p.Moment(data.CardConfirmed)
	page := session.Page{Title: data.Name, Section: "/libraries", Data: &data, Err: formErr}
	return p.Show(w, r, who, "library", page, func(rd desk.Reader) error {
		data.Departments = choicesOf(rd.DepartmentNames(), data.Library.Departments...)
		own := session.Colleagues{People: colleaguesOf(rd, &data.Library)}
		data.People = own.Only(func(m *desk.Staff) bool { return !m.Disabled && m.Role >= desk.RoleOperator }).Choices(data.Contacts...)
		return nil
	})
}

// SetLibrary handles POST /libraries/{id}.
func (p *Pages) SetLibrary(w http.ResponseWriter, r *http.Request, who *session.Identity, old *desk.Library) error {
	data := libraryData{Library: *old, Seen: form.Fingerprint(old), Ring: strings.TrimSpace(r.PostFormValue("ring"))}
	l := &data.Library
	if who.Admin() {
		l.Name, l.Departments = form.Field(r, "name"), r.PostForm["departments"]
	}
	l.Card, l.Color, l.URL = form.Text(r.PostFormValue("card")), r.PostFormValue("color"), form.Field(r, "url")
	l.Helpline, l.RingBackup = form.Field(r, "helpline"), desk.Seconds(data.Ring)
	l.Contacts, l.Synonyms, l.NamesPartners = r.PostForm["contacts"], form.Text(r.PostFormValue("synonyms")), r.PostFormValue("names") != ""
	if r.PostFormValue("own") != "" {
		l.Color = ""
	}
	if p.outdated(r, who, data.Seen) {
		return p.showLibrary(w, r, who, data, form.Overtaken("this library"))
	}
	if unpaired := p.deps.FAQSearch.Unpaired(l.Synonyms); len(unpaired) > 0 {
		return p.showLibrary(w, r, who, data, form.Wrong(unpairedText(l.Synonyms, unpaired), "synonyms").Err())
	}
	if _, err := p.manage(r, who).SetLibrary(r.Context(), *l); err != nil {
		return p.showLibrary(w, r, who, data, err)
	}
	return p.Done(w, r, "/libraries/"+url.PathEscape(l.ID), l.Name+" is saved.")
}

// RemovalPage handles GET /libraries/{id}/remove: what would happen, with ?to=ID if another library is to get what is this one's.
func (p *Pages) RemovalPage(w http.ResponseWriter, r *http.Request, who *session.Identity, l *desk.Library) error {
	all, err := desk.Get(r.Context(), p, who.Actor, desk.Reader.Libraries)
	if err != nil {
		return err
	}
	data := removalData{ID: l.ID, To: r.URL.Query().Get("to")}
	data.Heirs = staying(slices.DeleteFunc(all, func(x *desk.Library) bool { return x.ID == l.ID }), data.To)
	if l.Left != 0 && data.To == "" && len(data.Heirs) > 0 { // all that is left to do
		data.To, data.Heirs[0].On = data.Heirs[0].Value, true
	}
	if data.Plan, err = p.manage(r, who).PlanRemoval(r.Context(), l.ID, data.To); err != nil {
		return p.NothingChanged(w, r, "/libraries", err)
	}
	return p.Render(w, r, who, "libraryremove", session.Page{Title: "Remove " + l.Name, Section: "/libraries", Data: &data})
}

// RemoveLibrary handles POST /libraries/{id}/remove.
func (p *Pages) RemoveLibrary(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	err := p.manage(r, who).RemoveLibrary(r.Context(), r.PathValue("id"), r.PostFormValue("to"))
	return p.outcome(w, r, "/libraries", "The library was removed. Its departments are still there.", err)
}

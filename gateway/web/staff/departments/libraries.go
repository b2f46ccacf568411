// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

type libraryItem struct {
	*desk.Library
	Has       []string // its departments, as "Name (id)"
	Confirmed session.DisplayTime
}

// librariesData is the template data for the library list and its creation form.
type librariesData struct {
	form.ValidationError
	Libraries []libraryItem // leads see only their own
	Name      string        // submitted name of a new library
	Free      []form.Choice // departments without a library
	Unowned   string        // summary of the records without a library; admins only
	Owners    []form.Choice // libraries that can adopt those records
	Second    bool          // exactly one library exists, so the form asks which one adopts them
}

type libraryData struct {
	form.ValidationError
	desk.Library
	Seen        string // see form.Fingerprint
	Ring        string // RingFallback as typed
	Departments []form.Choice
	Confirmed   session.DisplayTime
	Shade       string        // value of the colour input
	People      []form.Choice // candidates for safeguarding contact
}

// removalData is the template data for the preview of a library's removal.
type removalData struct {
	ID, To string
	Heirs  []form.Choice // libraries that can take over its records
	Plan   []string
}

// LibrariesPage handles GET /libraries: the libraries that share the desk. Leads see their own.
func (p *Pages) LibrariesPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showLibraries(w, r, who, librariesData{}, nil)
}

func (p *Pages) showLibraries(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data librariesData, formErr error,
) error {
	if who.Admin() {
		var err error
		data.Unowned, err = p.FormManager(r, who).DescribeUnowned(r.Context())
		if err != nil {
			return err
		}
	}

	page := session.Page{Title: "Libraries", Section: "/libraries", Data: &data, Err: formErr}
	return p.Show(w, r, who, "libraries", page, func(rd desk.Reader) error {
		all := rd.Libraries()
		departments := rd.DepartmentNames()
		names := session.DepartmentNames(departments)
		taken := map[string]bool{}
		data.Owners = activeLibraryChoices(all, "")
		data.Second = len(all) == 1

		for _, l := range all {
			x := libraryItem{Library: l, Confirmed: p.MomentIn(rota.LibraryZone(rd, l), l.ProfileConfirmed)}
			for _, id := range l.Departments {
				taken[id] = true
				x.Has = append(x.Has, names(id)+" ("+id+")")
			}
			if rd.CanWriteFAQs(l.ID) {
				data.Libraries = append(data.Libraries, x)
			}
		}

		free := slices.DeleteFunc(departments, func(d desk.DepartmentView) bool { return taken[d.ID] })
		data.Free = form.DepartmentChoices(free, r.PostForm["departments"]...)
		return nil
	})
}

// activeLibraryChoices returns the libraries that have not been removed, as form options.
func activeLibraryChoices(all []*desk.Library, chosen string) (out []form.Choice) {
	for _, l := range all {
		if l.RemovedAt == 0 {
			out = append(out, form.NewChoice(l.ID, l.Name, l.ID == chosen))
		}
	}
	return out
}

// AssignUnowned handles POST /libraries/unowned/adopt, which assigns all unowned records to a library.
func (p *Pages) AssignUnowned(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	message, err := p.FormManager(r, who).AssignUnowned(r.Context(), form.Field(r, "whose"))
	return p.Finish(w, r, "/libraries", message, err)
}

// AddLibrary handles POST /libraries. The optional field "whose" names the library that adopts
// unowned records, where "+" means the new one.
func (p *Pages) AddLibrary(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	l, err := p.FormManager(r, who).AddLibrary(r.Context(), form.Field(r, "name"), r.PostForm["departments"])
	if err != nil {
		return p.showLibraries(w, r, who, librariesData{Name: form.Field(r, "name")}, err)
	}

	message := "Its patrons see " + l.Name + " from now on. Next, write the library profile."
	if adopter := strings.Replace(r.PostFormValue("whose"), "+", l.ID, 1); adopter != "" {
		adopted, err := p.FormManager(r, who).AssignUnowned(r.Context(), adopter)
		return p.Finish(w, r, "/libraries/"+l.ID, adopted+" "+message, err)
	}
	return p.RedirectWithSuccess(w, r, "/libraries/"+l.ID, message)
}

// LibraryPage handles GET /libraries/{id}.
func (p *Pages) LibraryPage(w http.ResponseWriter, r *http.Request, who *session.Identity, l *desk.Library) error {
	return p.showLibrary(w, r, who, libraryData{
		Library: *l,
		Seen:    form.Fingerprint(l),
		Ring:    form.FormatNonZero(l.RingFallback),
	}, nil)
}

// OwnLibrary loads the library named in the request path. The user must be one of its leads or an
// admin.
func (p *Pages) OwnLibrary(r *http.Request, who *session.Identity) (*desk.Library, error) {
	return desk.Read(r.Context(), p, who.Actor, func(rd desk.Reader) (*desk.Library, error) {
		l, err := rd.Library(r.PathValue("id"))
		if err == nil && !rd.CanWriteFAQs(l.ID) {
			return nil, &desk.Error{Code: desk.NotAllowed}
		}
		return l, err
	})
}

func (p *Pages) showLibrary(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data libraryData, formErr error,
) error {
	data.Shade = cmp.Or(data.Color, desk.DefaultColor)
	page := session.Page{Title: data.Name, Section: "/libraries", Data: &data, Err: formErr}
	return p.Show(w, r, who, "library", page, func(rd desk.Reader) error {
		data.Confirmed = p.MomentIn(rota.LibraryZone(rd, &data.Library), data.ProfileConfirmed)
		data.Departments = form.DepartmentChoices(rd.DepartmentNames(), data.Library.Departments...)
		own := session.Colleagues{People: session.ColleaguesOf(rd, &data.Library)}
		eligible := func(m *desk.Staff) bool {
			return !m.Disabled && (m.Role >= desk.RoleOperator || slices.Contains(data.Contacts, m.Account))
		}
		data.People = session.ContactChoices(own.Only(eligible), data.Contacts)
		return nil
	})
}

// SetLibrary handles POST /libraries/{id}.
func (p *Pages) SetLibrary(w http.ResponseWriter, r *http.Request, who *session.Identity, old *desk.Library) error {
	data := libraryData{Library: *old, Seen: form.Fingerprint(old), Ring: strings.TrimSpace(r.PostFormValue("ring"))}
	l := &data.Library
	if who.Admin() {
		l.Name = form.Field(r, "name")
		l.Departments = r.PostForm["departments"]
	}

	l.Profile = form.Text(r.PostFormValue("card"))
	l.Color = r.PostFormValue("color")
	l.URL = form.Field(r, "url")
	l.PrivacyURL = form.Field(r, desk.FieldPrivacyURL)
	l.Helpline = form.Field(r, "helpline")
	l.RingFallback = desk.Seconds(data.Ring)
	l.Contacts = r.PostForm["contacts"]
	l.Synonyms = form.Text(r.PostFormValue("synonyms"))
	l.NamesPartners = r.PostFormValue("names") != ""
	if r.PostFormValue("own") != "" {
		l.Color = ""
	}
	if p.IsStaleForm(r, who, data.Seen) {
		return p.showLibrary(w, r, who, data, form.Stale("this library"))
	}
	if unpaired := p.deps.Synonyms.Unpaired(l.Synonyms); len(unpaired) > 0 {
		return p.showLibrary(w, r, who, data, form.Invalid(form.InvalidSynonymsText(l.Synonyms, unpaired), "synonyms").Err())
	}

	if _, err := p.FormManager(r, who).SetLibrary(r.Context(), *l); err != nil {
		return p.showLibrary(w, r, who, data, err)
	}
	return p.RedirectWithSuccess(w, r, "/libraries/"+url.PathEscape(l.ID), l.Name+" was saved.")
}

// RemoveLibraryPage handles GET /libraries/{id}/remove, which previews the removal. ?to=ID names the
// library that takes over the records.
func (p *Pages) RemoveLibraryPage(w http.ResponseWriter, r *http.Request, who *session.Identity, l *desk.Library) error {
	all, err := desk.Get(r.Context(), p, who.Actor, desk.Reader.Libraries)
	if err != nil {
		return err
	}

	data := removalData{ID: l.ID, To: r.URL.Query().Get("to")}
	data.Heirs = activeLibraryChoices(slices.DeleteFunc(all, func(x *desk.Library) bool {
		return x.ID == l.ID
	}), data.To)
	if l.RemovedAt != 0 && data.To == "" && len(data.Heirs) > 0 { // already removed, so only the transfer remains
		data.To = data.Heirs[0].Value
		data.Heirs[0].On = true
	}

	data.Plan, err = p.FormManager(r, who).PlanRemoval(r.Context(), l.ID, data.To)
	if err != nil {
		return p.NothingChanged(w, r, "/libraries", err)
	}

	return p.Render(w, r, who, "libraryremove", session.Page{
		Title:   "Remove " + l.Name,
		Section: "/libraries",
		Data:    &data,
	})
}

// RemoveLibrary handles POST /libraries/{id}/remove.
func (p *Pages) RemoveLibrary(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	err := p.FormManager(r, who).RemoveLibrary(r.Context(), r.PathValue("id"), r.PostFormValue("to"))
	return p.Finish(w, r, "/libraries", "The library was removed. Its departments are still there.", err)
}

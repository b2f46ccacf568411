// SPDX-License-Identifier: Apache-2.0

package system

import (
	"net/http"
	"net/url"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/offcampus"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// offCampusData is the template data for the Off-campus links page.
type offCampusData struct {
	form.ValidationError
	Library   string        // as in desk.SetLinkProxy
	Libraries []form.Choice // empty unless the desk has libraries
	Prefix    string
	Domains   string // one per line
	TestLink  string // for the stored proxy
	Seen      string // see form.Fingerprint
}

// readOffCampus returns the stored proxy of the library that the request names, by default the first one.
func (p *Pages) readOffCampus(r *http.Request, who *session.Identity) (*offCampusData, error) {
	return desk.Read(r.Context(), p, who.Actor, func(rd desk.Reader) (*offCampusData, error) {
		data := &offCampusData{Library: r.FormValue("library"), Libraries: proxyOwners(rd)}
		if !r.Form.Has("library") && len(data.Libraries) > 0 {
			data.Library = data.Libraries[0].Value
		}
		if _, err := rd.Library(data.Library); data.Library != "" && err != nil {
			return nil, err
		}

		proxy := rd.LinkProxy(data.Library)
		data.Prefix = proxy.Prefix
		data.Domains = strings.Join(proxy.Domains, "\n")
		data.TestLink = offcampus.TestLink(proxy)
		data.Seen = form.Fingerprint(data.Prefix, data.Domains)
		return data, nil
	})
}

// proxyOwners lists a consortium's libraries and, if there are any, the departments outside them.
func proxyOwners(rd desk.Reader) (owners []form.Choice) {
	for _, l := range rd.Libraries() {
		if l.RemovedAt == 0 {
			owners = append(owners, form.NewChoice(l.ID, l.Name, false))
		}
	}

	for _, d := range rd.DepartmentNames() {
		if len(owners) > 0 && rd.LibraryOf(d.ID) == nil {
			return append(owners, form.NewChoice("", "Other departments", false))
		}
	}
	return owners
}

// OffCampusPage handles GET /off-campus?library=ID.
func (p *Pages) OffCampusPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data, err := p.readOffCampus(r, who)
	if err != nil {
		return err
	}
	return p.showOffCampus(w, r, who, data, nil)
}

func (p *Pages) showOffCampus(w http.ResponseWriter, r *http.Request, who *session.Identity, data *offCampusData, formErr error) error {
	return p.Render(w, r, who, "off_campus", session.Page{Title: "Off-campus links", Section: "/off-campus", Data: data, Err: formErr})
}

// SetOffCampus handles POST /off-campus.
func (p *Pages) SetOffCampus(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data, err := p.readOffCampus(r, who)
	if err != nil {
		return err
	}

	data.Prefix = form.Field(r, "prefix")
	data.Domains = form.Text(r.PostFormValue("domains"))
	if p.IsStaleForm(r, who, data.Seen) {
		return p.showOffCampus(w, r, who, data, form.Stale("these settings"))
	}
	if err := p.FormManager(r, who).SetLinkProxy(r.Context(), data.Library, data.Prefix, data.Domains); err != nil {
		return p.showOffCampus(w, r, who, data, err)
	}

	message := "Saved. Please try the test link from outside your campus network."
	if data.Prefix == "" {
		message = "Off-campus links are no longer offered."
	}
	return p.RedirectWithSuccess(w, r, "/off-campus?library="+url.QueryEscape(data.Library), message)
}

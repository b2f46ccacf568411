// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/cannedfile"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

type cannedRow struct {
	Name, Text string
	Shared     bool
	MayChange  bool
	MayDelete  bool // a library's lead changes everybody's reply for that library alone
}

type cannedData struct {
	form.Mistake
	Replies []cannedRow
	Paging  session.Paging
	Form    cannedRow
	Edit    bool // the form changes an existing reply
	Shares  bool // the reader may share replies

	Languages []form.Choice // that a version of a reply can be in
}

// CannedPage handles GET /replies; ?edit=NAME loads a reply into the form.
func (p *Pages) CannedPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showCanned(w, r, who, cannedData{Form: cannedRow{Name: r.URL.Query().Get("edit")}})
}

func (p *Pages) showCanned(w http.ResponseWriter, r *http.Request, who *session.Identity, data cannedData) error {
	for _, l := range locale.All() {
		if l.Tag != locale.Base { // the usual one of replies
			data.Languages = append(data.Languages, form.Choice{Value: strings.ToLower(l.Tag), Name: l.English})
		}
	}
	return p.Show(w, r, who, "replies", session.Page{Title: "Replies", Section: "/replies", Data: &data}, func(rd desk.Reader) error {
		data.Shares = rd.SharesCanned("")
		all, err := rd.Canned(who.Account)
		for _, canned := range all {
			own := canned.Owner != ""
			row := cannedRow{canned.Name, canned.Text, !own, own || data.Shares, own || rd.SharesCanned(canned.Name)}
			data.Replies = append(data.Replies, row)
			if data.Error == "" && row.Name == data.Form.Name && row.MayChange {
				data.Form, data.Edit = row, true
			}
		}
		data.Replies, data.Paging = session.Cut(r, "/replies", "page", data.Replies, session.OnPage)
		if !data.Edit && data.Error == "" {
			data.Form = cannedRow{}
		}
		return err
	})
}

// owner returns whose reply a form is about: the person's own, or, with "shared", everybody's.
func owner(r *http.Request, who *session.Identity) string {
	if r.FormValue("shared") != "" {
		return ""
	}
	return who.Account
}

// SetCanned handles POST /replies.
func (p *Pages) SetCanned(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	canned := desk.Canned{Owner: owner(r, who), Name: form.Field(r, "name"), Text: form.Text(r.PostFormValue("text"))}
	if language := form.Field(r, "language"); language != "" {
		canned.Name += "." + language
	}
	_, err := p.Submit(r, who, &desk.SetCanned{Canned: canned})
	if e := session.Refusal(err, desk.Invalid, desk.Busy); e != nil {
		data := cannedData{Form: cannedRow{Name: canned.Name, Text: canned.Text, Shared: canned.Owner == ""}}
		switch {
		case e.Code == desk.Busy:
			data.Mistake = form.Wrong("There are 500 replies already. Please remove one first.", "name")
		case e.Field == "name":
			data.Mistake = form.Wrong("The name is one word that is quick to type: letters a to z, digits, dots, dashes.", "name")
		default:
			data.Mistake = form.Wrong("Please write the reply, of at most 4,000 characters.", "text")
		}
		return p.showCanned(w, r, who, data)
	}
	if err != nil {
		return err
	}
	return p.Done(w, r, "/replies", "“"+canned.Name+"” is saved. In a chat, !c "+canned.Name+" sends it.")
}

// DeleteCanned handles POST /replies/delete.
func (p *Pages) DeleteCanned(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	name := r.PostFormValue("name")
	_, err := p.Submit(r, who, &desk.DeleteCanned{Owner: owner(r, who), Name: name})
	return p.removed(w, r, "/replies", "“"+name+"” was removed.", err)
}

// CannedFile handles GET /replies.csv: the reader's replies as a table that can be imported.
func (p *Pages) CannedFile(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	all, err := session.Read(p.Service, r, who, desk.Reader.Canned, who.Account)
	if err != nil {
		return err
	}
	download(w, "replies.csv", csvType)
	return cannedfile.Write(w, all)
}

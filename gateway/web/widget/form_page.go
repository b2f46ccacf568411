// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"net/http"
	"net/url"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/ui"
)

// hostedParam in the query marks a post from the hosted form, as opposed to a library's own.
const hostedParam = "hosted"

// warnedParam in the query accepts an email address that looks incomplete. A library's own form only
// warns about one, because it may be on an intranet.
const warnedParam = "warned"

var errFormOff error = web.NewProblem(http.StatusNotFound, web.CodeNotFound, "This department has turned off its form.")

// questionPath returns where patrons leave a question: the form or, if that is off, the chat page.
func (v departmentView) questionPath() string {
	if v.form.off {
		return chatPath(v.ID)
	}
	return formPath + v.ID
}

// formPage handles GET /form/{department}, the hosted question form.
func (s *Service) formPage(w http.ResponseWriter, r *http.Request) error {
	all, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}

	v, found := all.resolve(r.PathValue("department"))
	if !found {
		return errNoDepartment
	}
	if v.removed {
		return errLibraryRemoved
	}
	if v.form.off {
		return errFormOff
	}

	link := parseFormLink(r.URL.RawQuery)
	p, err := s.newFormPage(withQuery(r, link), v, prefill(v, link))
	if err != nil {
		return err
	}
	return s.writeForm(w, http.StatusOK, p)
}

// withQuery returns a copy of r with another query.
func withQuery(r *http.Request, query url.Values) *http.Request {
	r = r.Clone(r.Context())
	r.URL.RawQuery = query.Encode()
	return r
}

// newFormPage returns a department's form, filled in from q.
func (s *Service) newFormPage(r *http.Request, v departmentView, q *questionRequest) (*ui.FormPage, error) {
	frame, err := s.helpFrame(r, v)
	if err != nil {
		return nil, err
	}

	embedded := r.URL.Query().Get("embed") != ""
	self := formPath + v.ID + "?lang=" + url.QueryEscape(frame.Locale)
	if embedded {
		self += "&embed=1"
	}
	staff := v.asked(q.Staff)
	if staff.Account != "" {
		self += "&" + staffParam + "=" + url.QueryEscape(staff.Account)
	}

	p := &ui.FormPage{
		Frame:      frame,
		Department: v.ID,
		Title:      cmp.Or(v.form.title, frame.T.Fill("form.title", "name", v.title())),
		TitleLang:  frame.LangOf(v.form.title),
		URL:        self,
		Action:     self + "&" + hostedParam + "=1",
		Embedded:   embedded,
		ReplyBy:    frame.Help.Ask.ReplyBy,
		Staff:      staff,
		MaxFiles:   s.maxAttachments(),
	}
	fillInputs(p, v, q)

	p.Help.Canonical = s.publicURL(formPath + v.ID)
	p.Help.Ask, err = s.soonerPanel(r, v, frame.Help.Ask)
	p.Help.Ask.Heading = p.T["form.sooner"]
	return p, err
}

// soonerPanel reduces v's panel to the ways that are faster than the form. A tickets-only department
// offers another chat of its library, but only while that is open.
func (s *Service) soonerPanel(r *http.Request, v departmentView, panel ui.AskPanel) (ui.AskPanel, error) {
	panel.Form = ""
	panel.Email = ""
	panel.SMS = ""
	if !panel.ChatOpen() {
		panel.Chat = nil
	}
	if v.State != string(desk.StateTickets) {
		return panel, nil
	}

	all, err := s.departmentViews(r.Context())
	other, found := append(departmentViews{all.defaultDepartment()}, all...).first(func(o departmentView) bool {
		return o.State == string(desk.StateOnline) && o.library() == v.library()
	})
	if !found {
		return panel, err
	}

	frame, err := s.helpFrame(r, other)
	panel.Department = other.ID
	panel.Chat = frame.Help.Ask.Chat
	return panel, err
}

// fillInputs adds the controls. The department's leading required questions go above the message.
// Anyone can write the labels of other fields, so those never become inputs to type into.
func fillInputs(p *ui.FormPage, v departmentView, q *questionRequest) {
	input := func(name, label, value string, limit int) ui.FormInput {
		return ui.FormInput{ID: name, Name: name, Label: label, Value: cleanText(value), Max: limit}
	}

	p.Subject = input("subject", p.T["form.subject"], cleanLine(q.subject), maxSubjectLen)
	p.Link = input("referrer", p.T["form.link"], cleanLine(q.referrer), maxReferrerLen)
	p.Name = input("name", p.T["name"], q.Name, maxNameLen)
	p.Files = input(fileField, p.T["form.files"], "", 0)

	p.Message = input("question", cmp.Or(v.form.prompt, p.T["question"]), q.Question, desk.MaxText)
	p.Message.Lang = p.LangOf(v.form.prompt)
	p.Message.Required = true
	p.Message.Multiline = true

	p.Email = input("email", p.T["email"], cleanLine(q.Email), maxEmailLen)
	p.Email.Required = !v.form.emailOptional

	fields := v.shownIn(desk.AskOnForm, q.Fields)
	for i, f := range withExtraFields(fields, q.Fields) {
		if i == maxShownFields {
			break
		}

		in := input(fieldPrefix+f.Name, f.Label, f.clean(q.Fields[f.Name]), maxFieldValueLen)
		in.ID = "field-" + strconv.Itoa(i)
		in.Lang = p.LangOf(f.Label)
		in.Choices = f.Choices
		in.Required = f.Required
		in.Multiline = f.Multiline
		switch {
		case i >= len(fields):
			if !isBlank(in.Value) {
				p.Extra = append(p.Extra, in)
			}
		case f.Required && len(p.After) == 0:
			p.Before = append(p.Before, in)
		default:
			p.After = append(p.After, in)
		}
	}
}

// maxShownFields bounds the page for a request with far more fields than a question can have.
const maxShownFields = 50

// writeFormSent confirms a post from the hosted form.
func (s *Service) writeFormSent(w http.ResponseWriter, r *http.Request, v departmentView, q *questionRequest, result desk.Result) error {
	p, err := s.newFormPage(r, v, q)
	if err != nil {
		return err
	}
	p.Number = strconv.FormatUint(max(result.Ticket, 1), 10)

	if result.Value != "" { // it was routed, so another department's target applies
		routed, err := s.department(r.Context(), result.Value)
		if desk.IgnoreNotFound(err) != nil {
			return err
		}
		frame, err := s.helpFrame(r, routed)
		if err != nil {
			return err
		}
		p.ReplyBy = frame.Help.Ask.ReplyBy
	}
	return s.writeForm(w, http.StatusOK, p)
}

func (s *Service) writeForm(w http.ResponseWriter, status int, p *ui.FormPage) error {
	w.Header().Set("Cache-Control", "no-store")
	return s.writePage(w, status, "form", p)
}

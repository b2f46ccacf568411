// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"net/url"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/ui"
)

// helpFrame returns the page data for the help centre's shell. v is the department in the URL. If it
// is the zero value, the Ask us panel shows the default department.
func (s *Service) helpFrame(r *http.Request, v departmentView) (ui.Frame, error) {
	all, err := s.departmentViews(r.Context())
	if err != nil {
		return ui.Frame{}, err
	}

	params := url.Values{}
	if lang := r.URL.Query().Get("lang"); lang != "" && len(lang) <= 64 {
		params.Set("lang", lang)
	}

	contact := v
	if v.ID == "" {
		contact = all.defaultDepartment()
	} else {
		params.Set("department", v.ID)
	}
	if contact.Library == nil { // a consortium's shared pages don't take one member's branding
		v = contact
	}

	f, err := s.frame(r.Context(), v, s.server.Locale(r), r.URL)
	if err != nil {
		return f, err
	}

	f.Help = ui.HelpShell{Params: params, Notice: v.Message, Outage: v.Outage, Holiday: v.Holiday}
	if contact.ID == "" || contact.removed {
		return f, nil
	}

	f.Help.Ask, err = desk.Read(r.Context(), s.store, desk.Actor{}, func(rd desk.Reader) (ui.AskPanel, error) {
		return s.askPanel(rd, f, contact)
	})
	return f, err
}

// askPanel returns the ways to reach a department at the moment.
func (s *Service) askPanel(rd desk.Reader, f ui.Frame, v departmentView) (ui.AskPanel, error) {
	d, err := rd.Department(v.ID)
	if err != nil {
		return ui.AskPanel{}, err
	}

	now := s.cfg.Now().In(rota.Zone(d))
	special := rota.SpecialHoursOf(rd, d.ID)
	panel := ui.AskPanel{
		Department: d.ID,
		Heading:    f.T["faq.ask"],
		ButtonText: v.widget.Text,
		SMS:        ui.SMSNumber(v.SMS),
		Form:       contactURL(f, v.questionPath()),
		Email:      v.widget.Email,
		Phone:      v.widget.Phone,
		Partner:    v.partner,
	}

	if offersChat(d) {
		hours := chatHours{frame: f, language: s.server.Pages().Language(f.Locale), department: d, special: special, now: now}
		panel.Chat = hours.status(v)
	}

	// Promise only a target that the library has chosen, and that it has staff to meet.
	if d.ResponseTargetHours == 0 || !rd.HasQueueStaff(d) {
		return panel, nil
	}

	due, err := rota.ReplyDue(*d, special, desk.TimeOf(now))
	if err == nil && due.After(now) && !s.cfg.Mailer.IsMailStalled() {
		panel.ReplyBy = f.Due(due, now)
	}
	return panel, nil
}

// offersChat reports whether the Ask us panel shows a department's chat status and hours.
func offersChat(d *desk.Department) bool { return !d.Archived && !d.TicketsOnly }

// contactURL returns a link to a department's chat or form that keeps the chosen language and
// prefills the patron's search.
func contactURL(f ui.Frame, path string) string {
	params := url.Values{"lang": f.Help.Params["lang"]}
	if f.Help.Query != "" {
		params.Set("q", f.Help.Query)
	}
	return ui.HelpShell{Params: params}.URL(path)
}

// publicURL returns the absolute URL of a path on the patron host.
func (s *Service) publicURL(path string) string {
	return strings.TrimSuffix(s.server.PatronURL(s.cfg.URL), "/") + path
}

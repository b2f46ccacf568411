// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"bytes"
	"net/http"
	"net/url"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/ui"
)

// chatPage handles GET /chat/{department} and GET /chat: the chat page, on its own or in the
// widget's frame (?embed=1 or ?embed=inline). The parameter q prefills the question. If the
// department doesn't exist, the patron gets the default one: buttons and links outlive departments.
func (s *Service) chatPage(w http.ResponseWriter, r *http.Request) error {
	all, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}

	v, found := all.resolve(r.PathValue("department"))
	if v.ID == "" {
		return errNoDepartment
	}
	if v.unreachable() {
		return errLibraryRemoved // a closed chat would offer the form
	}

	parameters, err := s.allowedURLParams(r.Context())
	if err != nil {
		return err
	}

	frame, err := s.frame(r.Context(), v, s.server.Locale(r), r.URL)
	if err != nil {
		return err
	}

	optOutHint, mailHint, err := s.optOutHints(r.Context(), v.ID, frame.T)
	if err != nil {
		return err
	}

	faqs, err := s.publishedFAQs(r.Context(), v.library())
	if err != nil {
		return err
	}

	var suspended bool
	err = s.store.View(r.Context(), desk.Actor{}, func(rd desk.Reader) error {
		suspended = rd.LibraryMailDisabled(v.ID)
		return nil
	})
	if err != nil {
		return err
	}

	prefilled := &questionRequest{Staff: r.URL.Query().Get(staffParam), Question: cleanLine(strings.ToValidUTF8(r.URL.Query().Get("q"), ""))}
	w.Header().Set("Cache-Control", "no-store") // the form contains a single-use ID
	p := ui.ChatPage{
		Frame:       frame,
		Department:  v.ID,
		Name:        v.title(),
		State:       v.State,
		Unattended:  v.Unattended,
		Substitute:  !found,
		Nodes:       s.server.Nodes(),
		Sites:       s.server.Origins(),
		Websites:    s.server.SiteOrigins(),
		FAQs:        len(faqs) > 0,
		Embedded:    r.URL.Query().Get("embed") != "",
		Inline:      r.URL.Query().Get("embed") == "inline",
		ButtonText:  v.widget.Text,
		Mail:        !s.cfg.Mailer.IsMailStalled() && !suspended && !v.noTranscripts,
		NotKept:     v.noTranscripts,
		MaxFiles:    s.maxAttachments(),
		Titles:      s.titles.Load(),
		Parameters:  parameters,
		Lang:        frame.Locale,
		WaitSeconds: v.WaitSeconds,
		Notice:      v.Message,
		Outage:      v.Outage,
		Holiday:     v.Holiday,
		OptOutHint:  optOutHint,
		MailHint:    mailHint,
		Partner:     v.partner,
		SMS:         ui.SMSNumber(v.SMS),
		Form:        s.newForm(v, prefilled),
	}

	if v.NextOpen != nil {
		p.NextOpen = v.NextOpen.Format(time.RFC3339)
	}
	return s.writePage(w, http.StatusOK, "chat", p)
}

// unreachable reports whether the department takes neither questions nor, at the moment, chats.
func (v departmentView) unreachable() bool {
	return v.removed && v.State != string(desk.StateOnline) && v.State != string(desk.StateAway)
}

// demoLibrarian is the account that the demo's page offers as a subject librarian.
const demoLibrarian = "ana"

// home handles GET /: the demo's library, or the list of departments.
func (s *Service) home(w http.ResponseWriter, r *http.Request) error {
	views, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}

	var departments []ui.DepartmentLink
	for _, v := range views {
		if v.unreachable() {
			continue
		}
		linksToForm := v.State == string(desk.StateTickets) && !v.form.off
		departments = append(departments, ui.DepartmentLink{Department: v.ID, Name: v.title(), TicketsOnly: linksToForm})
	}

	if s.cfg.Demo {
		v := views.defaultDepartment()
		return s.writePage(w, http.StatusOK, "demo", ui.DemoPage{Department: v.ID, Departments: departments, Staff: v.asked(demoLibrarian)})
	}

	faqs, err := s.publishedFAQs(r.Context(), "")
	if err != nil {
		return err
	}

	frame, err := s.frame(r.Context(), departmentView{}, s.server.Locale(r), &url.URL{Path: "/"})
	if err != nil {
		return err
	}

	return s.writePage(w, http.StatusOK, "index", ui.IndexPage{
		Frame:       frame,
		Departments: departments,
		FAQs:        len(faqs) > 0,
	})
}

// writePage renders and sends a page. If rendering fails, it writes nothing.
func (s *Service) writePage(w http.ResponseWriter, status int, name string, data any) error {
	var buf bytes.Buffer
	if err := s.server.Pages().Render(&buf, name, data); err != nil {
		return err
	}
	if h := w.Header(); h.Get("Cache-Control") == "" {
		h.Set("Cache-Control", "no-cache")
	}

	w.Header().Set("X-DNS-Prefetch-Control", "off") // linked sites learn nothing before a click
	writeResponse(w, status, "text/html; charset=utf-8", buf.Bytes())
	return nil
}

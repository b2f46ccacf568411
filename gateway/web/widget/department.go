// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"fmt"
	"html"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/ui"
)

// departmentView is one entry of GET /departments.
type departmentView struct {
	ID         string     `json:"id"`
	Name       string     `json:"name"`
	State      string     `json:"state"`
	Unattended bool       `json:"unattended,omitempty"` // away: nobody is on duty
	NextOpen   *time.Time `json:"next_open,omitempty"`
	Waiting    int        `json:"waiting"`
	// WaitSeconds is the 80th percentile of wait times, rounded to minutes, or 0 if there is too
	// little data.
	WaitSeconds int         `json:"wait_seconds,omitempty"`
	Fields      []chatField `json:"fields,omitempty"`   // those that the widget asks
	Notice      string      `json:"notice,omitempty"`   // shown to patrons before they ask
	Outage      string      `json:"outage,omitempty"`   // the part of Notice that is a warning
	Message     string      `json:"message,omitempty"`  // the rest of Notice
	Holiday     string      `json:"holiday,omitempty"`  // see holidayName
	Helpline    string      `json:"helpline,omitempty"` // crisis helpline
	SMS         string      `json:"sms,omitempty"`      // the number that patrons can text
	// Library is set if several libraries share the desk, and the department belongs to one of them.
	Library *libraryView `json:"library,omitempty"`

	questions     []chatField // including those that only the form asks
	staffName     string
	askable       map[string]string // see desk.Reader.AskableStaff
	isDefault     bool
	removed       bool     // see desk.Reader.AcceptsQuestions
	replaces      []string // IDs of archived departments whose links lead here
	spareCapacity bool
	noTranscripts bool
	color         string // see desk.Reader.Color
	widget        desk.Widget
	form          formSettings
	partner       ui.PartnerService
	own           ui.OwnTexts
}

// staffParam is the query parameter or form field that names the account that a patron asks for.
const staffParam = "staff"

// asked looks up the staff member whom a patron asks for, by account name. It returns the zero value
// unless patrons may ask for that person.
func (v departmentView) asked(name string) ui.AskedStaff {
	account := strings.ToLower(strings.TrimSpace(name))
	if publicName, ok := v.askable[account]; ok {
		return ui.AskedStaff{Account: account, Name: publicName}
	}
	return ui.AskedStaff{}
}

// formSettings are the settings of a department's hosted form.
type formSettings struct {
	title, prompt string
	emailOptional bool
	off           bool
}

func readFormSettings(rd desk.Reader, department string) formSettings {
	d, err := rd.Department(department)
	if err != nil {
		return formSettings{}
	}

	return formSettings{
		title:         d.FormTitle,
		prompt:        d.FormPrompt,
		emailOptional: d.EmailOptional,
		off:           d.NoForm,
	}
}

func readPartnerService(rd desk.Reader, department string) ui.PartnerService {
	d, err := rd.Department(department)
	if err != nil {
		return ui.PartnerService{}
	}
	return ui.PartnerService{Label: d.PartnerLabel, URL: d.PartnerURL}
}

const departmentsTTL = time.Second

// departmentViews returns all departments with their state. They are read at most once a second.
func (s *Service) departmentViews(ctx context.Context) (departmentViews, error) {
	return s.departmentCache.get(ctx, s.store, departmentsTTL, func(rd desk.Reader) (views []departmentView) {
		now := desk.TimeOf(s.cfg.Now())
		replaced := map[string][]string{}
		numbers := rd.PublicSMSNumbers()
		for _, f := range rd.Departments(now) {
			if f.Archived {
				if successor := rd.IntakeDepartment(f.ID); successor != f.ID {
					replaced[successor] = append(replaced[successor], f.ID)
					continue
				}
			}

			v := departmentView{
				ID:         f.ID,
				Name:       f.PatronName,
				State:      string(f.ShownState()),
				Unattended: f.Unattended,
				Waiting:    f.Waiting,
				Notice:     f.Notice,
				Outage:     f.Outage,
				Message:    f.Message,
				NextOpen:   f.NextOpen.OrNil(),
				Helpline:   rd.Helpline(f.ID),
				SMS:        numbers[f.ID],
				questions:  preChatFields(rd, f.ID),
				staffName:  f.Name,
				askable:    rd.AskableStaff(f.ID),
				isDefault:  f.Default,
				removed:    !rd.AcceptsQuestions(f.ID),

				spareCapacity: f.SpareCapacity,
				color:         rd.Color(f.ID),
				widget:        rd.Widget(f.ID),
				form:          readFormSettings(rd, f.ID),
				partner:       readPartnerService(rd, f.ID),
			}

			v.Fields = askedIn(desk.AskInWidget, v.questions)
			if d, err := rd.Department(f.ID); err == nil {
				v.noTranscripts = d.NoStore
				v.own = ownTexts(d)
				v.Holiday = holidayName(rd, d, f.State, now)
			}
			if f.State != desk.StateClosed {
				v.WaitSeconds = 60 * rd.WaitMinutes(f.ID, now)
			}
			views = append(views, v)
		}

		for i := range views {
			views[i].replaces = replaced[views[i].ID]
		}
		addLibraries(rd, views)
		return views
	})
}

// departmentViews lists all departments. A failed lookup returns the zero departmentView.
type departmentViews []departmentView

func (all departmentViews) first(match func(departmentView) bool) (v departmentView, ok bool) {
	if i := slices.IndexFunc(all, match); i >= 0 {
		return all[i], true
	}
	return v, false
}

// byID returns the department with the given ID or, if that is archived, its successor.
func (all departmentViews) byID(id string) departmentView {
	v, _ := all.first(func(v departmentView) bool { return v.ID == id || slices.Contains(v.replaces, id) })
	return v
}

// defaultDepartment returns the default department, or else the first one.
func (all departmentViews) defaultDepartment() departmentView {
	v, ok := all.first(func(v departmentView) bool { return v.isDefault })
	if !ok && len(all) > 0 {
		return all[0]
	}
	return v
}

// resolve looks up the department in a chat page's URL. Such URLs are typed by hand, so it matches
// IDs and names case-insensitively. An empty or unknown name yields the default department.
func (all departmentViews) resolve(name string) (v departmentView, found bool) {
	name = cmp.Or(strings.TrimSpace(name), all.defaultDepartment().ID)
	if v := all.byID(strings.ToLower(name)); v.ID != "" {
		return v, true
	}

	if v, ok := all.first(func(v departmentView) bool {
		return strings.EqualFold(v.staffName, name) || strings.EqualFold(v.Name, name)
	}); ok {
		return v, true
	}
	return all.defaultDepartment(), false
}

// askPath returns the path of the page to ask a question: that of a department, or of the default
// one if it doesn't exist.
func (all departmentViews) askPath(department string) string {
	if id := cmp.Or(all.byID(department).ID, all.defaultDepartment().ID); id != "" {
		return chatPath(id)
	}
	return ""
}

// departments handles GET /departments.
func (s *Service) departments(w http.ResponseWriter, r *http.Request) error {
	views, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}
	return writeJSON(w, http.StatusOK, views)
}

// errNoDepartment means that the department does not exist.
var errNoDepartment = &desk.Error{Code: desk.NotFound, Field: desk.FieldDepartment}

// department returns the department with the given ID, or errNoDepartment.
func (s *Service) department(ctx context.Context, id string) (departmentView, error) {
	all, err := s.departmentViews(ctx)
	v := all.byID(id)
	if err == nil && v.ID == "" {
		err = errNoDepartment
	}
	return v, err
}

// departmentFile handles GET /departments/{id}.txt, the state as one word, and .svg, a badge for
// web pages.
func (s *Service) departmentFile(w http.ResponseWriter, r *http.Request) error {
	file := r.PathValue("file")
	ext := path.Ext(file)
	if ext != ".txt" && ext != ".svg" {
		return &desk.Error{Code: desk.NotFound}
	}

	v, err := s.department(r.Context(), strings.TrimSuffix(file, ext))
	if err != nil {
		return err
	}

	w.Header().Set("Cache-Control", "no-cache")
	if ext == ".txt" {
		writeResponse(w, http.StatusOK, "text/plain; charset=utf-8", []byte(v.State+"\n"))
		return nil
	}

	w.Header().Set("Cross-Origin-Resource-Policy", "cross-origin")
	writeResponse(w, http.StatusOK, "image/svg+xml", []byte(badge(v)))
	return nil
}

// badge returns an SVG picture with the state of a department.
func badge(v departmentView) string {
	colour := map[string]string{"online": "#2e7d4f", "away": "#96601a", "closed": "#56646b"}[v.State]
	label := v.Name + ": " + v.State
	if v.State == string(desk.StateTickets) {
		colour = "#1f5f8b"
		label = v.Name + ": send a question"
	}

	text := html.EscapeString(label)
	width := 34 + 8*len([]rune(label))

	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="28" role="img" aria-label="%s">`+
		`<rect width="100%%" height="28" rx="14" fill="%s"/><circle cx="16" cy="14" r="4" fill="#fff"/>`+
		`<text x="28" y="18.5" font-family="system-ui,sans-serif" font-size="13" fill="#fff">%s</text></svg>`+"\n",
		width, text, colour, text)
}

// errLibraryRemoved is shown instead of the forms of a library that has been removed.
var errLibraryRemoved = web.NewProblem(http.StatusGone, "removed", "Please see the library's website for ways to contact it.")

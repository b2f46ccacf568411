// SPDX-License-Identifier: Apache-2.0

package session

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"encoding/json"
	"net/http"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/internal/topic"
)

// Page holds the data and layout options for rendering a staff template.
type Page struct {
	Title   string
	Section string     // path of the current entry in the navigation
	Board   bool       // the page is the live board, which embeds the chat pane
	Scripts []string   // in addition to the common scripts
	Status  int        // 0 means 200
	Wide    bool       // use the wide layout
	Undo    *Undo      // shown with the flash message
	Confirm string     // password field name, if the form needs reauthentication (auth.ChangeOwnCredentials)
	Reauth  ReauthForm // data for the "proof" template; filled in if Confirm is set
	Data    any
	// Err is the reason a form was rejected. A validation error is displayed if Data embeds
	// form.ValidationError. Render returns any other error.
	Err error
}

// Undo is a form that reverses the previous action.
type Undo struct {
	Path   string
	Fields map[string]string
	Label  string // of its button; "" = Undo
}

// takeFormError moves a validation error from Err into Data, and returns any other error.
func (p *Page) takeFormError() error {
	data, ok := p.Data.(interface {
		CaptureError(err error) error
		Status() int
	})
	if ok {
		p.Err = data.CaptureError(p.Err)
		p.Status = cmp.Or(data.Status(), p.Status)
	}
	return p.Err
}

// layoutData is the data of the layout and of the page's template.
type layoutData struct {
	Page
	Template   string
	InSettings bool // the page is a subpage of Settings
	Trial      bool // see Config.Trial
	Who        *Identity
	Nav        []navGroup
	Flash      *flash
	Key        string // idempotency key for the page's forms
	Dock       bool
	HasChats   bool // lets the dock make room for the user's chats before they arrive over the socket
	Banner     *problemBanner
	// TrialWarning is the result of Config.TrialWarning.
	TrialWarning string
	// Moment formats a time in the default time zone, and MomentFor in a department's.
	Moment    func(desk.Time) (DisplayTime, error)
	MomentFor func(department string, t desk.Time) (DisplayTime, error)
	// Setting returns the data for the "setting" template.
	Setting func(name string) (settingForm, error)
}

// DefaultZone returns the name of the default time zone, or "" if it cannot be read.
func (v layoutData) DefaultZone() string {
	moment, _ := v.Moment(1) // error pages must render without the store
	return moment.Zone
}

// HelpURL returns the URL of the page's topic in the manual.
func (v layoutData) HelpURL() string { return topic.URL(v.Template) }

// settingForm is a setting's definition with its value formatted for editing.
type settingForm struct {
	desk.SettingInfo
	Value, Key string
}

// Render renders a template of ui/templates/staff, without its ".html", inside the layout.
func (s *Service) Render(w http.ResponseWriter, r *http.Request, who *Identity, name string, p Page) error {
	err := p.takeFormError()
	if err == nil && p.Confirm != "" {
		p.Reauth, err = s.ReauthForm(r, who, auth.ChangeOwnCredentials, p.Confirm)
	}
	if err != nil {
		return err
	}

	v := layoutData{Page: p, Template: name, Who: who, Key: rand.Text(), Flash: s.takeFlash(w, r)}
	v.Trial = s.Config.Trial
	if s.Config.TrialWarning != nil {
		v.TrialWarning = s.Config.TrialWarning()
	}

	v.MomentFor = s.momentFormatter(r.Context())
	v.Moment = func(t desk.Time) (DisplayTime, error) { return v.MomentFor("", t) }

	if who != nil {
		v.Setting = func(name string) (settingForm, error) {
			row, _ := desk.SettingNamed(name)
			if r.Method == http.MethodPost && r.PathValue("name") == name {
				return settingForm{row, r.PostFormValue("value"), v.Key}, nil
			}
			value, err := s.Setting(r.Context(), name)
			return settingForm{row, row.Format(value), v.Key}, err
		}

		v.Dock = s.Dock && who.Role >= desk.RoleTrainee
		if v.Dock {
			countOwn := func(rd desk.Reader) int { return len(rd.Chats(desk.ChatFilter{Owner: who.Account})) }
			v.HasChats = s.badgeCount(r.Context(), who, countOwn) > 0
		}

		v.Banner = s.bannerFor(who, name)
		v.Nav = s.nav(r.Context(), who, p.Section)
		v.InSettings = who.Role >= desk.RoleLead && inSettings(p.Section)
	}

	var buf bytes.Buffer
	if err := s.Server.Pages().Staff(&buf, name, v); err != nil {
		return err
	}

	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	if p.Status != 0 {
		w.WriteHeader(p.Status)
	}

	// A write error means that the client has disconnected.
	_, _ = w.Write(buf.Bytes())
	return nil
}

// Show reads the data of a page and renders it. p.Data is a pointer to the data that read fills in.
func (s *Service) Show(
	w http.ResponseWriter, r *http.Request, who *Identity, name string, p Page, read func(desk.Reader) error,
) error {
	if err := p.takeFormError(); err != nil {
		return err
	}
	if err := s.View(r.Context(), who.Actor, read); err != nil {
		return err
	}
	return s.Render(w, r, who, name, p)
}

// WriteJSON writes x as a JSON response.
func WriteJSON(w http.ResponseWriter, x any) error {
	w.Header().Set("Content-Type", "application/json")
	return json.NewEncoder(w).Encode(x)
}

// showProblem renders the error page.
func (s *Service) showProblem(w http.ResponseWriter, r *http.Request, who *Identity, p *web.Problem) {
	title := map[string]string{
		web.CodeNotFound:    "We can’t find this",
		web.CodeForbidden:   "Your role doesn’t allow this",
		web.CodeUnavailable: "One moment",
		web.CodeThrottled:   "One moment",
		web.CodeOrigin:      "That wasn’t accepted",
		codeOutdatedForm:    "Please reload the page",
	}[p.Code]

	switch {
	case title == "":
		title = "That didn’t work"
	case p.Code == web.CodeForbidden && who == nil:
		title = "That wasn't accepted" // anonymous users have no role
	}

	data := struct {
		Text  string
		Kept  *unsentForm
		Typed []unsentField
	}{p.Detail, unsentFormOf(r, p), typedTexts(r, p)}
	if err := s.Render(w, r, who, "trouble", Page{Title: title, Status: p.Status, Data: data}); err != nil {
		s.Log.ErrorContext(r.Context(), "failed to render error page", "err", err)
		http.Error(w, p.Title, p.Status)
	}
}

// PublicName returns an account's display name, falling back to the account name.
func PublicName(rd desk.Reader, account string) string {
	return cmp.Or(rd.PublicName(account), account)
}

// StaffName returns the name under which staff pages list a colleague: the full name if the user may
// read it, or else the display name.
func StaffName(rd desk.Reader, account string) string {
	if name := rd.StaffNames()(account); name != "" {
		return name
	}
	return PublicName(rd, account)
}

// DepartmentNames returns a function from ids to names of departments.
func DepartmentNames(all []desk.DepartmentView) func(id string) string {
	return func(id string) string {
		for _, x := range all {
			if x.ID == id {
				return x.Name
			}
		}
		return id
	}
}

// ChatURL returns the path of a chat's page.
func ChatURL(chat uint64) string { return "/chats/" + strconv.FormatUint(chat, 10) }

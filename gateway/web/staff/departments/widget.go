// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"cmp"
	"encoding/base64"
	"html/template"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/idna"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// widgetData is the template data for the Widget page.
type widgetData struct {
	form.ValidationError
	desk.Widget
	URL         string // base URL for patrons
	Library     string // name in the chat's header
	Heading     string // the chat's heading if Text is empty
	LogoURL     template.URL
	NoForm      bool // see desk.Department
	CanSave     bool
	Departments []form.Choice
	Languages   []languageChoice
	Codes       embedCodes
	Sites       []string
	Changes     bool   // the user may edit the allowed sites
	Typed       string // submitted site to add
	Refused     []refusedSite
	PagesColor  string // colour of the patron pages; "" for the default

	TypedInvite, TypedOffset string // the numbers as submitted, if the form was refused
}

// languageChoice is a language option with the widget's texts in that language.
type languageChoice struct {
	form.Choice
	Texts locale.Texts
}

// languageChoices returns the language options. The first follows the embedding page's language.
func languageChoices(chosen string) []languageChoice {
	automatic := form.Choice{Name: "Same as the page", On: chosen == ""}
	choices := []languageChoice{{automatic, locale.Get(locale.Base).Button}}
	for _, l := range locale.All() {
		choices = append(choices, languageChoice{form.Choice{
			Value: l.Tag,
			Name:  l.English,
			On:    chosen == l.Tag,
		}, l.Button})
	}

	return choices
}

// refusedSite is an unlisted site, and how long ago it last tried to use the desk.
type refusedSite struct{ Origin, Ago string }

// WidgetPage handles GET /widget, which shows a department's widget options and embed codes. Query
// parameters override the saved options; invalid ones are ignored.
func (p *Pages) WidgetPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showWidget(w, r, who, widgetData{}, nil)
}

// load reads the desk's settings and the saved widget of a department, or of the default one.
func (data *widgetData) load(rd desk.Reader, department string) {
	data.Sites = rd.Sites()
	data.Changes = rd.CanOnSharedData(desk.WriteSites)
	data.PagesColor = rd.Setting(desk.ColorSetting)

	all := rd.HomeDepartments()
	if !slices.ContainsFunc(all, func(d desk.DepartmentView) bool { return d.ID == department }) {
		department = form.DefaultOrFirstDepartment(all)
	}
	data.Departments = form.DepartmentChoices(all, department)
	data.CanSave = rd.CanSetWidget(department)

	data.Widget = rd.Widget(department)
	data.Color = cmp.Or(rd.Color(department), desk.DefaultColor)
	data.Library = rd.LibraryName(department)
	if d, err := rd.Department(department); err == nil {
		data.Heading = d.PatronName()
		data.NoForm = d.NoForm
	}

	// The staff pages' CSP does not allow images from the patron host.
	logo := rd.WidgetLogo(department)
	if mediaType := files.TypeOf(logo, ""); files.IsPicture(mediaType) {
		encoded := base64.StdEncoding.EncodeToString(logo)
		data.LogoURL = template.URL("data:" + mediaType + ";base64," + encoded) //nolint:gosec // a raster image
	}
}

func (p *Pages) showWidget(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data widgetData, formErr error,
) error {
	values := r.URL.Query()
	if r.Method == http.MethodPost {
		values = r.PostForm
	}

	err := p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		data.load(rd, values.Get("department"))
		return nil
	})
	if err != nil {
		return err
	}

	saved := data.Widget
	_ = applyWidgetOptions(&data.Widget, values) // SaveWidget reports the invalid ones
	data.URL = strings.TrimSuffix(p.Server.PatronURL(p.deps.ChatURL), "/")
	data.Languages = languageChoices(data.Locale)

	for _, s := range p.Server.RefusedSites() {
		if data.Changes && !slices.Contains(data.Sites, s.Origin) {
			data.Refused = append(data.Refused, refusedSite{s.Origin, wording.Ago(p.Now(), desk.TimeOf(s.At))})
		}
	}

	if data.CanSave {
		data.Codes = savedEmbedCodes(data.URL, saved)
	} else {
		data.Codes = attributeEmbedCodes(data.URL, data.Widget)
	}

	if formErr != nil {
		data.TypedInvite = form.Line(values.Get("invite"))
		data.TypedOffset = form.Line(values.Get("offset"))
		for _, name := range []string{"text", "email", "phone", "invite_text"} {
			if values.Has(name) { // keep what was typed, even if it was refused
				setWidgetOption(&data.Widget, name, form.Line(values.Get(name)))
			}
		}
	}

	page := session.Page{Title: "Widget", Section: "/widget", Data: &data, Err: formErr}
	if len(data.Departments) > 0 {
		page.Scripts = []string{"widgetsetup.js"}
	}
	return p.Render(w, r, who, "widget", page)
}

// ChangeSites handles POST /widget/sites, which adds or removes a site that may embed the widget.
func (p *Pages) ChangeSites(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	back := widgetPagePath(form.Field(r, "department"))
	if site := r.PostFormValue("remove"); site != "" {
		cmd := &desk.ChangeSites{Remove: []string{site}}
		return p.SubmitAndRedirect(w, r, who, cmd, back, site+" no longer shows the chat.")
	}

	typed := form.Field(r, "site")
	site := parseSiteOrigin(typed)
	if site == "" {
		validationError := form.Invalid("Enter a website such as www.library.example, one at a time.", "site")
		return p.showWidget(w, r, who, widgetData{Typed: typed}, validationError.Err())
	}
	return p.SubmitAndRedirect(w, r, who, &desk.ChangeSites{Add: []string{site}}, back, site+" may show the chat.")
}

// widgetPagePath returns the path of a department's Widget page. "" means the default department.
func widgetPagePath(department string) string {
	if department == "" {
		return "/widget"
	}
	return "/widget?department=" + url.QueryEscape(department)
}

// parseSiteOrigin normalizes user input to an origin, or returns "" if it is invalid.
// Internationalized names are converted to Punycode, as in the Origin header.
func parseSiteOrigin(typed string) string {
	scheme, rest, ok := strings.Cut(typed, "://")
	if !ok {
		scheme = "https"
		rest = typed
	}

	end := strings.IndexAny(rest, ":/?#")
	if end < 0 {
		end = len(rest)
	}

	host := rest[:end]
	if host == "null" { // the origin that browsers report for a file
		return ""
	}

	host, wildcard := strings.CutPrefix(host, "*.")
	if ascii, err := idna.Lookup.ToASCII(host); err == nil {
		host = ascii
	}
	if wildcard {
		host = "*." + host
	}

	return desk.CleanSite(scheme + "://" + host + rest[end:])
}

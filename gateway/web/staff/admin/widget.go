// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"fmt"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/idna"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// The widget's default colour, and its default and maximum offset from the bottom of the window in
// px.
const (
	defaultWidgetColor  = "#1d5c63"
	defaultWidgetOffset = 28
	maxWidgetOffset     = 600
)

var webColor = regexp.MustCompile(`^#[0-9a-fA-F]{6}$`)

// widgetData is the template data for the page that generates the embed code.
type widgetData struct {
	form.Mistake
	URL         string // base URL for patrons
	Department  string
	Color, Side string
	Offset      int
	Departments []form.Choice
	Sides       []form.Choice
	Languages   []languageChoice
	Code        string
	Sites       []string
	Changes     bool   // the user may edit the allowed sites
	Typed       string // submitted site to add
	Refused     []refusedSite
	PagesColor  string // colour of the patron pages; "" for the default
}

// languageChoice is a language option with the widget's button label in that language.
type languageChoice struct {
	form.Choice
	Says string
}

// languageChoices returns the language options. The first follows the embedding page's language.
func languageChoices(chosen string) []languageChoice {
	automatic := form.Choice{Name: "Same as the page", On: chosen == ""}
	choices := []languageChoice{{automatic, locale.Get(locale.Base).Button["open"]}}
	for _, l := range locale.All() {
		choices = append(choices, languageChoice{form.Choice{
			Value: l.Tag,
			Name:  l.English,
			On:    chosen == l.Tag,
		}, l.Button["open"]})
	}

	return choices
}

// refusedSite is an unlisted site, and how long ago it last tried to use the desk.
type refusedSite struct{ Origin, Ago string }

// WidgetPage handles GET /widget, which shows the widget's options and embed code. The options are
// query parameters, so the page works without JavaScript.
func (p *Pages) WidgetPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showWidget(w, r, who, widgetData{}, nil)
}

func (p *Pages) showWidget(
	w http.ResponseWriter, r *http.Request, who *session.Identity, data widgetData, formErr error,
) error {
	q := r.URL.Query()
	data.URL = strings.TrimSuffix(p.Frame.PatronURL(p.deps.ChatURL), "/")
	data.Department = q.Get("department")
	data.Color = strings.ToLower(q.Get("color"))
	data.Side = "right"
	if q.Get("side") == "left" {
		data.Side = "left"
	}

	var err error
	data.Offset, err = strconv.Atoi(q.Get("offset"))
	if err != nil || data.Offset < 0 || data.Offset > maxWidgetOffset {
		data.Offset = defaultWidgetOffset
	}

	data.Sides = form.Choices(data.Side, "right", "Right", "left", "Left")
	data.Languages = languageChoices(q.Get("language"))
	err = p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		data.Sites = rd.Sites()
		data.Changes = rd.CanShared(desk.WriteSites)
		data.PagesColor = rd.Setting(desk.ColorSetting)
		all := rd.HomeDepartments()
		if !slices.ContainsFunc(all, func(d desk.DepartmentView) bool { return d.ID == data.Department }) {
			data.Department = defaultOrFirstDepartment(all)
		}

		data.Departments = departmentChoices(all, data.Department)
		if !webColor.MatchString(data.Color) {
			library := cmp.Or(rd.LibraryOf(data.Department), &desk.Library{})
			data.Color = cmp.Or(library.Color, data.PagesColor, defaultWidgetColor)
		}
		return nil
	})
	if err != nil {
		return err
	}

	for _, s := range p.Frame.RefusedSites() {
		if data.Changes && !slices.Contains(data.Sites, s.Origin) {
			data.Refused = append(data.Refused, refusedSite{s.Origin, wording.Ago(p.Now(), desk.At(s.At))})
		}
	}

	data.Code = embedCode(data)
	page := session.Page{Title: "Widget", Section: "/widget", Data: &data, Err: formErr}
	if len(data.Departments) > 0 {
		page.Scripts = []string{"widgetsetup.js"}
	}
	return p.Render(w, r, who, "widget", page)
}

// embedCode returns the widget's script tag, omitting default attributes, and a noscript link. The
// page's script must generate identical code.
func embedCode(data widgetData) string {
	language := data.Languages[0]
	for _, l := range data.Languages {
		if l.On {
			language = l
		}
	}

	var b strings.Builder
	fmt.Fprintf(&b, `<script src="%s/widget.js"`, html.EscapeString(data.URL))
	for _, x := range [][3]string{
		{"department", data.Department, ""},
		{"color", data.Color, defaultWidgetColor},
		{"side", data.Side, "right"},
		{"offset", strconv.Itoa(data.Offset), strconv.Itoa(defaultWidgetOffset)},
		{"locale", language.Value, ""},
	} {
		if x[1] != x[2] {
			fmt.Fprintf(&b, ` data-%s="%s"`, x[0], html.EscapeString(x[1]))
		}
	}

	chat := data.URL + "/chat/" + url.PathEscape(data.Department)
	if language.Value != "" {
		chat += "?lang=" + language.Value
	}

	fmt.Fprintf(&b, " async></script>\n<noscript><a href=\"%s\">%s</a></noscript>",
		html.EscapeString(chat), html.EscapeString(language.Says))
	return b.String()
}

// ChangeSites handles POST /widget/sites, which adds or removes a site that may embed the widget.
func (p *Pages) ChangeSites(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if site := r.PostFormValue("remove"); site != "" {
		cmd := &desk.ChangeSites{Remove: []string{site}}
		return p.Perform(w, r, who, cmd, "/widget", site+" no longer shows the chat.")
	}

	typed := form.Field(r, "site")
	site := parseSiteOrigin(typed)
	if site == "" {
		mistake := form.Wrong("Enter a website such as www.library.example.", "site")
		return p.showWidget(w, r, who, widgetData{Typed: typed}, mistake.Err())
	}
	return p.Perform(w, r, who, &desk.ChangeSites{Add: []string{site}}, "/widget", site+" may show the chat.")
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
	host, wildcard := strings.CutPrefix(host, "*.")
	if ascii, err := idna.Lookup.ToASCII(host); err == nil {
		host = ascii
	}
	if wildcard {
		host = "*." + host
	}

	return desk.CleanSite(scheme + "://" + host + rest[end:])
}

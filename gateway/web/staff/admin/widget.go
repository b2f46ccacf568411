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

// buttonColor and buttonOffset are the chat button's own colour, and its distance from the lower edge of the window in px.
const (
	buttonColor  = "#1d5c63"
	buttonOffset = 28
	maxOffset    = 600
)

var webColor = regexp.MustCompile(`^#[0-9a-fA-F]{6}$`)

// widgetData is the data of the page that generates the chat button's code.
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
	Changes     bool   // who looks may add and remove websites
	Typed       string // a website to add
	Refused     []refusedSite
	PagesColor  string // of the patrons' pages, "" = the desk's own
}

// languageChoice is a language, or that of the page, and what the button says there.
type languageChoice struct {
	form.Choice
	Says string
}

// languageChoices returns the languages, after a choice that leaves it to the page.
func languageChoices(chosen string) []languageChoice {
	choices := []languageChoice{{form.Choice{Name: "The page’s own", On: chosen == ""}, locale.Get(locale.Base).Button["open"]}}
	for _, l := range locale.All() {
		choices = append(choices, languageChoice{form.Choice{Value: l.Tag, Name: l.English, On: chosen == l.Tag}, l.Button["open"]})
	}
	return choices
}

// refusedSite is an unlisted site, and how long ago it last tried to use the desk.
type refusedSite struct{ Origin, Ago string }

// WidgetPage handles GET /widget: the look of the chat button, and its code. The choices are in the query, so that the page
// also works without scripts.
func (p *Pages) WidgetPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showWidget(w, r, who, widgetData{}, nil)
}

func (p *Pages) showWidget(w http.ResponseWriter, r *http.Request, who *session.Identity, data widgetData, formErr error) error {
	q := r.URL.Query()
	data.URL, data.Department = strings.TrimSuffix(p.Frame.PatronURL(p.deps.ChatURL), "/"), q.Get("department")
	data.Color, data.Side = strings.ToLower(q.Get("color")), "right"
	if q.Get("side") == "left" {
		data.Side = "left"
	}
	var err error
	if data.Offset, err = strconv.Atoi(q.Get("offset")); err != nil || data.Offset < 0 || data.Offset > maxOffset {
		data.Offset = buttonOffset
	}
	data.Sides = form.Choices(data.Side, "right", "Right", "left", "Left")
	data.Languages = languageChoices(q.Get("language"))
	err = p.View(r.Context(), who.Actor, func(rd desk.Reader) error {
		data.Sites = rd.Sites()
		data.Changes = rd.CanShared(desk.WriteSites)
		data.PagesColor = rd.Setting(desk.ColorSetting)
		all := rd.HomeDepartments()
		if !slices.ContainsFunc(all, func(d desk.DepartmentView) bool { return d.ID == data.Department }) {
			data.Department = arrivalDepartment(all)
		}
		data.Departments = choicesOf(all, data.Department)
		if !webColor.MatchString(data.Color) {
			library := cmp.Or(rd.LibraryOf(data.Department), &desk.Library{})
			data.Color = cmp.Or(library.Color, data.PagesColor, buttonColor)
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
	data.Code = widgetCode(data)
	page := session.Page{Title: "Chat button", Section: "/widget", Data: &data, Err: formErr}
	if len(data.Departments) > 0 {
		page.Scripts = []string{"widgetsetup.js"}
	}
	return p.Render(w, r, who, "widget", page)
}

// widgetCode returns the HTML for a website: the script, without defaults, and a link for browsers that run none. The page's script must
// return the same.
func widgetCode(data widgetData) string {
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
		{"color", data.Color, buttonColor},
		{"side", data.Side, "right"},
		{"offset", strconv.Itoa(data.Offset), strconv.Itoa(buttonOffset)},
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
	fmt.Fprintf(&b, " async></script>\n<noscript><a href=\"%s\">%s</a></noscript>", html.EscapeString(chat), html.EscapeString(language.Says))
	return b.String()
}

// ChangeSites handles POST /widget/sites: a website that may show the chat button is added or removed.
func (p *Pages) ChangeSites(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if site := r.PostFormValue("remove"); site != "" {
		return p.Perform(w, r, who, &desk.ChangeSites{Remove: []string{site}}, "/widget", site+" no longer shows the chat.")
	}
	typed := form.Field(r, "site")
	site := siteOf(typed)
	if site == "" {
		mistake := form.Wrong("That isn't a website. Write it like www.library.example.", "site")
		return p.showWidget(w, r, who, widgetData{Typed: typed}, mistake.Err())
	}
	return p.Perform(w, r, who, &desk.ChangeSites{Add: []string{site}}, "/widget", site+" may show the chat.")
}

// siteOf returns the origin of a website that somebody has typed, or "". Names with letters such as ü are written as browsers send them.
func siteOf(typed string) string {
	scheme, rest, ok := strings.Cut(typed, "://")
	if !ok {
		scheme, rest = "https", typed
	}
	end := strings.IndexAny(rest, ":/?#")
	if end < 0 {
		end = len(rest)
	}
	host := rest[:end]
	host, below := strings.CutPrefix(host, "*.")
	if ascii, err := idna.Lookup.ToASCII(host); err == nil {
		host = ascii
	}
	if below {
		host = "*." + host
	}
	return desk.CleanSite(scheme + "://" + host + rest[end:])
}

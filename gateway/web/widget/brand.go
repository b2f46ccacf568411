// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/ui"
)

// frame returns the common page data: translations and the branding of the department's library, or
// of the desk if it has none. The language menu is omitted if pageURL is nil.
func (s *Service) frame(ctx context.Context, v departmentView, locale string, pageURL *url.URL) (ui.Frame, error) {
	b := ui.Brand{Site: mainWebsite(s.server.Sites())}
	err := s.store.View(ctx, desk.Actor{}, func(r desk.Reader) error {
		b.Name = r.Setting(desk.NameSetting)
		b.Site = cmp.Or(r.Setting(desk.WebsiteSetting), b.Site)
		b.Privacy = r.PrivacyURL(v.ID)
		b.Helpline = r.Helpline(v.ID)
		b.Color = r.Color(v.ID)
		return nil
	})
	if err != nil {
		return ui.Frame{}, err
	}

	if l := v.Library; l != nil {
		b.Name = l.Name
		b.Site = l.URL
	}

	if s.cfg.Trial {
		b.Name = s.server.Pages().Texts(locale)["trial"] + " · " + b.Name
	}

	b.Logo = v.logoPath()

	f := s.server.Pages().Frame(b, locale, pageURL)
	f.Own = v.own
	f.ContentLang, err = s.contentLanguage(ctx, v)
	f.Brand.HelplineLang = f.LangOf(b.Helpline)
	return f, err
}

// mainWebsite returns the allowed website that is probably the library's home page, or "". It takes the
// shortest name, because catalogues and guides are usually on subdomains or on a vendor's domain.
func mainWebsite(sites []string) string {
	sites = slices.DeleteFunc(slices.Clone(sites), func(site string) bool {
		return strings.Contains(site, "*") || egress.IsLoopback(egress.HostOf(site))
	})
	if len(sites) == 0 {
		return ""
	}

	length := func(site string) int { return len(strings.TrimPrefix(egress.HostOf(site), "www.")) }
	return slices.MinFunc(sites, func(a, b string) int { return length(a) - length(b) })
}

// logoPath returns the path of the department's logo, or "" if it has none. The path contains the
// image's hash, so that it can be cached.
func (v departmentView) logoPath() string {
	if v.widget.Logo == "" {
		return ""
	}
	return ui.BrandPath + v.ID + "/" + v.widget.Logo
}

// logo handles GET /brand/{department}/{hash}.
func (s *Service) logo(w http.ResponseWriter, r *http.Request) error {
	v, err := s.department(r.Context(), r.PathValue("department"))
	if err != nil {
		return err
	}

	image, err := desk.Get(r.Context(), s.store, desk.Actor{}, func(rd desk.Reader) []byte {
		if rd.Widget(v.ID).Logo != r.PathValue("hash") {
			return nil
		}
		return rd.WidgetLogo(v.ID)
	})
	if err != nil {
		return err
	}

	mediaType := files.TypeOf(image, "")
	if !files.IsPicture(mediaType) {
		return web.NewProblem(http.StatusNotFound, web.CodeNotFound, "There is no such logo.")
	}

	w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	w.Header().Set("Cross-Origin-Resource-Policy", "cross-origin")
	writeResponse(w, http.StatusOK, mediaType, image)
	return nil
}

// brandStyle handles GET /brand/7a1f3d.css, the style sheet of a colour. It never changes.
func (s *Service) brandStyle(w http.ResponseWriter, r *http.Request) error {
	color, ok := strings.CutSuffix(r.PathValue("file"), ".css")
	style := ui.BrandStyle("#" + color)
	if !ok || style == "" {
		return web.NewProblem(http.StatusNotFound, web.CodeNotFound, "There is no such style sheet.")
	}
	w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	writeResponse(w, http.StatusOK, "text/css; charset=utf-8", []byte(style))
	return nil
}

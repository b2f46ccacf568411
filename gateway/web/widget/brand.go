// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/ui"
)

// frame returns the common page data: translations and the branding of the department's library, or
// of the desk if it has none. The language menu is omitted if pageURL is nil.
func (s *Service) frame(ctx context.Context, v departmentView, locale string, pageURL *url.URL) (ui.Frame, error) {
	var b ui.Brand
	for _, site := range s.server.Sites() {
		if !strings.Contains(site, "*") { // skip wildcard origins
			b.Site = site
			break
		}
	}

	err := s.store.View(ctx, desk.Actor{}, func(r desk.Reader) error {
		b.Name = r.Setting(desk.NameSetting)
		b.Helpline = r.Helpline(v.ID)
		b.Color = r.Setting(desk.ColorSetting)
		return nil
	})
	if err != nil {
		return ui.Frame{}, err
	}

	if l := v.Library; l != nil {
		b.Name = l.Name
		b.Site = l.URL
		b.Color = cmp.Or(l.Color, b.Color)
	}

	if s.cfg.Trial {
		b.Name = s.server.Pages().Texts(locale)["trial"] + " · " + b.Name
	}

	b.Color = cmp.Or(v.widget.Color, b.Color)
	b.Logo = v.logoPath()

	f := s.server.Pages().Frame(b, locale, pageURL)
	f.ContentLang, err = s.contentLanguage(ctx, v)
	f.Brand.HelplineLang = f.LangOf(b.Helpline)
	return f, err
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

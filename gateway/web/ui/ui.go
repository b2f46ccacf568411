// SPDX-License-Identifier: Apache-2.0

// Package ui holds the page templates, texts, styles and scripts that browsers get.
//
// Scripts and styles are written in src and built by esbuild, which runs as a Go tool. The output
// in dist is committed and must equal a fresh build, which cmd/internal/test/repocheck checks. Pages
// have no inline scripts or styles. Package locale holds every sentence that patrons read. A page
// gets only the texts of its own language.
//
// Only the FAQ editor's script contains npm packages, so only build-editor.sh needs Node.js.
//
// Patrons' scripts are built for the oldest browsers that docs/staff/clients.md names.
//
// Under src, website holds the scripts that libraries embed, chat the patron's page, board the
// staff chat page and dock, ticket the ticket and search pages, staff the remaining staff pages,
// help the help centre, form the hosted question form, and shared the common code.
package ui

//go:generate -command esbuild go run -modfile=../../../.tools/go.mod github.com/evanw/esbuild/cmd/esbuild
//go:generate sh build-editor.sh
//go:generate find dist -type f ! -name faqeditor-*.js -delete
//go:generate esbuild src/staff/staff.ts src/staff/staff.css src/board/board.ts src/staff/widgetsetup.ts src/staff/department.ts src/staff/team.ts src/ticket/ticket.ts src/ticket/newticket.ts src/staff/rota.ts src/staff/replies.ts src/staff/alertsettings.ts --bundle --minify --charset=utf8 --target=es2022 --format=esm --legal-comments=none --entry-names=[name]-[hash] --outdir=dist --log-level=warning
//go:generate esbuild src/chat/chat.ts src/help/help.ts src/form/questionform.ts src/form/asked.ts --bundle --minify --charset=utf8 --target=es2020 --format=esm --legal-comments=none --entry-names=[name]-[hash] --outdir=dist --log-level=warning
//go:generate esbuild src/website/widget.ts --bundle --minify --charset=utf8 --target=es2018 --supported:dynamic-import=true --format=iife --legal-comments=none --outfile=dist/widget.js --log-level=warning
//go:generate esbuild src/website/panel.ts src/website/invite.ts --bundle --minify --charset=utf8 --target=es2020 --format=esm --legal-comments=none --outdir=dist --log-level=warning
//go:generate esbuild src/website/faq.ts src/website/inline.ts --bundle --minify --charset=utf8 --target=es2020 --format=iife --legal-comments=none --outdir=dist --log-level=warning
//go:generate esbuild src/staff/pushworker.ts --bundle --minify --charset=utf8 --target=es2022 --format=iife --legal-comments=none --outfile=dist/pushworker.js --log-level=warning
//go:generate esbuild src/shared/app.css src/help/help.css src/form/questionform.css --bundle --minify --charset=utf8 --supported:nesting=false --supported:media-range=false --legal-comments=none --entry-names=[name]-[hash] --outdir=dist --log-level=warning
//go:generate cp src/staff/manifest.webmanifest src/staff/icon.svg src/staff/icon.png dist

import (
	"bytes"
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"strings"
	"sync"

	"refdesk/cluster/desk/locale"
)

// Pages renders the templates. It is safe for concurrent use.
type Pages struct {
	templates *template.Template
	layout    *template.Template // layout of staff pages
	staff     sync.Map           // name → *template.Template, see staffPage
	languages *locale.Set
	assets    map[string]asset  // by URL path
	names     map[string]string // plain name ("chat.js") to URL path

	unconfigured map[string][]byte // embed scripts with their settingsPlaceholder, by URL path
	configured   sync.Map          // scriptKey → configuredScript, see scriptWith
}

// New returns the pages. Their files are parsed and compressed once per process.
func New() (*Pages, error) { return parseOnce() }

var parseOnce = sync.OnceValues(parse)

// parse loads the locales, assets and templates.
func parse() (*Pages, error) {
	p := &Pages{names: make(map[string]string)}
	var err error
	p.languages, err = locale.Load(locale.Files)
	if err != nil {
		return nil, err
	}
	if err := p.loadAssets(); err != nil {
		return nil, err
	}

	funcs := template.FuncMap{"asset": p.asset, "message": messageHTML, "icon": icon, "dict": dict}
	p.templates, err = template.New("").Funcs(funcs).ParseFS(files, "templates/*.html", staffDir+"/icons.part.html")
	if err != nil {
		return nil, fmt.Errorf("parse page templates: %w", err)
	}

	p.layout, err = p.staffLayout()
	if err != nil {
		return nil, fmt.Errorf("parse staff layout: %w", err)
	}
	return p, nil
}

// asset returns the URL of an asset by its plain name. Tests render all templates, so that a wrong
// name is found there.
func (p *Pages) asset(name string) (string, error) {
	u, ok := p.names[name]
	if !ok {
		return "", fmt.Errorf("no asset %q", name)
	}
	return u, nil
}

// loadAssets reads dist. Files named name-HASH.ext are served under /assets and cached for a year, others
// (widget.js, icon.svg) at the root with an ETag.
func (p *Pages) loadAssets() error {
	p.assets = make(map[string]asset)
	p.unconfigured = make(map[string][]byte)
	entries, err := fs.ReadDir(files, "dist")
	if err != nil {
		return fmt.Errorf("read assets: %w", err)
	}

	for _, e := range entries {
		data, err := fs.ReadFile(files, path.Join("dist", e.Name()))
		if err != nil {
			return fmt.Errorf("read assets: %w", err)
		}

		data, err = fillScript(data, p.languages)
		if err != nil {
			return err
		}

		ext := path.Ext(e.Name())
		stem := strings.TrimSuffix(e.Name(), ext)
		url := "/" + e.Name()
		plain := e.Name()
		hashed := false

		if i := strings.LastIndexByte(stem, '-'); i > 0 {
			url = "/assets/" + e.Name()
			plain = stem[:i] + ext
			hashed = true
		}

		if bytes.Contains(data, []byte(settingsPlaceholder)) {
			p.unconfigured[url] = data
			data = bytes.ReplaceAll(data, []byte(settingsPlaceholder), []byte("null"))
		}

		p.names[plain] = url
		p.assets[url] = newAsset(e.Name(), data, hashed)
	}

	return nil
}

// messageHTML renders a chat message, or a library's own text, with its links. They open in a new
// tab, because the page may be in a frame or hold a question that is not sent yet.
func messageHTML(text string) template.HTML {
	return template.HTML(locale.MessageHTML(text, false, nil)) //nolint:gosec // MessageHTML escapes the text
}

// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strings"
)

// settingsPlaceholder marks where an embed script takes its settings. The static script has null there.
const settingsPlaceholder = "__SAVED_SETTINGS__"

// EmbedSettings is what a department's embed scripts are served with. Any website can read it, and it
// must be the same for every visitor. The JSON names are those of the options in website/options.ts.
type EmbedSettings struct {
	Department string `json:"department"`
	Text       string `json:"text,omitempty"`
	Color      string `json:"color,omitempty"`
	Side       string `json:"side,omitempty"`
	Offset     uint64 `json:"offset"`
	Locale     string `json:"locale,omitempty"`
	Invite     uint64 `json:"invite,omitempty"`
	InviteText string `json:"inviteText,omitempty"`

	Closed bool `json:"-"` // a button without a text of its own says "Send a question"
}

// scriptKey identifies one department's version of an embed script.
type scriptKey struct{ path, department string }

// configuredScript is an embed script that contains settings.
type configuredScript struct {
	settings EmbedSettings
	asset    asset
}

// ServeEmbedScript serves the embed script at the request's path with a department's settings, or
// without any if settings is nil. Shared caches may not store it, because some ignore the query that
// names the department.
func (p *Pages) ServeEmbedScript(w http.ResponseWriter, r *http.Request, settings *EmbedSettings) {
	p = p.latest()
	a, ok := p.assets[r.URL.Path]
	if !ok {
		http.NotFound(w, r)
		return
	}

	if settings != nil {
		a = p.scriptWith(r.URL.Path, *settings)
	}
	a.serve(w, r, "private, max-age=60")
}

// scriptWith returns an embed script with settings. It keeps each department's latest version, so that
// a script is not hashed and compressed for every page view.
func (p *Pages) scriptWith(path string, settings EmbedSettings) asset {
	key := scriptKey{path, settings.Department}
	value, _ := p.configured.Load(key)
	if cached, ok := value.(configuredScript); ok && cached.settings == settings {
		return cached.asset
	}

	script := bytes.ReplaceAll(p.unconfigured[path], []byte(settingsPlaceholder), p.settingsJSON(settings))
	a := newAsset(path, script, false)
	p.configured.Store(key, configuredScript{settings, a})
	return a
}

// settingsJSON encodes settings. While chat is closed, it adds the button's text in every language,
// because only the script knows that of the page.
func (p *Pages) settingsJSON(settings EmbedSettings) []byte {
	closedTexts := map[string]string{}
	if settings.Closed {
		for _, l := range p.languages.All() {
			closedTexts[strings.ToLower(l.Tag)] = l.Pages["centre.form"]
		}
	}

	data, _ := json.Marshal(struct { // strings and integers always encode
		EmbedSettings
		ClosedTexts map[string]string `json:"closedTexts,omitempty"`
	}{settings, closedTexts})
	return data
}

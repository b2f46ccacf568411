// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"net/url"
	"strings"
)

// languageMenu is the menu in which patrons choose the language of a page.
type languageMenu struct {
	Label string // the word "Language", translated
	Name  string // name of the current language
	Links []languageLink
}

// languageLink leads to the same page in another language.
type languageLink struct{ URL, Tag, Name, Dir string }

// languageMenu returns the menu for the page at pageURL, shown in locale tag. The menu is empty if
// pageURL is nil.
func (p *Pages) languageMenu(tag string, pageURL *url.URL) languageMenu {
	if pageURL == nil {
		return languageMenu{}
	}

	current := p.Language(tag)
	menu := languageMenu{Label: current.Pages["language"], Name: current.Name}
	for _, l := range p.latest().languages.All() {
		if l == current {
			continue
		}
		query := pageURL.Query()
		query.Set("lang", l.Tag)
		query.Del("voted")
		path := "/" + strings.TrimLeft(pageURL.EscapedPath(), "/")
		menu.Links = append(menu.Links, languageLink{path + "?" + query.Encode(), l.Tag, l.Name, l.Direction})
	}

	return menu
}

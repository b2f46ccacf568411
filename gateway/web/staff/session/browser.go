// SPDX-License-Identifier: Apache-2.0

package session

import (
	"net/http"
	"strings"
	"time"
)

// browserCookie holds the accounts that have signed in with this browser before
// (auth.RememberBrowser). It outlives the sessions.
const (
	browserCookie    = "refdesk-browser"
	browserCookieTTL = 180 * 24 * time.Hour
)

func (s *Service) browser(r *http.Request) string { return s.cookie(r, browserCookie) }

// setBrowserCookie stores a value returned by auth.RememberBrowser or RememberCode.
func (s *Service) setBrowserCookie(w http.ResponseWriter, r *http.Request, cookie string) {
	s.setCookie(w, r, browserCookie, cookie, int(browserCookieTTL/time.Second))
}

// browserName derives a name such as "Firefox on Windows" from a User-Agent header. It returns ""
// for unknown browsers.
func browserName(agent string) string {
	first := func(names [][2]string) string {
		for _, n := range names {
			if strings.Contains(agent, n[0]) {
				return n[1]
			}
		}
		return ""
	}

	// Order matters, because most User-Agent strings also mention other browsers.
	name := first([][2]string{
		{"Edg", "Edge"},
		{"OPR/", "Opera"},
		{"SamsungBrowser/", "Samsung Internet"},
		{"Vivaldi/", "Vivaldi"},
		{"Firefox/", "Firefox"},
		{"FxiOS/", "Firefox"},
		{"CriOS/", "Chrome"},
		{"Chrome/", "Chrome"},
		{"Safari/", "Safari"},
	})

	system := first([][2]string{
		{"iPhone", "an iPhone"},
		{"iPad", "an iPad"},
		{"Android", "Android"},
		{"Windows", "Windows"},
		{"CrOS", "a Chromebook"},
		{"Macintosh", "a Mac"},
		{"Linux", "Linux"},
	})
	if name == "" || system == "" {
		return name
	}

	return name + " on " + system
}

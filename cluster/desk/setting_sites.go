// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"net/url"
	"slices"
	"strings"
)

// Limits on the number of websites and the length of their host names.
const (
	maxSites       = 200
	maxSiteHostLen = 300
)

// ChangeSites changes which websites may embed the widget. Each is an origin as returned by
// CleanSite. Adding an existing site or removing an unknown one has no effect.
type ChangeSites struct{ Add, Remove []string }

func (x *ChangeSites) apply(s *state) (Result, error) {
	if err := s.authorizeShared(WriteSites); err != nil {
		return Result{}, err
	}
	if slices.ContainsFunc(x.Add, func(site string) bool { return site == "" || CleanSite(site) != site }) {
		return Result{}, refuseField(Invalid, "sites")
	}

	updated := unique(append(loadSites(s.tx), x.Add...))
	updated = slices.DeleteFunc(updated, func(site string) bool { return slices.Contains(x.Remove, site) })
	if len(updated) > maxSites {
		return Result{}, refuseField(Busy, "sites")
	}

	s.putSetting(sitesSetting, strings.Join(updated, "\n"))
	s.auditChange("setting " + sitesSetting)
	return s.emit(Event{Kind: SettingChanged, Value: sitesSetting}), nil
}

func loadSites(src ReadTx) []string {
	x := load[Setting](src, key(sitesSetting))
	if x == nil {
		return nil
	}
	return strings.Split(x.Value, "\n")
}

// Sites returns the websites that may embed the widget, sorted.
func (r Reader) Sites() []string { return loadSites(r.src) }

// CleanSite normalises user input to an origin: "WWW.Library.example/catalogue" becomes
// "https://www.library.example". It returns "" for invalid input. "https://*.library.example"
// matches all subdomains of library.example.
func CleanSite(input string) string {
	input = strings.TrimSpace(input)
	if !strings.Contains(input, "://") {
		input = "https://" + input
	}

	u, err := url.Parse(input)
	if err != nil || (u.Scheme != "https" && u.Scheme != "http") || u.User != nil || len(u.Host) > maxSiteHostLen {
		return ""
	}

	host := strings.ToLower(strings.TrimSuffix(u.Hostname(), "."))
	host, wildcard := strings.CutPrefix(host, "*.")
	if wildcard && !strings.Contains(host, ".") { // would match a whole top-level domain
		return ""
	}
	if !onlyOf(host, lowerLetters+digitsOnly+".-_:") || onlyOf(host, ".:-") || strings.Contains(host, "..") {
		return ""
	}
	if strings.Contains(host, ":") {
		host = "[" + host + "]"
	}

	defaultPort := map[string]string{"https": "443", "http": "80"}[u.Scheme]
	if port := u.Port(); port != "" && port != defaultPort {
		if !validPort(port) {
			return ""
		}
		host += ":" + port
	}

	if wildcard {
		host = "*." + host
	}
	return u.Scheme + "://" + host
}

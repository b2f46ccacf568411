// SPDX-License-Identifier: Apache-2.0

package faqops

import (
	"net/url"
	"path"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/articleurl"
)

// PagePath is the path of the public FAQ pages, up to the slug.
const PagePath = "/faq/"

// HadOldName reports whether name was an FAQ's ID, or the last element of its URL, in the previous system.
func HadOldName(faq *desk.FAQ, name string) bool {
	if strings.EqualFold(faq.OldID, name) {
		return name != ""
	}

	u, err := url.Parse(faq.OldURL)
	if err != nil || faq.OldURL == "" {
		return false
	}
	return articleurl.ID(u) == name || (u.RawQuery == "" && strings.EqualFold(path.Base(u.Path), name))
}

// oldNameKey returns the same key for names that differ only in case.
func oldNameKey(name string) string { return strings.ToLower(strings.ToUpper(name)) }

// oldNameKeys returns the distinct keys of all names for which HadOldName can be true.
func oldNameKeys(faq *desk.FAQ) []string {
	names := []string{faq.OldID}
	if u, err := url.Parse(faq.OldURL); err == nil && faq.OldURL != "" {
		names = append(names, articleurl.ID(u), path.Base(u.Path))
	}

	for i, name := range names {
		names[i] = oldNameKey(name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// OldPage identifies an FAQ's page in the previous system, however its URL is written. It returns ""
// if the FAQ has no old URL.
func OldPage(faq *desk.FAQ) string {
	u, err := url.Parse(faq.OldURL)
	if err != nil || faq.OldURL == "" {
		return faq.OldURL
	}

	u.Path = articleurl.TrimTitle(u.Path)
	return pageKey(u)
}

// pageKey identifies a page regardless of scheme, case, fragment, trailing slash and tracking parameters.
func pageKey(u *url.URL) string {
	query := u.Query()
	for name := range query {
		if strings.HasPrefix(name, "utm_") {
			query.Del(name)
		}
	}
	return hostOf(u) + strings.ToLower(strings.TrimRight(u.Path, "/")) + "?" + query.Encode()
}

func hostOf(u *url.URL) string { return strings.TrimPrefix(strings.ToLower(u.Hostname()), "www.") }

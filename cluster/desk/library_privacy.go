// SPDX-License-Identifier: Apache-2.0

package desk

import "strings"

// FieldPrivacyURL is the [Error.Field] for Library.PrivacyURL.
const FieldPrivacyURL = "privacy_url"

// CleanLink trims a URL entered by a user, and adds https if it has no scheme. Unlike CleanWebAddress
// it keeps the rest, including the fragment. It returns "" if the URL is invalid.
func CleanLink(typed string) string {
	link := strings.TrimSpace(typed)
	if host, _, _ := strings.Cut(link, "/"); strings.Contains(host, ".") {
		link = "https://" + link
	}

	if len(link) > maxSettingLen || !validPartnerURL(link) {
		return ""
	}
	return link
}

func normalizeLink(input string) (string, bool) {
	link := CleanLink(input)
	return link, link != ""
}

// PrivacyURL returns the privacy statement for a department's patrons, or "" if there is none. A
// library's patrons never get the desk's, which may describe another organisation.
func (r Reader) PrivacyURL(department string) string {
	if l := libraryOf(r.src, department); l != nil {
		return l.PrivacyURL
	}
	return r.Setting(PrivacySetting)
}

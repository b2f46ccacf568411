// SPDX-License-Identifier: Apache-2.0

package desk

import "strings"

// The values of [Error.Field] for a department's partner service.
const (
	FieldPartnerLabel = "partner_label"
	FieldPartnerURL   = "partner_url"
)

// maxPartnerURL is the longest Department.PartnerURL, in bytes.
const maxPartnerURL = 2000

func (d *Department) checkPartnerService() error {
	switch {
	case d.PartnerLabel == "" && d.PartnerURL == "":
		return nil
	case d.PartnerLabel == "" || !validPatronLabel(d.PartnerLabel):
		return refuseField(Invalid, FieldPartnerLabel)
	case !validPartnerURL(d.PartnerURL):
		return refuseField(Invalid, FieldPartnerURL)
	}
	return nil
}

// validPartnerURL reports whether link is an absolute HTTP or HTTPS URL without credentials. It is
// not normalised, because hosted chats may identify the library in a long query or in the fragment.
func validPartnerURL(link string) bool {
	if !isPlainText(link, maxPartnerURL) || !strings.Contains(link, "://") || link != strings.TrimSpace(link) {
		return false
	}

	site := CleanSite(link)
	return site != "" && !strings.Contains(site, "*")
}

// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// normalizePartnerService trims the label and link. A link without a scheme gets https.
func normalizePartnerService(d *desk.Department) {
	d.PartnerLabel = wording.OneLine(d.PartnerLabel)
	d.PartnerURL = strings.TrimSpace(d.PartnerURL)

	if host, _, _ := strings.Cut(d.PartnerURL, "/"); strings.Contains(host, ".") {
		d.PartnerURL = "https://" + d.PartnerURL
	}
}

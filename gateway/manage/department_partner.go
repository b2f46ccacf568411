// SPDX-License-Identifier: Apache-2.0

package manage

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

// checkPartnerAndOutageLevel rejects a partner service, notice, text or period that the desk cannot store yet.
func checkPartnerAndOutageLevel(r desk.Reader, d *desk.Department) error {
	const later = " available " + wording.AfterUpgrade + "."
	switch {
	case (d.PartnerLabel != "" || d.PartnerURL != "") && !r.HasPartnerServices():
		return invalid(desk.FieldPartnerURL, "Partner services are"+later)
	case d.OutageNotice != "" && !r.HasOutageNotices():
		return invalid(desk.FieldOutageNotice, "Outage notices are"+later)
	case d.NeedsPatronTexts() && !r.HasPatronTexts():
		return invalid("texts", "These texts, an end for the outage notice and the names of holidays are"+later)
	case d.StaffNotice != "" && !r.HasDepartmentStaffNotices():
		return invalid(desk.FieldStaffNotice, "Notices for staff are"+later)
	case len(d.Periods) > 0 && !r.HasPeriods():
		return invalid(desk.FieldPeriods, "Periods are"+later)
	}
	return nil
}

// SPDX-License-Identifier: Apache-2.0

package console

import "refdesk/gateway/wording"

// addressTypoNotice returns a sentence if a typed address looks wrong, and otherwise "".
func addressTypoNotice(address string) string {
	typo := wording.AddressTypo(address)
	if typo == "" {
		return ""
	}
	return " Please check " + wording.Inline(address, 254) + ": " + typo + "."
}

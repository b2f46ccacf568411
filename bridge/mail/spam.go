// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strconv"
	"strings"
)

// minSpamConfidence is the lowest spam confidence level (SCL) that Exchange treats as spam.
const minSpamConfidence = 5

// MarkedAsSpam reports whether a filter such as SpamAssassin, Rspamd or Exchange's has judged m to be spam.
// The fields need no authentication, because a sender gains nothing by forging them.
func (m *Message) MarkedAsSpam() bool {
	h := m.Header
	for _, verdict := range slices.Concat(h.All("X-Spam-Flag"), h.All("X-Spam-Status"), h.All("X-Spam")) {
		if strings.HasPrefix(strings.ToLower(strings.TrimSpace(verdict)), "yes") {
			return true
		}
	}

	confidence, err := strconv.Atoi(strings.TrimSpace(h.Raw("X-MS-Exchange-Organization-SCL")))
	return err == nil && confidence >= minSpamConfidence
}

// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// warnOfIncompleteAddresses names the email addresses on the command line that look like "mia@gmail".
// They are still used, because they can be valid on an intranet.
func (in *invocation) warnOfIncompleteAddresses() {
	for _, arg := range in.allArgs {
		if strings.HasPrefix(arg, "-") {
			_, arg, _ = strings.Cut(arg, "=")
		}

		for _, address := range splitCommas(arg) {
			isPathOrURL := strings.ContainsAny(address, "/:")
			if !isPathOrURL && desk.ValidEmail(address) && wording.IncompleteAddress(address) {
				fmt.Fprintf(in.stderr, "Warning: %s looks like an incomplete email address.\n", address)
			}
		}
	}
}

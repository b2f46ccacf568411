// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"slices"
	"strings"
)

// DeliveryReport formats the text of a DSN (bounce or delay) entry for display, naming each
// recipient once. text has one "address status" line per recipient, optionally preceded by a list
// of the addresses.
func DeliveryReport(text string) string {
	var out []string
	for line := range strings.Lines(text) {
		for item := range strings.SplitSeq(strings.TrimSpace(line), ", ") {
			addr, status, _ := strings.Cut(item, " ")
			if !strings.Contains(addr, "@") { // a status without an address
				addr = ""
				status = item
			}
			if why := deliveryStatus(status); why != "" {
				item = strings.TrimPrefix(addr+": ", ": ") + why + " (" + status + ")"
			}

			if i := slices.Index(out, addr); i >= 0 {
				out[i] = item
			} else if item != "" {
				out = append(out, item)
			}
		}
	}

	return strings.Join(out, "; ")
}

// deliveryStatus describes a common enhanced status code (RFC 3463), and returns "" for others.
func deliveryStatus(status string) string {
	_, detail, _ := strings.Cut(status, ".")
	switch detail {
	case "1.1", "1.3":
		return "there is no such address"
	case "1.2", "4.4":
		return "no mail server was found for that domain"
	case "1.6", "2.1":
		return "the mailbox is no longer in use"
	case "2.2":
		return "the mailbox is full"
	case "2.3", "3.4":
		return "the email is too large"
	case "4.1", "4.2", "4.7":
		return "their mail server could not be reached"
	case "7.1":
		return "their mail server refused the email"
	}

	return ""
}

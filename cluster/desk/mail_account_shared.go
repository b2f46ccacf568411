// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// SharedMailboxes returns the groups of enabled accounts that read one IMAP folder for different
// departments. Each email there goes to the department of the account that fetches it first.
func SharedMailboxes(all []*MailAccount) (groups [][]*MailAccount) {
	for _, a := range all {
		if a.Off || a.IMAP == "" {
			continue
		}

		i := slices.IndexFunc(groups, func(g []*MailAccount) bool { return g[0].source() == a.source() })
		if i < 0 {
			groups = append(groups, []*MailAccount{a})
		} else {
			groups[i] = append(groups[i], a)
		}
	}

	// No department has two accounts, so accounts serve the same ones only if they list none.
	return slices.DeleteFunc(groups, func(g []*MailAccount) bool {
		return len(g) == 1 || !slices.ContainsFunc(g, func(a *MailAccount) bool { return len(a.Departments) > 0 })
	})
}

// mailSource identifies the IMAP folder that an account reads.
type mailSource struct{ server, user, folder string }

func (a *MailAccount) source() mailSource {
	// The two standard ports lead to one server. Others may be tunnels to different ones.
	server := strings.TrimSuffix(strings.TrimSuffix(a.IMAP, ":143"), ":993")

	folder := cmp.Or(a.Folder, "INBOX")
	if strings.EqualFold(folder, "INBOX") { // only this name is case-insensitive (RFC 9051 §5.1)
		folder = "INBOX"
	}
	return mailSource{strings.ToLower(server), strings.ToLower(a.MailboxUser()), folder}
}

// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"strings"

	"refdesk/bridge/mail/mimeparse"
)

// mailboxKey is equal for all spellings of an address: quoted or not, in Unicode or in punycode.
func mailboxKey(addr string) string { return strings.ToLower(mimeparse.WireAddress(addr)) }

func sameMailbox(a, b string) bool { return a != "" && mailboxKey(a) == mailboxKey(b) }

// normaliseAddresses converts the command's addresses to their stored form, spelled as the ticket's
// participants are. Otherwise a reply from the punycode form of an address would be a stranger's.
func (x *ingest) normaliseAddresses(participants []string) {
	known := map[string]string{}
	for _, addr := range participants {
		key := mailboxKey(addr)
		known[key] = cmp.Or(known[key], addr)
	}

	normalise := func(addr string) string {
		if spelled, ok := known[mailboxKey(addr)]; ok && !strings.EqualFold(spelled, addr) {
			return spelled
		}
		return mimeparse.StoredAddress(addr)
	}

	x.From = normalise(x.From)
	for i, addr := range x.Cc {
		x.Cc[i] = normalise(addr)
	}
	for i, other := range x.Others {
		x.Others[i].Email = normalise(other.Email)
	}
	for i, report := range x.Reports {
		x.Reports[i].Address = normalise(report.Address)
	}
}

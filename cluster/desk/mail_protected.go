// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// ProtectedMailHint explains an entry for which IsProtectedMail holds.
const ProtectedMailHint = "This email is signed or encrypted in a way that the desk cannot read, so it shows no text. " +
	"Ask the sender to send it again without that."

// protectedTypes are the media types of S/MIME (RFC 8551 §3.2) and PGP/MIME (RFC 3156 §4) that enclose a
// whole message.
var protectedTypes = []string{"application/pkcs7-mime", "application/x-pkcs7-mime", "application/pgp-encrypted"}

// IsProtectedMail reports whether e has no text because it is inside a signed or encrypted attachment.
func (e *TicketEntry) IsProtectedMail() bool {
	return e.Text == "" && slices.ContainsFunc(e.Files, func(f MailFile) bool {
		return slices.Contains(protectedTypes, f.Type) || lower(f.Name) == "smime.p7m"
	})
}

// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"time"
)

// erasedMailTTL is how long replies to an erased email are recognised.
const erasedMailTTL = 365 * 24 * time.Hour

// erasedMail recognises the Message-ID of an erased email, because replies to it quote erased text. It
// has nothing of the email's content, and does not lead to its ticket.
type erasedMail struct {
	Digest  string
	Expires Time
}

func (m *erasedMail) table() Table          { return "erased-mail" }
func (m *erasedMail) key() key              { return key("").word(m.Digest) }
func (m *erasedMail) entries() []IndexEntry { return expiry(m.Expires) }

// messageIDDigest hides a Message-ID, which may have its sender's name or domain.
func messageIDDigest(id string) string {
	sum := sha256.Sum256([]byte(id))
	return hex.EncodeToString(sum[:6])
}

func (r *eraser) recordErasedMail(messageID string) {
	put(r.state, &erasedMail{Digest: messageIDDigest(messageID), Expires: r.now.Add(erasedMailTTL)})
}

func isErasedMail(src ReadTx, messageID string) bool {
	return load[erasedMail](src, key("").word(messageIDDigest(messageID))) != nil
}

// IsErasedMail reports whether an email with this Message-ID was erased in the last year. Nodes only.
func (r Reader) IsErasedMail(messageID string) bool {
	return r.authorize(NodeOperations, AccessObject{}) == nil && isErasedMail(r.src, messageID)
}

// scrubMailID deletes a threading record that mentions the person.
func (r *eraser) scrubMailID(m *mailID) {
	r.recordErasedMail(m.MessageID)
	remove(r.state, m)
}

// repliesToErased reports whether an email refers to an erased email or ticket.
func (x *IngestMail) repliesToErased(src ReadTx) bool {
	return slices.ContainsFunc(x.Candidates, func(c MailCandidate) bool {
		if c.Kind == ByForeignID {
			return isErasedMail(src, c.MessageID)
		}
		return c.Kind == ByOwnID && isErased(src, c.Ticket)
	})
}

// mayRestoreErased reports whether e, the entry of a new email, may bring erased text into a ticket that
// has no placeholders to compare it with. A ticket's first message is stored with its subject and quotes.
func (x *IngestMail) mayRestoreErased(src ReadTx, e *TicketEntry) bool {
	hasQuote := e.Inline || e.Trimmed != "" || strings.Contains("\n"+e.Text, "\n>")
	return (e.N == 1 || (hasQuote && !x.QuotesRedacted)) && x.repliesToErased(src)
}

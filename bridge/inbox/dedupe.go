// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"

	"refdesk/bridge/mail"
	"refdesk/cluster/desk"
)

// dedupe returns the deduplication key under which a message is recorded. It hashes only data that does
// not change in transit, so the key is the same on every node and in every mailbox.
func dedupe(group string, m *mail.Message, s *spool) string { return dedupeKeys(group, m, s)[0] }

// dedupeKeys returns the keys under which any release may have recorded a message, the current one first.
//
// Servers tag subjects, so the subject counts only if the message has neither Message-ID nor Date. Up to
// 0.16.0 it never did, and those records are permanent.
func dedupeKeys(group string, m *mail.Message, s *spool) []string {
	id := strings.TrimSpace(m.MessageID)
	date := strings.TrimSpace(m.Header.Raw("Date"))
	parts := []string{group, id, hex.EncodeToString(s.bodyHash[:]), strings.ToLower(m.HeaderOnlyFrom().Addr), date}
	if id != "" || date != "" {
		return []string{hashParts(parts)}
	}
	return []string{hashParts(append(parts, m.Header.Raw("Subject"))), hashParts(parts)}
}

func hashParts(parts []string) string {
	h := sha256.New()
	for _, part := range parts {
		fmt.Fprintf(h, "%d:%s|", len(part), part)
	}
	return hex.EncodeToString(h.Sum(nil))
}

// findRecord returns the record of a message that may have been received before, or nil. The current key
// takes precedence, because the old one may be that of an email with another subject.
func findRecord(r desk.Reader, group string, m *mail.Message, s *spool) *desk.MailIn {
	for _, key := range dedupeKeys(group, m, s) {
		if record, err := r.MailIn(group, key); err == nil { // a storage error fails the View
			return record
		}
	}
	return nil
}

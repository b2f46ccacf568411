// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"maps"
	"slices"
	"strings"
)

// This file lists the library's own records that mention a person, and that an erasure leaves.

// reviewAuditLog lists the audit entries that may name the person, or the patron of an erased chat or
// ticket. Entries of earlier releases can have an FAQ's slug, and the hash chain forbids changing them.
func (c *erasureCounter) reviewAuditLog() {
	patrons := map[Person]bool{c.person: true}
	note := func(name, email string) {
		if !isFullName(name) {
			name = ""
		}
		patrons[Person{Name: name, Email: email}] = true
	}
	for number := range c.seen {
		if chat := load[Chat](c.src, chatKey(number)); chat != nil {
			note(chat.Name, chat.Email)
		} else if t := load[Ticket](c.src, ticketKey(number)); t != nil && t.Parent == 0 {
			note(t.Name, t.Email)
		}
	}

	all := slices.Collect(maps.Keys(patrons))
	for a := range each[AuditEntry](c.src, Range{}) {
		if a.What == AuditChanged && slices.ContainsFunc(all, a.mayName) {
			c.review.Audit = append(c.review.Audit, a)
		}
	}
}

func (a *AuditEntry) mayName(p Person) bool {
	inChange := func(c AuditChange) bool { return p.inSlug(c.From) || p.inSlug(c.To) }
	return p.inSlug(a.Of) || slices.ContainsFunc(a.Changes, inChange)
}

// reviewLibraryTexts lists the saved replies and the departments whose texts mention the person.
func (c *erasureCounter) reviewLibraryTexts(level uint64) {
	mayMention := c.person.recordFilter(Level)
	mentions := func(text string) bool { return mayMention([]byte(text)) && c.person.redactFrom(&text, Level) }

	for reply := range each[SavedReply](c.src, Range{}) {
		if !mentions(reply.Text) {
			continue
		}

		if reply.Owner == "" || strings.HasPrefix(reply.Owner, "#") {
			c.review.SharedReplies = append(c.review.SharedReplies, reply.Name)
		} else if !slices.Contains(c.review.ReplyOwners, reply.Owner) {
			c.review.ReplyOwners = append(c.review.ReplyOwners, reply.Owner)
		}
	}

	for d := range each[Department](c.src, Range{}) {
		texts := []string{d.Greeting, d.OfflineMessage, d.OutageNotice, d.UnansweredText, d.AfterChatText, d.FormIntro, d.ReceiptText, d.EmailFooter}
		if !featureEraseStaffNotices.enabledAt(level) {
			texts = append(texts, d.StaffNotice)
		}
		if slices.ContainsFunc(texts, mentions) {
			c.review.Departments = append(c.review.Departments, d.ID)
		}
	}
}

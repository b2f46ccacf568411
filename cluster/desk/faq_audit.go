// SPDX-License-Identifier: Apache-2.0

package desk

// auditFAQImport is the AuditEntry.Of for an import of FAQs, and for undoing one.
const auditFAQImport = "FAQ import"

// auditFAQ records that an FAQ was deleted or restored. It appends the entry at once, because deferred
// entries with the same name are combined, and one command can delete many FAQs.
func (s *state) auditFAQ(faq *FAQ, how string) {
	if !s.has(featureAuditWithoutSlugs) {
		s.auditChange(faq.auditName())
		return
	}
	s.appendAudit(AuditEntry{By: s.staffActor(), What: AuditChanged, Of: s.faqAuditName(faq), How: how})
}

// faqAuditName returns an FAQ's name in the audit log. It omits the slug, which may name a patron,
// because erasure cannot change the log.
func (s *state) faqAuditName(faq *FAQ) string {
	if faq.State == FAQPublished && s.has(featureAuditWithoutSlugs) {
		return "published FAQ"
	}
	return faq.auditName()
}

// auditName returns an FAQ's name in the audit log before featureAuditWithoutSlugs.
func (f *FAQ) auditName() string {
	if f.State != FAQPublished {
		return "unpublished FAQ"
	}
	return "FAQ " + f.Slug
}

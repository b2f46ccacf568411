// SPDX-License-Identifier: Apache-2.0

package desk

// feature names a change in what Apply does. Its value is the feature level that enables it.
type feature uint64

// has reports whether the desk's feature level enables f.
func (s *state) has(f feature) bool { return f.enabledAt(s.meta.Level) }

// enabledAt reports whether f is enabled at a feature level.
func (f feature) enabledAt(level uint64) bool { return level >= uint64(f) }

// Level 17 is not released yet, so new features go here.
const (
	// featureUnseenLines emails the staff messages that the widget has received but not displayed, and
	// adds Ticket.Quiet. Nothing is emailed to a banned patron.
	featureUnseenLines feature = level17

	// featureDeletedFAQsStay refuses to save an edit of an FAQ that was deleted meanwhile.
	featureDeletedFAQsStay feature = level17

	// featureAuditWithoutSlugs keeps the slugs of published FAQs out of the audit log.
	featureAuditWithoutSlugs feature = level17

	// featureTranscriptLinks adds SetTranscriptAddress, and ends a transcript link whose address is replaced.
	featureTranscriptLinks feature = level17

	// featureNewSenderOmitsCc deselects each Cc that an accepted email omits, if its sender is new and
	// becomes a default recipient.
	featureNewSenderOmitsCc feature = level17

	// featureReaddressedReplies records in a ticket that a patron's reply went to another department.
	featureReaddressedReplies feature = level17

	// featureBrowserBans bans a patron's IP address only if staff ask for that.
	featureBrowserBans feature = level17

	// featureLabelledNumbers does not mask a number as a payment card if it is labelled as a catalogue ID
	// or library card.
	featureLabelledNumbers feature = level17

	// featureImportLeavesOut marks the nodes whose imports leave out changed and exported conversations,
	// and can keep unanswered tickets open. Apply does not depend on it.
	featureImportLeavesOut feature = level17

	// featureEraseDecoded erases the mentions that markup or a URL's encoding hides, and keeps longer
	// addresses such as jo+ada@.
	featureEraseDecoded feature = level17

	// featureEraseStaffNotices removes an erased person from Department.StaffNotice.
	featureEraseStaffNotices feature = level17

	// featureEraseOnePatron refuses an erasure by number that would reach another patron's merged ticket.
	featureEraseOnePatron feature = level17

	// featureEraseKeepsShared makes an erasure by number keep the joint entries and the other patron's
	// messages after an unmerge. Any erasure removes its patron's name and quotations from those messages.
	featureEraseKeepsShared feature = level17

	// featureErasureNamesAudit adds ErasureKept.AuditLog.
	featureErasureNamesAudit feature = level17

	// featureInheritedOptOut adds Ticket.Origin. It deletes the text of an opted-out chat's ticket even
	// after a merge, and that of the tickets that originate in either.
	featureInheritedOptOut feature = level17

	// featureRevisedMail composes a ticket's unsent email again after a redaction or erasure, even if some
	// of its recipients have it already.
	featureRevisedMail feature = level17

	// featureMisreadImports means that every node recognises an erased row whose encoding an earlier
	// release guessed wrongly. Apply does not depend on it.
	featureMisreadImports feature = level17

	// featureMailboxSweep deletes erased and anonymised emails from the mailbox. Apply does not depend on it.
	featureMailboxSweep feature = level17

	// featureUndoRestores adds Ticket.Merge and Ticket.CarriedOwner for UnmergeTicket, and AssignTicket.Undo.
	featureUndoRestores feature = level17

	// featureSkipHiddenRows lets a background import leave out a workbook's hidden rows. Apply does not
	// depend on it.
	featureSkipHiddenRows feature = level17

	// featureClosingWebhooks sends ticket.closed for a ticket that is merged or marked as spam.
	featureClosingWebhooks feature = level17

	// featureAuditFAQImports records an FAQ import and its undoing in the audit log, once each.
	featureAuditFAQImports feature = level17

	// featureTagsKeepNames stores the current names of a chat's or ticket's tags when it changes department.
	featureTagsKeepNames feature = level17

	// featureKeptDraftLines keeps a draft's lines and their message IDs when its text is saved unchanged.
	featureKeptDraftLines feature = level17

	// featureCaselessTags adds no tag that differs only in case from one that the chat or ticket has,
	// unless the department has a tag list.
	featureCaselessTags feature = level17

	// featureLateAnswers keeps an undecided chat off the missed list if staff replied in its ticket after its
	// patron left.
	featureLateAnswers feature = level17

	// featureFormerRotaStaff lets staff whose shifts ended long ago keep their tickets while they still reply.
	featureFormerRotaStaff feature = level17
)

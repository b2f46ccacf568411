// SPDX-License-Identifier: Apache-2.0

package desk

// feature names a change in what Apply does. Its value is the feature level that enables it.
type feature uint64

// has reports whether the desk's feature level enables f.
func (s *state) has(f feature) bool { return f.enabledAt(s.meta.Level) }

// enabledAt reports whether f is enabled at a feature level.
func (f feature) enabledAt(level uint64) bool { return level >= uint64(f) }

// Level 18 is not released yet, so new features go here.
const (
	// featureSweepsComplete means that RaiseLevel has finished the sweeps of migrateBatch, so Expire skips them.
	featureSweepsComplete feature = level18

	// featureWithholdInDanger stops all automatic email from a chat whose patron may be in danger.
	featureWithholdInDanger feature = level18

	// featureQuoteWholeChat quotes all of a patron's chat messages, so redacting any deletes the stored replies.
	featureQuoteWholeChat feature = level18

	// featureRemoveEmail lets staff remove a patron's address, and records those that they remove or replace.
	featureRemoveEmail feature = level18

	// featureReplyEndsMissed lets a reply in a chat's ticket take the chat off the missed list.
	featureReplyEndsMissed feature = level18

	// featureHoldingKeepsMissed keeps the patron of a missed chat waiting after a holding reply in its ticket.
	featureHoldingKeepsMissed feature = level18

	// featureSavedReplyActions lets a saved reply carry tags and a status; see Reader.DraftStatus.
	featureSavedReplyActions feature = level18

	// featureSilentTeams reminds staff of unanswered forwards, and restarts the wait when one is resent.
	featureSilentTeams feature = level18

	// featureChangedVotes lets a visitor replace their vote on an FAQ; see VoteFAQ.Changed.
	featureChangedVotes feature = level18

	// featureExactUndo records what UndoTicketChange and UnmergeTicket need to leave a ticket as it was.
	featureExactUndo feature = level18

	// featureCoverWhenDue applies an absence to whatever makes a reply due, including a split.
	featureCoverWhenDue feature = level18

	// featureSnoozeEntries shows in the thread that a snooze ended early, and lets reopening end any snooze.
	featureSnoozeEntries feature = level18

	// featureDraftNotes marks a note that passes on an unsent reply; see AddNote.DraftReply.
	featureDraftNotes feature = level18

	// featureSplitKeepsCardMasked keeps TicketEntry.CardMasked in a message that is split off.
	featureSplitKeepsCardMasked feature = level18

	// featureEraseAllOldFAQText deletes the pictures of the old FAQ text and the proposals that an erasure
	// removes, and searches the former topics of deleted FAQs.
	featureEraseAllOldFAQText feature = level18

	// featureProvisionalSlugs sets FAQ.ProvisionalSlug for existing drafts, and for those started from a suggestion.
	featureProvisionalSlugs feature = level18

	// featureRedactInLinks also redacts a word where a link has it in encoded form.
	featureRedactInLinks feature = level18

	// featureRedactInItalics also redacts a phrase that the underscores of italics interrupt.
	featureRedactInItalics feature = level18

	// featureAskForStaff lets a patron ask for a member of staff; see staff_askable.go.
	featureAskForStaff feature = level18

	// featureLargeReplyFiles lets a reply or note have more files than an email carries; see SplitLinkedFiles.
	featureLargeReplyFiles feature = level18

	// featureStrictCopies compares the subject and the files of an email whose Message-ID is known.
	featureStrictCopies feature = level18

	// featureNotifyOtherDepartment notifies a department of an email that made no ticket there.
	featureNotifyOtherDepartment feature = level18

	// featureTimedMessageIDs lets the Message-ID of a ticket's email contain its entry's time.
	featureTimedMessageIDs feature = level18

	// featureStaffForwardsNoFlood opens a ticket for each forward from staff, however many they send.
	featureStaffForwardsNoFlood feature = level18

	// featureArchivedShifts lets a rota import keep ended shifts; see Shift.Archived.
	featureArchivedShifts feature = level18

	// featureStagedRotas lets SetImport hold the file of a rota.
	featureStagedRotas feature = level18

	// featureHelpRequests lets a webhook subscribe to HelpRequestedType.
	featureHelpRequests feature = level18

	// featureSweepSent lets the leader delete notices, and erased or anonymised emails, from Sent folders.
	featureSweepSent feature = level18

	// featureSecondAddressOmitsCc lets every email of an accepted new sender deselect a Cc, not just the first.
	featureSecondAddressOmitsCc feature = level18

	// featureStageAnyImport also stages the saved replies of staff who are not leads, and UndetectedConversations.
	featureStageAnyImport feature = level18

	// featureEmailRules stores Department.EmailRules, which sort incoming email.
	featureEmailRules feature = level18
)

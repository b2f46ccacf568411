// SPDX-License-Identifier: Apache-2.0

package desk

// feature names a change in what Apply does. Its value is the feature level that enables it.
type feature uint64

// has reports whether the desk's feature level enables f.
func (s *state) has(f feature) bool { return f.enabledAt(s.meta.Level) }

// enabledAt reports whether f is enabled at a feature level.
func (f feature) enabledAt(level uint64) bool { return level >= uint64(f) }

// Features of level 2. It also added the commands for erasure.
const (
	// Files are records of their own, released when nothing refers to them.
	featureFileRecords feature = level2

	// An address given in a chat that is marked ticketed but has no ticket creates the ticket.
	featureLateAddressTicket feature = level2
)

// Features of level 3. It also added commands for: synonyms, proposed FAQ wordings, special
// opening hours, urgent and practice chats, mail accounts, attachments to replies, staff JIDs on
// the library's XMPP server, answering tickets by email, two-factor authentication, external
// identities, bans, message corrections, key rotation, chat slots, undoable imports (FAQs, staff,
// saved replies, and chats and tickets of other systems), nightly backups and the shared
// certificate.
const (
	// The audit log records changes to permissions and settings.
	featureAuditLog feature = level3

	// Replies to a patron who has left the chat are sent by email.
	featureChatRepliesByMail feature = level3

	// Chats of an operator whose node is down ring elsewhere sooner.
	featureNodeLossGrace feature = level3

	// A chat that its patron ended stays ended until that patron returns.
	featurePatronEndsChat feature = level3

	// SetContact recognises a name and address that have not changed.
	featureUnchangedContact feature = level3

	// Each chat's first wait is recorded.
	featureFirstWait feature = level3

	// Replies that staff send from the shared mailbox are recognised.
	featureColleagueMail feature = level3

	// The numbers of departments, devices and web sessions are limited.
	featureRecordLimits feature = level3

	// Erasing a person drops the uploaded files of unfinished imports.
	featureEraseUploads feature = level3

	// Erasure and retention do less work per command.
	featureSmallBatches feature = level3

	// Erasure also searches FAQ wordings and stored stanzas.
	featureEraseWordingsAndStanzas feature = level3

	// Erasure removes the person from the recipients of outgoing mail.
	featureEraseRecipients feature = level3

	// SetFAQ replaces only the version that it names.
	featureFAQVersionCheck feature = level3

	// An email that may have been delivered is sent at most three times.
	featureDoubtfulSendLimit feature = level3

	// Held mail is listed until staff admit or dismiss it.
	featureHeldMailList feature = level3

	// Only authenticated or strongly matched mail verifies a ticket's address.
	featureStrictSenderVerification feature = level3

	// The total number of acknowledgements is limited.
	featureAckLimit feature = level3

	// The times of the last incoming and outgoing mail are recorded.
	featureMailActivity feature = level3

	// Threading recognises senders who received the email that they reply to.
	featureThreadReaders feature = level3

	// A resent email keeps its own recipients.
	featureResendKeepsRecipients feature = level3

	// Departments have group chat rooms.
	featureRooms feature = level3

	// Messages and presence from staff XMPP clients are stored verbatim.
	featureStoredStanzas feature = level3

	// Messages between staff expire.
	featureMessageRetention feature = level3

	// FAQ searches without a result expire.
	featureFAQMissRetention feature = level3

	// Idempotency keys and email threading records expire.
	featureKeyRetention feature = level3

	// Retention also covers drafts, chat fields and, after some years, anonymised text.
	featureTextRetention feature = level3

	// A department's first rota takes effect with a grace period.
	featureRotaTransition feature = level3

	// The desk has one public URL, which is validated.
	featureDeskURL feature = level3

	// An account has one sign-in link at a time, and account changes revoke it.
	featureSingleAccountLink feature = level3

	// A ticket shows the lines of its chat instead of a copy.
	featureTicketTranscripts feature = level3

	// Correcting a patron's address updates their ticket and those merged with it.
	featureAddressCorrection feature = level3

	// Renaming a chat's ticket requires permission to handle the ticket.
	featureTicketRenamePermission feature = level3
)

// Features of level 4. It also added commands and fields for: disabling staff who have not signed
// in at their identity provider for long, sign-in reports, confirming Microsoft mailboxes,
// response targets, verifying patrons' addresses, usage counts of saved replies, push
// notifications, recovery of the component link and chat slots for its staff, wildcard websites
// and batched read positions.
const (
	// The audit log records reading tickets, and all changes that grant access to patron data.
	featureAuditAccess feature = level4

	// Audit entries expire after two years.
	featureAuditRetention feature = level4

	// Tickets record who is waiting, and one rule derives their state from that.
	featureTicketWaits feature = level4

	// Viewing a ticket does not mark it read for other staff.
	featurePerStaffUnread feature = level4

	// A call for help in an urgent chat repeats until it is answered.
	featureHelpCalls feature = level4

	// A promise moves with its chat, and a lapsed one is offered to a colleague.
	featureTransferablePromises feature = level4

	// A chat that returns to the queue keeps its age, and counts as waiting until it is answered.
	featureFairRequeue feature = level4

	// An answered chat is never counted as missed.
	featureAnsweredNeverMissed feature = level4

	// Chats return to the queue as soon as their owner loses access.
	featureRequeueOnAccessLoss feature = level4

	// Events name who changed a patron's details, and mark tickets that staff created directly.
	featureEventActors feature = level4

	// Practice chats use the tags and closing fields of their operator's department.
	featurePracticeClosingRules feature = level4

	// An answered chat can be rated once its patron has ended it.
	featureRateEndedChats feature = level4

	// A requeued chat that no staff can claim raises an alert at once.
	featureUnstaffedAlarm feature = level4

	// The reason for a transfer, and colleagues' answers about a chat, become notes in it.
	featureTransferNotes feature = level4

	// One department is the default, initially the first.
	featureDefaultDepartment feature = level4

	// Several libraries can share a desk, and their leads manage their departments.
	featureLibraries feature = level4

	// Erasure also searches reasons of urgent chats, subjects of pending tickets, tags and import
	// records, and matches XML-escaped names.
	featureEraseMetadata feature = level4

	// Erasure covers the content of mail that is waiting to be sent.
	featureEraseQueuedMail feature = level4

	// An import belongs to its uploader and to admins, and writes only to departments that they may
	// write to.
	featureImportPermissions feature = level4

	// FAQs keep their images, which admins can import.
	featureFAQPictures feature = level4

	// The mail account from the configuration file has a record like any other.
	featureConfiguredMailRecord feature = level4

	// A mail account's secret is cleared if it would be sent to a different server.
	featureClearRedirectedSecret feature = level4

	// Copies and repeats of an email are matched to the first one's ticket.
	featureMailCopies feature = level4

	// The emails of a thread go into one ticket, whatever their senders and order of arrival.
	featureSharedThreads feature = level4

	// Tickets record the other addresses on a patron's email, and replies choose their recipients.
	featureTicketParticipants feature = level4

	// Merged tickets remain separate parts, each with its own participants.
	featureTicketParts feature = level4

	// Unsent notifications to a staff member about one ticket are combined.
	featureCombinedStaffNotices feature = level4

	// An account that an admin disabled stays disabled, whatever a directory reports later.
	featureStickyDisable feature = level4

	// Staff who leave the identity provider's groups are disabled, except the last admin. Groups that
	// name no departments leave an account's departments unchanged.
	featureProviderGroups feature = level4

	// Admins link staff to their accounts on the library's XMPP server.
	featureStaffJIDLinking feature = level4

	// Wrong two-factor codes are counted.
	featureCountFailedCodes feature = level4

	// Drafts written in the browser are stored, and colleagues see who is writing.
	featureWebDrafts feature = level4

	// A reply is refused until its author has seen the ticket's new entries.
	featureReplyCollisionCheck feature = level4

	// OpenTicket can send the first reply.
	featureReplyOnOpen feature = level4

	// A ticket that staff create from their own chat is assigned to them.
	featureAssignOwnChatTicket feature = level4

	// A question can have attachments.
	featureQuestionFiles feature = level4

	// Mail from a sender who was marked as spam is filed as spam.
	featureSpamSenders feature = level4

	// Events are queued for webhooks.
	featureWebhooks feature = level4
)

// Features of level 5. It also added commands and fields for: going off duty at sign-out,
// libraries' helplines, suggesting an email's other addresses, marking spam by sender instead of
// a form's address, subjects of emails, ending held text when it is corrected, retracted or
// discarded, correcting and retracting draft lines, departments' public names and Cc lists of
// imported tickets.
const (
	// The audit log records what changed, and also sign-ins, searches, removed FAQs and uses of the
	// statistics URL.
	featureAuditDetails feature = level5

	// A reply goes to the recipients that its author saw, and drafts and staff notifications remember
	// them. Existing drafts get the default recipients, which never include a group address.
	featureExplicitRecipients feature = level5

	// Mail to a third party leaves the ticket's state unchanged. A third party who replies is known
	// to the ticket, but is not a default recipient.
	featureSideConversations feature = level5

	// A patron who wrote last waits in exactly one place: the chat, the missed list or a ticket. A
	// missed chat that returns is announced.
	featureSingleWait feature = level5

	// A patron counts as waiting once a promise has lapsed.
	featureWaitAfterPromise feature = level5

	// The silence timeout restarts with each new owner.
	featureSilenceRestart feature = level5

	// An urgent chat does not end by silence, keeps its wait and keeps its staff busy.
	featureUrgentStaysOpen feature = level5

	// Helpers can take over an urgent chat, leave it when their shift ends, and can still read it
	// afterwards.
	featureUrgentHelpers feature = level5

	// Waiting patrons are notified when no staff are on duty.
	featureUnattendedQueue feature = level5

	// The missed-chat reminder counts chats that became tickets.
	featureMissedTicketCount feature = level5

	// A ban applies to one library, and to a browser and an IP address. Trainees cannot ban, and the
	// library's leads lift bans.
	featureLibraryBans feature = level5

	// Synonyms, contacts, websites, the patron directory, searches without a result, undo and the
	// limit on unfinished imports are scoped to a library.
	featureLibraryScope feature = level5

	// Chats and tickets stay within their library and its partners, and outsiders cannot open tickets
	// for it. Libraries can form a group in which all are partners.
	featureLibraryPartners feature = level5

	// A removed library stays closed to the others.
	featureLibraryRemoval feature = level5

	// Leads manage and disable the staff of their own library.
	featureLibraryStaff feature = level5

	// Every break of the component link to the library's XMPP server is reported, and only the node
	// that holds the link posts for its staff.
	featureComponentLinkBreaks feature = level5

	// Mail servers entered on a web page are restricted to public addresses.
	featureTypedServers feature = level5

	// A delivery report that identifies only a ticket applies to its newest email.
	featureTicketOnlyReports feature = level5

	// The IDs of message corrections are kept for a day.
	featureCorrectionIDs feature = level5

	// Staff are notified of changes to their accounts, and can disown them.
	featureAccountChangeNotices feature = level5

	// A password reset by link revokes devices, and a two-factor change ends other web sessions.
	featureRevokeOnCredentialChange feature = level5

	// A directory links by username only to unused accounts. Admins resolve other matches.
	featureUsernameConflicts feature = level5

	// Admins who cannot sign in do not count when determining the last admin.
	featureLastAdminSignsIn feature = level5

	// Masking keeps numbers that identify no one.
	featureMaskSparesNumbers feature = level5

	// Deputies cover the tickets of staff who are out of office.
	featureAbsences feature = level5

	// A message can be split into a new ticket, which records its origin.
	featureTicketSplit feature = level5

	// A snoozed ticket is marked as returned when its patron writes.
	featureSnoozeReturn feature = level5
)

// Features of level 6. It also added commands and fields for: archiving departments, custom fields,
// recorded questions, stored widgets, resealing secrets and alert targets.
const (
	// featureCustomFields allows ten staff fields, pre-chat questions, fields on tickets and recorded
	// questions. Retention deletes free-text values instead of masking them.
	featureCustomFields feature = level6

	// featureImportedEndTime keeps the end time of an imported chat that is past its retention period.
	featureImportedEndTime feature = level6

	// Acknowledgements of incoming email have their own hourly budget.
	featureMailAckBudget feature = level6

	// featureOwnership applies the rules in ownership.go to erasure and to address changes in chats,
	// records changes of requester, makes erased conversations read-only, and follows chains of
	// merges of any length.
	featureOwnership feature = level6

	// featureDisownLaterAddresses makes DisownChanges revoke the notices to all later addresses of
	// the account, and its calendar link.
	featureDisownLaterAddresses feature = level6

	// featureFollowerOrders lets a follower order the ACME certificate.
	featureFollowerOrders feature = level6

	// featureEarlierHeld keeps a held text when another one is held in the same chat.
	featureEarlierHeld feature = level6

	// featureRedactQuotations makes the removal of a patron's line remove its quotations too.
	featureRedactQuotations feature = level6

	// featureStatistics stores each ticket's channel and first reply, counts a requeued chat once in
	// the wait estimate, and keeps the end time of imported chats that are past retention.
	featureStatistics feature = level6

	// featureDeliveryStates lets staff resend captured mail, keeps expired mail from alerting them,
	// and clears a failed address once a server accepts mail for it.
	featureDeliveryStates feature = level6

	// featureKeepTypedServers keeps a mail server that was entered on a page restricted to public
	// addresses when the CLI changes another field of its account.
	featureKeepTypedServers feature = level6

	// featureLastingWaits keeps a patron waiting after a holding reply, after a reply that cannot
	// reach them, and while their promised ticket lacks an email address.
	featureLastingWaits feature = level6

	// featureTypingIsActivity lets PatronIsHere restart the silence timeout before its first stage.
	featureTypingIsActivity feature = level6

	// featureSnoozeAssigns assigns an unassigned ticket to the account that snoozes it.
	featureSnoozeAssigns feature = level6

	// featureChatTagsOnTicket applies changes to a chat's tags to its ticket.
	featureChatTagsOnTicket feature = level6

	// featureOrphanedTickets takes waiting tickets away from archived departments and from accounts
	// that can no longer answer them.
	featureOrphanedTickets feature = level6

	// featureCcLimitNotice reports the addresses that do not fit on a ticket.
	featureCcLimitNotice feature = level6

	// featureFullFollowUp gives the email of ReachPatron a subject and a body of any length.
	featureFullFollowUp feature = level6
)

// Features of level 7. It also added commands for API keys.
const (
	// featureMaskNames makes retention mask the patron's names in text, and keep record numbers in
	// links.
	featureMaskNames feature = level7

	// featureCommonCardsOnly masks only common payment card formats in new text, and none in URLs.
	// KeepCardsSetting turns that off.
	featureCommonCardsOnly feature = level7

	// featureEraseAnySpacing makes erasure find card numbers however they are grouped, and short
	// names in scripts without spaces.
	featureEraseAnySpacing feature = level7
	// featureAutoClose closes answered tickets after their department's CloseAfter days.
	featureAutoClose feature = level7

	// featureLateRetention applies retention to what is added to a chat or ticket after it was masked.
	featureLateRetention feature = level7

	// featureSpammerRetention removes a blocked sender's address when their spam ticket is masked.
	featureSpammerRetention feature = level7

	// featureStrictNoStore creates no ticket for a reply in a NoStore chat, and makes retention delete
	// the lines of such a chat instead of masking them.
	featureStrictNoStore feature = level7

	// featurePrivateSearches limits searches without a result to their library's leads and retention
	// period.
	featurePrivateSearches feature = level7

	// featureArchivedTicketsStay keeps tickets in their archived department. Replies open new ones.
	featureArchivedTicketsStay feature = level7
	// featureGoogleChat allows webhooks in Google Chat's format.
	featureGoogleChat feature = level7
	// featureAuditDepartmentSettings audits changes to a department's hours, fields, widget and other settings.
	featureAuditDepartmentSettings feature = level7
	// featureTimeJumps pauses deletion after desk time has jumped far ahead.
	featureTimeJumps feature = level7

	// featureStandby adds XMPP push, and counts sleeping devices with push as available.
	featureStandby feature = level7
	// featureFAQWorkflow adds staff-only FAQs, reviews, proposals and redirects.
	featureFAQWorkflow feature = level7

	// featureRecoveryGap skips chat and ticket numbers after a forced recovery.
	featureRecoveryGap feature = level7

	// featureImportJoins joins imported chats, tickets and transactions by their IDs in the source.
	featureImportJoins feature = level7

	// featureTopicClasses adds Department.ReferenceTopics and DirectionalTopics.
	featureTopicClasses feature = level7

	// featureMergeCarriesValues copies a merged ticket's tags and fields to the target.
	featureMergeCarriesValues feature = level7

	// featureFailedCcKeepsAnswer keeps a reply valid if it fails to reach only Cc recipients.
	featureFailedCcKeepsAnswer feature = level7

	// featureFullFirstReply adds OpenTicket.Cc and Files.
	featureFullFirstReply feature = level7

	// featureStaffProfiles adds SetProfile.
	featureStaffProfiles feature = level7
	// featureForwards adds ForwardTicket.
	featureForwards feature = level7

	// featureTicketQueues adds tickets-only departments, queue notifications, routing by form options
	// and ten questions per form.
	featureTicketQueues feature = level7

	// featureRedactMail extends redaction to all stored emails about a ticket, and to the subject of
	// a pending ticket.
	featureRedactMail feature = level7

	// featureSMS adds tickets by text message, and erasure by phone number.
	featureSMS feature = level7

	// featureRichMessages adds formatted replies and NoteWithFiles.
	featureRichMessages feature = level7

	// featureFAQScans adds StartFAQScan, and lets AddWording choose the FAQ or start a draft.
	featureFAQScans feature = level7

	// featureQuoteChoice lets the author of a reply choose its quote.
	featureQuoteChoice feature = level7

	// featurePlainSubjects leaves [#n] out of replies to email, unless SubjectNumberSetting is on.
	featurePlainSubjects feature = level7

	// featureWrapUp keeps an ended chat on a list until a person decides that it is done.
	featureWrapUp feature = level7

	// featureHandOverOwesAnswer keeps the patron waiting after a chat or ticket is handed over.
	featureHandOverOwesAnswer feature = level7

	// featureLastingPromises keeps a promised wait running when staff write to the patron.
	featureLastingPromises feature = level7
)

// Features of level 8. It also added commands for drafts, attachments and redaction in tickets.
const (
	// featureEraseAlone makes an erasure keep other people's attachments, tickets and answers to
	// forwards. It finds names whatever their accents, and covers approved phrasings and draft FAQs.
	featureEraseAlone feature = level8

	// featureMaskRelatedNames masks the names from tickets that were split off or unmerged.
	featureMaskRelatedNames feature = level8

	// featureNameFields adds ClosingField.HoldsName.
	featureNameFields feature = level8

	// featureTicketRedaction adds RedactTicket.
	featureTicketRedaction feature = level8

	// featureScopedSpam limits a spam block to one department, blocks senders on its form, and lets
	// retention delete the text of spam.
	featureScopedSpam feature = level8

	// featureStaffMailUnbudgeted keeps what staff send out of the limits on automatic email.
	featureStaffMailUnbudgeted feature = level8

	// featureFormSwitches adds Department.NoForm and NoUnverifiedAck.
	featureFormSwitches feature = level8

	// featurePartnerServices adds Department.PartnerLabel and PartnerURL.
	featurePartnerServices feature = level8

	// featureOutageNotices adds Department.OutageNotice.
	featureOutageNotices feature = level8

	// featureAlwaysMaskedNames records that a desk has no conversations from before featureMaskNames.
	featureAlwaysMaskedNames feature = level8

	// featureOwnTicketNotices extends queue subscriptions to the subscriber's own tickets.
	featureOwnTicketNotices feature = level8

	// featureMaskNewSubjects masks card numbers when a ticket is renamed.
	featureMaskNewSubjects feature = level8

	// featureScopedFloods keeps a sender's floods, and repeats and copies of a question, out of other
	// libraries' tickets.
	featureScopedFloods feature = level8

	// featureDepartures skips references to accounts and departments that have left.
	featureDepartures feature = level8

	// featureWholeDrafts stores everything in the reply box with its draft, and makes UndoReply restore
	// the ticket.
	featureWholeDrafts feature = level8

	// featureForwardAnswers lets a forward include the answers to a form.
	featureForwardAnswers feature = level8

	// featureOpenReasons keeps a ticket's reasons for staying open apart; see ticket_open_reason.go.
	featureOpenReasons feature = level8

	// featureMergeKeepsWork keeps the assignee of a merged ticket, and keeps its patron answerable.
	featureMergeKeepsWork feature = level8

	// featureLateFailures reports the failure of a reply whose stored email or SMS number is gone, or
	// whose ticket has a new requester.
	featureLateFailures feature = level8

	// featureMailIDRetention removes all of a ticket's threading records when it is masked.
	featureMailIDRetention feature = level8

	// featureStrictStandby counts sleeping devices only in a rota shift or a timed !on, and only until
	// a chat goes unclaimed.
	featureStrictStandby feature = level8
	// featureRingReminders keeps an unclaimed chat ringing after its deadline.
	featureRingReminders feature = level8
	// featureLinesDisplaceHeld numbers a held text once its author writes something else in the chat.
	featureLinesDisplaceHeld feature = level8
	// featureEarlyFollowUp lets FollowUpChat end a chat whose patron has left.
	featureEarlyFollowUp feature = level8
	// featureSMSIntake orders texts by the gateway's time, joins the forms of a phone number, and
	// ignores all symbols around a keyword.
	featureSMSIntake feature = level8

	// featureAccountMatching links a new identity by verified email address or invitation, and treats
	// other resemblances to an account as conflicts.
	featureAccountMatching feature = level8

	// featureStrictLeavers refuses sign-ins whose groups are in doubt, and applies idle expiry to all
	// linked accounts, counted from the last admitted sign-in.
	featureStrictLeavers feature = level8

	// featureCampusOnly adds CampusOnlySetting.
	featureCampusOnly feature = level8

	// featureKeySaved makes a key rotation clear KeySavedSetting.
	featureKeySaved feature = level8

	// featureMailRelay adds MailAccount.Relay.
	featureMailRelay feature = level8

	// featureLargeCommands raises the size limit of a command to MaxLargeCommand.
	featureLargeCommands feature = level8

	// featureCopyRetention keeps file names out of copied chat lines, removes drafts with their
	// imported tickets, and refuses to split off erased messages. Retention would miss all three.
	featureCopyRetention feature = level8

	// featureLoneSubjects makes retention delete the subject of a ticket without entries.
	featureLoneSubjects feature = level8

	// featureMaskPhonesLikeISSNs masks phone numbers that happen to begin with a valid ISSN.
	featureMaskPhonesLikeISSNs feature = level8

	// featureCloseAfterImportUndo closes answered tickets that remain after a running import was undone.
	featureCloseAfterImportUndo feature = level8

	// featureSilentPractice closes an unanswered practice chat that times out. As a missed chat, it would
	// never be purged.
	featureSilentPractice feature = level8

	// featureFAQWithdrawals records whether staff turned an FAQ into a draft.
	featureFAQWithdrawals feature = level8
)

// Features of level 9.
const (
	// featureUndoReach makes UndoReply reverse all of a ReachPatron.
	featureUndoReach feature = level9

	// featureHeldRedirects lets staff undo the emails that correcting a chat's address sends, and records
	// that the old address got them.
	featureHeldRedirects feature = level9

	// featureRefusedRequester fails a reply that the server accepted only for its Cc recipients.
	featureRefusedRequester feature = level9

	// featureComplaintPerAddress marks only the recipient who complained as failed.
	featureComplaintPerAddress feature = level9

	// featureUrgentAssignees assigns an urgent chat's ticket only to staff who can read it.
	featureUrgentAssignees feature = level9

	// featureMissedWaitStays keeps a missed chat's wait as it was when staff claim and release it.
	featureMissedWaitStays feature = level9

	// featureAnyAnswerLabel lets masking read the answers whose label is not followed by a colon.
	featureAnyAnswerLabel feature = level9

	// featureConfirmLooseStops confirms the opt-outs that Twilio may not recognise.
	featureConfirmLooseStops feature = level9

	// featureStopConfirmationCap lets confirmations of a STOP use more of the daily cap than other
	// automatic texts.
	featureStopConfirmationCap feature = level9

	// featureUnlinkLookUp adds MarkWrongPerson, and asks staff before a ticket of ReachPatron closes automatically.
	featureUnlinkLookUp feature = level9

	// featureEmailEndsLateOffer withdraws an Offer.Late when the owner creates a ticket with a reply.
	featureEmailEndsLateOffer feature = level9

	// featureDisownAnyLink adds Identity.Linked, and bars the identities that DisownChanges unlinks.
	featureDisownAnyLink feature = level9

	// featureUndoDismiss lets UndoChat return a dismissed chat to the missed list.
	featureUndoDismiss feature = level9

	// featureUndoCloseKeepsWait makes a chat await a reply again when closing it is undone, even if its
	// ticket awaits one too.
	featureUndoCloseKeepsWait feature = level9

	// featureAnswerCheck asks staff before it closes a ticket with a forward or a holding reply.
	featureAnswerCheck feature = level9

	// featureCurrentDrafts refuses to send or save a superseded version of a draft.
	featureCurrentDrafts feature = level9

	// featureJointEntries makes a person's erasure keep the notes and forwards that were written while
	// their ticket was merged with another patron's.
	featureJointEntries feature = level9

	// featureExactErasure makes an erasure keep longer names and the chat of a ticket's former patron. It
	// follows quotes across a split, renames draft FAQs, records erasedMail, and adds no ticket entries.
	featureExactErasure feature = level9

	// featureRemainingCopies keeps the copies of a reply to merged tickets connected when one is erased.
	featureRemainingCopies feature = level9

	// featureRedactRefusedReplies redacts a reply together with the note that its refused email became.
	featureRedactRefusedReplies feature = level9

	// featureUndoKeepsWaits keeps UndoReply from ending a wait that was running before it, and from
	// taking a colleague's email to the desk alone for an answer.
	featureUndoKeepsWaits feature = level9

	// featureDistinctCc adds an address only once to the Cc of a ticket without a requester's address.
	featureDistinctCc feature = level9

	// featureErasureState adds Ticket.Erasure.
	featureErasureState feature = level9

	// featureErasedImports keeps an erased conversation from being imported again. An import records and
	// counts a conversation with its first lines, and its undo leaves erased ones.
	featureErasedImports feature = level9

	// featureExactRedaction matches a redacted phrase across line breaks and never in placeholders, deletes
	// a chat file with its whole name, and records redactions in the audit log.
	featureExactRedaction feature = level9

	// featureDiscardedFiles deletes the files that leave a draft without being sent.
	featureDiscardedFiles feature = level9

	// featureTrimmedText stores the text that was trimmed from an email, and discards or flags an email
	// that quotes removed text.
	featureTrimmedText feature = level9

	// featureHealthState keeps the nodes' settings under HealthPrefix out of the audit log.
	featureHealthState feature = level9

	// featureReadMarkers adds MoveReadMarker and MoveWebPosition. Earlier notifications count as read.
	featureReadMarkers feature = level9

	// featureWrongPerson adds RemoveIdentity.WrongPerson, and stops linking a directory entry by username
	// alone to an account from which another user was unlinked.
	featureWrongPerson feature = level9

	// featureLinksFollowCreator revokes a link once its creator could no longer create it.
	featureLinksFollowCreator feature = level9

	// featureResetRevokesLinks revokes an account's calendar link, and the links that it created for
	// colleagues, whenever its device passwords are revoked together.
	featureResetRevokesLinks feature = level9

	// featureFormerDirectories extends idle expiry to the accounts of a directory that was removed.
	featureFormerDirectories feature = level9

	// featureTraineeTickets lets trainees create the ticket of their own chat.
	featureTraineeTickets feature = level9

	// featureRepeatCorrectsAddress passes the address in a repeated OpenTicket on to the chat's ticket.
	featureRepeatCorrectsAddress feature = level9

	// featureStaffAddresses keeps a patron from replacing an address that staff entered, and opens the ticket.
	featureStaffAddresses feature = level9

	// featureUnownedReplyWaits keeps the ticket of an emailed chat reply open if its author cannot have it.
	featureUnownedReplyWaits feature = level9

	// featureClaimedNotMissed leaves Ticket.Missed unset for the emailed reply of a chat claimed in time.
	featureClaimedNotMissed feature = level9

	// featureSingleAnswer saves only a colleague's first answer to a question as a note, and tells them.
	featureSingleAnswer feature = level9

	// featureQuestionText adds QuestionText.
	featureQuestionText feature = level9

	// featureAutoOffline adds AutoOfflineSetting.
	featureAutoOffline feature = level9

	// featureDraftAudience keeps a draft reply with the patron for whom it was written.
	featureDraftAudience feature = level9

	// featureMisaddressedMail adds AbandonForward and AddToDraft.Formatted.
	featureMisaddressedMail feature = level9

	// featureUnsentText adds DisplaceHeld and SetDraftOmitted.
	featureUnsentText feature = level9

	// featureXMPPDraftFiles lets XMPP clients remove a draft's files and lines separately.
	featureXMPPDraftFiles feature = level9

	// featureBouncePerAddress marks only the addresses that bounced permanently as failed, instead of
	// all that the same report lists.
	featureBouncePerAddress feature = level9

	// featureColleagueMailPart files a colleague's answer in its patron's own part of a merged ticket,
	// even if it also went to an outsider.
	featureColleagueMailPart feature = level9

	// featureOwnThreadRetention keeps other tickets' threading records for the same Message-ID when
	// retention masks a ticket.
	featureOwnThreadRetention feature = level9

	// featureDisableDropsLinks revokes an account's unused links however it is disabled.
	featureDisableDropsLinks feature = level9

	// featureChatReplyKeepsSnooze keeps a ticket snoozed when a repeated OpenTicket answers its patron.
	featureChatReplyKeepsSnooze feature = level9

	// featureWrapUpDespiteHeldMail keeps a chat's question listed if only a held email keeps its ticket open.
	featureWrapUpDespiteHeldMail feature = level9

	// featureUndoWakesTicket opens a ticket if UndoReply cannot restore the snooze that the reply ended.
	featureUndoWakesTicket feature = level9

	// featureForwardedPlaceholders keeps the status and snooze of a forwarded ticket when its chat resumes.
	featureForwardedPlaceholders feature = level9

	// featureUndoKeepsPendingTickets makes ContinueUndo keep an imported chat whose ticket awaits an address.
	featureUndoKeepsPendingTickets feature = level9

	// featureRequeueOfflineClaims requeues a chat that was claimed without a live session when its owner
	// is signed out.
	featureRequeueOfflineClaims feature = level9
)

// Features of level 10.
const (
	// featureGuardedAddresses lets only staff who may read an answered ticket change its patron's
	// address. A correction cancels unsent copies, and only whole addresses count as given by a patron.
	featureGuardedAddresses feature = level10

	// featureReturnedNotices makes no ticket of a report about one of the desk's notices, and revokes an
	// invitation or reset link that comes back in incoming mail.
	featureReturnedNotices feature = level10

	// featureRecoveredPanics makes Apply roll back and refuse a command that panics.
	featureRecoveredPanics feature = level10
)

// Features of level 11.
const (
	// featureProposalStopsReplies fails a ticket's unsent emails to the patron when its first address
	// proposal arrives, if accepting the proposal would resend them.
	featureProposalStopsReplies feature = level11

	// featureRemovedCcStopsReplies cancels the unsent copies of replies to an address that is removed from Cc.
	featureRemovedCcStopsReplies feature = level11

	// featureCorrectionStopsLetters deletes a chat's unsent transcript links and verification codes when
	// their recipient's address is corrected.
	featureCorrectionStopsLetters feature = level11
)

// Features of level 12.
const (
	// featureUnkeptChatTickets deletes a ticket's text when it is anonymised, if the patron of its chat
	// asked not to keep that chat.
	featureUnkeptChatTickets feature = level12

	// featureViewerContacts still alerts the admins or a library's leads if all safeguarding contacts
	// are viewers, who cannot open chats.
	featureViewerContacts feature = level12

	// featureOmittedCc deselects each Cc that the requester's email omits.
	featureOmittedCc feature = level12

	// featureProposalStopsChatReplies does not email an unseen chat reply while an address proposal
	// waits, if accepting the proposal would resend it.
	featureProposalStopsChatReplies feature = level12

	// featureMailDraftFiles keeps the attachments of an emailed reply that becomes a draft.
	featureMailDraftFiles feature = level12

	// featureBounceNotices emails the assignee when a reply bounces.
	featureBounceNotices feature = level12

	// featureFailedTransferOwed makes a chat's owner owe an answer after a manual transfer fails.
	featureFailedTransferOwed feature = level12
)

// Features of level 13.
const (
	// featureUndoKeepsOmittedCc leaves a Cc deselected when a reply is undone, if the requester has
	// omitted that Cc since the reply was written. The same goes for a draft whose recipients are pinned.
	featureUndoKeepsOmittedCc feature = level13

	// featureUnsentReplyNotices tells the owner of a reply address when an email to it becomes a note
	// because its sender is not verified or not staff.
	featureUnsentReplyNotices feature = level13
)

// Features of level 14.
const (
	// featureBoundMailTokens binds the tokens in outgoing email to the creation time of their ticket or
	// email. Earlier releases cannot verify those. Apply does not depend on it.
	featureBoundMailTokens feature = level14

	// featureRepeatAudience treats an email as a repeat only if it asks the same department for the same
	// patron and Cc recipients. A patron's forward to another department is recorded in the ticket that it
	// joins.
	featureRepeatAudience feature = level14

	// featureHeldReplyKeepsChoice asks for a draft's recipients again if an emailed reply enters an empty
	// draft for which others were chosen.
	featureHeldReplyKeepsChoice feature = level14

	// featureHeldMailNotices tells the assignee when an email is held for review, and an author when the
	// flood limit stops their reply or they have reached the limit on such notices.
	featureHeldMailNotices feature = level14
)

// Features of level 15.
const (
	// featurePatronTexts adds a department's texts for patrons, the end of its outage notice, the
	// names of its special days, and Library.PrivacyURL.
	featurePatronTexts feature = level15

	// featureColleagueAbsences lets leads and admins set a colleague's out of office.
	featureColleagueAbsences feature = level15
)

// Features of level 16.
const (
	// featurePeriods adds Department.Periods.
	featurePeriods feature = level16

	// featureDepartmentStaffNotice adds Department.StaffNotice and its end.
	featureDepartmentStaffNotice feature = level16

	// featureTagRenames adds Department.FormerTags. Apply does not depend on it, because only RenameTag
	// fills that list.
	featureTagRenames feature = level16

	// featureAskPlaces adds ClosingField.Ask.
	featureAskPlaces feature = level16

	// featureFAQHistory keeps the text that a save or an import replaces, and deleted FAQs.
	featureFAQHistory feature = level16

	// featureFeaturedFAQs adds FeatureFAQ.
	featureFeaturedFAQs feature = level16
)

// SPDX-License-Identifier: Apache-2.0

package desk

// recordType declares a type of record.
type recordType struct {
	zero    record
	indexes []Index

	// For the privacy documentation: the records' content, their retention period and its reason.
	holds, until, why string
	patrons           string // see RetentionRule.Patrons

	// expire removes expired records and returns their number. It is nil if they never expire, or if
	// other code removes them.
	expire func(*state) int
}

// recordTypes declares every record type. It drives the store, retention, docs/admin/privacy.md and the
// privacy page for patrons.
var recordTypes = []recordType{
	{
		zero:  &meta{},
		holds: "counters", until: untilDesk, why: whyWork,
	},
	{
		zero:    &keyRecord{},
		indexes: []Index{byExpiry},
		expire:  expireBy(byExpiry, func(_ *state, k *keyRecord) Time { return k.Expires }),
		holds:   "request results, by idempotency key",
		until:   "for patrons, the chat is anonymised; for others, " + untilDay,
		why:     "a retried request must not run twice",
		patrons: RetainedChats,
	},
	{
		zero: &Event{}, indexes: []Index{byTime, byChat, byAccount, byDepartment},
		expire: expireBy(byTime, func(_ *state, e *Event) Time { return e.At.Add(eventTTL) }),
		holds:  "events, without message text", until: "7 days have passed",
		why: "browsers and XMPP clients can catch up",
	},
	{
		zero: &Timer{}, indexes: []Index{byTime},
		holds: "timers", until: "they are due", why: whyWork,
	},
	{
		zero:  &Setting{},
		holds: "desk settings", until: "they are changed", why: whyWork,
	},
	{
		zero:  &Node{},
		holds: "cluster members", until: untilDesk, why: "a removed node must not rejoin",
	},
	{
		zero:  &Department{},
		holds: "departments", until: untilDesk, why: whyWork,
	},
	{
		zero:    &Library{},
		indexes: []Index{byDepartment},
		holds:   "libraries that share the desk, and their profiles",
		until:   "they are removed; their names stay",
		why:     whyWork,
	},
	{
		zero:  &Calendar{},
		holds: "opening hours and shifts for the coming weeks", until: "the next day", why: whyWork,
	},
	{
		zero: &Staff{}, indexes: []Index{byDepartment},
		holds: "staff accounts: name, role, email address", until: untilDesk, why: "transcripts show who answered",
	},
	{
		zero:  &formerMember{},
		holds: "the departments that staff have left", until: "they rejoin", why: "form routes skip them",
	},
	{
		zero:  &Device{},
		holds: "hashed device passwords", until: "they are revoked", why: "staff sign in with them",
	},
	{
		zero: &Session{}, indexes: []Index{byAccount, byNode, byExpiry},
		expire: expireBy(byExpiry, func(_ *state, o *Session) Time { return o.Ended.Add(keyTTL) }),
		holds:  "staff connections", until: "a day after they ended", why: "a disconnected client can resume",
	},
	{
		zero:  &AccountData{},
		holds: "private data stored by XMPP clients",
		until: "the client removes it; surplus read markers are dropped sooner",
		why:   "clients keep their settings on the server",
	},
	{
		zero:  &position{},
		holds: "read positions of XMPP clients", until: untilAccount, why: "nothing is shown twice",
	},
	{
		zero: &readMarker{}, indexes: []Index{byExpiry},
		expire: expireBy(byExpiry, func(_ *state, m *readMarker) Time { return m.At.Add(readMarkerTTL) }),
		holds:  "how far staff have read their notifications and team chat",
		until:  "31 days have passed",
		why:    "unread messages wait for them",
	},
	{
		zero: &HeldText{}, indexes: []Index{byTime},
		expire: expireBy(byTime, func(s *state, t *HeldText) Time { return t.At.Add(s.timeout(TimeoutHeldText)) }),
		holds:  "staff messages held for confirmation", until: "10 minutes have passed", why: "they can still be sent",
	},
	{
		zero:    &Correction{},
		indexes: []Index{byTime},
		expire:  expireBy(byTime, func(_ *state, c *Correction) Time { return c.At.Add(correctionTTL) }),
		holds:   "IDs of message corrections from XMPP clients",
		until:   "a day has passed",
		why:     "a message can be corrected more than once",
	},
	{
		zero:    &resend{},
		indexes: []Index{byTime},
		expire:  expireBy(byTime, func(s *state, r *resend) Time { return r.At.Add(s.timeout(TimeoutHeldText)) }),
		holds:   "hashes of staff messages",
		until:   "10 minutes have passed",
		why:     "a resent message isn't duplicated",
	},
	{
		zero:    &DirectMessage{},
		indexes: []Index{byAccount, byPair},
		expire:  expireWith(ByKey, func(_ *state, m *DirectMessage) Time { return m.At.Add(messageTTL) }, (*state).removeMessage),
		holds:   "messages between staff",
		until:   "30 days have passed",
		why:     "colleagues can read them later",
	},
	{
		zero:  &Stanza{},
		holds: "original XMPP stanzas of messages between staff",
		until: "30 days have passed",
		why:   "colleagues can read them later",
	},
	{
		zero:  &Presence{},
		holds: "staff presence and status messages",
		until: "the connection ends",
		why:   "colleagues see it",
	},
	{
		zero:    &Chat{},
		indexes: []Index{byToken, byState, byOwner, byGuest, byNode, byToTag, byEnd, byEmail, byTexts, byOpened, byTime},
		expire:  (*state).expireConversations,
		holds:   "names, addresses and free-text fields of a chat; after that, only its times, tags, options and rating",
		until:   untilRetentionEnds,
		why:     "staff can follow up; the rest is kept for statistics",
		patrons: RetainedChats,
	},
	{
		zero:    &ChatMessage{},
		holds:   "chat transcripts; after that, with email addresses and long numbers removed",
		until:   untilRetentionEnds + "; the rest after ten years, or the configured period",
		why:     "staff can look up how something was answered",
		patrons: RetainedChats,
	},
	{
		zero:   &lateAddition{},
		expire: (*state).expireLateAdditions,
		holds:  "IDs of anonymised chats and tickets to which text was added",
		until:  "the retention period has passed again",
		why:    "the new text expires too",
	},
	{
		zero:    &UrgentChat{},
		indexes: []Index{byAccount},
		holds:   "calls for help, and who responded",
		until:   "a safeguarding contact resolves it",
		why:     "the library's duty of care",
		patrons: RetainedChats,
	},
	{
		zero: &Ticket{}, indexes: []Index{byTurn, byAssignee, byChat, byEmail, byEnd, byTexts, byOpened},
		holds: "name, addresses, subject and free-text fields of a ticket; after that, only its times, tags and options",
		until: untilRetentionEnds,
		why:   "staff reply by email; the rest is kept for statistics", patrons: RetainedMail,
	},
	{
		zero:    &TicketEntry{},
		indexes: []Index{byTime, byHash, byReference, byFlagged},
		holds:   "ticket messages; after that, with email addresses and long numbers removed",
		until:   untilRetentionEnds + "; the rest after ten years, or the configured period",
		why:     "staff can look up how something was answered",
		patrons: RetainedMail,
	},
	{
		zero:    &PendingTicket{},
		holds:   "pending requests to create a ticket from a chat",
		until:   "the ticket exists, or the chat is dismissed or anonymised",
		why:     "the patron has yet to give an email address",
		patrons: RetainedChats,
	},
	{
		zero:  &entryMessages{},
		holds: "references from a ticket to chat messages",
		until: untilDesk,
		why:   "the ticket shows these messages; the record holds only IDs",
	},
	{
		zero:    &Draft{},
		indexes: []Index{byChat},
		holds:   "draft replies and notes, and who is typing",
		until:   "they are sent or discarded, or the ticket is anonymised",
		why:     "nothing typed is lost",
		patrons: RetainedMail,
	},
	{
		zero:    &NewTicketDraft{},
		indexes: []Index{byExpiry},
		expire:  expireBy(byExpiry, func(_ *state, d *NewTicketDraft) Time { return d.Expires }),
		holds:   "unfinished Create ticket forms",
		until:   "they are submitted or discarded, or a week after the last change",
		why:     "nothing typed is lost",
		patrons: RetainedMail,
	},
	{
		zero:    &sendUndo{},
		indexes: []Index{byExpiry},
		expire:  expireBy(byExpiry, func(_ *state, u *sendUndo) Time { return u.Expires }),
		holds:   "a ticket's status, assignee and addresses before a reply",
		until:   "the reply can no longer be unsent",
		why:     "Undo send restores them",
		patrons: RetainedMail,
	},
	{
		zero:  &mailDoubt{},
		holds: "emails whose delivery is uncertain", until: "the outcome is known", why: "retries are limited",
	},
	{
		zero:  &MailActivity{},
		holds: "when email was last received and sent", until: untilDesk, why: "admins notice problems",
	},
	{
		zero:    &MailOut{},
		indexes: []Index{byTime, byState, byChat, byMessage, byExpiry, byHash},
		expire:  expireBy(byExpiry, func(_ *state, m *MailOut) Time { return m.QueuedAt.Add(noticeTTL) }),
		holds:   "outgoing emails",
		until:   "the ticket is anonymised; for notifications, 31 days have passed",
		why:     "undelivered emails can be resent",
		patrons: RetainedMail,
	},
	{
		zero:  &MailIn{},
		holds: "a hash of each incoming email, with its ticket number", until: untilDesk,
		why: "rereading a mailbox creates no duplicates",
	},
	{
		zero: &mailID{}, indexes: []Index{byChat},
		holds: "the ticket and sender of each email", until: "the ticket is anonymised",
		why: "replies are threaded into the right ticket", patrons: RetainedMail,
	},
	{
		zero: &sender{}, indexes: []Index{byTime},
		expire: expireBy(byTime, func(_ *state, f *sender) Time { return f.Last.Add(senderTTL) }),
		holds:  "counts of emails received from, and automatic replies sent to, each address", until: "24 hours after the last email",
		why: "mail loops are prevented", patrons: RetainedMail,
	},
	{
		zero:    &spammer{},
		indexes: []Index{byTime},
		expire:  expireBy(byTime, func(_ *state, m *spammer) Time { return m.ends() }),
		holds:   "senders marked as spam",
		until:   "staff undo it, or the retention period has passed since the last message; at most a year, or 30 days on a form",
		why:     "staff only need to mark a sender once",
		patrons: RetainedMail,
	},
	{
		zero:  &discardedMail{},
		holds: "hashes of original emails that a redaction or erasure is deleting",
		until: "their attachments have been saved, usually within seconds",
		why:   "other people's attachments are not lost",
	},
	{
		zero:  &heldMail{},
		holds: "emails held for review", until: "staff review it, or the ticket is anonymised",
		why: "its sender may be forged", patrons: RetainedMail,
	},
	{
		zero:  &overlooked{},
		holds: "closed tickets that an upgrade flagged as possibly unanswered",
		until: "staff dismiss the list",
		why:   "no question goes unanswered",
	},
	{
		zero:   &FAQProposal{},
		expire: (*state).expireFAQProposals,
		holds:  "FAQ drafts that staff have proposed from a chat or ticket",
		until:  "a lead decides, or the chat or ticket is anonymised; at most 90 days",
		why:    "a lead can turn them into FAQs",
	},
	{
		zero: &FAQ{}, indexes: []Index{byState},
		holds: "FAQs", until: "they are removed", why: whyWork,
	},
	{
		zero:    &FAQVersion{},
		indexes: []Index{byExpiry},
		expire:  expireBy(byExpiry, func(_ *state, v *FAQVersion) Time { return v.expires() }),
		holds:   "the last ten questions and answers that were replaced in each FAQ",
		until:   "90 days have passed, or a lead deletes the history",
		why:     "a lead can undo an edit",
	},
	{
		zero:    &DeletedFAQ{},
		indexes: []Index{byExpiry},
		expire:  expireWith(byExpiry, func(_ *state, d *DeletedFAQ) Time { return d.expires() }, (*state).removeDeletedFAQ),
		holds:   "deleted FAQs, without their alternative phrasings",
		until:   "90 days have passed, or a lead restores them or deletes them for good",
		why:     "a lead can undo a deletion",
	},
	{
		zero:    &FAQMiss{},
		indexes: []Index{byTime},
		expire:  (*state).expireMisses,
		holds:   "searches with no results, and their counts",
		until:   "the library's shortest retention period has passed since the last search; at most a year",
		why:     "staff can write the missing answers",
		patrons: RetainedSearches,
	},
	{
		zero: &Phrasing{}, indexes: []Index{byTime, byState},
		expire: (*state).expireSettledMisses,
		holds:  "IDs of questions suggested as alternative phrasings for an FAQ, and searches that a lead has reviewed",
		until:  "1,000 newer ones replace it; for a search, as for searches with no results",
		why:    "patrons find FAQs using their own words",
	},
	{
		zero:  &FAQScan{},
		holds: "progress of the search for questions in past chats", until: "the next search starts", why: whyWork,
	},
	{
		zero: &SavedReply{}, indexes: []Index{byHolding},
		holds: "saved replies", until: "they are removed", why: whyWork,
	},
	{
		zero:    &OneTimeLink{},
		indexes: []Index{byExpiry, byAccount},
		expire:  expireBy(byExpiry, func(_ *state, l *OneTimeLink) Time { return l.Expires.Add(keyTTL) }),
		holds:   "hashed one-time sign-in links",
		until:   "a day after they expired",
		why:     "staff sign in for the first time",
	},
	{
		zero:    &AccountChangeNotice{},
		indexes: []Index{byExpiry, byTime, byToken},
		expire:  expireBy(byExpiry, func(_ *state, n *AccountChangeNotice) Time { return n.Expires() }),
		holds:   "account change notifications",
		until:   "7 days have passed",
		why:     "staff can report a change they didn't make",
	},
	{
		zero:  &WebPassword{},
		holds: "hashed staff passwords", until: "they are changed", why: "staff sign in with them",
	},
	{
		zero: &WebSession{}, indexes: []Index{byExpiry, byAccount},
		expire: expireBy(byExpiry, func(_ *state, w *WebSession) Time { return w.Expires }),
		holds:  "hashed staff session tokens", until: "they expire", why: "staff stay signed in",
	},
	{
		zero: &webBrowser{}, indexes: []Index{byExpiry},
		expire: expireBy(byExpiry, func(_ *state, b *webBrowser) Time { return b.Expires }),
		holds:  "the browser of each session", until: "it expires", why: "staff can tell their sessions apart",
	},
	{
		zero:  &PushKey{},
		holds: "the Web Push (VAPID) key, encrypted", until: untilDesk, why: "it identifies the desk to push services",
	},
	{
		zero:    &WebPushSubscription{},
		indexes: []Index{byExpiry, byAccount},
		expire:  expireWith(byExpiry, func(_ *state, b *WebPushSubscription) Time { return b.Expires }, (*state).removePushBrowser),
		holds:   "Web Push subscriptions, encrypted",
		until:   "the user signs out of that browser, or it is unused for 60 days",
		why:     "staff are notified of chats there",
	},
	{
		zero:    &PushDevice{},
		indexes: []Index{byExpiry},
		expire:  expireWith(byExpiry, func(_ *state, d *PushDevice) Time { return d.Expires }, (*state).removePushDevice),
		holds:   "XMPP push registrations, encrypted",
		until:   "the device's password is revoked, or it is unused for 60 days",
		why:     "sleeping phones are woken for chats",
	},
	{
		zero:    &PushRefusal{},
		indexes: []Index{byExpiry},
		expire:  expireBy(byExpiry, func(_ *state, p *PushRefusal) Time { return p.Expires }),
		holds:   "unlisted XMPP push services that staff's devices asked for",
		until:   "7 days have passed, or the device registers or its password is revoked",
		why:     "admins learn why a phone doesn't ring",
	},
	{
		zero:  &SecondFactor{},
		holds: "two-factor authentication secrets, encrypted", until: "they are removed", why: "staff sign in with them",
	},
	{
		zero:    &Ban{},
		indexes: []Index{byExpiry},
		expire:  expireBy(byExpiry, func(_ *state, b *Ban) Time { return b.Until }),
		holds:   "a banned patron's browser token, and a keyed hash of their IP address",
		until:   "24 hours have passed",
		why:     "staff are protected from abuse",
		patrons: RetainedBans,
	},
	{
		zero:    &Identity{},
		indexes: []Index{byAccount},
		holds:   "staff identities in OIDC or LDAP, and the last sign-in time",
		until:   "the identity changes",
		why:     "staff use single sign-on",
	},
	{
		zero:   &UsernameConflict{},
		expire: expireConflicts,
		holds:  "names and email addresses of LDAP and single sign-on users who conflict with an account, visible to admins only",
		until:  "an admin links the accounts; if undecided, the user leaves the directory or makes no single sign-on for 30 days",
		why:    "account takeover is prevented",
	},
	{
		zero:    &SignInReport{},
		indexes: []Index{byTime},
		expire:  expireBy(byTime, func(_ *state, a *SignInReport) Time { return a.At.Add(signInReportTTL) }),
		holds:   "groups reported by OIDC or LDAP at recent sign-ins, visible to admins only; rejected users aren't named",
		until:   "30 days have passed, or 50 others have signed in",
		why:     "admins choose which groups get access",
	},
	{
		zero:  &Duty{},
		holds: "which staff are on duty or away, and who covers for them",
		until: untilAccount,
		why:   "chats ring for the right staff",
	},
	{
		zero:  &waitHour{},
		holds: "hourly wait time counts", until: "28 open days have passed",
		why: "patrons see an estimated wait",
	},
	{
		zero:  &firstWait{},
		holds: "the wait time of each chat", until: untilDesk, why: "statistics; it holds no personal data",
	},
	{
		zero:    &joinToken{},
		indexes: []Index{byExpiry},
		expire:  expireBy(byExpiry, func(_ *state, j *joinToken) Time { return j.Expires.Add(keyTTL) }),
		holds:   "hashed join tokens",
		until:   "a day after they expired",
		why:     "new nodes join with them",
	},
	{
		zero:  &ca{},
		holds: "the cluster CA, encrypted", until: untilDesk, why: "nodes authenticate each other",
	},
	{
		zero:  &Rota{},
		holds: "shifts", until: "they are changed", why: "chats ring for the staff on duty",
	},
	{
		zero:  &RotaGrace{},
		holds: "who stays on duty when a first rota begins", until: untilDay, why: "starting a rota doesn't take anyone offline",
	},
	{
		zero: &ShiftOffer{}, indexes: []Index{byTime, byAccount},
		expire: expireBy(byTime, func(_ *state, o *ShiftOffer) Time { return o.Give.Interval.From }),
		holds:  "shift swap requests", until: "the shift begins", why: "colleagues can take them",
	},
	{
		zero:    &File{},
		indexes: []Index{byExpiry, byChat, byAccount, byHash},
		expire:  expireWith(byExpiry, func(_ *state, f *File) Time { return f.Expires }, (*state).expireFile),
		holds:   "names and locations of chat attachments",
		until:   "the chat is anonymised; for files that were never sent and are in no draft, a day has passed",
		why:     "staff and patrons can open them",
		patrons: RetainedFiles,
	},
	{
		zero:    &AuditEntry{},
		indexes: []Index{byAccount, byChat},
		expire:  expireWith(ByKey, func(_ *state, a *AuditEntry) Time { return a.At.Add(auditRetention) }, (*state).expireAudit),
		holds:   "the audit log: sign-ins, permission changes, searches, access to colleagues' chats and tickets, responses to calls for help, and exports",
		until:   "two years have passed",
		why:     "accountability; it holds no patron names or message text",
	},
	{
		zero:   &AuditCount{},
		expire: (*state).flushAuditCounts,
		holds:  "counts of searches, failed sign-ins and statistics feed requests",
		until:  "the hour or day is over",
		why:    "they are combined into one audit log entry",
	},
	{
		zero:  &Erasure{},
		holds: "erasure receipts, with record counts",
		until: untilDesk,
		why:   "proof of erasure; it doesn't identify the patron",
	},
	{
		zero:  &erasing{},
		holds: "the subject of a running erasure", until: "the erasure finishes", why: whyWork, patrons: RetainedChats,
	},
	{
		zero: &PatronList{}, indexes: []Index{byHash},
		holds: "a reference to the patron directory file", until: "the next import, or the directory is emptied",
		why: "staff can look up patrons from missed chats",
	},
	{
		zero:  &MailAccount{},
		holds: "mail accounts", until: "they are removed", why: whyWork,
	},
	{
		zero:  &MailSecret{},
		holds: "mail account credentials, encrypted", until: "they are removed", why: whyWork,
	},
	{
		zero:  &MailAccountStatus{},
		holds: "mail account status", until: "they are removed", why: "admins notice problems",
	},
	{
		zero:  &MailTestResult{},
		holds: "mail account test results", until: "they are removed", why: "admins notice problems",
	},
	{
		zero:    &attachments{},
		indexes: []Index{byFile},
		holds:   "names of reply attachments",
		until:   "the ticket is anonymised",
		why:     "staff and patrons can open them",
		patrons: RetainedMail,
	},
	{
		zero:  &StaffAddress{},
		holds: "staff JIDs on the library's own XMPP server", until: "they are changed", why: "staff are notified of chats there",
	},
	{
		zero:  &libraryLink{},
		holds: "which node is connected to the library's own XMPP server",
		until: "another node connects",
		why:   "staff are warned about messages lost in an outage",
	},
	{
		zero:  &StaffMail{},
		holds: "which staff reply to tickets by email", until: "they turn it off", why: whyWork,
	},
	{
		zero:  &askableStaff{},
		holds: "accounts that patrons can ask for by name", until: "they withdraw their consent", why: whyWork,
	},
	{
		zero:  &staffSignature{},
		holds: "staff members' email signatures", until: "they clear it", why: whyWork,
	},
	{
		zero:  &StaffNotice{},
		holds: "pending email notifications to staff", until: "they are sent", why: whyWork,
	},
	{
		zero:  &queueSubscription{},
		holds: "which staff are emailed about a department's unassigned tickets", until: "they turn it off", why: whyWork,
	},
	{
		zero: &queueDigest{}, indexes: []Index{byTime},
		holds: "ticket numbers for the next queue notification", until: "it is sent", why: "bursts are combined",
	},
	{
		zero:  &overdueWatch{},
		holds: "numbers of tickets that may become overdue", until: "staff handle them, or are reminded", why: "staff get one reminder",
	},
	{
		zero:  &MailObservations{},
		holds: "observed mail server behaviour",
		until: "the next test",
		why:   "the desk can tell replies from copies of sent mail",
	},
	{
		zero:  &Room{},
		holds: "subjects of department rooms", until: "they are changed", why: "staff read them",
	},
	{
		zero: &Occupant{}, indexes: []Index{byAccount},
		holds: "which staff are in a room", until: "the connection ends", why: "colleagues see it",
	},
	{
		zero: &RoomMessage{}, indexes: []Index{byTime},
		expire: expireBy(byTime, func(_ *state, m *RoomMessage) Time { return m.At.Add(messageTTL) }),
		holds:  "messages in department rooms", until: "30 days have passed", why: "colleagues can read them later",
	},
	{
		zero:  &DeskKey{},
		holds: "hashes of the desk's keys", until: untilDesk, why: "nodes can choose the right decryption key",
	},
	{
		zero: &erasedMail{}, indexes: []Index{byExpiry},
		expire: expireBy(byExpiry, func(_ *state, m *erasedMail) Time { return m.Expires }),
		holds:  "short hashes of the Message-IDs of erased emails", until: "a year has passed",
		why: "replies that may quote them are flagged",
	},
	{
		zero: &faqBefore{}, indexes: []Index{byExpiry},
		expire: expireBy(byExpiry, func(_ *state, b *faqBefore) Time { return b.Expires }),
		holds:  "FAQs as they were before an import", until: untilDay, why: "it can be undone",
	},
	{
		zero: &importItem{}, indexes: []Index{byExpiry},
		expire: expireBy(byExpiry, func(_ *state, i *importItem) Time { return i.Expires }),
		holds:  "staff added by an import, and saved replies as they were before it", until: untilDay,
		why: "it can be undone",
	},
	{
		zero:  &TimeStatus{},
		holds: "recent jumps of the clock", until: untilDesk, why: "a wrong clock must not delete data",
	},
	{
		zero:  &BackupStatus{},
		holds: "nightly backup status", until: untilDesk, why: "admins notice problems",
	},
	{
		zero: &ChatSlots{}, indexes: []Index{byChat},
		holds: "the chat assigned to each chat slot", until: "the slot is reused",
		why: "messages reach the right patron",
	},
	{
		zero:    &Import{},
		indexes: []Index{byHash},
		expire:  (*state).expireImports,
		holds:   "IDs of imported chats and tickets, and the file during the import",
		until:   untilDesk,
		why:     "they are needed to sort lists by date",
	},
	{
		zero:  &sweep{},
		holds: "the progress of background checks on old records", until: untilDesk, why: "no record is checked twice",
	},
	{
		zero:  &CertificateItem{},
		holds: "the shared TLS certificate, its key and the ACME account, encrypted",
		until: untilDesk,
		why:   "browsers trust the desk",
	},
	{
		zero:  &certificateLock{},
		holds: "which node is ordering a certificate", until: "10 minutes have passed", why: "only one node orders at a time",
	},
	{
		zero: &APIKey{}, indexes: []Index{byToken},
		holds: "hashed API keys, and when each was last used", until: "they are revoked", why: "other systems authenticate with them",
	},
	{
		zero:  &SMSNumber{},
		holds: "the library's SMS numbers, with encrypted secrets", until: "they are removed", why: whyWork,
	},
	{
		zero: &SMSOut{}, indexes: []Index{byState, byMessage},
		holds: "the delivery status of outgoing texts", until: untilRetentionEnds, why: "staff see whether a reply arrived",
	},
	{
		zero: &smsReceipt{}, indexes: []Index{byExpiry},
		expire: expireBy(byExpiry, func(_ *state, m *smsReceipt) Time { return m.Expires }),
		holds:  "the gateway's IDs of incoming texts", until: "30 days have passed", why: "no text is filed twice",
	},
	{
		zero:  &smsOptOut{},
		holds: "keyed hashes of phone numbers that texted STOP", until: "they text START", why: "an opt-out must outlast erasure",
	},
	{
		zero:  &Webhook{},
		holds: "webhook endpoints, encrypted",
		until: "they are removed",
		why:   whyWork,
	},
	{
		zero:    &WebhookMessage{},
		indexes: []Index{byExpiry},
		expire:  expireWith(byExpiry, func(_ *state, m *WebhookMessage) Time { return m.Until }, (*state).dropWebhookMessage),
		holds:   "chat and ticket IDs of pending webhook deliveries",
		until:   "they are delivered, or three days have passed",
		why:     "no message is lost",
	},
	{
		zero:  &AlertTargets{},
		holds: "the alert targets in each node's configuration, encrypted",
		until: "they are changed",
		why:   "alerts survive a failover",
	},
	{
		zero:  &WebhookStatus{},
		holds: "the last response from each webhook", until: "they are removed", why: "admins notice problems",
	},
	{
		zero:  &Widget{},
		holds: "the widget settings of each department", until: "they are changed", why: whyWork,
	},
	{
		zero:  &widgetLogo{},
		holds: "the logo in each department's widget", until: "it is replaced or removed", why: whyWork,
	},
	{
		zero: &importOrigin{}, indexes: []Index{bySource},
		holds: "hashes of the IDs that imported chats and tickets had in the previous system, and checksums that recognise a repeated import",
		until: untilDesk, why: "related exports can be imported later",
	},
	{
		zero:    &RecordedQuestion{},
		indexes: []Index{byDepartment, byAccount, byImport, bySource, byChat},
		holds:   "questions recorded at the desk or by phone: time, topic, options and staff member",
		until:   untilDesk,
		why:     "statistics; they hold no patron data",
	},
	{
		zero:    &QuestionText{},
		indexes: []Index{byDepartment},
		expire:  (*state).expireQuestionTexts,
		holds:   "the text of recorded questions, if the department stores it",
		until:   "90 days after the question, or the department's retention period",
		why:     "staff can look up what was asked",
		patrons: RetainedQuestions,
	},
	{
		zero:    &QuestionImport{},
		indexes: []Index{byExpiry},
		expire:  expireBy(byExpiry, func(_ *state, i *QuestionImport) Time { return i.Expires }),
		holds:   "who imported recorded questions, and how many",
		until:   untilDay,
		why:     "it can be undone",
	},
}

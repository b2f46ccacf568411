// SPDX-License-Identifier: Apache-2.0

// Package desk is the domain of a chat desk: its records, everything that can happen to them, and
// who may do it. It imports only the standard library and its own internal/mask. DESIGN.md shows the
// life cycles of chats and tickets.
//
// A [Command] is a proposed change, such as ClaimChat. The cluster appends it to its replicated
// log, in an [Envelope] that names the [Actor] and carries the leader's time. Every node then calls
// [Apply] for every entry of the log, in the same order. Apply checks the actor's permissions ([Can]),
// changes records, and returns a [Result] or a refusal, which is an *[Error].
//
// The desk's data are records: a [Chat], a [ChatMessage], a [Ticket], a member of [Staff]. [Tables] lists
// their types and indexes. An [Event] is a record too: it describes a change and its audience, but
// never contains message text. Apply reads and writes records through a [Tx], a transaction of the
// node's store.
//
// Other packages don't see transactions. They use a [Store]: Do proposes a command, View
// reads, Subscribe yields the events of a [Topic] as they are applied. Within View, a [Reader] answers
// queries on one consistent state, limited to what its actor may read.
//
// # Determinism
//
// Nodes that have applied the same log must hold the same records, byte for byte; [CheckDigest]
// stops a node that doesn't. Apply therefore uses no clock, no randomness, no goroutines and no
// I/O. Its only time is the envelope's, and anything random or looked up elsewhere comes with the
// command. It does depend on Go's Unicode tables, whose version can differ between two builds.
//
// During an upgrade, nodes of two versions apply the same log. A change in what Apply does with an
// existing command must therefore wait for a higher feature level ([Level]), which the desk reaches
// once every node supports it. The same is true of a new field: it is tagged with its level and empty
// below it. Fixing a panic is such a change too, because older nodes refuse the command ([Internal]).
//
// Apply has no rules for a level below [Floor], the previous release's. [Migrate] converts older records.
//
// # Hooks
//
// Some rules run for every command, so its apply method does not show them. They are listed in order.
//
// put runs these before it writes a record. The last two also run in add and remove:
//
//	dropLater            clears the fields of later feature levels; also in add
//	markIfNotErased      keeps a ticket's subject from passing for an erasure
//	shareTicket          updates loadTicket's cache
//	trackTicket          notes a ticket's stored version, for updateQueues
//	trackLateAddition    notes text that is added to a masked chat or ticket, for retention
//	trackDraftFiles      notes files that enter or leave a draft, for settleDraftFiles
//	trackAuditFields     notes changed fields, for flushAuditChanges
//
// emit runs these after it stores an event:
//
//	notifyWebhooks       queues webhook messages
//	expectWake           gives the sleeping devices that it rings a deadline for connecting
//
// state.apply runs these before the command:
//
//	dropLater            clears the command's fields of later feature levels
//	recordedResult        answers a repeated idempotency key
//	sessionOver          refuses a stanza of a session that has ended
//	linkLost             refuses a stanza from a lost component link
//	runUnlessPaused      skips Expire and DisableIdleAccounts after a clock jump
//	run                  checks the permission in commandList
//
// It calls undo after a refusal, and otherwise these:
//
//	endLapseOnActivity   ends the actor's standby lapse
//	recordActivity       marks the actor as responsive
//	moveWaits            updates who is waiting in the chats that changed
//	updateQueues         handles tickets that entered or left a queue, or have news
//	settleDraftFiles     keeps or releases the files of changed drafts
//	flushAuditChanges    writes the audit entries for changed fields
//
// In both cases, recordResult then stores the result and finish stores the counters.
//
// # Files
//
// A file's prefix names its subject. Queries are in the subject's files, the longer ones in *_read.go.
//
//	access         permissions
//	api            the staff API
//	audit          the audit log
//	auth           sign-in, passwords, two-factor authentication and one-time links
//	chat           chats, who waits for a reply, pre-chat questions and chat slots
//	department     departments, and their custom fields, tags and widgets
//	erase          erasing a patron's data, and whose data a record is
//	faq            FAQs, their phrasings and suggestions
//	file           uploads and attachments
//	import         imports and their undo
//	library        libraries that share a desk
//	mail, sms      incoming and outgoing messages
//	node           nodes, keys, certificates, backups and restores
//	patron         the patron directory, and contacting a patron
//	redact         redaction
//	retention      retention periods and masking
//	rota           opening hours and shifts
//	saved_reply    saved replies
//	search         the types of staff searches
//	setting        desk-wide settings
//	staff          accounts, availability, direct messages, rooms and push notifications
//	stats          statistics and recorded questions
//	ticket         tickets, drafts and queues
//	webhook        webhooks
//
// The machinery has plain names:
//
//	apply, command, state, tx      applying a command
//	codec, record, key, digest     encoding, tables and checksums
//	event, store, read             what front ends subscribe to and read
//	error, value, text             refusals, the values of results, and validating text
//	time, timeout, timer           desk time and its jumps, configurable durations, and deadlines
//	level, feature, migrate        feature levels, and converting older data
//	verify                         checking a desk's records against each other
package desk

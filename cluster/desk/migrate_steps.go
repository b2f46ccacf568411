// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// migrateRecords runs the migration steps of the levels above from, up to and including to. The
// steps call today's rules, whichever level they belong to. On an empty desk, they must write the
// same records as in the previous release, whose nodes may apply a new desk's RaiseLevel.
func (s *state) migrateRecords(from, to uint64) {
	passes := func(level uint64) bool { return from < level && level <= to }

	if passes(4) {
		s.makeOnlyDepartmentDefault()
		s.startTicketMigration()
	}
	if passes(5) {
		s.migrateDraftRecipients()
		s.migrateUsernameConflicts()
		s.migratePatronDirectory()
	}
	if passes(6) {
		s.flagSuppliedHoldingReplies()
	}
	if passes(7) {
		s.keepSubjectNumbers()
		s.watchQueuedTickets()
		s.enableAutoCloseIfUnused()
	}
	if passes(8) {
		s.migrateIdlePeriods()
		s.meta.AlwaysMaskedNames = s.meta.Number == 0
	}
	if passes(9) {
		s.recheckAllLinks()
		s.meta.ReadMarkersSince = s.meta.Seq
	}

	// These emit events, which must come after ReadMarkersSince to count as unread.
	if passes(8) {
		s.migrateForwards()
		s.failOrphanedTexts()
		s.unassignDeparted(byTurn, "")
	}

	if passes(18) {
		s.markProvisionalSlugs()
	}
}

// lastSweptLevel is the highest level at which a desk may have batches of migrateBatch left. They
// follow the steps up to that level, and precede the later ones. A new desk needs none.
const lastSweptLevel = 17

// migrateBatch continues the migrations that earlier releases ran in the background, from a timer or
// in Expire. It reports whether there may be more to do.
func (s *state) migrateBatch() (more bool) {
	if hasTimer(s.tx, TimerTickets, 0) {
		s.stopTimers(0, TimerTickets)
		s.migrateTicketBatch()
		return true
	}

	// The order matters. Summaries need the entries, and an addition would postpone the deletion of a
	// ticket's text.
	return s.summarizeOldTickets() ||
		s.sweepOldRecords() >= batchRecords ||
		s.findOldAdditions() >= batchRecords
}

// makeOnlyDepartmentDefault makes a department the default if it is the only one and there is no default yet.
func (s *state) makeOnlyDepartmentDefault() {
	if all := find[Department](s, Range{}); len(all) == 1 && !all[0].Default {
		all[0].Default = true
		put(s, all[0])
		s.emitDepartment(all[0])
	}
}

// migrateDraftRecipients gives drafts from before level 5 the default recipients, so that they can be sent
// unchanged.
func (s *state) migrateDraftRecipients() {
	for _, d := range find[Draft](s, Range{}) {
		if t := get[Ticket](s, ticketKey(d.Ticket)); t != nil && len(d.Lines) > 0 {
			d.To = s.defaultRecipients(t)
			put(s, d)
		}
	}
}

// migrateUsernameConflicts records a conflict for each account that was linked by username below level 5
// although it seems to have had an owner. The accounts stay linked until an admin decides.
func (s *state) migrateUsernameConflicts() {
	all := slices.DeleteFunc(find[Identity](s, Range{}), func(i *Identity) bool { return !IsDirectory(i.Issuer) })
	if len(all) == 0 {
		return
	}

	// At level 4, the audit log records each time that a node links an existing account.
	joins := map[string][]Time{}
	for a := range each[AuditEntry](s.tx, Range{Index: byAccount, Prefix: string(key("").word(""))}) {
		if account, ok := strings.CutPrefix(a.Of, "sign-in of "); ok {
			joins[account] = append(joins[account], a.At)
		}
	}

	for _, id := range all {
		accountKey := staffKey(id.Account)
		p := get[Staff](s, accountKey)
		since := s.now
		owned := get[WebPassword](s, accountKey) != nil
		addresses := directoryIdentities(s.tx, id.Account, id.Subject)

		// Fewer audited links than URLs mean that the directory created the account itself.
		if at := joins[id.Account]; p != nil && len(at) >= len(addresses) {
			since = at[0]
			predatesLink := func(d *Device) bool { return d.Created <= since }
			owned = owned || p.Role >= RoleAdmin || get[StaffAddress](s, accountKey) != nil ||
				len(identitiesOf(s.tx, id.Account)) > len(addresses) ||
				slices.ContainsFunc(find[Device](s, Range{Prefix: string(accountKey)}), predatesLink)
		}

		if p != nil && owned {
			n := s.usernameConflictOf(id, p)
			n.Joined = since
			put(s, n)
		}
	}
}

// migratePatronDirectory assigns a directory from before level 5 to the first library that employs its
// importer, unless one library covers the whole desk.
func (s *state) migratePatronDirectory() {
	l := get[PatronList](s, patronListKey(""))
	all := find[Library](s, Range{})

	unowned := departmentsOutside(s.tx, all)
	singleTenant := len(all) == 1 && len(unowned) == 0
	if l == nil || singleTenant {
		return
	}

	p := get[Staff](s, staffKey(l.By))
	if i := slices.IndexFunc(all, func(library *Library) bool { return p != nil && library.Employs(p) }); i >= 0 {
		s.movePatrons(l, all[i].ID)
	}
}

// flagSuppliedHoldingReplies flags the holding replies that earlier versions gave a new desk,
// unless staff have rewritten them.
func (s *state) flagSuppliedHoldingReplies() {
	for _, supplied := range []SavedReply{
		{Name: "moment", Text: "One moment"},
		{Name: "team", Text: "I’ll ask my colleagues"},
		{Name: "by-email", Text: "I need a bit more time"},
	} {
		if savedReply := get[SavedReply](s, supplied.key()); savedReply != nil && strings.Contains(savedReply.Text, supplied.Text) {
			savedReply.Holding = true
			put(s, savedReply)
		}
	}
}

// keepSubjectNumbers turns SubjectNumberSetting on for a desk that is in use, because mail filters
// may rely on the number.
func (s *state) keepSubjectNumbers() {
	if s.meta.Number != 0 {
		s.putSetting(SubjectNumberSetting, SettingOn)
	}
}

// watchQueuedTickets gives the tickets that are queued at an upgrade their overdue reminder. As
// always, imported and restored tickets get none.
func (s *state) watchQueuedTickets() {
	var lastRestored uint64
	for _, fork := range Forks(s.tx) {
		lastRestored = max(lastRestored, fork.Number)
	}
	imports := find[Import](s, Range{})

	for _, list := range []TicketState{TicketNew, TicketOpen} {
		for _, t := range find[Ticket](s, Range{Index: byTurn, Prefix: string(key("").word(string(list)))}) {
			imported := slices.ContainsFunc(imports, func(i *Import) bool {
				return i.Kind == ImportedTickets && t.Number >= i.First && t.Number < i.First+i.Count
			})
			if queue := t.queuedIn(); queue != "" && !imported && t.Number > lastRestored {
				put(s, &overdueWatch{Department: queue, Ticket: t.Number})
			}
		}
	}
}

// enableAutoCloseIfUnused gives the default policy to the departments of a desk without chats or
// tickets. A new desk can get its first departments before its feature level has been raised.
func (s *state) enableAutoCloseIfUnused() {
	if s.meta.Number != 0 {
		return
	}

	for _, d := range find[Department](s, Range{}) {
		d.SetCloseAfter(DefaultCloseAfter)
		d.CloseAfterSince = s.now
		put(s, d)
	}
}

// migrateIdlePeriods carries over the idle periods that are running. For accounts that were exempt,
// the next DisableIdleAccounts starts one.
func (s *state) migrateIdlePeriods() {
	for _, id := range find[Identity](s, Range{}) {
		if !id.Missing && !id.CreatedByAdmin {
			id.IdleFrom = id.LastSignIn
			put(s, id)
		}
	}
}

// migrateForwards opens the tickets that have an unanswered forward at an upgrade, unless they are closed.
func (s *state) migrateForwards() {
	for _, list := range unfinishedLists() {
		for _, t := range find[Ticket](s, Range{Index: byTurn, Prefix: string(key("").word(string(list)))}) {
			if s.awaitSilentTeams(t) {
				s.updateState(t)
			}
		}
	}
}

// failOrphanedTexts fails the texts that were queued after their SMS number had been removed.
func (s *state) failOrphanedTexts() {
	for _, m := range find[SMSOut](s, Range{Index: byState}) {
		if get[SMSNumber](s, smsNumberKey(m.Number)) == nil {
			s.refuseSMS(m, FieldSMSNumber)
		}
	}
}

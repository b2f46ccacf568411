// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strings"
)

// MailboxState is what the desk knows about an account's mailbox independently of the IMAP server.
// It survives a change of server and the removal of the account. Like the IMAP cursors, it is
// stored in settings, so it works at every feature level. Only the mailbox's reader writes it.
type MailboxState struct {
	Since  Time   // when the account was added; 0 = no state is stored
	Cursor string // name of the IMAP cursor in use; "" = the mailbox was never opened
	Folder string // hash of that cursor's user and folder
	Epoch  uint64 // the desk's epoch when filed mail was last known to be in the records

	Unknown  SkippedMail // left in the folder when the cursor was rebuilt
	Restored SkippedMail // filed, but missing from the records after a restore
	Failed   int         // emails that could not be ingested

	Revision  Time // changes with every write except to Done, so that a decision applies to one report only
	Importing bool // an admin has requested the import of Unknown, Restored and Lost
	Dismissed Time // mail that arrived up to this time is not reported again

	Lost SkippedMail // filed by a clone of the desk, or before it was reverted to a snapshot

	Done DoneFolderCheckpoint
}

// DoneFolderCheckpoint is how far the folder of filed emails has been compared with the records. A migration
// can re-encode those emails, and the desk then no longer recognises the anonymised and erased ones.
type DoneFolderCheckpoint struct {
	UIDValidity uint32 // 0 = unknown, or there is no such folder
	Checked     Time   // the newest arrival time that was checked

	Migrated       Time        // Checked, as of the last change of UIDValidity
	Restored, Lost SkippedMail // what was reported then, and has yet to be imported
}

// Handled reports whether an email was accounted for before the last migration.
func (d DoneFolderCheckpoint) Handled(arrived Time) bool {
	return d.Migrated != 0 && arrived <= d.Migrated && !d.Restored.Covers(arrived) && !d.Lost.Covers(arrived)
}

// SkippedMail summarises emails that an admin can import. The times are arrival times.
type SkippedMail struct {
	Count          int
	Oldest, Newest Time
}

// Add counts an email.
func (m *SkippedMail) Add(arrived Time) {
	if m.Count == 0 || arrived < m.Oldest {
		m.Oldest = arrived
	}
	m.Newest = max(m.Newest, arrived)
	m.Count++
}

// Covers reports whether an arrival time is within the period of the skipped emails.
func (m SkippedMail) Covers(arrived Time) bool {
	return m.Count > 0 && m.Oldest <= arrived && arrived <= m.Newest
}

// Importable returns the number of skipped emails that an import would try.
func (m MailboxState) Importable() int { return m.Unknown.Count + m.Restored.Count + m.Lost.Count }

// Skipped returns the number of emails that are reported as skipped.
func (m MailboxState) Skipped() int { return m.Importable() + m.Failed }

// SkippedMailAction is an admin's decision about skipped mail.
type SkippedMailAction string

// The decisions.
const (
	ImportSkipped  SkippedMailAction = "import"
	DismissSkipped SkippedMailAction = "dismiss"
)

// DecideSkippedMail returns the command that records a decision. It has no effect unless revision
// is the current MailboxState.Revision.
func DecideSkippedMail(account string, action SkippedMailAction, revision Time) *SetSetting {
	return &SetSetting{Setting: Setting{
		Name:  CutBytes("mail.skipped."+account, 64),
		Value: fmt.Sprintf("%s %d", action, revision),
	}}
}

// mailboxStateNames returns the settings that hold an account's state, in order of precedence. The
// address finds it if the account is added again under another ID, the ID if its address changes.
func mailboxStateNames(account, address string) []string {
	name := func(identity string) string {
		sum := sha256.Sum256([]byte(identity))
		return fmt.Sprintf("%sstate.%x", MailboxSetting, sum[:12])
	}

	if address == "" {
		return []string{name(account)}
	}
	return []string{name(strings.ToLower(address)), name(account)}
}

// mailboxStateFormat is the stored form. Add fields at the end: readers ignore what follows.
const mailboxStateFormat = "%d %q %q %d %d %d %d %d %d %d %d %d %t %d %d %d %d" +
	" %d %d %d %d %d %d %d %d %d"

// minMailboxStateFields is the number of fields that every release writes.
const minMailboxStateFields = 14

// SaveMailboxState returns the commands that store an account's state.
func SaveMailboxState(account, address string, m MailboxState) []Command {
	value := fmt.Sprintf(mailboxStateFormat, m.Since, m.Cursor, m.Folder, m.Epoch,
		m.Unknown.Count, m.Unknown.Oldest, m.Unknown.Newest,
		m.Restored.Count, m.Restored.Oldest, m.Restored.Newest,
		m.Failed, m.Revision, m.Importing, m.Dismissed,
		m.Lost.Count, m.Lost.Oldest, m.Lost.Newest,
		m.Done.UIDValidity, m.Done.Checked, m.Done.Migrated,
		m.Done.Restored.Count, m.Done.Restored.Oldest, m.Done.Restored.Newest,
		m.Done.Lost.Count, m.Done.Lost.Oldest, m.Done.Lost.Newest)

	var commands []Command
	for _, name := range mailboxStateNames(account, address) {
		commands = append(commands, &SetSetting{Setting: Setting{Name: name, Value: value}})
	}
	return commands
}

// MailboxState returns the state of an account's mailbox with any pending decision applied, or the
// zero value if there is none. It requires ManageDesk.
func (r Reader) MailboxState(account, address string) MailboxState {
	var m MailboxState
	if !r.require(ManageDesk) {
		return m
	}

	var value string
	for _, name := range mailboxStateNames(account, address) {
		value = cmp.Or(value, r.Setting(name))
	}
	fields, _ := fmt.Sscanf(value, mailboxStateFormat, &m.Since, &m.Cursor, &m.Folder, &m.Epoch,
		&m.Unknown.Count, &m.Unknown.Oldest, &m.Unknown.Newest,
		&m.Restored.Count, &m.Restored.Oldest, &m.Restored.Newest,
		&m.Failed, &m.Revision, &m.Importing, &m.Dismissed,
		&m.Lost.Count, &m.Lost.Oldest, &m.Lost.Newest,
		&m.Done.UIDValidity, &m.Done.Checked, &m.Done.Migrated,
		&m.Done.Restored.Count, &m.Done.Restored.Oldest, &m.Done.Restored.Newest,
		&m.Done.Lost.Count, &m.Done.Lost.Oldest, &m.Done.Lost.Newest)
	if fields < minMailboxStateFields {
		return MailboxState{}
	}

	decided := func(action SkippedMailAction) bool {
		decision := DecideSkippedMail(account, action, m.Revision).Setting
		return r.Setting(decision.Name) == decision.Value
	}
	switch {
	case decided(ImportSkipped):
		m.Importing = true
	case decided(DismissSkipped):
		// An arrival time in the future must not hide mail that has yet to arrive.
		newest := min(max(m.Unknown.Newest, m.Restored.Newest, m.Lost.Newest), m.Revision)
		m.Dismissed = max(m.Dismissed, newest)
		m.Unknown = SkippedMail{}
		m.Restored = SkippedMail{}
		m.Lost = SkippedMail{}
		m.Failed = 0
		m.Importing = false
	}
	return m
}

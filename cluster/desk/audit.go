// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"time"
)

// AuditEntry is an entry of the audit log, which records who signed in, did something irreversible, changed rights, read other people's chats
// and tickets or exported data. It names no patron and quotes nobody, so erasures needn't look into it. Each entry holds the hash of the
// previous one, so none can be changed or removed without a trace. The oldest are removed after auditLife.
type AuditEntry struct {
	N      uint64 // 1, 2, …
	At     Time
	By     string // account; "" = the administrator of a node's machine
	What   string // "erasure-begun", "erasure-done", or one of the constants such as AuditChanged
	Of     string // what it was done to: a kind, followed by a name for people and settings: "staff ana"; the way of a sign-in
	Ref    uint64 // its number
	Count  uint64 // records removed; for the term of a department, its days; how often it happened, see AuditCount
	Before []byte // SHA-256 of the previous entry; empty for the first

	Owner string `since:"4"` // whose chat or ticket was read: an account, "" = nobody's

	How     string        `since:"5"` // of a change: AuditAdded, AuditRemoved; "" = neither
	Changes []AuditChange `since:"5"`
	Since   Time          `since:"5"` // when the hour or day of a count began
}

// auditLife is how long entries are kept. Somebody who complains about what was read or changed has to do so within that time.
const auditLife = 2 * 365 * 24 * time.Hour

func (a *AuditEntry) table() Table { return "audit" }
func (a *AuditEntry) key() key     { return key("").num(a.N) }

func (a *AuditEntry) entries() []Entry {
	out := []Entry{{byAccount, string(key("").word(a.By).num(a.N))}}
	if a.What == AuditRead || a.What == AuditAnswered {
		out = append(out, Entry{byChat, string(key("").num(a.Ref).num(a.N))})
	}
	return out
}

// Hash returns the SHA-256 of the entry's encoding, which the next entry holds.
func (a *AuditEntry) Hash() []byte { return recordHash(a) }

// audit adds an entry to the audit log. That of a change waits for the end of the command, when all its records are written.
func (s *state) audit(a AuditEntry) {
	switch {
	case a.What != AuditChanged || s.meta.Level < level5:
		s.appendAudit(a)
	case !slices.ContainsFunc(s.changed, func(b AuditEntry) bool { return b.Of == a.Of }):
		s.changed = append(s.changed, a)
	}
}

func (s *state) appendAudit(a AuditEntry) {
	a.N, a.At = s.meta.AuditGone+1, s.now
	if last := scanFirst[AuditEntry](s.tx, Range{Desc: true}); last != nil {
		a.N, a.Before = last.N+1, last.Hash()
	}
	put(s, &a)
}

// expireAudit removes the entry of the log that is the oldest.
func (s *state) expireAudit(a *AuditEntry) {
	remove(s, a)
	s.meta.AuditGone = a.N
}

// Values of Audit.What, besides those of erasures.
const (
	AuditChanged  = "changed"
	AuditRead     = "read"
	AuditExported = "exported"
	AuditAnswered = "answered" // a call for help
	AuditSignIn   = "sign-in"

	AuditRefused  = "sign-in-refused"  // a wrong password or code for the account
	AuditSearched = "searched"         // chats and tickets, and found some
	AuditFetched  = "exported-figures" // by their secret address
)

// Ways to sign in, for AuditEntry.Of.
const (
	ByPassword  = "password"
	ByLink      = "link"
	ByDirectory = "directory"
	ByProvider  = "provider"
	ByProgram   = "chat program"
	ByLibrary   = "library's XMPP server"
)

// auditSignIn records a sign-in. Chat programs connect again whenever the network changes, so they get one entry an hour.
func (s *state) auditSignIn(account, way string) {
	a := AuditEntry{By: account, What: AuditSignIn, Of: way}
	again := way == ByProgram || way == ByLibrary
	if s.meta.Level >= level5 && (!again || !s.notedLately(&a, byAccount, key("").word(account), time.Hour)) {
		s.audit(a)
	}
}

// auditChange records a change of rights or settings. Desks below level 3 don't record these.
func (s *state) auditChange(of string) {
	if s.meta.Level >= level3 {
		s.audit(AuditEntry{By: s.staffActor(), What: AuditChanged, Of: of})
	}
}

// auditNew records a change that desks below level 4 don't record.
func (s *state) auditNew(of string) {
	if s.meta.Level >= level4 {
		s.auditChange(of)
	}
}

// What can be read, for AuditEntry.Of.
const (
	AuditChat      = "chat"
	AuditTicket    = "ticket"
	AuditDirectory = "patron directory" // looked up for the chat with the entry's number
)

// ReadAgain is how long there is no further entry if somebody reads the same again.
const ReadAgain = 12 * time.Hour

// NoteAccess records that a member of staff read a chat or ticket of somebody else, or exported data. From level 4 on, reading adds no entry
// if it was the actor's own, if the chat still waited, or if they have an entry already; see ReadAgain.
type NoteAccess struct {
	What string // AuditRead or AuditExported
	Of   string // AuditChat, AuditTicket, AuditDirectory; "figures", "audit log"
	Ref  uint64
}

func (x *NoteAccess) apply(s *state) (Reply, error) {
	if err := s.authorize(ReadDirectory, Object{}); err != nil {
		return Reply{}, err
	}
	if x.What != AuditRead && x.What != AuditExported || !plain(x.Of, 100) {
		return Reply{}, refuseField(Invalid, "what")
	}
	if x.What == AuditRead && s.meta.Level >= level4 {
		s.auditRead(x.Of, x.Ref)
		return Reply{}, nil
	}
	s.audit(AuditEntry{By: s.staffActor(), What: x.What, Of: x.Of, Ref: x.Ref})
	return Reply{}, nil
}

// auditRead records that the actor reads something, unless there is nothing to note or the log has it already.
func (s *state) auditRead(kind string, number uint64) {
	owner, usual := s.readOf(kind, number)
	a := AuditEntry{By: s.staffActor(), What: AuditRead, Of: kind, Ref: number, Owner: owner}
	if !usual && !s.notedLately(&a, byChat, key("").num(number), ReadAgain) {
		s.audit(a)
	}
}

// readOf returns whose a chat or ticket is, and whether reading it is nothing to note: it is the actor's own, or a chat that waits for
// somebody to take it.
func (s *state) readOf(kind string, number uint64) (owner string, usual bool) {
	me := s.staffActor()
	switch kind {
	case AuditChat:
		if chat := get[Chat](s, chatKey(number)); chat != nil {
			return chat.Owner, !chat.ForeignTo(me)
		}
	case AuditTicket:
		if t := get[Ticket](s, ticketKey(number)); t != nil {
			return t.Assignee, t.Assignee == me && me != ""
		}
	}
	return "", false
}

// notedLately reports whether a part of an index has the same entry from a short time ago.
func (s *state) notedLately(a *AuditEntry, index Index, prefix key, within time.Duration) bool {
	for _, last := range find[AuditEntry](s, Range{Index: index, Prefix: string(prefix), Limit: pieceRecords, Desc: true}) {
		if s.now.Sub(last.At) >= within {
			return false
		}
		if last.By == a.By && last.What == a.What && last.Of == a.Of {
			return true
		}
	}
	return false
}

// AuditFilter selects entries of the audit log. Zero fields match everything.
type AuditFilter struct {
	By, What string // What is how that of an entry starts
	Except   string // the same for entries that are left out
	Owner    string // whose chat or ticket was read
	Ref      uint64 // the number of a chat or ticket that was read
	From, To Time
}

func (f *AuditFilter) fits(a *AuditEntry) bool {
	return (f.By == "" || a.By == f.By) && (f.What == "" || strings.HasPrefix(a.What, f.What)) && (f.Owner == "" || a.Owner == f.Owner) &&
		(f.Except == "" || !strings.HasPrefix(a.What, f.Except)) && a.At >= f.From && (f.To == 0 || a.At < f.To)
}

// AuditLog returns a page of the audit log, newest first. Admins only.
func (r Reader) AuditLog(f AuditFilter, p PageRequest) Page[*AuditEntry] {
	if !r.may(EraseRecords) {
		return Page[*AuditEntry]{}
	}
	list := table(true, f.fits)
	list.whole = true // whoever looks for one entry of a year wants no empty pages
	switch {
	case f.Ref != 0:
		list.runs[0].Index, list.runs[0].Prefix = byChat, string(key("").num(f.Ref))
	case f.By != "":
		list.runs[0].Index, list.runs[0].Prefix = byAccount, string(key("").word(f.By))
	}
	return list.part(r.src, p)
}

// AuditEntries returns the entries after a number, in the order in which they were written, and the number of the log's last one. Admins only.
func (r Reader) AuditEntries(after uint64, limit int) (found []*AuditEntry, newest uint64) {
	if !r.may(EraseRecords) {
		return nil, 0
	}
	last := scanFirst[AuditEntry](r.src, Range{Desc: true})
	if last == nil {
		return nil, 0
	}
	return scan[AuditEntry](r.src, Range{After: string(key("").num(after)), Limit: limit}), last.N
}

// audits verifies the hash chain of the audit log.
func (p *VerifyReport) audits(src Source, m *meta) {
	var last *AuditEntry
	for a := range each[AuditEntry](src, Range{}) {
		switch {
		case last == nil && (a.N != m.AuditGone+1 || a.N == 1 && len(a.Before) > 0), last != nil && a.N != last.N+1:
			p.problem("audit: line %d stands where another should", a.N)
		case last != nil && string(a.Before) != string(last.Hash()):
			p.problem("audit: line %d was changed, or another stands in its place", last.N)
		}
		last = a
	}
}

// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"time"
)

// AuditEntry is an entry in the audit log, which records sign-ins, irreversible actions, permission
// changes, exports and reads of colleagues' chats and tickets. It holds no patron names or message
// text, so erasure can skip it. Each entry holds the hash of the previous one, which makes
// tampering evident. Entries expire after auditRetention.
type AuditEntry struct {
	N      uint64 // 1, 2, …
	At     Time
	By     string `departure:"history"` // account or API key; "" = an admin using the CLI
	What   string // "erasure-begun", "erasure-done", or one of the constants such as AuditChanged
	Of     string // the target's kind and name, such as "staff ana", or the sign-in method
	Ref    uint64 // the target's number
	Count  uint64 // records removed, retention days, or occurrences (see AuditCount)
	Before []byte // SHA-256 of the previous entry; empty for the first

	Owner string `since:"4" departure:"history"` // owner of the chat or ticket that was read; "" = unassigned

	How     string        `since:"5"` // for AuditChanged: AuditAdded, AuditRemoved or ""
	Changes []AuditChange `since:"5"`
	Since   Time          `since:"5"` // start of the period that Count covers
}

// auditRetention is the retention period of audit entries. It bounds how long a complaint about an
// access or a change can be investigated.
const auditRetention = 2 * 365 * 24 * time.Hour

func (a *AuditEntry) table() Table { return "audit" }
func (a *AuditEntry) key() key     { return key("").num(a.N) }

func (a *AuditEntry) entries() []IndexEntry {
	out := []IndexEntry{{byAccount, string(key("").word(a.By).num(a.N))}}
	if a.What == AuditRead || a.What == AuditAnswered || a.What == AuditRedacted {
		out = append(out, IndexEntry{byChat, string(key("").num(a.Ref).num(a.N))})
	}
	return out
}

// Hash returns the SHA-256 of the entry's encoding, which the next entry holds.
func (a *AuditEntry) Hash() []byte { return recordHash(a) }

// audit adds an entry to the audit log. AuditChanged entries are deferred to the end of the
// command, when all its records are written and can be compared.
func (s *state) audit(a AuditEntry) {
	switch {
	case a.What != AuditChanged:
		s.appendAudit(a)
	case !slices.ContainsFunc(s.changed, func(b AuditEntry) bool { return b.Of == a.Of }):
		s.changed = append(s.changed, a)
	}
}

func (s *state) appendAudit(a AuditEntry) {
	a.N = s.meta.AuditGone + 1
	a.At = s.now
	if last := scanFirst[AuditEntry](s.tx, Range{Desc: true}); last != nil {
		a.N = last.N + 1
		a.Before = last.Hash()
	}
	put(s, &a)
}

// expireAudit removes a, which must be the oldest entry.
func (s *state) expireAudit(a *AuditEntry) {
	remove(s, a)
	s.meta.AuditGone = a.N
}

// Values of AuditEntry.What, other than those for erasures.
const (
	AuditChanged  = "changed"
	AuditRead     = "read"
	AuditExported = "exported"
	AuditAnswered = "answered" // a call for help
	AuditSignIn   = "sign-in"
	AuditRedacted = "redacted" // text or a file of the chat or ticket in AuditEntry.Ref

	AuditRefused  = "sign-in-refused"  // a wrong password or code for the account
	AuditSearched = "searched"         // a search of chats and tickets that had results
	AuditFetched  = "exported-figures" // statistics fetched through their secret URL
)

// AuditChecked is the Of of an AuditRedacted entry for MarkEntryChecked.
const AuditChecked = "checked"

// Sign-in methods, for AuditEntry.Of.
const (
	ByPassword   = "password"
	ByLink       = "link"
	ByDirectory  = "directory"
	ByProvider   = "provider"
	ByXMPPClient = "chat program"
	ByLibrary    = "library's XMPP server"
)

// auditSignIn records a sign-in. XMPP clients reconnect whenever the network changes, so they get
// at most one entry an hour.
func (s *state) auditSignIn(account, method string) {
	a := AuditEntry{By: account, What: AuditSignIn, Of: method}
	reconnects := method == ByXMPPClient || method == ByLibrary
	if !reconnects || !s.auditedRecently(&a, byAccount, key("").word(account), time.Hour) {
		s.audit(a)
	}
}

// auditChange records a change to permissions or settings.
func (s *state) auditChange(of string) {
	s.audit(AuditEntry{By: s.staffActor(), What: AuditChanged, Of: of})
}

// Values of AuditEntry.Of for AuditRead.
const (
	AuditChat      = "chat"
	AuditTicket    = "ticket"
	AuditDirectory = "patron directory" // a lookup for the chat in AuditEntry.Ref
)

// RepeatedReadWindow is the window in which repeated reads by the same account share one audit entry.
const RepeatedReadWindow = 12 * time.Hour

// RecordAccess records that a staff member read a colleague's chat or ticket, or exported data. It
// skips reads of the actor's own conversations, reads of waiting chats, and repeats within RepeatedReadWindow.
type RecordAccess struct {
	What string // AuditRead or AuditExported
	Of   string // AuditChat, AuditTicket, AuditDirectory; "figures", "audit log"
	Ref  uint64
}

func (x *RecordAccess) apply(s *state) (Result, error) {
	if err := s.authorize(ReadDirectory, AccessObject{}); err != nil {
		return Result{}, err
	}
	if (x.What != AuditRead && x.What != AuditExported) || !isPlainText(x.Of, 100) {
		return Result{}, refuseField(Invalid, "what")
	}
	if x.What == AuditRead {
		s.auditRead(x.Of, x.Ref)
		return Result{}, nil
	}

	s.audit(AuditEntry{By: s.staffActor(), What: x.What, Of: x.Of, Ref: x.Ref})
	return Result{}, nil
}

// auditRead records a read by the actor, unless it is routine or was recorded recently.
func (s *state) auditRead(kind string, number uint64) {
	owner, routine := s.classifyRead(kind, number)
	a := AuditEntry{By: s.staffActor(), What: AuditRead, Of: kind, Ref: number, Owner: owner}
	if !routine && !s.auditedRecently(&a, byChat, key("").num(number), RepeatedReadWindow) {
		s.audit(a)
	}
}

// classifyRead returns the owner of a chat or ticket, and whether reading it is routine: it is the
// actor's own, or a chat in the queue.
func (s *state) classifyRead(kind string, number uint64) (owner string, routine bool) {
	me := s.staffActor()
	switch kind {
	case AuditChat:
		if chat := get[Chat](s, chatKey(number)); chat != nil {
			return chat.Owner, !chat.IsNonParticipant(me)
		}
	case AuditTicket:
		if t := get[Ticket](s, ticketKey(number)); t != nil {
			return t.Assignee, t.Assignee == me && me != ""
		}
	}

	return "", false
}

// auditedRecently reports whether the index has a recent entry under prefix with the same actor, action
// and target as a.
func (s *state) auditedRecently(a *AuditEntry, index Index, prefix key, within time.Duration) bool {
	for _, last := range find[AuditEntry](s, Range{Index: index, Prefix: string(prefix), Limit: batchRecords, Desc: true}) {
		if last.At > s.now {
			continue // written while the clock was ahead
		}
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
	By, What string // What matches as a prefix
	Except   string // excludes entries whose What has this prefix
	Owner    string // owner of the chat or ticket that was read
	Ref      uint64 // the number of a chat or ticket that was read
	From, To Time
}

func (f *AuditFilter) matches(a *AuditEntry) bool {
	return (f.By == "" || a.By == f.By) &&
		(f.What == "" || strings.HasPrefix(a.What, f.What)) &&
		(f.Owner == "" || a.Owner == f.Owner) &&
		(f.Except == "" || !strings.HasPrefix(a.What, f.Except)) &&
		a.At >= f.From && (f.To == 0 || a.At < f.To)
}

// AuditLog returns a page of the audit log, newest first. Admins only.
func (r Reader) AuditLog(f AuditFilter, p PageRequest) Page[*AuditEntry] {
	if !r.require(EraseRecords) {
		return Page[*AuditEntry]{}
	}

	list := tableListing(true, f.matches)
	list.noSkipLimit = true // scan until the page is full, so a narrow filter yields no empty pages
	switch {
	case f.Ref != 0:
		list.ranges[0].Index = byChat
		list.ranges[0].Prefix = string(key("").num(f.Ref))
	case f.By != "":
		list.ranges[0].Index = byAccount
		list.ranges[0].Prefix = string(key("").word(f.By))
	}

	return list.page(r.src, p)
}

// AuditEntries returns up to limit entries numbered above after, oldest first, and the number of
// the newest entry in the log. Admins only.
func (r Reader) AuditEntries(after uint64, limit int) (found []*AuditEntry, newest uint64) {
	if !r.require(EraseRecords) {
		return nil, 0
	}
	last := scanFirst[AuditEntry](r.src, Range{Desc: true})
	if last == nil {
		return nil, 0
	}
	return scan[AuditEntry](r.src, Range{After: string(key("").num(after)), Limit: limit}), last.N
}

// checkAuditChain verifies the hash chain of the audit log.
func (p *VerifyReport) checkAuditChain(src ReadTx, m *meta) {
	var last *AuditEntry
	for a := range each[AuditEntry](src, Range{}) {
		switch {
		case last == nil && (a.N != m.AuditGone+1 || (a.N == 1 && len(a.Before) > 0)), last != nil && a.N != last.N+1:
			p.addProblem("audit: line %d is out of sequence", a.N)
		case last != nil && string(a.Before) != string(last.Hash()):
			p.addProblem("audit: line %d was changed or replaced", last.N)
		}
		last = a
	}
}

// AuditCount counts occurrences of an action in an hour or a day. Actions that are frequent, or
// that anonymous users can trigger, get one audit entry at the end of each period.
type AuditCount struct {
	Since, Until Time
	What         string // AuditRefused, AuditSearched or AuditFetched
	Account      string `departure:"history"` // "" = no account
	Count        uint64
}

func (c *AuditCount) table() Table { return "audit-count" }
func (c *AuditCount) key() key     { return key("").num(uint64(c.Until)).word(c.What).word(c.Account) }

// AuditCountInterval is the interval at which nodes report their counts.
const AuditCountInterval = time.Minute

// due returns the time by which every node should have reported the period.
func (c *AuditCount) due() Time { return c.Until.Add(2 * AuditCountInterval) }

// AddAuditCounts adds a node's counts and writes the audit entries of finished periods. Counts for
// unknown accounts are dropped.
type AddAuditCounts struct{ Counts []AuditCount }

func (x *AddAuditCounts) apply(s *state) (Result, error) {
	for _, c := range x.Counts {
		if (c.What != AuditRefused && c.What != AuditSearched && c.What != AuditFetched) || c.Count == 0 {
			return Result{}, refuseField(Invalid, "counts")
		}
		if c.Account != "" && get[Staff](s, staffKey(c.Account)) == nil && apiKeyOf(s.tx, c.Account) == nil {
			continue
		}
		if was := get[AuditCount](s, c.key()); was != nil {
			c.Count += was.Count
		}

		put(s, &c)
	}

	s.flushAuditCounts()
	return Result{}, nil
}

// flushAuditCounts turns the counts of periods that are over into entries, and returns how many.
func (s *state) flushAuditCounts() int {
	return expireWith(ByKey, func(_ *state, c *AuditCount) Time { return c.due() }, func(s *state, c *AuditCount) {
		remove(s, c)
		s.audit(AuditEntry{By: c.Account, What: c.What, Count: c.Count, Since: c.Since})
	})(s)
}

// AuditCountsDue reports whether a period is over and has no entry yet.
func (r Reader) AuditCountsDue(now Time) bool {
	first := scanAuthorized[AuditCount](r, NodeOperations, Range{Limit: 1})
	return len(first) > 0 && first[0].due() <= now
}

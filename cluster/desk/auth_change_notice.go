// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"math"
	"slices"
	"strings"
	"time"
)

// AccountChangeNotice notifies an account's owner of changes to it. It is pending until the leader's mail
// bridge composes the email, and then backs that email's "That wasn't me" link.
type AccountChangeNotice struct {
	Account string `departure:"own"`
	To      string // email address
	Hash    string // hex SHA-256 of the link's token; "" while pending
	Changes []AccountChange
	Due     Time // when the email is due, or was composed
}

// DisownTTL is how long the link in an AccountChangeNotice works.
const DisownTTL = 7 * 24 * time.Hour

// Rate limits for notices. Changes are delayed and combined into one email while an account is
// being set up, and once an address has reached its hourly limit.
const (
	accountSetupPeriod = 15 * time.Minute // after an invitation was accepted
	maxNoticesPerHour  = 5
	maxNoticeChanges   = 20 // beyond this, an email lists only the first change of each kind
)

func (n *AccountChangeNotice) table() Table { return "change-notice" }
func (n *AccountChangeNotice) key() key     { return staffKey(n.Account).word(n.To).word(n.Hash) }

// Expires returns when the notice and its link expire.
func (n *AccountChangeNotice) Expires() Time { return n.Due.Add(DisownTTL) }

func (n *AccountChangeNotice) entries() []IndexEntry {
	if n.Hash == "" {
		return append(expiry(n.Expires()), IndexEntry{byTime, string(key("").num(uint64(n.Due)))})
	}
	return append(expiry(n.Expires()), IndexEntry{byToken, string(key("").word(n.Hash))})
}

// notifyAccountOwner schedules an email about an account change. Accounts that were never used are skipped,
// so adding, importing or inviting staff sends nothing.
func (s *state) notifyAccountOwner(p *Staff, kind ChangeKind, value string) {
	if kind == AccountDisowned {
		return
	}
	if !p.enabled() || p.Email == "" || !s.hasUsedAccount(p.Account) {
		return
	}

	n := &AccountChangeNotice{Account: p.Account, To: p.Email, Due: s.noticeDue(p, kind)}
	if waiting := get[AccountChangeNotice](s, n.key()); waiting != nil {
		n.Changes = waiting.Changes
		n.Due = min(n.Due, waiting.Due)
	}

	firstOfKind := !slices.ContainsFunc(n.Changes, func(c AccountChange) bool { return c.Kind == kind })
	if len(n.Changes) < maxNoticeChanges || firstOfKind {
		n.Changes = append(n.Changes, AccountChange{Kind: kind, Value: value, By: s.staffActor(), At: s.now})
	}
	put(s, n)
}

// noticeDue returns when to notify p of a change, given the rate limits.
func (s *state) noticeDue(p *Staff, kind ChangeKind) Time {
	due := s.now
	all := find[AccountChangeNotice](s, Range{Prefix: string(staffKey(p.Account).word(p.Email))})
	recent := slices.DeleteFunc(all, func(n *AccountChangeNotice) bool { return n.Hash == "" || s.now.Sub(n.Due) >= time.Hour })
	// An address change is never delayed: an intruder could exhaust the limit first.
	if len(recent) >= maxNoticesPerHour && kind != EmailSet {
		due = slices.MinFunc(recent, func(a, b *AccountChangeNotice) int { return int(a.Due - b.Due) }).Due.Add(time.Hour)
	}

	if kind == DeviceAdded || kind == TwoFactorOn {
		for _, l := range linksOf(s.tx, p.Account) {
			if l.Kind == LinkInvite && l.Used != 0 {
				due = max(due, l.Used.Add(accountSetupPeriod))
			}
		}
	}
	return due
}

// QueueChangeNotice puts an AccountChangeNotice's email into the outbox. It fails with Ended if the email
// was already queued, or if changes were added since the notice was read.
type QueueChangeNotice struct {
	Account string
	Changes uint64 // number of changes that the email lists
	Hash    string
	Mail    QueueSystemMail // an empty Body drops a notice that cannot be emailed
}

func (x *QueueChangeNotice) apply(s *state) (Result, error) {
	n := get[AccountChangeNotice](s, (&AccountChangeNotice{Account: x.Account, To: x.Mail.To}).key())
	switch {
	case n == nil || uint64(len(n.Changes)) != x.Changes:
		return Result{}, refuseField(Ended, "notice")
	case !isHexHash(x.Hash):
		return Result{}, refuseField(Invalid, FieldHash)
	}

	remove(s, n)
	if len(x.Mail.Body) == 0 {
		return Result{}, nil
	}

	n.Hash = x.Hash
	n.Due = s.now
	put(s, n)
	return x.Mail.apply(s)
}

// lockedPassword replaces the hash of a revoked password. No password matches it, but the account
// still counts as used.
const lockedPassword = "locked"

// DisownAccountChanges implements the "That wasn't me" link of an AccountChangeNotice. It revokes the account's
// sessions, password, devices and links, and unlinks identities that were linked within DisownTTL.
// It never grants access, since the email may have reached the wrong person. If the account's email
// address has changed since, it is cleared, so that no reset link goes there.
type DisownAccountChanges struct{ Hash string }

func (x *DisownAccountChanges) apply(s *state) (Result, error) {
	n, p := findChangeNotice(s.tx, x.Hash, s.now)
	if n == nil {
		return Result{}, refuseField(NotFound, "link")
	}

	var recent []AccountChange
	for _, n := range find[AccountChangeNotice](s, Range{Prefix: string(staffKey(p.Account))}) {
		recent = append(recent, n.Changes...)
	}

	for _, id := range identitiesOf(s.tx, p.Account) {
		linksIssuer := func(c AccountChange) bool { return c.Kind == IdentityLinked && c.Value == id.Issuer }
		linkedRecently := id.Linked != 0 && s.now.Sub(id.Linked) < DisownTTL // unused accounts get no notice
		if linkedRecently || slices.ContainsFunc(recent, linksIssuer) {
			s.barIdentity(id, p)
			remove(s, id)
			s.auditIdentity(id, true)
		}
	}

	s.revokeNotices(p, n)
	if !strings.EqualFold(p.Email, n.To) {
		p.Email = ""
		put(s, p)
		s.audit(AuditEntry{By: p.Account, What: AuditChanged, Of: "staff " + p.Account})
	}

	if get[WebPassword](s, staffKey(p.Account)) != nil || len(identitiesOf(s.tx, p.Account)) == 0 {
		put(s, &WebPassword{Account: p.Account, PHC: lockedPassword, Changed: s.now})
	}

	s.audit(AuditEntry{
		By:   p.Account,
		What: AuditChanged,
		Of:   "sign-ins of " + p.Account + ": all ended by “That wasn’t me”",
	})
	return s.accountChanged(p.Account, AccountDisowned, "", ""), nil
}

// revokeNotices removes the notices to the address whose link was used, and to every address that
// the account got later: any of those may be the intruder's. Notices to earlier addresses stay, so
// that an intruder cannot use their own link to disable the owner's.
func (s *state) revokeNotices(p *Staff, used *AccountChangeNotice) {
	notices := find[AccountChangeNotice](s, Range{Prefix: string(staffKey(p.Account))})
	since := addressSince(notices, used.To)
	for _, n := range notices {
		if addressSince(notices, n.To) >= since {
			remove(s, n)
		}
	}
}

// addressSince returns the earliest time at which, according to its notices, an account had an
// email address.
func addressSince(notices []*AccountChangeNotice, address string) Time {
	since := Time(math.MaxInt64)
	for _, n := range notices {
		if !sameAddress(n.To, address) {
			continue
		}

		first := n.Changes[0]
		if first.Kind == EmailSet && sameAddress(first.Value, address) {
			since = min(since, first.At)
		} else {
			since = min(since, first.At-1) // it had the address before this change
		}
	}

	return since
}

// findChangeNotice looks up a notice and its account by link hash. It returns nil if the link is
// unknown or has expired.
func findChangeNotice(src ReadTx, hash string, now Time) (*AccountChangeNotice, *Staff) {
	n := scanFirst[AccountChangeNotice](src, Range{Index: byToken, Prefix: string(key("").word(hash))})
	if n == nil || now >= n.Expires() {
		return nil, nil
	}
	if p := load[Staff](src, staffKey(n.Account)); p != nil {
		return n, p
	}
	return nil, nil
}

// AccountChangeNotice looks up a notice and its account by link hash. It returns NotFound if the link is
// unknown or has expired. Nodes only.
func (r Reader) AccountChangeNotice(hash string, now Time) (*AccountChangeNotice, *Staff, error) {
	if err := r.authorize(NodeOperations, AccessObject{}); err != nil {
		return nil, nil, err
	}
	n, p := findChangeNotice(r.src, hash, now)
	if n == nil {
		return nil, nil, refuseField(NotFound, "link")
	}
	return n, p, nil
}

// ChangeNoticesDue lists the pending notices that are due at now. Nodes only.
func (r Reader) ChangeNoticesDue(now Time, limit int) []*AccountChangeNotice {
	found := scanAuthorized[AccountChangeNotice](r, NodeOperations, Range{Index: byTime, Limit: limit})
	return slices.DeleteFunc(found, func(n *AccountChangeNotice) bool { return n.Due > now })
}

// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"math"
	"slices"
	"strings"
	"time"
)

// ChangeNotice tells the owner of an account what has changed about it. It waits until the leader's bridge has written its mail, and then
// stands for the link "That wasn't me" in that mail.
type ChangeNotice struct {
	Account string
	To      string // e-mail address
	Hash    string // hex SHA-256 of the link's token; "" = the mail is still to be written
	Changes []AccountChange
	Due     Time // when the mail is to be written, or was
}

// DisownLife is how long the link in a ChangeNotice works.
const DisownLife = 7 * 24 * time.Hour

// Nobody is flooded: changes wait and share a mail while an account is being set up, and once an address has had several mails.
const (
	settingUp        = 15 * time.Minute // after an invitation was accepted
	noticesAnHour    = 5
	maxNoticeChanges = 20 // beyond these a mail names only the first change of each kind
)

func (n *ChangeNotice) table() Table { return "change-notice" }
func (n *ChangeNotice) key() key     { return staffKey(n.Account).word(n.To).word(n.Hash) }

// Expires returns when the notice ends.
func (n *ChangeNotice) Expires() Time { return n.Due.Add(DisownLife) }

func (n *ChangeNotice) entries() []Entry {
	if n.Hash == "" {
		return append(expiry(n.Expires()), Entry{byTime, string(key("").num(uint64(n.Due)))})
	}
	return append(expiry(n.Expires()), Entry{byToken, string(key("").word(n.Hash))})
}

// tellOwner requests a mail about a change of an account that is in use. So people who are added, imported or invited hear nothing.
func (s *state) tellOwner(p *Staff, kind ChangeKind, value string) {
	if s.meta.Level < level5 || !p.enabled() || p.Email == "" || kind == AccountDisowned || !s.hasUsedAccount(p.Account) {
		return
	}
	n := &ChangeNotice{Account: p.Account, To: p.Email, Due: s.noticeDue(p, kind)}
	if waiting := get[ChangeNotice](s, n.key()); waiting != nil {
		n.Changes, n.Due = waiting.Changes, min(n.Due, waiting.Due)
	}
	if len(n.Changes) < maxNoticeChanges || !slices.ContainsFunc(n.Changes, func(c AccountChange) bool { return c.Kind == kind }) {
		n.Changes = append(n.Changes, AccountChange{Kind: kind, Value: value, By: s.staffActor(), At: s.now})
	}
	put(s, n)
}

// noticeDue returns when somebody is to be told of a change.
func (s *state) noticeDue(p *Staff, kind ChangeKind) Time {
	due := s.now
	all := find[ChangeNotice](s, Range{Prefix: string(staffKey(p.Account).word(p.Email))})
	lately := slices.DeleteFunc(all, func(n *ChangeNotice) bool { return n.Hash == "" || s.now.Sub(n.Due) >= time.Hour })
	if len(lately) >= noticesAnHour && kind != EmailSet { // an intruder could cause the others
		due = slices.MinFunc(lately, func(a, b *ChangeNotice) int { return int(a.Due - b.Due) }).Due.Add(time.Hour)
	}
	if kind == DeviceAdded || kind == SecondStepOn {
		for _, l := range linksOf(s.tx, p.Account) {
			if l.Kind == LinkInvite && l.Used != 0 {
				due = max(due, l.Used.Add(settingUp))
			}
		}
	}
	return due
}

// QueueChangeNotice puts the mail of a ChangeNotice into the outbox. If the notice has been written already, or has grown since it was
// read, the refusal is Over.
type QueueChangeNotice struct {
	Account string
	Changes uint64 // how many the mail names
	Hash    string
	Mail    QueueNotice // without a Body the notice is forgotten: no mail can carry it
}

func (x *QueueChangeNotice) apply(s *state) (Reply, error) {
	n := get[ChangeNotice](s, (&ChangeNotice{Account: x.Account, To: x.Mail.To}).key())
	switch {
	case n == nil || uint64(len(n.Changes)) != x.Changes:
		return Reply{}, refuseField(Over, "notice")
	case !hexHash(x.Hash):
		return Reply{}, refuseField(Invalid, "hash")
	}
	remove(s, n)
	if len(x.Mail.Body) == 0 {
		return Reply{}, nil
	}
	n.Hash, n.Due = x.Hash, s.now
	put(s, n)
	return x.Mail.apply(s)
}

// lockedPassword takes the place of a password that must no longer open its account. Nothing matches it, and the account still counts as
// somebody's.
const lockedPassword = "locked"

// DisownChanges is "That wasn't me": it ends every sign-in of the account that a ChangeNotice is about, and its password, devices and
// links. It only ever takes away, since the mail may have reached the wrong person. Identities that were joined within DisownLife are
// separated. If the account has another e-mail address by now, it loses that, so that no link to a new password goes there.
type DisownChanges struct{ Hash string }

func (x *DisownChanges) apply(s *state) (Reply, error) {
	n, p := changeNotice(s.tx, x.Hash, s.now)
	if n == nil {
		return Reply{}, refuseField(NotFound, "link")
	}
	var lately []AccountChange
	for _, n := range find[ChangeNotice](s, Range{Prefix: string(staffKey(p.Account))}) {
		lately = append(lately, n.Changes...)
	}
	for _, id := range identitiesOf(s.tx, p.Account) {
		if slices.ContainsFunc(lately, func(c AccountChange) bool { return c.Kind == IdentityJoined && c.Value == id.Issuer }) {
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
	s.audit(AuditEntry{By: p.Account, What: AuditChanged, Of: "sign-ins of " + p.Account + ": all ended by “That wasn’t me”"})
	return s.accountChanged(p.Account, AccountDisowned, "", ""), nil
}

// revokeNotices removes the notices to the address whose link was used, and to every address that
// the account got later: any of those may be the intruder's. Notices to earlier addresses stay, so
// that an intruder cannot use their own link to disable the owner's.
func (s *state) revokeNotices(p *Staff, used *ChangeNotice) {
	if !s.has(featureDisownLaterAddresses) {
		removeAll[ChangeNotice](s, Range{Prefix: string(staffKey(p.Account).word(used.To))})
		if !strings.EqualFold(p.Email, used.To) {
			removeAll[ChangeNotice](s, Range{Prefix: string(staffKey(p.Account).word(p.Email))})
		}
		return
	}

	notices := find[ChangeNotice](s, Range{Prefix: string(staffKey(p.Account))})
	since := addressSince(notices, used.To)
	for _, n := range notices {
		if addressSince(notices, n.To) >= since {
			remove(s, n)
		}
	}
}

// addressSince returns the earliest time at which, according to its notices, an account had an
// email address.
func addressSince(notices []*ChangeNotice, address string) Time {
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

// changeNotice returns the notice whose link has a hash, and its account; nil if the link doesn't work at now.
func changeNotice(src Source, hash string, now Time) (*ChangeNotice, *Staff) {
	n := scanFirst[ChangeNotice](src, Range{Index: byToken, Prefix: string(key("").word(hash))})
	if n == nil || now >= n.Expires() {
		return nil, nil
	}
	if p := load[Staff](src, staffKey(n.Account)); p != nil {
		return n, p
	}
	return nil, nil
}

// ChangeNotice returns the notice whose link has a hash, and its account, or NotFound if the link doesn't work at now. Nodes only.
func (r Reader) ChangeNotice(hash string, now Time) (*ChangeNotice, *Staff, error) {
	if err := r.can(RunNode, Object{}); err != nil {
		return nil, nil, err
	}
	n, p := changeNotice(r.src, hash, now)
	if n == nil {
		return nil, nil, refuseField(NotFound, "link")
	}
	return n, p, nil
}

// ChangeNoticesDue lists the notices whose mails are to be written at now. Nodes only.
func (r Reader) ChangeNoticesDue(now Time, limit int) []*ChangeNotice {
	found := scanFor[ChangeNotice](r, RunNode, Range{Index: byTime, Limit: limit})
	return slices.DeleteFunc(found, func(n *ChangeNotice) bool { return n.Due > now })
}

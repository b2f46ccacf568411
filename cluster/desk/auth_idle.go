// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strconv"
	"time"
)

// The value of IdleDaysSetting on a new desk, and its maximum.
const (
	DefaultIdleDays = 90
	maxIdleDays     = 3650
)

// DisableIdleAccounts disables accounts that haven't signed in at a provider for IdleDaysSetting days.
// If an account's last sign-in is unknown, its idle period starts now. The result's Value is "more" if
// accounts remain.
type DisableIdleAccounts struct {
	Issuer    string // the provider; "" = none, so that no account expires
	Directory string // skip users who are listed in this directory; "" = none
}

// idleBatchSize is how many accounts one DisableIdleAccounts can change, because each may have chats and tickets.
const idleBatchSize = 10

func (x *DisableIdleAccounts) apply(s *state) (Result, error) {
	for _, id := range x.cancelledPeriods(s.tx) {
		put(s, id)
	}

	idle, _ := x.find(s.tx, s.now, 10)
	var result Result
	for _, id := range idle[:min(len(idle), idleBatchSize)] {
		if start := x.idleStart(id); *start == 0 {
			*start = s.now
			put(s, id)
		} else if p := get[Staff](s, staffKey(id.Account)); !isLastAdmin(s.tx, p) { // always keep one admin
			result = result.and(s.disableMissingIdentity(id, p))
		}
	}

	if len(idle) > idleBatchSize {
		result.Value = ResultMore
	}
	return result, nil
}

// maxIdlePeriod returns the period in IdleDaysSetting, or 0 if the setting is off.
func maxIdlePeriod(src ReadTx) time.Duration {
	days, err := strconv.Atoi(settingOf(src, IdleDaysSetting))
	if err != nil || days < 1 || days > maxIdleDays {
		return 0
	}
	return time.Duration(days) * 24 * time.Hour
}

// cancelledPeriods returns the identities whose idle period no longer applies, with its start cleared.
// No period runs while the directory lists an account, so removing the directory starts a whole one.
func (x *DisableIdleAccounts) cancelledPeriods(src ReadTx) (changed []*Identity) {
	for _, id := range scan[Identity](src, Range{}) {
		next := *id
		listed := x.inDirectory(src, id.Account)
		if listed || x.Issuer == "" {
			next.ReplacedFrom = 0
		}
		if listed && !IsDirectory(id.Issuer) {
			next.IdleFrom = 0
		}
		if next != *id {
			changed = append(changed, &next)
		}
	}
	return changed
}

// find returns the identities that have been idle for at least tenths/10 of the maximum idle
// period, and that period.
func (x *DisableIdleAccounts) find(src ReadTx, now Time, tenths time.Duration) (found []*Identity, maxIdle time.Duration) {
	maxIdle = maxIdlePeriod(src)
	if maxIdle == 0 || x.Issuer == "" {
		return nil, 0
	}

	for _, id := range x.identities(src) {
		start := *x.idleStart(id)
		if start != 0 && now.Sub(start) < maxIdle/10*tenths {
			continue
		}
		if p := load[Staff](src, staffKey(id.Account)); p.enabled() && !x.inDirectory(src, id.Account) && !isLastAdmin(src, p) {
			found = append(found, id)
		}
	}

	return found, maxIdle
}

// identities lists the identities that can expire: those at the provider and, for an account that has
// none there, the most recently used one at a former provider or directory.
func (x *DisableIdleAccounts) identities(src ReadTx) []*Identity {
	found := scan[Identity](src, Range{Prefix: string(key("").word(x.Issuer))})

	covered := map[string]bool{}
	for _, id := range found {
		covered[id.Account] = true
	}

	all := scan[Identity](src, Range{})
	slices.SortStableFunc(all, func(a, b *Identity) int { return cmp.Compare(b.LastSignIn, a.LastSignIn) })
	for _, id := range all {
		former := !IsDirectory(id.Issuer) || id.Issuer != x.Directory
		if former && !covered[id.Account] {
			covered[id.Account] = true
			found = append(found, id)
		}
	}
	return found
}

// idleStart returns the field that holds the start of an identity's idle period.
// A change of provider starts a whole new period, so that no account is disabled without warning.
func (x *DisableIdleAccounts) idleStart(id *Identity) *Time {
	if id.Issuer != x.Issuer {
		return &id.ReplacedFrom
	}
	return &id.IdleFrom
}

// inDirectory reports whether the directory still lists an account.
func (x *DisableIdleAccounts) inDirectory(src ReadTx, account string) bool {
	present := func(i *Identity) bool { return !i.Missing }
	return x.Directory != "" && slices.ContainsFunc(identitiesAt(src, account, x.Directory), present)
}

// HasIdleAccounts reports whether a DisableIdleAccounts would change any account now. Nodes only.
func (r Reader) HasIdleAccounts(x *DisableIdleAccounts, now Time) bool {
	if !r.require(NodeOperations) {
		return false
	}
	found, _ := x.find(r.src, now, 10)
	return (x.Issuer != "" && len(found) > 0) || len(x.cancelledPeriods(r.src)) > 0
}

// SoonIdleAccount is a staff member whom DisableIdleAccounts will disable at At.
type SoonIdleAccount struct {
	*Staff
	At Time
}

// SoonIdleAccount lists the staff who have less than a tenth of the idle period left. Nodes only.
func (r Reader) SoonIdleAccount(x *DisableIdleAccounts, now Time) (out []SoonIdleAccount) {
	if !r.require(NodeOperations) || x.Issuer == "" {
		return nil
	}

	found, maxIdle := x.find(r.src, now, 9)
	for _, id := range found {
		p := load[Staff](r.src, staffKey(id.Account))
		start := *x.idleStart(id)
		if start != 0 && now.Sub(start) < maxIdle {
			out = append(out, SoonIdleAccount{p, start.Add(maxIdle)})
		}
	}
	return out
}

// OrphanedAccounts lists the enabled staff who are linked only to issuers other than the configured ones,
// and whom idle expiry does not cover. Nothing disables them when they leave. It requires ManageStaff.
func (r Reader) OrphanedAccounts(issuers []string) (orphans []*Staff) {
	if !r.require(ManageStaff) {
		return nil
	}

	hasProvider := slices.ContainsFunc(issuers, func(issuer string) bool { return !IsDirectory(issuer) })
	if hasProvider && maxIdlePeriod(r.src) > 0 {
		return nil
	}

	configured := func(i *Identity) bool { return slices.Contains(issuers, i.Issuer) }
	var accounts []string
	for _, id := range slices.DeleteFunc(scan[Identity](r.src, Range{}), configured) {
		accounts = append(accounts, id.Account)
	}
	slices.Sort(accounts)

	for _, account := range slices.Compact(accounts) {
		p := load[Staff](r.src, staffKey(account))
		linked := identitiesOf(r.src, account)
		if p.enabled() && len(linked) > 0 && !slices.ContainsFunc(linked, configured) {
			orphans = append(orphans, p)
		}
	}
	return orphans
}

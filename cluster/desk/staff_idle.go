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
	MaxIdleDays     = 3650
)

// DisableIdle disables accounts that haven't signed in at a provider for IdleDaysSetting days. If
// an account's last sign-in is unknown, its idle period starts now. The reply's Value is "more" if
// accounts remain.
type DisableIdle struct {
	Issuer    string // the provider
	Directory string // skip users who are listed in this directory; "" = none
}

// idleBatchSize is how many accounts one DisableIdle can change, because each may have chats and tickets.
const idleBatchSize = 10

func (x *DisableIdle) apply(s *state) (Reply, error) {
	idle, _ := x.find(s.tx, s.now, 10)
	var reply Reply
	for _, id := range idle[:min(len(idle), idleBatchSize)] {
		if start := x.idleStart(id, s.meta.Level); *start == 0 {
			*start = s.now
			put(s, id)
		} else if p := get[Staff](s, staffKey(id.Account)); !isLastAdmin(s.tx, p) { // always keep one admin
			reply = reply.and(s.disableMissingIdentity(id, p))
		}
	}

	if len(idle) > idleBatchSize {
		reply.Value = ResultMore
	}
	return reply, nil
}

// find returns the identities that have been idle for at least tenths/10 of the maximum idle
// period, and that period.
func (x *DisableIdle) find(src Source, now Time, tenths time.Duration) (found []*Identity, maxIdle time.Duration) {
	days, err := strconv.Atoi(settingOf(src, IdleDaysSetting))
	if err != nil || days < 1 || days > MaxIdleDays {
		return nil, 0 // the setting is off
	}

	maxIdle = time.Duration(days) * 24 * time.Hour
	level := FeatureLevel(src)
	for _, id := range x.identities(src) {
		exempt := (id.Missing || id.ByHand) && !featureStrictLeavers.enabledAt(level)
		start := *x.idleStart(id, level)
		if exempt || (start != 0 && now.Sub(start) < maxIdle/10*tenths) {
			continue
		}
		if p := load[Staff](src, staffKey(id.Account)); p.enabled() && !x.inDirectory(src, id.Account) && !isLastAdmin(src, p) {
			found = append(found, id)
		}
	}

	return found, maxIdle
}

// identities lists the identities that can expire: those at the provider and, for an account that has
// none there, the most recently used one at a former provider.
func (x *DisableIdle) identities(src Source) []*Identity {
	found := scan[Identity](src, Range{Prefix: string(key("").word(x.Issuer))})
	if !featureStrictLeavers.enabledAt(FeatureLevel(src)) {
		return found
	}

	covered := map[string]bool{}
	for _, id := range found {
		covered[id.Account] = true
	}

	all := scan[Identity](src, Range{})
	slices.SortStableFunc(all, func(a, b *Identity) int { return cmp.Compare(b.Came, a.Came) })
	for _, id := range all {
		if !IsDirectory(id.Issuer) && !covered[id.Account] {
			covered[id.Account] = true
			found = append(found, id)
		}
	}
	return found
}

// idleStart returns the field that holds the start of an identity's idle period at a feature level.
// A change of provider starts a whole new period, so that no account is disabled without warning.
func (x *DisableIdle) idleStart(id *Identity, level uint64) *Time {
	switch {
	case !featureStrictLeavers.enabledAt(level):
		return &id.Came
	case id.Issuer != x.Issuer:
		return &id.ReplacedFrom
	}
	return &id.IdleFrom
}

// inDirectory reports whether the directory still lists an account.
func (x *DisableIdle) inDirectory(src Source, account string) bool {
	present := func(i *Identity) bool { return !i.Missing }
	return x.Directory != "" && slices.ContainsFunc(identitiesAt(src, account, x.Directory), present)
}

// Idle reports whether a DisableIdle would change any account now. Nodes only.
func (r Reader) Idle(x *DisableIdle, now Time) bool {
	if !r.require(RunNode) {
		return false
	}
	found, _ := x.find(r.src, now, 10)
	return len(found) > 0
}

// IdleSoon is a staff member whom DisableIdle will disable at At.
type IdleSoon struct {
	*Staff
	At Time
}

// IdleSoon lists the staff who have less than a tenth of the idle period left. Nodes only.
func (r Reader) IdleSoon(x *DisableIdle, now Time) (out []IdleSoon) {
	if !r.require(RunNode) {
		return nil
	}

	found, maxIdle := x.find(r.src, now, 9)
	for _, id := range found {
		p := load[Staff](r.src, staffKey(id.Account))
		start := *x.idleStart(id, FeatureLevel(r.src))
		if start != 0 && now.Sub(start) < maxIdle {
			out = append(out, IdleSoon{p, start.Add(maxIdle)})
		}
	}
	return out
}

// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strconv"
	"time"
)

// The value of IdleDaysSetting on a new desk, and the highest one.
const (
	DefaultIdleDays = 90
	MaxIdleDays     = 3650
)

// DisableIdle disables the accounts of people who haven't signed in at a provider for as long as IdleDaysSetting says. If it isn't
// known when somebody last did, their time starts now. The reply's Value is "more" while there are others.
type DisableIdle struct {
	Issuer    string // the provider
	Directory string // skip people whom this directory vouches for; "" = none
}

// maxIdleAtOnce is how many accounts one DisableIdle can change, because each may have chats and tickets.
const maxIdleAtOnce = 10

func (x *DisableIdle) apply(s *state) (Reply, error) {
	idle, _ := x.find(s.tx, s.now, 10)
	var reply Reply
	for _, id := range idle[:min(len(idle), maxIdleAtOnce)] {
		if id.Came == 0 {
			id.Came = s.now
			put(s, id)
		} else if p := get[Staff](s, staffKey(id.Account)); !lastAdmin(s.tx, p) { // of several admins one stays
			reply = reply.and(s.identityMissing(id, p))
		}
	}
	if len(idle) > maxIdleAtOnce {
		reply.Value = "more"
	}
	return reply, nil
}

// find returns the identities that have been idle for some tenths of the time in IdleDaysSetting, and that time.
func (x *DisableIdle) find(src Source, now Time, tenths time.Duration) (found []*Identity, most time.Duration) {
	days, err := strconv.Atoi(settingOf(src, IdleDaysSetting))
	if err != nil || days < 1 || days > MaxIdleDays {
		return nil, 0 // it isn't on
	}
	most = time.Duration(days) * 24 * time.Hour
	for id := range each[Identity](src, Range{Prefix: string(key("").word(x.Issuer))}) {
		if id.Missing || id.ByHand || id.Came != 0 && now.Sub(id.Came) < most/10*tenths {
			continue
		}
		if p := load[Staff](src, staffKey(id.Account)); p.enabled() && !x.vouched(src, id.Account) && !lastAdmin(src, p) {
			found = append(found, id)
		}
	}
	return found, most
}

// vouched reports whether the directory vouches for an account.
func (x *DisableIdle) vouched(src Source, account string) bool {
	return x.Directory != "" && slices.ContainsFunc(identitiesAt(src, account, x.Directory), func(i *Identity) bool { return !i.Missing })
}

// Idle reports whether a DisableIdle would change any account now. Nodes only.
func (r Reader) Idle(x *DisableIdle, now Time) bool {
	if !r.may(RunNode) {
		return false
	}
	found, _ := x.find(r.src, now, 10)
	return len(found) > 0
}

// IdleSoon is somebody whom DisableIdle will disable soon, and when.
type IdleSoon struct {
	*Staff
	At Time
}

// IdleSoon lists those who have less than a tenth of the time left. Nodes only.
func (r Reader) IdleSoon(x *DisableIdle, now Time) (out []IdleSoon) {
	if !r.may(RunNode) {
		return nil
	}
	found, most := x.find(r.src, now, 9)
	for _, id := range found {
		p := load[Staff](r.src, staffKey(id.Account))
		if id.Came != 0 && now.Sub(id.Came) < most {
			out = append(out, IdleSoon{p, id.Came.Add(most)})
		}
	}
	return out
}

// SPDX-License-Identifier: Apache-2.0

package component

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
)

// Address returns a staff member's JID on the library's server. It defaults to ACCOUNT@staffDomain.
func Address(x desk.StaffAddress, staffDomain string) string {
	if x.Address != "" {
		return x.Address
	}
	j, err := xmpp.ParseJID(x.Account + "@" + staffDomain)
	if err != nil {
		return ""
	}
	return j.String()
}

// watchPeople keeps t.people in sync with the staff records until ctx ends.
func (t *term) watchPeople(ctx context.Context) {
	for ctx.Err() == nil {
		err := desk.Watch(ctx, t.store, t.node, nil,
			func(desk.Cursor, bool) { t.reloadPeople(ctx) },
			func(b desk.Batch) {
				if slices.ContainsFunc(b.Events, changesPeople) {
					t.reloadPeople(ctx)
				}
			})
		if err != nil {
			t.log.Warn("subscribe to staff changes", "err", err)
			lifetime.Sleep(ctx, minBackoff)
		}
	}
}

// changesPeople reports whether an event may change the set of linked accounts.
func changesPeople(e desk.Event) bool {
	return e.Kind == desk.StaffChanged || e.Kind == desk.StaffDisabled ||
		(e.Kind == desk.SettingChanged && e.Value == desk.StaffDomainSetting)
}

// reloadPeople loads the linked accounts and their JIDs, and adds or removes people to match.
func (t *term) reloadPeople(ctx context.Context) {
	all, err := desk.Get(ctx, t.store, t.node, func(r desk.Reader) []*desk.StaffAddress {
		return r.StaffAddresses(t.cfg.StaffDomain)
	})
	if err != nil {
		if ctx.Err() == nil {
			t.log.Warn("read staff list", "err", err)
		}
		return
	}

	linked := map[string]desk.StaffAddress{}
	unlinked := map[string]string{}
	for _, x := range all {
		switch address := Address(*x, t.cfg.StaffDomain); {
		case address == "":
		case x.State == desk.AddressNew || x.State == desk.AddressWaiting:
			unlinked[address] = x.Account
		case x.State == desk.AddressConnected && (linked[address].Account == "" || x.Address != ""):
			linked[address] = *x // an explicit JID wins over a default one
		}
	}

	t.mu.Lock()
	defer t.mu.Unlock()

	if ctx.Err() != nil {
		return // the term has ended
	}

	t.unlinked = unlinked
	for address, p := range t.people {
		if linked[address].Account != p.account {
			delete(t.people, address)
			t.background.Go(p.stop)
		}
	}

	for address, x := range linked {
		if t.people[address] == nil {
			p := newPerson(t, x, address)
			t.people[address] = p
			if t.connected {
				p.post(p.onConnect)
			}
		}
	}
}

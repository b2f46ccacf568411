// SPDX-License-Identifier: Apache-2.0

package component

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway/xmpp"
)

// Address returns somebody's address on the library's server: the one in their record, or the one that matches the name of
// their account.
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

// watchPeople keeps the people in line with the desk's records until ctx ends.
func (t *term) watchPeople(ctx context.Context) {
	for ctx.Err() == nil {
		err := desk.Watch(ctx, t.store, t.node, nil,
			func(desk.Cursor, bool) { t.readPeople(ctx) },
			func(b desk.Batch) {
				if slices.ContainsFunc(b.Events, changesPeople) {
					t.readPeople(ctx)
				}
			})
		if err != nil {
			t.log.Warn("follow who is of the staff", "err", err)
			lifetime.Sleep(ctx, firstPause)
		}
	}
}

// changesPeople reports whether an event may change who is served.
func changesPeople(e desk.Event) bool {
	return e.Kind == desk.StaffChanged || e.Kind == desk.StaffDisabled || e.Kind == desk.LevelRaised ||
		e.Kind == desk.SettingChanged && e.Value == desk.StaffDomainSetting
}

// readPeople reads who may be served, and their addresses.
func (t *term) readPeople(ctx context.Context) {
	all, err := desk.Get(ctx, t.store, t.node, func(r desk.Reader) []*desk.StaffAddress { return r.StaffAddresses(t.cfg.StaffDomain) })
	if err != nil {
		if ctx.Err() == nil {
			t.log.Warn("read who is of the staff", "err", err)
		}
		return
	}
	now, unconnected := map[string]desk.StaffAddress{}, map[string]string{}
	for _, x := range all {
		switch at := Address(*x, t.cfg.StaffDomain); {
		case at == "":
		case x.State == desk.AddressNew || x.State == desk.AddressWaiting:
			unconnected[at] = x.Account
		case x.State == desk.AddressConnected && (now[at].Account == "" || x.Address != ""):
			now[at] = *x // an address that was set for somebody goes before a name that happens to be the same
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if ctx.Err() != nil {
		return // the term is over, so nobody is added
	}
	t.unconnected = unconnected
	for at, p := range t.people {
		if now[at].Account != p.account {
			delete(t.people, at)
			t.leaving.Go(p.leave)
		}
	}
	for at, x := range now {
		if t.people[at] == nil {
			p := newPerson(t, x, at)
			t.people[at] = p
			if t.connected {
				p.post(p.greet)
			}
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// Subscription says whether the desk can see that somebody is online on the library's own XMPP server.
type Subscription string

// The subscriptions.
const (
	NotAsked   Subscription = ""
	Asked      Subscription = "asked"
	Subscribed Subscription = "subscribed"
	Declined   Subscription = "declined"
)

// AddressState says whether an account on the library's own XMPP server certainly belongs to a member of staff. Only then does the desk
// serve it: somebody else may have the same name there.
type AddressState string

// The states. Records without a state are of people whom an admin has connected, or whom the desk had connected by their names before
// feature level 4.
const (
	AddressConnected AddressState = ""
	AddressWaiting   AddressState = "waiting" // they have written to the desk, and wait for an admin to connect them
	AddressRefused   AddressState = "refused" // an admin has said that it is somebody else's
	AddressNew       AddressState = "new"     // nobody has said anything; there is no record
)

// StaffAddress is somebody's account on the library's own XMPP server.
type StaffAddress struct {
	Account      string
	Address      string // bare; "" = the account's name at the configured domain
	Subscription Subscription

	State AddressState `since:"4"`
	Since Time         `since:"4"` // when they wrote to the desk, if they wait
}

func (x *StaffAddress) table() Table { return "staffaddress" }
func (x *StaffAddress) key() key     { return staffKey(x.Account) }

// maxStaffAddress is the longest bare address (RFC 7622 §3.1).
const maxStaffAddress = 2047

// SetStaffAddress connects somebody with their address on the library's own XMPP server; "" = the account's name at the configured
// domain. The caller has to normalise the address.
type SetStaffAddress struct {
	Account, Address string

	Refuse bool `since:"4"` // the account of that name is somebody else's; Address is ""
}

func (x *SetStaffAddress) apply(s *state) (Reply, error) {
	p := get[Staff](s, staffKey(x.Account))
	if p == nil {
		return Reply{}, refuseField(NotFound, "account")
	}
	local, domain, ok := strings.Cut(x.Address, "@")
	if x.Address != "" && (!ok || local == "" || domain == "" || strings.ContainsAny(domain, "@/ ") || !plain(x.Address, maxStaffAddress)) {
		return Reply{}, refuseField(Invalid, "address")
	}
	state := AddressConnected
	if x.Refuse {
		if state = AddressRefused; x.Address != "" {
			return Reply{}, refuseField(Invalid, "address")
		}
	}
	for _, other := range find[StaffAddress](s, Range{}) {
		if other.Account == x.Account {
			if other.Address == x.Address && other.State == state {
				return Reply{}, nil
			}
		} else if x.Address != "" && other.Address == x.Address {
			return Reply{}, refuseField(Exists, "address")
		}
	}
	if was := loadOr(s.tx, &StaffAddress{Account: x.Account}); was.Address != x.Address {
		s.accountChanged(x.Account, XMPPAddressSet, x.Address, "")
	}
	put(s, &StaffAddress{Account: x.Account, Address: x.Address, State: state})
	s.auditNew("XMPP address of " + x.Account)
	return s.emitStaff(StaffChanged, p), nil
}

// AwaitAddress records that somebody has written to the desk from the account of their name on the library's own XMPP server, and waits for
// an admin to connect them. It does nothing if an admin has decided already.
type AwaitAddress struct{ Account string }

func (x *AwaitAddress) apply(s *state) (Reply, error) {
	if !get[Staff](s, staffKey(x.Account)).enabled() {
		return Reply{}, refuseField(NotFound, "account")
	}
	if get[StaffAddress](s, staffKey(x.Account)) == nil {
		put(s, &StaffAddress{Account: x.Account, State: AddressWaiting, Since: s.now})
	}
	return Reply{}, nil
}

// NoteSubscription records the answer to the desk's request to see whether somebody is online. It does nothing if their address has
// changed since.
type NoteSubscription struct {
	Account      string
	Address      string // as the record has it
	Subscription Subscription
}

func (x *NoteSubscription) apply(s *state) (Reply, error) {
	if !slices.Contains([]Subscription{NotAsked, Asked, Subscribed, Declined}, x.Subscription) {
		return Reply{}, refuseField(Invalid, "subscription")
	}
	if get[Staff](s, staffKey(x.Account)) == nil {
		return Reply{}, refuseField(NotFound, "account")
	}
	was := loadOr(s.tx, &StaffAddress{Account: x.Account})
	if was.State != AddressRefused && was.Address == x.Address && was.Subscription != x.Subscription {
		was.Subscription, was.State, was.Since = x.Subscription, AddressConnected, 0
		put(s, was)
	}
	return Reply{}, nil
}

// StaffAddresses lists the accounts of staff on the library's own XMPP server, whose domain it takes, sorted by account. Staff who are
// disabled are left out.
func (r Reader) StaffAddresses(domain string) []*StaffAddress {
	staff := r.StaffList()
	out := make([]*StaffAddress, 0, len(staff))
	for _, p := range staff {
		if !p.Disabled {
			out = append(out, new(r.StaffAddress(p.Account, domain)))
		}
	}
	return out
}

// StaffAddress returns somebody's account on the library's own XMPP server, whose domain it takes. Its State says whether the desk may
// serve it.
func (r Reader) StaffAddress(account, domain string) StaffAddress {
	if !r.may(ReadDirectory) {
		return StaffAddress{}
	}
	x := loadOr(r.src, &StaffAddress{Account: account, State: AddressNew})
	if x.State == AddressNew || x.State == AddressWaiting {
		same := r.Setting(StaffDomainSetting)
		if FeatureLevel(r.src) < level4 || same != "" && strings.EqualFold(same, domain) {
			x.State = AddressConnected
		}
	}
	return *x
}

// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// PresenceSubscription is the state of the desk's presence subscription to a staff member on the library's
// own XMPP server.
type PresenceSubscription string

// The subscription states.
const (
	NotAsked   PresenceSubscription = ""
	Asked      PresenceSubscription = "asked"
	Subscribed PresenceSubscription = "subscribed"
	Declined   PresenceSubscription = "declined"
)

// AddressState records whether a JID on the library's own XMPP server is confirmed to be a staff
// member's. The desk serves only confirmed JIDs, since another person may have the same username
// there.
type AddressState string

// The address states. AddressConnected is the zero value: an admin linked the JID, or the desk
// linked it by username before feature level 4.
const (
	AddressConnected AddressState = ""
	AddressWaiting   AddressState = "waiting" // the JID has messaged the desk and awaits an admin's approval
	AddressRefused   AddressState = "refused" // an admin decided that it belongs to another person
	AddressNew       AddressState = "new"     // no record exists yet
)

// StaffAddress is a staff member's JID on the library's own XMPP server.
type StaffAddress struct {
	Account      string `departure:"own"`
	Address      string // bare JID; "" = the username at the configured domain
	Subscription PresenceSubscription

	State AddressState `since:"4"`
	Since Time         `since:"4"` // when AddressWaiting began
}

func (x *StaffAddress) table() Table { return "staffaddress" }
func (x *StaffAddress) key() key     { return staffKey(x.Account) }

// maxBareJIDLen is the maximum length of a bare JID (RFC 7622 §3.1).
const maxBareJIDLen = 2047

// SetStaffAddress links a staff member to a JID on the library's own XMPP server. An empty Address
// means their username at the configured domain. The caller must normalise the JID.
type SetStaffAddress struct {
	Account, Address string

	Refuse bool `since:"4"` // the JID with this username is another person's; Address must be ""
}

func (x *SetStaffAddress) apply(s *state) (Result, error) {
	p := get[Staff](s, staffKey(x.Account))
	if p == nil {
		return Result{}, refuseField(NotFound, FieldAccount)
	}

	local, domain, ok := strings.Cut(x.Address, "@")
	isBareJID := ok && local != "" && domain != "" && !strings.ContainsAny(domain, "@/ ")
	if x.Address != "" && (!isBareJID || !isPlainText(x.Address, maxBareJIDLen)) {
		return Result{}, refuseField(Invalid, "address")
	}

	state := AddressConnected
	if x.Refuse {
		state = AddressRefused
		if x.Address != "" {
			return Result{}, refuseField(Invalid, "address")
		}
	}

	for _, other := range find[StaffAddress](s, Range{}) {
		if other.Account == x.Account {
			if other.Address == x.Address && other.State == state {
				return Result{}, nil
			}
		} else if x.Address != "" && other.Address == x.Address {
			return Result{}, refuseField(Exists, "address")
		}
	}

	if was := loadOr(s.tx, &StaffAddress{Account: x.Account}); was.Address != x.Address {
		s.accountChanged(x.Account, XMPPAddressSet, x.Address, "")
	}

	put(s, &StaffAddress{Account: x.Account, Address: x.Address, State: state})
	s.auditChange("XMPP address of " + x.Account)
	return s.emitStaff(StaffChanged, p), nil
}

// RecordUnlinkedJID records that the JID with a staff member's username has messaged the desk, and is
// waiting for an admin to link it. It does nothing if an admin has already decided.
type RecordUnlinkedJID struct{ Account string }

func (x *RecordUnlinkedJID) apply(s *state) (Result, error) {
	if !get[Staff](s, staffKey(x.Account)).enabled() {
		return Result{}, refuseField(NotFound, FieldAccount)
	}
	if get[StaffAddress](s, staffKey(x.Account)) == nil {
		put(s, &StaffAddress{Account: x.Account, State: AddressWaiting, Since: s.now})
	}
	return Result{}, nil
}

// RecordSubscription records the response to a presence subscription request. It does nothing if the
// staff member's JID has changed since.
type RecordSubscription struct {
	Account      string
	Address      string // must match StaffAddress.Address
	Subscription PresenceSubscription
}

func (x *RecordSubscription) apply(s *state) (Result, error) {
	if !slices.Contains([]PresenceSubscription{NotAsked, Asked, Subscribed, Declined}, x.Subscription) {
		return Result{}, refuseField(Invalid, "subscription")
	}
	if get[Staff](s, staffKey(x.Account)) == nil {
		return Result{}, refuseField(NotFound, FieldAccount)
	}

	stored := loadOr(s.tx, &StaffAddress{Account: x.Account})
	if stored.State != AddressRefused && stored.Address == x.Address && stored.Subscription != x.Subscription {
		stored.Subscription = x.Subscription
		stored.State = AddressConnected
		stored.Since = 0
		put(s, stored)
	}
	return Result{}, nil
}

// StaffAddresses lists the JIDs of enabled staff on the library's XMPP server at domain, sorted by
// account.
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

// StaffAddress returns a staff member's JID on the library's XMPP server at domain. The desk may
// serve it only if its State is AddressConnected.
func (r Reader) StaffAddress(account, domain string) StaffAddress {
	if !r.require(ReadDirectory) {
		return StaffAddress{}
	}

	x := loadOr(r.src, &StaffAddress{Account: account, State: AddressNew})
	if x.State == AddressNew || x.State == AddressWaiting {
		trustedDomain := r.Setting(StaffDomainSetting)
		if trustedDomain != "" && strings.EqualFold(trustedDomain, domain) {
			x.State = AddressConnected
		}
	}
	return *x
}

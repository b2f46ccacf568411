// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"
)

// The settings for XMPP push notifications (XEP-0357).
const (
	XMPPPushSetting    = "xmpp.push"
	PushDomainsSetting = "xmpp.push-domains"
)

// defaultPushDomains is Monal's push service. Apply depends on it, so a change needs a feature level.
const defaultPushDomains = "eu.prod.push.monal-im.org"

// PushDevice is an XMPP client's push registration. A device password has at most one.
type PushDevice struct {
	Account string `departure:"own"`
	Device  string // name of the device password
	Domain  string // of the push service
	Sealed  []byte // the service's JID, node and publish options
	Expires Time   // extended whenever the device sends presence
	Standby PushStandby
}

func (d *PushDevice) table() Table             { return "pushdevice" }
func (d *PushDevice) key() key                 { return pushDeviceKey(d.Account, d.Device) }
func (d *PushDevice) entries() []IndexEntry    { return expiry(d.Expires) }
func pushDeviceKey(account, device string) key { return staffKey(account).word(device) }

// ID identifies the registration, and is the additional data of Sealed.
func (d *PushDevice) ID() string { return d.Account + "/" + d.Device }

// pushDeviceWithID returns an empty registration with the given ID.
func pushDeviceWithID(id string) *PushDevice {
	account, device, _ := strings.Cut(id, "/")
	return &PushDevice{Account: account, Device: device}
}

// enabled reports whether the settings allow notifications to the device's push service.
func (d *PushDevice) enabled(src ReadTx) bool { return slices.Contains(pushDomains(src), d.Domain) }

func (d *PushDevice) awake(src ReadTx) bool {
	return slices.ContainsFunc(sessionsOf(src, d.Account), func(x *Session) bool {
		return x.Device == d.Device && x.receivesRings()
	})
}

func pushDevicesOf(src ReadTx, account string) []*PushDevice {
	return scan[PushDevice](src, Range{Prefix: string(staffKey(account))})
}

func pushDomains(src ReadTx) []string {
	if settingOf(src, XMPPPushSetting) == "" {
		return nil
	}
	return strings.Fields(cmp.Or(settingOf(src, PushDomainsSetting), defaultPushDomains))
}

// normalizeDomains validates and normalises a list of domains.
func normalizeDomains(input string) (string, bool) {
	ok := true
	list := normalizeList(input, maxSettingLen, func(w string) string {
		domain, valid := normalizeDomain(w)
		ok = ok && valid
		return domain
	})
	return list, ok && list != ""
}

// SetPushDevice registers the device of an XMPP session for push, replacing an earlier registration.
// If the service is not allowed, it records a PushRefusal instead and returns ResultUnlisted.
type SetPushDevice struct {
	Session string
	Domain  string
	Sealed  []byte
}

func (x *SetPushDevice) apply(s *state) (Result, error) {
	session := get[Session](s, key("").word(x.Session))
	switch {
	case session == nil || session.Ended != 0:
		return Result{}, refuseField(NotFound, "session")
	case get[Device](s, staffKey(session.Account).word(session.Device)) == nil:
		return Result{}, refuseField(NotFound, FieldDevice)
	case len(x.Sealed) == 0 || len(x.Sealed) > maxPushSealed:
		return Result{}, refuseField(Invalid, FieldDevice)
	}

	d := loadOr(s.tx, &PushDevice{Account: session.Account, Device: session.Device})
	d.Domain = x.Domain
	d.Sealed = x.Sealed
	d.Expires = s.now.Add(pushSubscriptionTTL)

	refusal := &PushRefusal{Account: d.Account, Device: d.Device, Domain: d.Domain, Expires: s.now.Add(pushRefusalTTL)}
	if !d.enabled(s.tx) {
		put(s, refusal)
		return Result{Value: ResultUnlisted}, nil
	}

	remove(s, refusal)
	put(s, d)
	if session.receivesRings() { // otherwise its presence is still to come
		s.resetStandby(session)
	}
	s.refreshStandby(d.Account)
	return s.emitTo(d.Account, Event{Kind: DeviceChanged, Staff: d.Account, Value: d.Device}), nil
}

// RemovePushDevice deletes a registration, unless it has been replaced since Sealed was read.
type RemovePushDevice struct {
	Account string
	Device  string
	Sealed  []byte
}

func (x *RemovePushDevice) apply(s *state) (Result, error) {
	d := get[PushDevice](s, pushDeviceKey(x.Account, x.Device))
	if d != nil && bytes.Equal(d.Sealed, x.Sealed) {
		s.removePushDevice(d)
	}
	return Result{}, nil
}

func (s *state) removePushDevice(d *PushDevice) {
	remove(s, d)
	s.refreshStandby(d.Account)
}

// PushDomains returns the allowed XMPP push services, or nil if XMPP push is off.
func (r Reader) PushDomains() []string {
	return pushDomains(r.src)
}

// PushDevices returns an account's XMPP push registrations. Nodes only.
func (r Reader) PushDevices(account string) []*PushDevice {
	if !r.require(NodeOperations) {
		return nil
	}
	return pushDevicesOf(r.src, account)
}

// ResultUnlisted is the Value of a SetPushDevice whose service is not allowed.
const ResultUnlisted = "unlisted"

const pushRefusalTTL = 7 * 24 * time.Hour

// PushRefusal records that a device last asked for a push service that is not allowed.
type PushRefusal struct {
	Account string `departure:"own"`
	Device  string
	Domain  string
	Expires Time
}

func (p *PushRefusal) table() Table          { return "push-refusal" }
func (p *PushRefusal) key() key              { return pushDeviceKey(p.Account, p.Device) }
func (p *PushRefusal) entries() []IndexEntry { return expiry(p.Expires) }

// PushRefusals lists the recent requests for services that are still not allowed. It is empty while
// XMPP push is off. Nodes only.
func (r Reader) PushRefusals() []*PushRefusal {
	all := scanAuthorized[PushRefusal](r, NodeOperations, Range{})
	allowed := r.PushDomains()
	return slices.DeleteFunc(all, func(p *PushRefusal) bool { return allowed == nil || slices.Contains(allowed, p.Domain) })
}

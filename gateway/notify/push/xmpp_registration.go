// SPDX-License-Identifier: Apache-2.0

package push

import (
	"context"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// maxRegistration is the maximum size of a stored <enable/>, in bytes.
const maxRegistration = 3 << 10

var errServiceJID = &xmpp.StanzaError{Condition: stanza.BadRequest, Text: "the push service's JID is missing or invalid"}

// Enable stores the registration in a client's <enable/> (XEP-0357 §5). It returns a
// *xmpp.StanzaError if the request is refused.
func (s *XMPPSender) Enable(ctx context.Context, who desk.Actor, device string, enable *element.Element) error {
	service, err := xmpp.ParseJID(enable.Attr("jid"))
	if err != nil {
		return errServiceJID
	}

	data := element.AppendXML(nil, enable.Copy().Set("jid", service.String()), "")
	if len(data) > maxRegistration {
		return &xmpp.StanzaError{Condition: stanza.NotAcceptable, Text: "the push registration is larger than 3 KiB"}
	}

	d := desk.PushDevice{Account: who.ID, Device: device, Domain: service.Domainpart()}
	result, err := s.store.Do(ctx, desk.Request{Actor: s.node, Command: &desk.SetPushDevice{
		Session: who.Session,
		Domain:  d.Domain,
		Sealed:  s.cfg.Box.Seal(nil, nil, data, []byte(d.ID())),
	}})
	if result.Value == desk.ResultUnlisted {
		s.cfg.Log.Warn("push service is not listed in "+desk.PushDomainsSetting, "staff", d.Account, "domain", d.Domain)
		return &xmpp.StanzaError{
			Condition: stanza.NotAllowed,
			Text:      "an admin must first add " + d.Domain + " to the setting " + desk.PushDomainsSetting,
		}
	}
	if err != nil {
		return err
	}
	return s.store.WaitApplied(ctx, result.Seq) // Disable reads it from this node
}

// Disable deletes the device's registration if it matches a client's <disable/> (XEP-0357 §6).
func (s *XMPPSender) Disable(ctx context.Context, who desk.Actor, device string, disable *element.Element) error {
	service, err := xmpp.ParseJID(disable.Attr("jid"))
	if err != nil {
		return errServiceJID
	}

	devices, err := desk.Get(ctx, s.store, s.node, func(r desk.Reader) []*desk.PushDevice { return r.PushDevices(who.ID) })
	if err != nil {
		return err
	}

	for _, d := range devices {
		if d.Device != device {
			continue
		}
		enable, err := s.open(d)
		if err != nil {
			return err
		}

		node := disable.Attr("node")
		if enable.Attr("jid") == service.String() && (node == "" || node == enable.Attr("node")) {
			return s.remove(ctx, d)
		}
	}
	return nil
}

// open returns the <enable/> with which a device registered.
func (s *XMPPSender) open(d *desk.PushDevice) (*element.Element, error) {
	data, err := s.cfg.Box.Open(nil, nil, d.Sealed, []byte(d.ID()))
	if err != nil {
		return nil, err
	}
	return element.Parse(data, element.DefaultLimits())
}

func (s *XMPPSender) remove(ctx context.Context, d *desk.PushDevice) error {
	cmd := &desk.RemovePushDevice{Account: d.Account, Device: d.Device, Sealed: d.Sealed}
	_, err := s.store.Do(ctx, desk.Request{Actor: s.node, Command: cmd})
	return err
}

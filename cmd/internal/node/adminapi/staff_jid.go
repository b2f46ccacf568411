// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"errors"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/xmpp/component"
)

// externalJID returns an account's JID on the external XMPP server, or "", and whether it is
// linked.
func (s *Server) externalJID(r desk.Reader, account string) (string, desk.AddressState) {
	if s.Link.Component == nil {
		return "", ""
	}
	domain := s.Config.XMPP.Component.StaffDomain
	x := r.StaffAddress(account, domain)
	return component.Address(x, domain), x.State
}

// AddressArgs are the arguments of "staff address".
type AddressArgs struct {
	Account string
	Address string // JID to link; empty leaves it unchanged
	Usual   bool   // link the default JID, account@staff_domain
	Refuse  bool   // unlink the JID, which belongs to another person

	// Everybody links all accounts to their default JIDs. Account is then ignored.
	Everybody bool
}

// AddressResult is an account's JID on the external XMPP server and its presence subscription.
type AddressResult struct {
	Address, Bot, Subscription string
	State                      desk.AddressState `json:",omitempty"`
}

// staffAddress shows, links or unlinks an account's JID on the external XMPP server.
func (s *Server) staffAddress(ctx context.Context, a AddressArgs) (AddressResult, error) {
	if s.Link.Component == nil {
		return AddressResult{}, errors.New("no external XMPP server is configured (xmpp.component)")
	}

	domain := s.Config.XMPP.Component.StaffDomain
	if a.Everybody {
		_, err := s.setSetting(ctx, desk.Setting{Name: desk.StaffDomainSetting, Value: domain})
		return AddressResult{Address: domain}, err
	}

	m := s.manager()
	p, err := m.Staff(ctx, a.Account)
	switch {
	case err != nil:
	case a.Refuse:
		err = m.UnlinkStaffJID(ctx, p)
	case a.Address != "" || a.Usual:
		_, err = m.LinkStaffJID(ctx, p, domain, a.Address)
	}

	if err != nil {
		return AddressResult{}, err
	}

	return desk.Get(ctx, s.Store, replica.Admin(), func(r desk.Reader) AddressResult {
		x := r.StaffAddress(p.Account, domain)
		return AddressResult{
			Address:      component.Address(x, domain),
			Bot:          "desk@" + s.Config.ChatDomain(),
			Subscription: string(x.Subscription),
			State:        x.State,
		}
	})
}

// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"

	"refdesk/cluster/desk"
)

// makeSampleStaffAskable agrees, on behalf of one of the demo's staff, that patrons can ask for them.
func (s *Server) makeSampleStaffAskable(ctx context.Context, account string) (any, error) {
	if isDemo := s.Config.HTTP.DemoPage; !isDemo {
		return nil, errDemoOnly
	}

	// A follower may not have applied the account's creation yet.
	if err := s.Store.Sync(ctx); err != nil {
		return nil, err
	}

	profile := &desk.SetStaffProfile{Account: account, Askable: true}
	err := s.Store.View(ctx, s.Store.Actor(), func(r desk.Reader) error {
		p, err := r.StaffMember(account)
		if err != nil {
			return err
		}

		profile.PublicName = p.PublicName
		profile.Signature = r.Signature(account)
		return nil
	})
	if err != nil {
		return nil, err
	}
	return nil, s.Store.DoAsAdmin(ctx, profile)
}

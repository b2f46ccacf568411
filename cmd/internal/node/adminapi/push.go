// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/notify/push"
)

// PushProbe is a row of the result of "push test".
type PushProbe = push.Probe

// testPush notifies the devices of the account a.ID. Without one, it tests the allowed services.
func (s *Server) testPush(ctx context.Context, a ByID) ([]PushProbe, error) {
	var domains []string
	var devices []*desk.PushDevice
	err := s.Store.View(ctx, s.Store.Actor(), func(r desk.Reader) (err error) {
		domains = r.PushDomains()
		if a.ID != "" {
			devices = r.PushDevices(a.ID)
			_, err = r.StaffMember(a.ID)
		}
		return err
	})

	switch {
	case err != nil:
		return nil, err
	case s.Config.Desk.Trial:
		return nil, &ctl.Error{Code: "invalid", Text: push.ErrTrialCopy.Error()}
	case len(domains) == 0:
		return nil, &ctl.Error{Code: "invalid", Text: "XMPP push is off; run refdesk settings xmpp.push on"}
	case a.ID == "":
		return s.Push.ProbeServices(ctx, domains), nil
	case len(devices) == 0:
		return nil, &ctl.Error{Code: "invalid", Text: a.ID + " has no device that is registered for push; " +
			"ask them to reconnect their XMPP client, and check that xmpp.push-domains lists its push service"}
	}
	return s.Push.ProbeDevices(ctx, devices), nil
}

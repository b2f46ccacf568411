// SPDX-License-Identifier: Apache-2.0

package push

import (
	"context"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// Probe is the result of testing an XMPP push service or a device's registration.
type Probe struct {
	Domain    string `json:"domain"`
	Device    string `json:"device,omitempty"`
	Confirmed bool   `json:"confirmed"` // the service responds to notifications (XEP-0288)
	Error     string `json:"error,omitempty"`
}

// ProbeServices authenticates to each of the push services, without sending a notification.
func (s *XMPPSender) ProbeServices(ctx context.Context, domains []string) []Probe {
	return probeAll(ctx, domains, func(ctx context.Context, domain string) (Probe, error) {
		stream, err := s.dial(ctx, domain)
		if err != nil {
			return Probe{Domain: domain}, err
		}

		stream.Exchange(nil)
		return Probe{Domain: domain, Confirmed: stream.Bidirectional}, nil
	})
}

// ProbeDevices sends each device a notification. A success clears its failures on this node.
func (s *XMPPSender) ProbeDevices(ctx context.Context, devices []*desk.PushDevice) []Probe {
	return probeAll(ctx, devices, func(ctx context.Context, d *desk.PushDevice) (Probe, error) {
		results, confirmed := s.publish(ctx, d.Domain, []*desk.PushDevice{d})
		if results[0] == nil {
			s.failures.record(d.ID(), d.Account, nil, time.Now())
		}
		return Probe{Domain: d.Domain, Device: d.Device, Confirmed: confirmed}, results[0]
	})
}

// probeAll probes the targets concurrently.
func probeAll[T any](ctx context.Context, targets []T, probe func(context.Context, T) (Probe, error)) []Probe {
	ctx, cancel := context.WithTimeout(ctx, streamTimeout)
	defer cancel()

	results := make([]Probe, len(targets))
	var wg sync.WaitGroup
	for i, target := range targets {
		wg.Go(func() {
			result, err := probe(ctx, target)
			if err != nil {
				result.Error = wording.OneLine(err.Error())
			}
			results[i] = result
		})
	}

	wg.Wait()
	return results
}

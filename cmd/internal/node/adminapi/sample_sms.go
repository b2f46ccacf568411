// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"errors"
)

// SampleSMSArgs is a patron's text message in the demo's sample data.
type SampleSMSArgs struct{ From, Text string }

// addSampleSMS files a made-up text message, so only the demo accepts it.
func (s *Server) addSampleSMS(ctx context.Context, a SampleSMSArgs) (any, error) {
	if !s.isDemo() {
		return nil, errors.New("only a demo without a mail account takes a sample text message")
	}
	return nil, s.Mail.SMS().Simulate(ctx, a.From, a.Text)
}

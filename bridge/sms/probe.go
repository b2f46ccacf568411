// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

const (
	testText = "This is a test from refdesk."
	// testReportTimeout is how long SendTest waits for the carrier's verdict.
	testReportTimeout = 8 * time.Second
)

// SendTest texts a phone from one of the library's numbers, and stores nothing. delivered is false if
// the gateway has only accepted the text.
func (s *Service) SendTest(ctx context.Context, number, to string) (delivered bool, err error) {
	n, g, err := s.connect(ctx, number)
	if err != nil {
		return false, err
	}
	if to, err = s.testRecipient(ctx, to, n.Settings.Number); err != nil {
		return false, err
	}

	outcome := g.Send(ctx, to, testText, fmt.Sprintf(refFormat, 0, 0, 0)) // its reports match no entry

	ctx, cancel := context.WithTimeout(ctx, testReportTimeout)
	defer cancel()
	for outcome.State == desk.OutSent && outcome.GatewayID != "" && lifetime.Sleep(ctx, time.Second) {
		if m, err := g.Fetch(ctx, outcome.GatewayID); err == nil {
			outcome = m.Report
		}
	}

	if outcome.Why != "" {
		return false, errors.New(outcome.Why)
	}
	return outcome.State == desk.OutDelivered, nil
}

// testRecipient normalises a number that an admin typed, and checks that it may be texted.
func (s *Service) testRecipient(ctx context.Context, typed, library string) (string, error) {
	phone, _ := desk.ParsePhone(typed)
	phone, aliases := s.identify(phone, library)
	if !strings.HasPrefix(phone, "+") {
		return "", errors.New("give the phone's number with its country code, such as +12025550143")
	}

	aliases = append(aliases, desk.PhoneAlias{Hash: s.phoneHash(phone, library)})
	optedOut, err := desk.Get(ctx, s.store, s.actor, func(r desk.Reader) bool {
		return slices.ContainsFunc(aliases, func(a desk.PhoneAlias) bool { return r.HasOptedOut(a.Hash) })
	})
	if optedOut {
		return "", errors.New("that phone has opted out; text START from it first")
	}
	return phone, err
}

// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"context"
	"crypto/rand"
	"net/http"

	"refdesk/cluster/desk"
)

// demo is the gateway of the demo, whose Outbox page plays the patron's phone.
type demo struct{ withoutArchive }

func (demo) Instructions() string                 { return "Use “Text the library” on the Outbox page.\n" }
func (demo) Check(context.Context) error          { return nil }
func (demo) Parse(*http.Request) (message, error) { return message{}, errUnsigned }

func (demo) Send(context.Context, string, string, string) desk.ReportSMS {
	return desk.ReportSMS{State: desk.OutDelivered}
}

// demoNumber is in a range that is reserved for fiction.
const demoNumber = "+12025550100"

// Simulate ingests a text to the demo's number, which it connects first if necessary.
func (s *Service) Simulate(ctx context.Context, from, text string) error {
	n, err := s.number(ctx, demoNumber)
	if desk.IsNotFound(err) {
		n, err = s.connectDemo(ctx)
	}
	if err != nil {
		return err
	}

	result, err := s.ingest(ctx, n, demo{}, message{ID: rand.Text(), From: from, Text: text})
	if err != nil {
		return err
	}
	return s.store.WaitApplied(ctx, result.Seq)
}

func (s *Service) connectDemo(ctx context.Context) (*desk.SMSNumber, error) {
	departments, err := desk.Get(ctx, s.store, s.actor, desk.Reader.DepartmentRetentions)
	if err != nil {
		return nil, err
	}

	n := &desk.SMSNumber{Settings: desk.SMSSettings{
		Number:    demoNumber,
		Display:   "+1 202 555 0100",
		Gateway:   desk.SMSDemo,
		DailyCap:  desk.DefaultSMSDailyCap,
		AutoReply: desk.DefaultSMSReply,
	}}
	for i, d := range departments {
		if i == 0 || d.Default {
			n.Settings.Department = d.ID
		}
	}

	_, err = s.commit(ctx, &desk.SetSMSNumber{Settings: n.Settings, Sealed: s.Seal(n, ""), New: true})
	return n, err
}

// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// Timing of the comparison with a gateway's list of texts.
const (
	pollInterval = time.Minute
	pollOverlap  = time.Hour
	pollHistory  = 7 * 24 * time.Hour // at the start of a term; the desk remembers IDs for longer
)

var numbersJob = lifetime.Job{Name: "SMS numbers", Impact: "Texts from new numbers are not being sent."}

// Lead sends texts and polls the gateways until ctx ends. Each number has its own goroutines, so that
// a failing gateway does not delay the others.
func (s *Service) Lead(ctx context.Context) {
	var wg sync.WaitGroup
	defer wg.Wait()

	running := map[string]context.CancelFunc{}
	for !s.cfg.Disabled && lifetime.Every(ctx, sendInterval) {
		numbers, err := desk.Get(ctx, s.store, s.actor, desk.Reader.SMSNumbers)
		numbersJob.Report(ctx, s.cfg.Log, err)
		if err != nil {
			continue
		}

		for number, stop := range running {
			if !slices.ContainsFunc(numbers, func(n *desk.SMSNumber) bool { return n.Settings.Number == number }) {
				stop()
				delete(running, number)
			}
		}

		for _, n := range numbers {
			if number := n.Settings.Number; running[number] == nil {
				ctx, stop := context.WithCancel(ctx)
				running[number] = stop
				wg.Go(func() { s.sendLoop(ctx, number) })
				wg.Go(func() { s.pollLoop(ctx, number) })
			}
		}
	}
}

func (s *Service) pollLoop(ctx context.Context, number string) {
	job := lifetime.Job{
		Name:   "SMS gateway of " + number,
		Impact: fmt.Sprintf("Texts may not be arriving. Check it with: refdesk sms test %s.", number),
	}

	var succeeded time.Time
	job.Repeat(ctx, s.cfg.Log, pollInterval, func() error {
		start := s.cfg.Now()
		err := s.poll(ctx, number, latest(start.Add(-pollHistory), succeeded.Add(-pollOverlap)))
		if err == nil {
			succeeded = start
		}
		return err
	})
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// poll picks up the texts and delivery reports whose webhooks never arrived. A gateway without a list
// is only checked.
func (s *Service) poll(ctx context.Context, number string, since time.Time) error {
	n, g, err := s.connect(ctx, number)
	if err != nil {
		return err
	}

	since = latest(since, n.Added.Std())
	incoming, err := g.List(ctx, "", number, since)
	if errors.Is(err, errors.ErrUnsupported) {
		return g.Check(ctx)
	}

	var failed lifetime.ItemErrors
	failed.Add(err)
	for _, m := range slices.Backward(incoming) {
		if m.Incoming {
			_, err := s.ingest(ctx, n, g, m)
			failed.Add(lifetime.ItemError("text", m.ID, err))
		}
	}

	if err == nil {
		failed.Add(s.pollReports(ctx, number, g, since))
	}
	return failed.Err()
}

func (s *Service) pollReports(ctx context.Context, number string, g gateway, since time.Time) error {
	outgoing, err := g.List(ctx, number, "", since)
	if err != nil {
		return err
	}

	for _, m := range outgoing {
		out, err := s.byGatewayID(ctx, number, m.ID)
		if out != nil && m.Report.Changes(out) {
			err = s.report(ctx, out, m.Report)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) byGatewayID(ctx context.Context, number, id string) (*desk.SMSOut, error) {
	return desk.Get(ctx, s.store, s.actor, func(r desk.Reader) *desk.SMSOut { return r.SMSByGatewayID(number, id) })
}

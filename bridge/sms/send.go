// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

const (
	sendInterval   = time.Second
	maxSendBackoff = 30 * time.Second
	// settleTime is how long a claimed text is left alone. By then its request has ended, even on a
	// former leader, and a delivery report has usually settled it.
	settleTime = time.Minute
	// handOverTimeout is how long a former leader may take to finish the text that it was sending.
	handOverTimeout = 5 * time.Second
	// maxClockSkew is how far the gateway's clock may lag behind the desk's.
	maxClockSkew = 10 * time.Minute
)

func (s *Service) sendLoop(ctx context.Context, number string) {
	job := lifetime.Job{
		Name:   "SMS sending from " + number,
		Impact: "Replies stay queued for an hour. After that they fail, and their tickets reopen.",
	}

	for wait := sendInterval; lifetime.Every(ctx, wait); {
		err := s.sendQueue(ctx, number)
		job.Report(ctx, s.cfg.Log, err)

		wait = min(2*wait, maxSendBackoff)
		if err == nil {
			wait = sendInterval
		}
	}
}

// sendQueue sends a number's due texts in order, and stops at the first that the gateway cannot take.
func (s *Service) sendQueue(ctx context.Context, number string) error {
	queue, err := desk.Get(ctx, s.store, s.actor, func(r desk.Reader) []*desk.SMSOut { return r.SMSQueue(number) })
	if err != nil || len(queue) == 0 {
		return err
	}

	_, g, err := s.connect(ctx, number)
	for _, m := range queue {
		switch now := desk.TimeOf(s.cfg.Now()); {
		case ctx.Err() != nil:
			return nil
		case m.Expired(now): // the claim fails it, whatever the state of the gateway
			_, errClaim := s.commit(ctx, &desk.ClaimSMS{Ref: m.Ref, Tries: m.Tries})
			err = cmp.Or(err, errClaim)
		case err != nil:
		case m.WaitsAtGateway(now):
		case m.State == desk.OutClaimed && now.Sub(m.ClaimedAt) >= settleTime:
			err = s.reconcile(ctx, g, m)
		case m.State != desk.OutClaimed && now >= m.QueuedAt:
			err = s.send(ctx, g, m)
		}
	}
	return err
}

// compose returns the recipient and text of an outgoing message. Files become links.
func (s *Service) compose(ctx context.Context, ref desk.SMSRef) (message, error) {
	return desk.Read(ctx, s.store, s.actor, func(r desk.Reader) (message, error) {
		t, errTicket := r.UnmergedTicket(ref.Ticket)
		e, errEntry := r.Entry(ref.Ticket, ref.Entry)
		files, errFiles := r.AttachedFiles(ref.Ticket, ref.Entry)
		if err := errors.Join(errTicket, errEntry, errFiles); err != nil {
			return message{}, err
		}

		m := message{To: t.Phone, Text: e.Text}
		for _, f := range files {
			m.Text += "\n" + s.cfg.FileURL(&desk.File{ID: f.ID}) // a name would cost segments
		}
		return m, nil
	})
}

// send claims a text, submits it and commits the outcome. If that is unknown, the text stays claimed
// until a delivery report arrives or reconcile decides.
func (s *Service) send(term context.Context, g gateway, m *desk.SMSOut) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(term), settleTime/2)
	defer cancel()
	defer context.AfterFunc(term, func() { time.AfterFunc(handOverTimeout, cancel) })()

	text, err := s.compose(ctx, m.Ref)
	if err != nil {
		return err
	}

	claim, err := s.doUntilDecided(ctx, desk.Request{
		Actor:   s.actor,
		Key:     desk.IdempotencyKey{Kind: "sms", Principal: s.cfg.Node, ID: rand.Text()}, // a retry must not lose the claim
		Command: &desk.ClaimSMS{Ref: m.Ref, Tries: m.Tries},
	})
	if errors.Is(err, &desk.Error{Code: desk.Conflict}) { // unsent or erased meanwhile
		return nil
	}
	if err != nil || claim.Value != string(desk.OutClaimed) {
		return err
	}
	m.Tries++

	if desk.SMSLength(text.Text) > desk.MaxSMSLength {
		return s.report(ctx, m, desk.ReportSMS{State: desk.OutFailed, Why: "it is too long with its file links", Explained: true})
	}

	outcome := g.Send(ctx, text.To, text.Text, fmt.Sprintf(refFormat, m.Ref.Ticket, m.Ref.Entry, m.Ref.Seq))
	switch outcome.State {
	case desk.OutUnconfirmed:
		return errors.New(outcome.Why)
	case desk.OutDeferred:
		return errors.Join(errors.New(outcome.Why), s.report(ctx, m, outcome))
	}
	return s.report(ctx, m, outcome)
}

func (s *Service) report(ctx context.Context, m *desk.SMSOut, outcome desk.ReportSMS) error {
	outcome.Ref = m.Ref
	outcome.Number = m.Number
	outcome.Tries = m.Tries
	_, err := s.doUntilDecided(ctx, desk.Request{Actor: s.actor, Command: &outcome})
	return err
}

// doUntilDecided commits a request, and retries while there is no quorum.
func (s *Service) doUntilDecided(ctx context.Context, r desk.Request) (desk.Result, error) {
	for {
		result, err := s.store.Do(ctx, r)
		if !errors.Is(err, &desk.Error{Code: desk.NoQuorum}) || !lifetime.Sleep(ctx, sendInterval) {
			return result, err
		}
	}
}

// reconcile settles a text whose outcome is unknown. It is queued again, once, only if the gateway
// lists nothing that could be this text. If that cannot be established, staff decide.
func (s *Service) reconcile(ctx context.Context, g gateway, m *desk.SMSOut) error {
	text, err := s.compose(ctx, m.Ref)
	if err != nil {
		return err
	}

	listed, err := g.List(ctx, m.Number, text.To, m.ClaimedAt.Std().Add(-maxClockSkew))
	absent := err == nil
	for _, candidate := range listed {
		known, err := s.byGatewayID(ctx, m.Number, candidate.ID)
		switch {
		case err != nil:
			return err
		case known != nil:
		case candidate.Text == text.Text:
			return s.report(ctx, m, candidate.Report)
		default:
			absent = false // the gateway may have altered or redacted the text
		}
	}

	if absent && m.Tries <= 1 {
		return s.report(ctx, m, desk.ReportSMS{State: desk.OutDeferred, Why: "the gateway did not receive it"})
	}
	return s.report(ctx, m, desk.ReportSMS{State: desk.OutUnconfirmed, Why: m.Why})
}

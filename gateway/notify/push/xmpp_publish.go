// SPDX-License-Identifier: Apache-2.0

package push

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"time"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/notify/push/internal/s2s"
	"refdesk/gateway/wording"
)

const (
	connectTimeout = 5 * time.Second  // for each SRV target
	streamTimeout  = 20 * time.Second // from the DNS lookup to the last response
)

// ErrTrialCopy explains why a trial copy cannot test push notifications.
var ErrTrialCopy = errors.New("this is a trial copy (desk.trial), which contacts no push service, so that real phones don't ring")

// dial opens a stream to an allowed push service. It stays open until ctx ends.
func (s *XMPPSender) dial(ctx context.Context, domain string) (*s2s.Stream, error) {
	allowed, err := desk.Get(ctx, s.store, s.node, desk.Reader.PushDomains)
	switch {
	case s.cfg.Trial:
		return nil, ErrTrialCopy
	case err != nil:
		return nil, err
	case !slices.Contains(allowed, domain):
		return nil, errors.New("the service is not listed in " + desk.PushDomainsSetting)
	case s.cfg.TLS == nil:
		return nil, errors.New("the desk has no TLS certificate")
	}

	cert, err := s.cfg.TLS.GetCertificate(&tls.ClientHelloInfo{ServerName: s.cfg.Domain})
	if err != nil || cert == nil {
		return nil, errors.Join(errors.New("the desk has no TLS certificate yet"), err)
	}

	dialer := s2s.Dialer{Origin: s.cfg.Domain, Certificate: cert, Net: egress.NewDialer(connectTimeout, s.cfg.AllowPrivate)}
	stream, err := dialer.Dial(ctx, domain)
	return stream, explain(err)
}

// explain rewords connection errors for an admin.
func explain(err error) error {
	switch {
	case errors.Is(err, net.ErrClosed), errors.Is(err, context.DeadlineExceeded), errors.Is(err, os.ErrDeadlineExceeded):
		return errors.New("the service did not respond in time")
	case errors.Is(err, egress.ErrNotPublic):
		return fmt.Errorf("%w; to allow it, add its network to alarm.networks", egress.ErrNotPublic)
	}
	return err
}

// publish notifies devices of one push service, and returns the outcome for each. confirmed is false
// if the service cannot report refusals.
func (s *XMPPSender) publish(ctx context.Context, domain string, devices []*desk.PushDevice) (results []error, confirmed bool) {
	ctx, cancel := context.WithTimeout(ctx, streamTimeout)
	defer cancel()

	stream, err := s.dial(ctx, domain)
	if err != nil {
		return slices.Repeat([]error{err}, len(devices)), false
	}

	results = make([]error, len(devices))
	var requests []s2s.Request
	var indexes []int // of each request's device
	for i, d := range devices {
		enable, err := s.open(d)
		if err != nil {
			results[i] = err
			continue
		}
		requests = append(requests, notification(enable))
		indexes = append(indexes, i)
	}

	// A slow response must not delay the next ring, which therefore ends the stream.
	superseded := make(chan bool)
	go func() {
		queued := s.awaitNextBatch(ctx, domain)
		cancel()
		superseded <- queued
	}()

	outcomes := stream.Exchange(requests)
	cancel()
	cutShort := <-superseded

	for i, err := range outcomes {
		if _, refused := errors.AsType[s2s.Refusal](err); err != nil && !refused && cutShort {
			err = errSuperseded
		}
		results[indexes[i]] = explain(err)
	}
	return results, stream.Bidirectional
}

// notification builds an empty notification from a client's <enable/> (XEP-0357 §7).
func notification(enable *element.Element) s2s.Request {
	item := element.New(xmpp.NSPubSub, "item").Add(element.New(xmpp.NSPush, "notification"))
	publish := element.New(xmpp.NSPubSub, "publish").Set("node", enable.Attr("node")).Add(item)
	pubsub := element.New(xmpp.NSPubSub, "pubsub").Add(publish)
	if options := enable.Child(xmpp.NSForm, "x"); options != nil {
		pubsub.Add(element.New(xmpp.NSPubSub, "publish-options").Add(options))
	}
	return s2s.Request{To: enable.Attr("jid"), Payload: pubsub}
}

// settle records the outcome of a notification, and deletes a registration that its service no
// longer knows.
func (s *XMPPSender) settle(ctx context.Context, d *desk.PushDevice, err error) {
	if refusal, ok := errors.AsType[s2s.Refusal](err); ok && isDeadToken(refusal) {
		s.cfg.Log.Info("removing a push registration that its service rejects", "staff", d.Account, "device", d.Device, "err", err)
		err = s.remove(ctx, d)
	}
	if err != nil {
		err = fmt.Errorf("%s: %w", d.Domain, err)
		s.cfg.Log.Warn("XMPP push notification failed", "staff", d.Account, "device", d.Device, "err", err)
	}
	s.failures.record(d.ID(), d.Account, err, time.Now())
}

// isDeadToken reports whether a registration will never work again. Monal's service says so with
// policy-violation, which other servers use, as a temporary error, for rate limits.
func isDeadToken(r s2s.Refusal) bool {
	conditions := []stanza.Condition{stanza.ItemNotFound, stanza.Gone, stanza.PolicyViolation}
	return !r.Temporary && slices.Contains(conditions, r.Condition)
}

// Problem describes delivery failures for an admin, or returns "" if there are none.
func (s *XMPPSender) Problem(now time.Time) string {
	accounts, err := s.failures.failing(now, 1)
	if err == nil {
		return ""
	}
	return fmt.Sprintf("XMPP push notifications to %s failed, so their phones may not ring. Last error: %s. "+
		"To try again, run refdesk push test %s.", wording.List(accounts), wording.OneLine(err.Error()), accounts[0])
}

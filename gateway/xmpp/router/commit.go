// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"errors"
	"time"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

const (
	retryInterval = 500 * time.Millisecond // between attempts whose outcome is unknown
	noticeAfter   = 8 * time.Second        // until the sender is warned about the delay
)

// retry calls try until it returns nil, which means that the command was applied or rejected. try
// must reuse one idempotency key. Meanwhile the client's later stanzas are neither handled nor
// acknowledged.
//
// After noticeAfter, retry responds to el once with a "wait" error and sets notified. ok is false
// if the session ended first.
func (c *client) retry(ctx context.Context, el *element.Element, try func() error) (notified, ok bool) {
	for began := time.Now(); try() != nil; {
		if !notified && time.Since(began) >= noticeAfter {
			notified = true
			c.sendError(el, &xmpp.StanzaError{
				Condition: stanza.ResourceConstraint,
				Type:      stanza.Wait,
				Text:      "the desk can't confirm this yet and will keep trying",
			})
		}
		if !lifetime.Sleep(ctx, retryInterval) {
			return notified, false
		}
	}
	return notified, true
}

// commit proposes cmd on behalf of stanza el and retries until the outcome is known. refused is nil
// if the command was applied. ok is false if the session ended first.
func (c *client) commit(ctx context.Context, el *element.Element, key desk.IdempotencyKey, cmd desk.Command) (refused *desk.Error, ok bool) {
	_, ok = c.retry(ctx, el, func() error {
		result, err := c.r.store.Do(ctx, desk.Request{Actor: c.actor, Key: key, Command: cmd})
		if _, readBack := cmd.(*desk.SetAccountData); readBack && err == nil {
			return c.r.store.WaitApplied(ctx, result.Seq) // roster pushes and PEP read it from this node
		}
		if desk.IsOutcomeUnknown(err) {
			return err
		}
		refused, _ = errors.AsType[*desk.Error](err)
		return nil
	})
	return refused, ok
}

// optional turns a NotFound error into a nil record.
func optional[T any](record *T, err error) (*T, error) {
	if desk.IsNotFound(err) {
		return nil, nil
	}
	return record, err
}

// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"errors"
	"time"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

const (
	retryEvery  = 500 * time.Millisecond // between attempts, while the desk can't decide
	noticeAfter = 8 * time.Second        // after this time the sender is told that there is no decision yet
)

// retry calls try until the desk has decided. The caller must always use the same key, so that repeats do no harm. Until then,
// later stanzas of the client are neither handled nor acknowledged. If it takes long, el is answered once with an error, and
// notified is true. ok is false if the session ended before the desk decided.
func (c *client) retry(ctx context.Context, el *element.Element, try func() error) (notified, ok bool) {
	for began := time.Now(); try() != nil; {
		if !notified && time.Since(began) >= noticeAfter {
			notified = true
			c.sendError(el, &xmpp.StanzaError{
				Condition: stanza.ResourceConstraint, Type: stanza.Wait, Text: "the desk can't confirm this now; it goes on trying",
			})
		}
		if !lifetime.Sleep(ctx, retryEvery) {
			return notified, false
		}
	}
	return notified, true
}

// commit proposes the command of a stanza until the desk has decided. refused is nil if the command was executed. ok is false
// if the session ended first.
func (c *client) commit(ctx context.Context, el *element.Element, key desk.Key, x desk.Command) (refused *desk.Error, ok bool) {
	_, ok = c.retry(ctx, el, func() error {
		_, err := c.r.store.Do(ctx, desk.Request{Actor: c.actor, Key: key, Command: x})
		if desk.Undecided(err) {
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

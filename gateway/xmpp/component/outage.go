// SPDX-License-Identifier: Apache-2.0

package component

import (
	"context"
	"errors"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// When the link breaks, messages that the server has forwarded but refdesk has not committed are
// lost without an error. Even after an orderly shutdown, some clients show a bounced message as sent.
// So the desk records each link's start, and tells staff which of their messages arrived last.

// commitOpen records a new link; lost is when this node noticed the outage. It retries until the
// outcome is known, because staff must learn of lost messages before they continue. It returns
// false if the Raft term ends first.
func (t *term) commitOpen(ctx context.Context, lost time.Time) bool {
	x := &desk.OpenComponentLink{Node: t.cfg.Node, Lost: desk.TimeOf(lost), Term: t.number}
	for {
		_, err := t.store.Do(ctx, desk.Request{Actor: t.node, Command: x})
		if !desk.IsOutcomeUnknown(err) {
			return !errors.Is(err, &desk.Error{Code: desk.Conflict})
		}
		if !lifetime.Sleep(ctx, minBackoff) {
			return false
		}
	}
}

// isUserMessage reports whether el is a text or a retraction, whose loss the sender would notice.
func isUserMessage(el *element.Element) bool {
	hasContent := xmpp.Body(el) != "" || el.Child(xmpp.NSRetract, "retract") != nil
	return el.Local == "message" && el.Attr("type") != xmpp.TypeError && hasContent
}

// drain waits until all queued inbound stanzas are handled. Stanzas still pending drainTimeout/2
// after the term ends are rejected.
func (t *term) drain() {
	var handled sync.WaitGroup
	for _, p := range t.allPeople() {
		handled.Add(1)
		if !p.post(handled.Done) {
			handled.Done()
		}
	}
	handled.Wait()
}

// finish closes the stream at the end of the term, after the server has confirmed the responses to
// all user messages. It gives up if an outcome is unknown or the confirmation times out.
func (t *term) finish(c *conn, closed <-chan struct{}) {
	timeout := time.NewTimer(drainTimeout)
	defer timeout.Stop()

	for again := true; again; {
		answered := t.userMessages.Load()
		t.drain()
		decided := t.work.Err() == nil
		batch, err := t.flush(c)
		confirmed := err == nil && t.out.await(batch, closed, timeout.C)
		again = confirmed && decided && t.userMessages.Load() != answered
	}

	_, _ = c.Write([]byte("</stream:stream>")) // on failure, the wait below times out
	select {
	case <-closed:
	case <-time.After(drainTimeout / 2):
	}

	_ = c.Close() // wakes the reader
}

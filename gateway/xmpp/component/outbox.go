// SPDX-License-Identifier: Apache-2.0

package component

import (
	"strconv"
	"strings"
	"sync"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/c2s"
)

// Limits on unsent and unconfirmed stanzas.
const (
	maxItems = 8192
	maxBytes = 16 << 20
)

// pingPrefix begins the ids of the pings that follow each batch.
const pingPrefix = "refdesk-batch-"

func pingID(batch uint64) string { return pingPrefix + strconv.FormatUint(batch, 10) }

// item is a queued outbound stanza.
type item struct {
	s      *session // the session that it is for, or nil
	xml    []byte
	id     string // of the stanza
	token  any
	resend bool   // a text message, to be resent after a reconnect
	batch  uint64 // the batch in which it was written, 0 = not written yet
}

// outbox is the queue to the server. The protocol has no acknowledgements. Instead each batch is
// followed by a ping, which the server answers once it has processed everything before it.
type outbox struct {
	wake lifetime.Flag // there is something to write
	pong lifetime.Flag // a batch was confirmed

	mu    sync.Mutex
	items []item // in order; written ones come first
	bytes int
	batch uint64 // number of the last batch written
	done  uint64 // number of the last batch confirmed
}

func newOutbox() *outbox { return &outbox{wake: lifetime.NewFlag(), pong: lifetime.NewFlag()} }

// hasText reports whether a stanza is a message with a body.
func hasText(el *element.Element) bool {
	return el.Local == "message" && el.Attr("type") != xmpp.TypeError && xmpp.Body(el) != ""
}

// add queues a stanza.
func (o *outbox) add(s *session, el *element.Element, token any) error {
	it := item{s: s, xml: element.AppendXML(nil, el, xmpp.NSClient), id: el.Attr("id"), token: token, resend: hasText(el)}
	o.mu.Lock()
	defer o.mu.Unlock()

	if len(o.items) >= maxItems || o.bytes+len(it.xml) > maxBytes {
		return c2s.ErrOverflow
	}

	o.items = append(o.items, it)
	o.bytes += len(it.xml)
	o.wake.Set()
	return nil
}

// take returns the unwritten stanzas as one batch, and its number. It is empty if there are none.
func (o *outbox) take() (data []byte, batch uint64) {
	o.mu.Lock()
	defer o.mu.Unlock()

	o.batch++
	for i := range o.items {
		if it := &o.items[i]; it.batch == 0 {
			it.batch = o.batch
			data = append(data, it.xml...)
		}
	}
	return data, o.batch
}

// confirm handles the response to a batch's ping. It removes the confirmed stanzas and returns
// their ack tokens.
func (o *outbox) confirm(id string) map[*session][]any {
	n, err := strconv.ParseUint(strings.TrimPrefix(id, pingPrefix), 10, 64)
	if err != nil {
		return nil
	}

	got := map[*session][]any{}
	o.remove(func(it *item) bool {
		if it.batch == 0 || it.batch > n {
			return false
		}
		if it.s != nil && it.token != nil {
			got[it.s] = append(got[it.s], it.token)
		}
		return true
	})

	o.mu.Lock()
	o.done = max(o.done, n)
	o.mu.Unlock()
	o.pong.Set()
	return got
}

// await reports whether the server confirms a batch before the connection closes or timeout fires.
func (o *outbox) await(batch uint64, closed <-chan struct{}, timeout <-chan time.Time) bool {
	for {
		o.mu.Lock()
		done := o.done >= batch
		o.mu.Unlock()
		if done {
			return true
		}

		select {
		case <-o.pong:
		case <-closed:
			return false
		case <-timeout:
			return false
		}
	}
}

// bounced drops the token of a message that the server could not deliver, so that the desk delivers
// it again.
func (o *outbox) bounced(s *session, id string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for i := range o.items {
		if o.items[i].s == s && o.items[i].id == id {
			o.items[i].token = nil
		}
	}
}

// requeue marks unconfirmed messages for resending, with the same IDs. It drops the other stanzas:
// presence is resent anyway, and the server has already answered pending IQs.
func (o *outbox) requeue() {
	o.remove(func(it *item) bool {
		it.batch = 0
		return !it.resend
	})

	o.mu.Lock()
	defer o.mu.Unlock()

	if len(o.items) > 0 {
		o.wake.Set()
	}
}

// drop removes the queued stanzas of an ended session.
func (o *outbox) drop(s *session) {
	o.remove(func(it *item) bool { return it.s == s && (it.batch == 0 || it.token != nil) })
}

// remove deletes the items that match. match may modify the items that it keeps.
func (o *outbox) remove(match func(*item) bool) {
	o.mu.Lock()
	defer o.mu.Unlock()

	kept := o.items[:0]
	o.bytes = 0
	for i := range o.items {
		if it := &o.items[i]; !match(it) {
			o.bytes += len(it.xml)
			kept = append(kept, *it)
		}
	}

	clear(o.items[len(kept):])
	o.items = kept
}

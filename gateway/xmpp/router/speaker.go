// SPDX-License-Identifier: Apache-2.0

package router

import (
	"strings"
	"sync"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/stafftext"
)

// maxSpeakers limits the conversations that a speakerTracker remembers.
const maxSpeakers = 100

// speakerTracker records whether the desk wrote last in each of a client's conversations. The desk
// and the patron share a JID, and clients such as Gajim merge consecutive messages from one JID, so
// a patron's message that follows the desk's needs their name.
type speakerTracker struct {
	mu     sync.Mutex
	person map[string]bool // by bare JID: the patron or the user wrote last
}

// observe records the speaker of a stanza that is sent to the client.
func (t *speakerTracker) observe(el *element.Element) {
	if el.Local != "message" || !strings.HasPrefix(xmpp.Body(el), stafftext.DeskPrefix) {
		return
	}

	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.person, xmpp.Bare(el.Attr("from")))
}

// personWrites records a message by the patron or the user. It reports whether the previous message
// may have been the desk's.
func (t *speakerTracker) personWrites(jid string) (afterDesk bool) {
	t.mu.Lock()
	defer t.mu.Unlock()

	afterDesk = !t.person[jid]
	if t.person == nil || len(t.person) >= maxSpeakers {
		t.person = map[string]bool{}
	}
	t.person[jid] = true
	return afterDesk
}

// messageText returns the text with which to deliver l from the given JID now.
func (c *client) messageText(from string, l renderedMessage) string {
	if l.named != l.text && c.speakers.personWrites(from) {
		return l.named
	}
	return l.text
}

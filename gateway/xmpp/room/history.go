// SPDX-License-Identifier: Apache-2.0

package room

import (
	"context"
	"math"
	"slices"
	"strconv"
	"time"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Limits on the discussion history sent when a client joins.
const (
	defaultHistory  = 30  // messages, unless the client asks for another number
	maxHistory      = 200 // messages
	maxHistoryChars = 512 << 10
)

// historyLimits holds a client's limits on the discussion history (XEP-0045 §7.2.13).
type historyLimits struct {
	chars, stanzas int
	since          time.Time
}

// parseHistoryLimits parses a client's request; el is nil if there is none.
func parseHistoryLimits(el *element.Element, now time.Time) historyLimits {
	h := historyLimits{chars: maxHistoryChars, stanzas: maxHistory}
	if el == nil {
		h.stanzas = defaultHistory
		return h
	}

	number := func(name string, limit int) int {
		n, err := strconv.ParseUint(el.Attr(name), 10, 31)
		if err != nil {
			return limit
		}
		return min(int(n), limit)
	}

	h.chars = number("maxchars", h.chars)
	h.stanzas = number("maxstanzas", h.stanzas)
	if seconds := number("seconds", math.MaxInt32); seconds < math.MaxInt32 {
		h.since = now.Add(-time.Duration(seconds) * time.Second)
	}
	if t, err := time.Parse(time.RFC3339Nano, el.Attr("since")); err == nil && t.After(h.since) {
		h.since = t
	}
	return h
}

// sendHistory sends a client the messages that precede its join event.
func (s *Service) sendHistory(ctx context.Context, r *room, before uint64, to *localClient) {
	if to.history.stanzas == 0 || to.history.chars == 0 {
		return
	}

	var found []*element.Element
	s.viewRoom(ctx, r.id, func(rd desk.Reader, room *desk.Room) error {
		all, err := rd.RoomMessages(r.id, before, to.history.stanzas)
		chars := 0
		for _, m := range all {
			if m.At.Std().Before(to.history.since) {
				break
			}

			msg := s.message(s.nick(rd, m.From), room, m).Set("to", to.JID())
			msg.Add(s.ids(room).Element(m.Seq), xmpp.Delay(m.At.Std(), r.jid))
			chars += utf8.RuneCount(element.AppendXML(nil, msg, xmpp.NSClient))
			if chars > to.history.chars {
				break
			}
			found = append(found, msg)
		}

		return err
	})

	for _, msg := range slices.Backward(found) {
		send(msg, to)
	}
}

// subject returns a room's subject. It has a default, because most clients display the subject even
// if it is empty.
func subject(x *desk.Room) string {
	if x.By == "" {
		return "Colleagues only: patrons can't read this room."
	}
	return x.Subject
}

// sendSubject sends the room's subject. Joining clients also get the time when it was set.
func (s *Service) sendSubject(ctx context.Context, r *room, entering bool, to ...*localClient) {
	s.viewRoom(ctx, r.id, func(rd desk.Reader, room *desk.Room) error {
		msg := xmpp.Message(groupchat, r.jid, "", "", "").Add(element.Text(xmpp.NSClient, "subject", subject(room)))
		if room.By != "" {
			s.occupant(rd, room, room.By).setSender(msg, r.jid)
		}
		if room.By != "" && entering {
			msg.Add(xmpp.Delay(room.At.Std(), r.jid))
		}

		send(msg, to...)
		return nil
	})
}

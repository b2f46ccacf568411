// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// When a session cannot be resumed, most clients discard the stanzas that it did not acknowledge,
// yet go on showing them as sent. The next session is therefore told what each patron received last.
// For the component link, see linkRestored.

// lateLossWindow is how long after a sign-in the end of an older session still counts as its cause.
// A client often reconnects before the desk notices that its connection or node is dead.
const lateLossWindow = 5 * time.Minute

// chatProgress is how far the account had got in an open chat when a client signed in.
type chatProgress struct {
	chat *desk.Chat
	line uint64 // its last message to the patron, or 0
	seq  uint64 // the event of that message, or of the chat's first one
}

// progressBefore returns the account's progress in the open chats that are older than c's session.
func (m *member) progressBefore(ctx context.Context, c *client) (out []chatProgress) {
	if len(m.chats) == 0 {
		return nil
	}

	m.view(ctx, func(r desk.Reader) error {
		for _, chat := range r.Chats(desk.ChatFilter{State: desk.Claimed}) {
			if chat.Owner != m.account && !slices.Contains(chat.Joined, m.account) {
				continue
			}

			messages, err := r.ChatMessages(chat.Number, 0, 0)
			if err != nil {
				return err
			}
			if len(messages) == 0 || messages[0].Seq > c.openedSeq {
				continue
			}

			p := chatProgress{chat: chat, seq: messages[0].Seq}
			for _, l := range messages {
				toPatron := l.By == m.account && l.From == desk.FromStaff && l.Kind != desk.NoteMessage
				if toPatron && l.Seq < c.openedSeq {
					p.line = l.Number
					p.seq = l.Seq
				}
			}
			out = append(out, p)
		}
		return nil
	})
	return out
}

// reportEarlierLoss reports to a newly available client if the account has lost a session during
// its open chats.
func (m *member) reportEarlierLoss(ctx context.Context, c *client) {
	if c.shared != nil || c.lossReported {
		return
	}

	chats := m.progressBefore(ctx, c)
	if len(chats) > 0 && (m.hasStaleSession(ctx, c) || m.lostSessionDuring(ctx, c, chats)) {
		m.reportLoss(ctx, c, chats)
	}
}

// hasStaleSession reports whether c was given a suffix because an open session has the resource that
// it requested. That session is probably its own dead connection.
func (m *member) hasStaleSession(ctx context.Context, c *client) bool {
	sessions, _ := get(ctx, m, func(r desk.Reader) []*desk.Session { return r.Sessions(m.account) })
	return slices.ContainsFunc(sessions, func(s *desk.Session) bool {
		return strings.HasPrefix(c.s.JID(), c.s.Bare()+"/"+s.Resource+"-") && m.r.signedOff.get(s.ID) == 0 && !m.fellAsleep(ctx, s)
	})
}

// fellAsleep reports whether a session is that of a phone, registered for push, whose client had gone
// to the background. A stream is ordered, so all that its user wrote before then has arrived.
func (m *member) fellAsleep(ctx context.Context, s *desk.Session) bool {
	stillOpen := slices.ContainsFunc(m.allClients(), func(c *client) bool { return c.s.ID() == s.ID && c.inactive() })
	if !stillOpen && m.r.endedInactive.get(s.ID) == 0 {
		return false
	}

	devices, _ := desk.Get(ctx, m.r.store, m.r.node, func(r desk.Reader) []*desk.PushDevice { return r.PushDevices(m.account) })
	return slices.ContainsFunc(devices, func(d *desk.PushDevice) bool { return d.Device == s.Device })
}

func (c *client) inactive() bool {
	s, ok := c.s.(interface{ Inactive() bool })
	return ok && s.Inactive()
}

// lossKey identifies c's device across sessions. Several devices may share a password.
func (c *client) lossKey() string { return devicePasswordOf(c.s) + " " + c.s.JID() }

// lostSessionDuring searches the events handled so far for a session that was lost after the
// account's last message in one of the chats, and that c's device has not been told about. If the
// events are unavailable, it assumes so.
func (m *member) lostSessionDuring(ctx context.Context, c *client, chats []chatProgress) bool {
	from, _ := get(ctx, m, desk.Reader.Cursor)
	for _, p := range chats {
		from.Seq = min(from.Seq, p.seq)
	}

	reported := m.r.lossesReported.get(c.lossKey())
	for b, err := range m.r.store.Subscribe(ctx, m.actor, desk.TopicAccount(m.account), from) {
		if err != nil {
			return true
		}

		for _, e := range b.Events {
			during := func(p chatProgress) bool { return e.At >= p.chat.ClaimedAt }
			if e.Seq > reported && m.lostSession(ctx, e) != nil && slices.ContainsFunc(chats, during) {
				return true
			}
		}
		if b.Cursor.Seq >= m.seq {
			break
		}
	}
	return false
}

// lostSession returns the account's session on the built-in server whose loss e records, or nil.
// Only a session's own node knows of a sign-off or sleep, so others err towards a needless notice.
func (m *member) lostSession(ctx context.Context, e desk.Event) *desk.Session {
	if e.Kind != desk.SessionClosed || e.Staff != m.account || m.r.signedOff.get(e.Session) != 0 {
		return nil
	}

	s, ok := read(ctx, m, func(r desk.Reader) (*desk.Session, error) { return r.Session(e.Session) })
	if !ok || s.Live() || s.Library || s.FrontEnd == desk.WebFrontEnd || m.fellAsleep(ctx, s) {
		return nil
	}
	return s
}

// reportLateLoss reports a lost session to the clients that may have replaced it.
func (m *member) reportLateLoss(ctx context.Context, e desk.Event) {
	lost := m.lostSession(ctx, e)
	if lost == nil {
		return
	}

	for _, c := range m.reachable() {
		if c.shared != nil || c.lossReported {
			continue
		}

		own, _ := read(ctx, m, func(r desk.Reader) (*desk.Session, error) { return r.Session(c.s.ID()) })
		recent := own != nil && own.Opened > lost.Opened && e.At.Sub(own.Opened) < lateLossWindow
		if recent || e.Seq < c.openedSeq {
			m.reportLoss(ctx, c, m.progressBefore(ctx, c))
		}
	}
}

// reportLoss tells c, in each chat, which of the account's messages the patron received last. A
// session is told only once.
func (m *member) reportLoss(ctx context.Context, c *client, chats []chatProgress) {
	c.lossReported = true
	m.r.lossesReported.set(c.lossKey(), max(m.seq, c.openedSeq))

	for _, p := range chats {
		e := desk.Event{Chat: p.chat.Number, MessageNumber: p.line}
		text, _ := read(ctx, m, func(r desk.Reader) (string, error) { return stafftext.ReconnectText(r, m.account, e) })
		if text != "" {
			c.send(ephemeral(m.r.notice(m.chatAddress(ctx, e.Chat, 0), c.s.JID(), text)))
		}
	}
}

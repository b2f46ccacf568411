// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"context"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/web"
)

// messageRequest is a message as the client sends it, by POST or in a frame.
type messageRequest struct {
	ID   string  `json:"id"`
	Text string  `json:"text"`
	Seen *uint64 `json:"seen"` // see seenSeq
}

// seenSeq converts the seq up to which a client had shown the chat when its patron acted. The domain takes 0
// for a client that does not say, so "nothing" becomes 1, which precedes every message.
func seenSeq(seen *uint64) uint64 {
	if seen == nil {
		return 0
	}
	return max(*seen, 1)
}

// post commits a message received over HTTP or WebSocket. duplicate is true for a retry of a
// committed message.
func (s *Service) post(ctx context.Context, p patron, m messageRequest) (seq uint64, duplicate bool, err error) {
	if err := validateClientID(m.ID); err != nil {
		return 0, false, err
	}
	text, err := longText("text", m.Text)
	if err != nil {
		return 0, false, err
	}

	if ok, wait := s.messageRate.Take(p.hash); !ok {
		return 0, false, web.Throttled(wait, "Too many messages at once; send this one again with the same id.")
	}
	if err := s.limitLength(ctx, p, m.ID); err != nil {
		return 0, false, err
	}

	result, err := s.commit(ctx, p.actor(), p.key(m.ID), &desk.PostChatMessage{
		Chat:   p.chat,
		ID:     m.ID,
		Kind:   desk.TextMessage,
		Text:   text,
		Danger: danger.InText(text),
		Seen:   seenSeq(m.Seen),
	})
	if err != nil {
		return 0, false, err
	}
	s.presence.messageSent(p)
	return result.Seq, result.Replayed, nil
}

// postMessage handles POST /chats/{chat}/messages.
func (s *Service) postMessage(w http.ResponseWriter, r *http.Request, p patron) error {
	var body messageRequest
	if err := readBody(r, &body); err != nil {
		return err
	}

	s.presence.touch(p)
	seq, duplicate, err := s.post(r.Context(), p, body)
	if err != nil {
		return err
	}

	return writeJSON(w, createdStatus(duplicate), struct {
		Seq uint64 `json:"seq"`
	}{seq})
}

// typingRequest is the body of POST /chats/{chat}/typing.
type typingRequest struct {
	On bool `json:"on"`
}

// typing publishes a typing notification, for POST and the socket.
func (s *Service) typing(ctx context.Context, p patron, on bool) error {
	return s.publishHint(ctx, p, Typing{Chat: p.chat, FromPatron: true, On: on})
}

// visibility publishes whether the patron's tab is in the foreground.
func (s *Service) visibility(ctx context.Context, p patron, visible bool) error {
	hint := Typing{Chat: p.chat, FromPatron: true, Tab: TabHidden}
	if visible {
		hint.Tab = TabVisible
	}
	return s.publishHint(ctx, p, hint)
}

func (s *Service) publishHint(ctx context.Context, p patron, hint Typing) error {
	if ok, wait := s.messageRate.Take("typing " + p.hash); !ok {
		return web.Throttled(wait, "Too many typing notifications at once.")
	}

	// Notifications are best effort, so dropping one is not an error.
	if chat, err := s.unbannedChat(ctx, p); err == nil {
		s.hints.Publish(hint)
		if hint.On {
			s.resetSilence(ctx, p, chat)
		}
	}
	return nil
}

// resetSilence keeps a patron who is typing from counting as silent. If it fails, the next
// typing notification tries again.
func (s *Service) resetSilence(ctx context.Context, p patron, chat *desk.Chat) {
	near, _ := desk.Get(ctx, s.store, p.actor(), func(r desk.Reader) bool {
		return r.IsPatronNearlySilent(chat, desk.TimeOf(s.cfg.Now()))
	})
	if near {
		_, _ = s.commit(ctx, p.actor(), desk.IdempotencyKey{}, &desk.PatronIsHere{Chat: p.chat})
	}
}

// postTyping handles POST /chats/{chat}/typing.
func (s *Service) postTyping(r *http.Request, p patron, body typingRequest) error {
	s.presence.touch(p)
	return s.typing(r.Context(), p, body.On)
}

// seenRequest is a receipt for events up to Seq: a read receipt if Visible, otherwise a delivery
// receipt.
type seenRequest struct {
	Seq     uint64 `json:"seq"`
	Visible bool   `json:"visible"`
}

// markSeen records a receipt. Receipts are committed later, at most once per Limits.SeenEvery.
func (s *Service) markSeen(ctx context.Context, p patron, seen seenRequest) error {
	head, err := desk.Get(ctx, s.store, p.actor(), desk.Reader.Cursor)
	if err != nil {
		return err
	}
	if seen.Seq > head.Seq {
		return web.Invalid("seq", "No event has this seq yet.")
	}

	s.presence.seen(p, seen.Seq, seen.Visible)
	return nil
}

// postSeen handles POST /chats/{chat}/seen.
func (s *Service) postSeen(r *http.Request, p patron, body seenRequest) error {
	s.presence.touch(p)
	return s.markSeen(r.Context(), p, body)
}

// contactRequest is the body of POST /chats/{chat}/contact.
type contactRequest struct {
	Name  string `json:"name"`
	Email string `json:"email"`
}

// postContact handles POST /chats/{chat}/contact. It doesn't count as presence: a patron who leaves
// an address in a missed chat gets a ticket and doesn't return to the queue.
func (s *Service) postContact(r *http.Request, p patron, body contactRequest) (err error) {
	name, errName := shortText("name", body.Name, 100)
	email, errEmail := shortText("email", body.Email, 254)
	if err := cmp.Or(errName, errEmail); err != nil {
		return err
	}

	if err := s.limitUpdate(p); err != nil {
		return err
	}
	chat, err := s.unbannedChat(r.Context(), p)
	if err != nil {
		return err
	}

	// A patron whom staff have served can always leave an address, whatever others on the network do.
	exempt := chat.Answered && chat.Email == ""
	if email != "" && email != chat.Email && !exempt {
		if err := s.limitMail(r, "Too many email addresses come from this network."); err != nil {
			return err
		}
		defer func() { s.refundMail(r, err) }()
	}

	_, err = s.commit(r.Context(), p.actor(), desk.IdempotencyKey{}, &desk.SetContact{Chat: p.chat, Name: name, Email: email})
	return err
}

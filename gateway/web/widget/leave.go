// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// leaveRequest is the body of POST /chats/{chat}/leave.
type leaveRequest struct {
	Helped bool    `json:"helped"`
	Seen   *uint64 `json:"seen"` // see seenSeq

	// SentSince marks a request that comes late. It is how many of the patron's messages after Seen the
	// client knows, not counting the question.
	SentSince *uint64 `json:"sent_since"`
}

// postLeave handles POST /chats/{chat}/leave.
func (s *Service) postLeave(r *http.Request, p patron, body leaveRequest) error {
	if body.SentSince != nil && body.Seen == nil {
		return web.Invalid("seen", "sent_since needs seen.")
	}
	return s.leave(r.Context(), p, body)
}

// leave commits that the patron has left. It does so even if the client closes the connection meanwhile.
func (s *Service) leave(ctx context.Context, p patron, body leaveRequest) error {
	if err := s.limitUpdate(p); err != nil {
		return err
	}

	ctx = context.WithoutCancel(ctx)
	if body.SentSince != nil {
		if due, err := s.checkLateLeave(ctx, p, *body.Seen, *body.SentSince); !due {
			return err
		}
	}

	return s.presence.leave(ctx, p, func() error {
		command := &desk.LeaveChat{Chat: p.chat, Helped: body.Helped, Seen: seenSeq(body.Seen)}
		_, err := s.commit(ctx, p.actor(), desk.IdempotencyKey{}, command)
		return err
	})
}

// checkLateLeave reports whether a late request is still to be committed. It is not if an earlier attempt
// has arrived, and is refused if the patron has since written on another page.
func (s *Service) checkLateLeave(ctx context.Context, p patron, seen, known uint64) (due bool, err error) {
	syncCtx, cancel := context.WithTimeout(ctx, s.limits.CommitTimeout)
	defer cancel()
	if s.store.Sync(syncCtx) != nil { // that page may use another node
		return false, &desk.Error{Code: desk.NoQuorum}
	}

	return desk.Read(ctx, s.store, p.actor(), func(rd desk.Reader) (bool, error) {
		chat, err := rd.Chat(p.chat)
		if err != nil || chat.Left() {
			return false, err
		}
		if chat.PatronSeq <= seen {
			return true, nil
		}

		afterQuestion, err := rd.ChatMessages(p.chat, 1, 0)
		var sent uint64
		for _, m := range afterQuestion {
			if m.From == desk.FromPatron && m.Seq > seen {
				sent++
			}
		}

		if sent > known {
			return false, web.NewProblem(http.StatusConflict, web.CodeConflict, "The patron has continued the chat since.")
		}
		return err == nil, err
	})
}

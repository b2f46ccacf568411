// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"errors"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// ratingRequest is the body of POST /chats/{chat}/rating.
type ratingRequest struct {
	Score       int    `json:"score"`
	Comment     string `json:"comment"`
	KeepComment bool   `json:"keep_comment"` // without a new comment, the earlier one stays
}

// postRating handles POST /chats/{chat}/rating. A later rating replaces an earlier one.
func (s *Service) postRating(r *http.Request, p patron, body ratingRequest) (err error) {
	if body.Score < 1 || body.Score > 5 {
		return web.Invalid("score", "The score must be between 1 and 5.")
	}

	c := &desk.RateChat{Chat: p.chat, Score: uint64(body.Score)}
	if !isBlank(body.Comment) {
		c.Comment, err = longText("comment", body.Comment)
		if err != nil {
			return err
		}
	}

	if err := s.limitUpdate(p); err != nil {
		return err
	}
	chat, err := s.unbannedChat(r.Context(), p)
	if err != nil {
		return err
	}
	if body.KeepComment && c.Comment == "" {
		c.Comment = chat.Comment
	}

	_, err = s.commit(r.Context(), p.actor(), desk.IdempotencyKey{}, c)
	if errors.Is(err, &desk.Error{Code: desk.NotAllowed, Field: desk.FieldClosed}) {
		return web.NewProblem(http.StatusConflict, web.CodeConflict,
			"A chat can be rated once it has been answered and has ended.")
	}
	return err
}

// confirmPresent commits that the patron is still present, or is back in a chat that they had ended.
func (s *Service) confirmPresent(ctx context.Context, p patron) error {
	if err := s.limitUpdate(p); err != nil {
		return err
	}

	_, err := s.commit(ctx, p.actor(), desk.IdempotencyKey{}, &desk.PatronIsHere{Chat: p.chat})
	if err == nil {
		s.presence.messageSent(p)
	}
	return err
}

// postHere handles POST /chats/{chat}/here, which the patron sends in reply to a "still" event or
// to resume a chat.
func (s *Service) postHere(r *http.Request, p patron, _ struct{}) error {
	s.presence.touch(p)
	return s.confirmPresent(r.Context(), p)
}

// SPDX-License-Identifier: Apache-2.0

package desk

// RateChat records the patron's rating of a closed chat, or of one that was answered and that they
// have ended. A later rating replaces it.
type RateChat struct {
	Chat    uint64
	Score   uint64 // 1–5
	Comment string
}

func (x *RateChat) apply(s *state) (Result, error) {
	chat, err := s.chat(x.Chat, WriteOwnChat)
	if err != nil {
		return Result{}, err
	}

	switch {
	case x.Score < 1 || x.Score > 5:
		return Result{}, refuseField(Invalid, "score")
	case x.Comment != "" && checkText(x.Comment, "comment") != nil:
		return Result{}, refuseField(Invalid, "comment")
	case !chat.CanBeRated():
		return Result{}, &Error{Code: NotAllowed, Field: FieldClosed, Chat: chat.Number}
	}

	chat.Score = x.Score
	chat.Comment, _ = s.maskLiveCards(x.Comment)
	put(s, chat)
	return s.emitChat(chat, true, Event{Kind: ChatRated, N: x.Score}), nil
}

// CanBeRated reports whether RateChat accepts a rating.
func (c *Chat) CanBeRated() bool { return !c.Masked && (c.State == Closed || (c.Answered && c.Left())) }

// RatingDepartment returns the department whose per-person statistics include the chat's rating. It
// returns "" for an unrated chat, and for one that a partner library answered.
func (c *Chat) RatingDepartment() string {
	if c.Score == 0 || c.Partner != "" {
		return ""
	}
	return c.Department
}

// CanSeeRating reports whether a chat has a rating that pages and search may show to the actor. A
// transcript names who answered, so its rating is a per-person statistic.
func (r Reader) CanSeeRating(chat *Chat) bool {
	department := chat.RatingDepartment()
	return department != "" && r.CanSeeStaffStats(department)
}

// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// questionsOnAllTab is how many recorded questions the first page of the All tab shows.
const questionsOnAllTab = 3

// questionHitView is a recorded question in the search results.
type questionHitView struct {
	channelStyle
	Topic, Channel, By, Where string

	When session.DisplayTime
	Text []textSpan
	Link string // "" if the user may not change it
}

// selectQuestions keeps the recorded questions that belong on the current tab and page.
func (s *searchData) selectQuestions(skipped int) {
	found := &s.Found
	if scope := s.Params.scope(); scope != scopeQuestions {
		if scope != "" || s.First != "" {
			found.Questions = nil
		}
		return
	}

	last := len(found.Questions)
	found.Questions = found.Questions[min(skipped, last):]
	found.Hits = nil
	found.Next = ""
	found.Relaxed = false

	if last > skipped {
		s.Range = fmt.Sprintf("%d–%d of %s", skipped+1, last, wording.Count(found.QuestionTotal, "question"))
	}
	if skipped > 0 {
		s.First = s.Params.url()
	}
	if last < found.QuestionTotal {
		s.Next = s.Params.with("skipped", strconv.Itoa(last)).url()
	}
}

func (p *Pages) readQuestionHit(rd desk.Reader, h desk.QuestionHit, departments, staff func(string) string) questionHitView {
	q := h.Question
	view := questionHitView{
		channelStyle: styleOf(q.Channel),
		Topic:        wording.Topic(session.OrNil(rd.Department(q.Department)).CurrentTag(q.Tag)),
		Channel:      q.Channel.Label(),
		By:           staff(q.By),
		Where:        departments(q.Department),
		When:         p.MomentFor(rd, q.Department, q.At),
		Text:         highlightSpans(h.Text),
	}
	view.When.Text = wording.Capitalize(view.When.Text)

	if _, err := rd.RecordedQuestion(q.ID); err == nil {
		view.Link = recordURL(q.Department, "", q.ID)
	}
	return view
}

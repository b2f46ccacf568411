// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/internal/audience"
	"refdesk/gateway/web/staff/session"
)

// audienceCheck is the state of a reply's "Send it anyway" checkbox.
type audienceCheck struct {
	Passage      string // seems meant for colleagues
	Placeholders string // lists those that are not filled in
	Confirmed    bool
}

func (c audienceCheck) mustAsk() bool { return c.question() != "" && !c.Confirmed }

// question returns the clause that asks the author, or "".
func (c audienceCheck) question() string {
	switch {
	case c.Passage != "" && c.Placeholders != "":
		return audience.Question(c.Passage) + " Please also fill in " + c.Placeholders + "."
	case c.Passage != "":
		return audience.Question(c.Passage)
	case c.Placeholders != "":
		return "please fill in " + c.Placeholders + " first."
	}
	return ""
}

// checkAudience looks for text for colleagues, and placeholders, in a posted reply. ticket is 0 for a new one.
func (p *Pages) checkAudience(r *http.Request, who *session.Identity, ticket uint64, text string) (audienceCheck, error) {
	choice := r.PostFormValue(audience.Field)
	if choice == "" {
		return audienceCheck{}, nil
	}

	return desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) audienceCheck {
		passage := audience.ForColleagues(text, func() audience.Conversation {
			c := audience.Read(rd, who.Account, ticket)
			c.Patron = cmp.Or(c.Patron, r.PostFormValue("name"))
			return c
		})

		check := audienceCheck{Passage: passage, Confirmed: choice == "1"}
		if r.PostForm.Has("check-placeholders") { // older pages and scripts do not expect this question
			check.Placeholders = strings.Join(console.UnfilledPlaceholders(rd, ticket, text), ", ")
		}
		return check
	})
}

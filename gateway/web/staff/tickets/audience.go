// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/ops/audience"
	"refdesk/gateway/web/staff/session"
)

// audienceCheck is the state of a reply's "Send it anyway" checkbox.
type audienceCheck struct {
	audience.ConfirmationReasons
	Confirmed bool
}

func (c audienceCheck) mustAsk() bool { return c.Question() != "" && !c.Confirmed }

// checkAudience looks for text for colleagues, placeholders and a forgotten file in a posted reply. ticket
// is 0 for a new one.
func (p *Pages) checkAudience(r *http.Request, who *session.Identity, ticket uint64, text string) (audienceCheck, error) {
	if text == "" {
		return audienceCheck{}, nil
	}

	return desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) audienceCheck {
		doubts := console.MissingFromReply(rd, ticket, text, r.PostForm["file"])
		doubts.Passage = audience.ForColleagues(text, func() audience.Conversation {
			c := audience.Read(rd, who.Account, ticket)
			c.Patron = cmp.Or(c.Patron, r.PostFormValue("name"))
			return c
		})
		return audienceCheck{ConfirmationReasons: doubts, Confirmed: r.PostFormValue(audience.Field) == "1"}
	})
}

// checkForwardFiles looks for a forgotten file in a posted forward of a ticket.
func (p *Pages) checkForwardFiles(r *http.Request, who *session.Identity, ticket uint64, f desk.ForwardDraft) (audienceCheck, error) {
	announcement := audience.AnnouncedFile(f.Text)
	if announcement == "" || len(f.Files) > 0 {
		return audienceCheck{}, nil
	}

	check := audienceCheck{Confirmed: r.PostFormValue(audience.Field) == "1"}
	_, err := p.ops(r, who).Get(r.Context(), ticket, func(rd desk.Reader, t *desk.Ticket) error {
		isIncludedFile := func(item desk.ForwardItem) bool {
			return item.Kind == desk.ItemFile && slices.Contains(f.Include, item.ID)
		}
		if !slices.ContainsFunc(rd.ForwardItems(t), isIncludedFile) {
			check.File = announcement
		}
		return nil
	})
	return check, err
}

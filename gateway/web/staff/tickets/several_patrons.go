// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// withParts returns a ticket and those that were merged into it.
func withParts(rd desk.Reader, t *desk.Ticket) []*desk.Ticket {
	all := []*desk.Ticket{t}
	for _, n := range t.Parts {
		if part := session.OrNil(rd.UnmergedTicket(n)); part != nil {
			all = append(all, part)
		}
	}
	return all
}

// spansPatrons reports whether a list of distinct addresses includes more than one patron. Cc
// recipients do not count.
func (t *ticketData) spansPatrons(addresses []string) bool {
	patrons := 0
	for _, address := range addresses {
		if slices.ContainsFunc(t.parts, func(part *desk.Ticket) bool { return desk.SameAddress(part.Email, address) }) {
			patrons++
		}
	}
	return patrons > 1
}

// requirePatronChoice unticks all recipients if several patrons would get a reply without its author
// having chosen that. posted says that the ticks come from a rejected form.
func (t *ticketData) requirePatronChoice(rd desk.Reader, posted bool) {
	unchosen := t.spansPatrons(t.ticked()) && !posted && !hasChosenRecipients(rd, t.Number)
	if unchosen {
		t.untickAll()
	}

	t.MustChoose = unchosen || t.spansPatrons(rd.DefaultReplyRecipients(t.Ticket))
	if t.MustChoose {
		t.DefaultTo = ""
	}
}

// hasChosenRecipients reports whether the user has a draft reply whose recipients they selected. It
// avoids Reader.Draft, which also sets Chosen to pin defaults that have changed since.
func hasChosenRecipients(rd desk.Reader, ticket uint64) bool {
	return slices.ContainsFunc(rd.Drafts(0), func(d *desk.Draft) bool {
		return d.Ticket == ticket && d.HasReply() && d.Options.Chosen
	})
}

// mustChoose reports whether the submitted reply box had ticketData.MustChoose set.
func mustChoose(r *http.Request) bool { return r.PostFormValue("must-choose") != "" }

// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/wording"
)

// quoteView is the reply box's checkbox for quoting the patron.
type quoteView struct {
	ID      string // TICKET-ENTRY
	Preview string
	Whole   bool   // Preview is several chat messages, of which any may be the question
	Readers string // space-separated addresses to which it is quoted by default
	Why     string // why it is not quoted by default; "" = it is
	Checked bool
}

var quoteCautions = map[desk.QuoteCaution]string{
	desk.QuoteDisabled:     "This department doesn’t quote by default.",
	desk.QuoteConfidential: "It comes from a confidential chat.",
	desk.QuoteForged:       "Its sender may be forged.",
	desk.QuoteLookedUp:     "The address may be another person’s.",
	desk.QuoteUnseen:       "A recipient hasn’t seen it.",
	desk.QuoteMayRepeat:    "It may repeat redacted text.",
}

// UnseenText returns the text that the page's script shows when the recipients change.
func (*quoteView) UnseenText() string { return quoteCautions[desk.QuoteUnseen] }

// readQuote returns the checkbox for the selected recipients, or nil if there is nothing to quote.
func readQuote(rd desk.Reader, t *ticketData) *quoteView {
	own, to := t.firstAudience(rd)
	q := rd.ProposeQuote(own, to)
	if q == nil {
		return nil
	}

	view := &quoteView{
		ID:      fmt.Sprintf("%d-%d", q.Entry.Ticket, q.Entry.Entry),
		Preview: wording.FirstWords(q.Text, previewRunes),
		Why:     quoteCautions[q.Caution],
		Checked: q.Caution == "",
	}
	if q.FromChat && strings.Contains(q.Text, "\n") {
		view.Preview = q.Text
		view.Whole = true
	}
	if q.Caution == "" || q.Caution == desk.QuoteUnseen {
		readers := q.Readers
		for _, c := range t.Correspondents {
			if c.Ticket != own.Number { // they get a separate email, which quotes their own message
				readers = append(readers, c.Email)
			}
		}
		view.Readers = strings.ToLower(strings.Join(readers, " "))
	}

	view.Checked = !t.quote.Omit && (view.Checked || t.quote.Entry == q.Entry)
	return view
}

// firstAudience returns the recipients of a reply's first email, and their ticket. The patrons of
// merged tickets get one email each. Without a selection it returns the requester.
func (t *ticketData) firstAudience(rd desk.Reader) (own *desk.Ticket, to []string) {
	for _, c := range t.Correspondents {
		if c.Ticked && own == nil {
			own, _ = rd.UnmergedTicket(c.Ticket) // the readers of t may read it
		}
		if c.Ticked && own != nil && c.Ticket == own.Number {
			to = append(to, c.Email)
		}
	}

	if own == nil {
		own = t.Ticket
		to = []string{t.Email}
	}
	return own, append(to, ticketops.SplitAddresses(t.Also)...)
}

// formQuote reads the checkbox. One that was merely left checked is no decision, so a recipient who
// was added without the page's script still gets no message that they have not seen.
func formQuote(r *http.Request) desk.QuoteChoice {
	switch {
	case r.PostFormValue("quote-default") == "":
		return desk.QuoteChoice{}
	case r.PostFormValue("quote") == "":
		return desk.QuoteChoice{Omit: true}
	case r.PostFormValue("quote-default") == "on":
		return desk.QuoteChoice{}
	}
	return desk.QuoteChoice{Entry: parseEntryRef(r.PostFormValue("quote"))}
}

// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// maxBulk limits the number of chats or tickets in one bulk action.
const maxBulk = 100

// conflictReason is the default explanation for items that a bulk action could not change.
const conflictReason = "already changed by a colleague"

// parseSelection parses up to maxBulk checkbox values as chat or ticket numbers, skipping invalid
// ones.
func parseSelection(values []string) (out []uint64) {
	for _, v := range values {
		if n, err := strconv.ParseUint(v, 10, 53); err == nil && n != 0 && len(out) < maxBulk {
			out = append(out, n)
		}
	}
	return out
}

// submitOne commits the command for one item of a bulk action. Each item gets its own idempotency
// key, so resubmitting the form is safe.
func (p *Pages) submitOne(
	r *http.Request, who *session.Identity, step string, n uint64, c desk.Command,
) (refused bool, err error) {
	key := desk.Key{}
	if id := r.PostFormValue("key"); id != "" {
		key = who.Key(id + "-" + step + strconv.FormatUint(n, 10))
	}

	_, err = p.Do(r.Context(), who.Actor, key, c)
	if session.Refusal(err, desk.NotFound, desk.NotAllowed, desk.Conflict, desk.Over, desk.Busy, desk.NewerLine) != nil {
		return true, nil
	}
	return false, err
}

// finishBulk redirects with a flash message that summarizes a bulk action. why explains the refused
// items.
func (p *Pages) finishBulk(
	w http.ResponseWriter, r *http.Request, to string, done, refused int, noun, action, why string,
) error {
	text := wording.CountPlain(done, noun) + " " + action
	switch {
	case done+refused == 0:
		return p.NotDone(w, r, to, "Nothing was selected: tick the boxes first.")
	case refused == 0:
		return p.Done(w, r, to, text+".")
	case done == 0:
		return p.NotDone(w, r, to, "Nothing was changed: "+why+".")
	}

	return p.NotDone(w, r, to, fmt.Sprintf("%s; %d skipped: %s.", text, refused, why))
}

// DismissMany handles POST /missed/dismiss, which dismisses the selected chats with a reason.
func (p *Pages) DismissMany(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	numbers := parseSelection(r.PostForm["chat"])
	why := form.Field(r, "why")
	if why == "" && len(numbers) > 0 {
		return p.NotDone(w, r, "/missed", "Nothing was changed: enter a reason for dismissing them.")
	}

	refused := 0
	for _, n := range numbers {
		rejected, err := p.submitOne(r, who, "", n, &desk.DismissChat{Chat: n, Why: why})
		if session.Refusal(err, desk.Invalid) != nil {
			return p.NotDone(w, r, "/missed", "Nothing was changed: the reason is longer than 500 characters.")
		}
		if err != nil {
			return err
		}
		if rejected {
			refused++
		}
	}

	return p.finishBulk(w, r, "/missed", len(numbers)-refused, refused, "chat",
		"dismissed, with your reason saved as a note", conflictReason)
}

// unassignedValue is the form value for "no assignee". An empty value means that nothing was
// selected.
const unassignedValue = "-"

// CloseMany handles POST /tickets/close. It skips tickets with a held email and, unless "no-answer"
// is set, unanswered ones. Like the other bulk actions, it offers an undo.
func (p *Pages) CloseMany(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	open := func(t *desk.Ticket) bool { return t.State != desk.TicketClosed }
	noAnswer := r.PostFormValue("no-answer") != ""
	why := "a patron is waiting for a reply, or an email is on hold"
	if noAnswer {
		why = "an email is on hold, or a new message has arrived"
	}

	return p.changeMany(w, r, who, undo{action: undoClosed}, open, why, func(t desk.Ticket) desk.Command {
		return &desk.SetTicketState{Ticket: t.Number, State: desk.TicketClosed, NoAnswer: noAnswer, Seen: seenSeq(r)}
	})
}

// DismissOverlooked handles POST /tickets/overlooked, which clears the list of tickets that may
// have been closed without an answer.
func (p *Pages) DismissOverlooked(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	message := "List dismissed. The tickets are unchanged."
	return p.Perform(w, r, who, &desk.DismissOverlooked{}, "/tickets", message)
}

// AssignMany handles POST /tickets/assign, which assigns or unassigns the selected tickets.
func (p *Pages) AssignMany(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	to, err := p.Colleague(r, who, "name", "", r.PostFormValue("to"))
	if err != nil {
		return p.NothingChanged(w, r, listURL(r), err)
	}

	switch to {
	case "":
		return p.NotDone(w, r, listURL(r), "Nothing was changed: choose an assignee.")
	case unassignedValue:
		to = ""
	}

	differs := func(t *desk.Ticket) bool { return t.Assignee != to }
	const why = "the ticket or assignee is no longer available"
	return p.changeMany(w, r, who, undo{action: undoAssigned}, differs, why, func(t desk.Ticket) desk.Command {
		return &desk.AssignTicket{Ticket: t.Number, To: to}
	})
}

// TagMany handles POST /tickets/tag.
func (p *Pages) TagMany(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	tag := form.Field(r, "tag")
	if tag == "" {
		return p.NotDone(w, r, listURL(r), "Nothing was changed: enter a tag.")
	}

	untagged := func(t *desk.Ticket) bool { return !slices.Contains(t.Tags, tag) }
	const why = "their department doesn’t have this tag"
	return p.changeMany(w, r, who, undo{action: undoTagged, tag: tag}, untagged, why, func(t desk.Ticket) desk.Command {
		return &desk.TagTicket{Ticket: t.Number, Tags: []string{tag}}
	})
}

// changeMany commits a command for each selected ticket that satisfies match, then redirects to the
// list with an Undo button.
func (p *Pages) changeMany(
	w http.ResponseWriter,
	r *http.Request,
	who *session.Identity,
	u undo,
	match func(*desk.Ticket) bool,
	why string,
	c func(desk.Ticket) desk.Command,
) error {
	before, err := p.selectedTickets(r, who, match)
	if err != nil {
		return err
	}

	refused := 0
	u.tickets, refused, err = p.submitEach(r, who, "", before, c)
	if err != nil {
		return err
	}

	to := listURL(r)
	if len(u.tickets) > 0 {
		to = u.addToURL(to)
	}
	return p.finishBulk(w, r, to, len(u.tickets), refused, "ticket", u.action, why)
}

// submitEach commits a command for each ticket and returns the tickets that changed. step keeps the
// idempotency keys distinct if one request calls it more than once.
func (p *Pages) submitEach(
	r *http.Request, who *session.Identity, step string, all []desk.Ticket, c func(desk.Ticket) desk.Command,
) (done []desk.Ticket, refused int, err error) {
	for _, t := range all {
		rejected, err := p.submitOne(r, who, step, t.Number, c(t))
		switch {
		case rejected || session.Refusal(err, desk.Invalid) != nil:
			refused++
		case err != nil:
			return done, refused, err
		default:
			done = append(done, t)
		}
	}
	return done, refused, nil
}

// listURL returns the URL of the ticket list from which a form was submitted.
func listURL(r *http.Request) string {
	to := session.OwnPath(r.PostFormValue("back"))
	if u, err := url.Parse(to); err != nil || u.Path != "/tickets" {
		return "/tickets"
	}
	return to
}

// selectedTickets returns the selected tickets that the user may read and that satisfy match.
func (p *Pages) selectedTickets(
	r *http.Request, who *session.Identity, match func(*desk.Ticket) bool,
) ([]desk.Ticket, error) {
	return desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) (out []desk.Ticket) {
		for _, n := range parseSelection(r.PostForm["ticket"]) {
			if t := session.OrNil(rd.Ticket(n)); t != nil && t.Number == n && match(t) {
				out = append(out, *t)
			}
		}
		return out
	})
}

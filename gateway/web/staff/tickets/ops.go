// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/session"
)

// ops returns the ticket operations for a request.
func (p *Pages) ops(r *http.Request, who *session.Identity) ticketops.Ops {
	return p.Console.Tickets().For(who.Actor, formPost{p.Service, r, who})
}

// formPost implements ticketops.Request.
type formPost struct {
	service *session.Service
	r       *http.Request
	who     *session.Identity
}

// Commit commits one of the form's commands.
func (f formPost) Commit(ctx context.Context, step string, c desk.Command) (desk.Result, error) {
	return f.service.Manager(f.who.Actor, stepKey(f.r, f.who, step)).Submit(ctx, c)
}

// stepKey derives the idempotency key for one of a form's commands, so that resubmitting the form is
// safe.
func stepKey(r *http.Request, who *session.Identity, step string) desk.IdempotencyKey {
	id := r.PostFormValue("key")
	if id != "" && step != "" {
		id += "-" + step
	}
	return who.Key(id)
}

// edit applies an edit to a ticket, and redirects to it with a message and an Undo button.
func (p *Pages) edit(
	w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64, e ticketops.Edit, text string,
) error {
	result, err := p.ops(r, who).Apply(r.Context(), n, e)
	return p.finishEdit(w, r, n, result, text, err)
}

// finishEdit redirects after an edit that returned result and err. text confirms a success.
func (p *Pages) finishEdit(w http.ResponseWriter, r *http.Request, n uint64, result ticketops.Result, text string, err error) error {
	switch {
	case err != nil:
		return p.finish(w, r, n, text, err)
	case result.Ticket == nil:
		return p.RedirectWithSuccess(w, r, originListURL(r), sentences(fmt.Sprintf("Ticket %d was transferred.", n), result.Notice, result.Warning))
	}
	return p.RedirectWithSuccess(w, r, withUndo(returnURL(r, n), result.Change), sentences(text, result.Notice, result.Warning))
}

// sentences joins the parts of a message that are not empty.
func sentences(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), " ")
}

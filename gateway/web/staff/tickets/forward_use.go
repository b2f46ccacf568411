// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"context"
	"errors"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// useInReply copies a team's answer and its files into the user's draft for the patron.
func (p *Pages) useInReply(w http.ResponseWriter, r *http.Request, who *session.Identity, ref desk.EntryRef) error {
	upload := func(ctx context.Context, e *desk.TicketEntry, i int) (string, error) {
		f, err := p.copyAttachment(r, who, e, i)
		if err != nil {
			p.Log.InfoContext(ctx, "failed to copy an attachment to a draft", "ticket", e.Ticket, "err", err)
			return "", err
		}
		return f.ID, nil
	}

	used, err := p.ops(r, who).UseInReply(r.Context(), ref, ticketops.AnswerSource{OwnText: p.deps.OwnText, Upload: upload})
	switch {
	case used.Ticket == 0:
		return err
	case errors.Is(err, ticketops.ErrNothingToUse):
		return p.RedirectWithError(w, r, returnURL(r, used.Ticket), "Nothing to copy: "+err.Error()+".")
	case err != nil:
		return p.finish(w, r, used.Ticket, "", err)
	}

	page := withParam(returnURL(r, used.Ticket), writeParam, "reply")
	if len(used.Missing) > 0 {
		return p.RedirectWithError(w, r, page, "Copied to your draft, without "+wording.Truncate(wording.List(used.Missing), 150)+
			". "+ticketops.ReplyFileLimits)
	}
	return p.RedirectWithSuccess(w, r, page, "Copied to your draft. Check what the patron should see before you send it.")
}

// copyAttachment makes attachment i of an email an upload of the user.
func (p *Pages) copyAttachment(r *http.Request, who *session.Identity, e *desk.TicketEntry, i int) (*desk.File, error) {
	up, err := p.deps.StoreAttachment(r.Context(), e, i)
	if err != nil {
		return nil, err
	}

	up.ID = copyID(r, i)
	return p.keepUpload(r, who, up)
}

// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"context"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/notify/notice"
	"refdesk/gateway/web/staff/session"
)

// markNoticesRead marks the bell's rows about the notes and replies on a ticket's page as read. It is
// best-effort.
func (p *Pages) markNoticesRead(r *http.Request, who *session.Identity, t *ticketData) {
	ctx, cancel := context.WithTimeout(r.Context(), p.Config.CommitTimeout)
	defer cancel()

	commands, err := desk.Get(ctx, p.Store, who.Actor, func(rd desk.Reader) []*desk.MoveReadMarker {
		inbox := notice.Open(rd, who.Account)
		commands := inbox.TicketMarkers(t.Ticket, t.Seen)
		for _, card := range t.Cards {
			commands = append(commands, inbox.TicketMarkers(card.Data.Ticket, t.Seen)...)
		}
		return commands
	})

	for i := 0; i < len(commands) && err == nil; i++ {
		var result desk.Result
		if result, err = p.Store.Do(ctx, desk.Request{Actor: who.Actor, Command: commands[i]}); err == nil {
			err = p.Store.WaitApplied(ctx, result.Seq) // for the counts on the page
		}
	}
	if err != nil {
		p.Log.DebugContext(ctx, "failed to mark a ticket's notifications as read", "err", err)
	}
}

// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"errors"

	"refdesk/cluster/desk"
)

// SampleForwardArgs describes the forward in the demo's sample data.
type SampleForwardArgs struct {
	Account string // who forwards
	Patron  string // email address of the ticket's requester
	Text    string

	TeamName, TeamEmail, TeamReply string
}

func (s *Server) isDemo() bool { return s.Mail.Captured() && !s.Mail.IsMailStalled() }

// addSampleForward forwards a patron's newest ticket, and files the team's reply, if any. It acts as a staff
// member and makes up an email, so only the demo accepts it.
func (s *Server) addSampleForward(ctx context.Context, a SampleForwardArgs) (desk.Result, error) {
	if !s.isDemo() {
		return desk.Result{}, errors.New("only a demo without a mail account takes a sample forward")
	}

	// A follower may not have applied the patron's email yet.
	if err := s.Store.Sync(ctx); err != nil {
		return desk.Result{}, err
	}

	staff := desk.StaffActor(a.Account, "")
	forward := &desk.ForwardTicket{To: []string{a.TeamEmail}, Text: a.Text}
	ticket, err := desk.Read(ctx, s.Store, staff, func(r desk.Reader) (*desk.Ticket, error) {
		found := r.Tickets(desk.TicketFilter{Email: a.Patron, Limit: 1})
		if len(found) == 0 {
			return nil, &desk.Error{Code: desk.NotFound, Field: desk.FieldTicket}
		}
		for _, item := range r.ForwardItems(found[0]) {
			forward.Include = append(forward.Include, item.ID)
		}
		return found[0], nil
	})
	if err != nil {
		return desk.Result{}, err
	}

	forward.Ticket = ticket.Number
	sent, err := s.Store.Do(ctx, desk.Request{Actor: staff, Command: forward})
	if err != nil || a.TeamReply == "" {
		return sent, err
	}

	return s.Store.Do(ctx, desk.Request{Actor: s.Store.Actor(), Command: &desk.IngestMail{
		Group:      ticket.Department,
		Department: ticket.Department,
		DedupeKey:  "sample-forward",
		From:       a.TeamEmail,
		FromName:   a.TeamName,
		Text:       a.TeamReply,
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: sent.Ticket}},
	}})
}

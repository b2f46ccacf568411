// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// TestTicketStateTransitions checks a ticket's state after each step.
func TestTicketStateTransitions(t *testing.T) {
	bea := "bea@patron.test"
	col := "col@patron.test"
	answer := func(state desk.TicketState) desk.Command {
		return &desk.ReplyTicket{Ticket: 1, Text: "So.", State: state}
	}

	set := func(state desk.TicketState) desk.Command { return &desk.SetTicketState{Ticket: 1, State: state} }
	excuse := &desk.SetTicketState{Ticket: 1, State: desk.TicketClosed, NoAnswer: true}
	mail := func(from string, auth desk.AuthState) desk.Command {
		return &desk.IngestMail{
			Group:      "help",
			Department: "reference",
			DedupeKey:  fmt.Sprint(from, auth, rand.Uint64()),
			From:       from,
			Text:       "?",
			Kind:       desk.MailHuman,
			Auth:       auth,
			Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: 1}},
		}
	}

	type step struct {
		do    desk.Command
		state desk.TicketState
		code  desk.ErrorCode // of the refusal
	}

	for name, steps := range map[string][]step{
		"an answer that closed it is taken back": {{answer("closed"), "closed", ""}, {&desk.UndoReply{Ticket: 1, Entry: 3}, "new", ""}},
		"they only said thank you": {
			{answer("pending"), "pending", ""},
			{mail(bea, desk.AuthPass), "open", ""},
			{set("closed"), "open", desk.Conflict},
			{set("pending"), "open", desk.Conflict},
			{excuse, "closed", ""},
		},
		"that was a mistake": {{excuse, "closed", ""}, {set("new"), "new", ""}, {set("closed"), "new", desk.Conflict}},
		"staff keep it": {
			{answer("open"), "open", ""}, {set("closed"), "closed", ""}, {set("open"), "open", ""}, {set("pending"), "pending", ""},
		},
		"a mail on hold keeps it from being closed": {
			{answer("pending"), "pending", ""},
			{mail(bea, desk.AuthFail), "open", ""},
			{set("closed"), "open", desk.Conflict},
			{excuse, "open", desk.Conflict},
			{&desk.DismissEntry{Ticket: 1, Entry: 4}, "pending", ""},
			{set("closed"), "closed", ""},
		},
		"a mail on hold reopens it": {
			{answer("closed"), "closed", ""},
			{mail(col, desk.AuthPass), "open", ""},
			{answer("closed"), "open", ""},
			{&desk.AcceptHeldEntry{Ticket: 1, Entry: 4}, "open", ""},
			{answer("closed"), "closed", ""},
		},
		"a program writes": {{answer("pending"), "pending", ""}, {&desk.IngestMail{
			Group:      "help",
			Department: "reference",
			DedupeKey:  "auto",
			From:       bea,
			Text:       "Away",
			Kind:       desk.MailAuto,
			Auth:       desk.AuthPass,
			Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: 1}},
		}, "pending", ""}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestStore(t)
			s.ingest(bea, "reference")
			for i, x := range steps {
				must(t, s.Advance(time.Second))
				actor := ana
				if _, ok := x.do.(*desk.IngestMail); ok {
					actor = node
				}

				_, err := s.Do(t.Context(), desk.Request{Actor: actor, Command: x.do})
				var refused *desk.Error
				errors.As(err, &refused)
				if got := cmp.Or(refused, &desk.Error{}).Code; got != x.code {
					t.Errorf("step %d, %s: %v", i+1, desk.CommandName(x.do), err)
				}

				s.view(ana, func(r desk.Reader) {
					if k, err := r.Ticket(1); err != nil || k.State != x.state {
						t.Errorf("after step %d, %s, it is %s, %v; want %s", i+1, desk.CommandName(x.do), k.State, err, x.state)
					}
				})
			}
		})
	}
}

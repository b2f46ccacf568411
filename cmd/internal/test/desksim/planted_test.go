// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// plantedBugs has a bug for each promise. A bug makes the desk apply something other than the command
// that the model sees.
var plantedBugs = map[string]func(*simulation, desk.Command) desk.Command{
	// Tagging a ticket closes it.
	"Listed": func(_ *simulation, command desk.Command) desk.Command {
		if x, ok := command.(*desk.TagTicket); ok {
			return &desk.SetTicketState{Ticket: x.Ticket, State: desk.TicketClosed, NoAnswer: true}
		}
		return command
	},

	// Replies do not find a ticket that was merged.
	"Answerable": func(s *simulation, command desk.Command) desk.Command {
		if x, ok := command.(*desk.ReplyTicket); ok && s.storedTicket(x.Ticket).Merged != 0 {
			x.Ticket = 0
		}
		return command
	},

	// STOP is not recognised.
	"Sent": func(_ *simulation, command desk.Command) desk.Command {
		if x, ok := command.(*desk.IngestSMS); ok && x.Text == "STOP" {
			x.Text = "Stop it"
		}
		return command
	},

	// A reply ignores the selected recipients.
	"Right party": func(s *simulation, command desk.Command) desk.Command {
		if x, ok := command.(*desk.ReplyTicket); ok {
			x.Cc = append(x.Cc, s.storedTicket(x.Ticket).Cc...)
		}
		return command
	},

	// An address that is given in a chat always replaces its ticket's.
	guardedAddressPromise: func(s *simulation, command desk.Command) desk.Command {
		if x, ok := command.(*desk.SetContact); ok {
			t := s.ticketOfChat(x.Chat)
			s.execute(s.state, desk.Request{Actor: cliActor, Command: &desk.SetTicketRequester{Ticket: t.Number, Email: x.Email}})
		}
		return command
	},

	// Undo forgets the ticket's earlier values.
	"Undone": func(s *simulation, command desk.Command) desk.Command {
		if _, ok := command.(*desk.UndoReply); ok {
			for key, data := range s.state.Scan("send-undo", desk.Range{}) {
				entries, _ := desk.IndexEntries("send-undo", data) // the desk wrote it
				s.state.Delete("send-undo", key, entries)
				break
			}
		}
		return command
	},

	// The patron's address is copied to a field that retention keeps.
	"Expires": func(_ *simulation, command desk.Command) desk.Command {
		if x, ok := command.(*desk.AskQuestion); ok {
			x.Locale = x.Email
		}
		return command
	},

	// Erasing a person on Cc erases the ticket instead.
	erasedAlonePromise: func(s *simulation, command desk.Command) desk.Command {
		if x, ok := command.(*desk.Erase); ok {
			if shared := matching(s, func(t *desk.Ticket) bool { return hasAddress(t.Cc, x.Person.Email) }); len(shared) > 0 {
				return &desk.Erase{Ticket: shared[0].Number}
			}
		}
		return command
	},

	// An import forgets the IDs of its rows.
	staysErasedPromise: func(_ *simulation, command desk.Command) desk.Command {
		if x, ok := command.(*desk.ImportConversation); ok {
			x.Refs = nil
		}
		return command
	},

	// Merging puts the other patron on Cc.
	keptApartPromise: func(s *simulation, command desk.Command) desk.Command {
		if x, ok := command.(*desk.MergeTickets); ok {
			addCc := &desk.SetTicketRequester{Ticket: x.Into, AddCc: []string{s.storedTicket(x.Ticket).Email}}
			s.execute(s.state, desk.Request{Actor: cliActor, Command: addCc})
		}
		return command
	},

	// Merging addresses drafts to the other ticket's patron.
	"DraftAudience": func(s *simulation, command desk.Command) desk.Command {
		if x, ok := command.(*desk.MergeTickets); ok {
			for _, d := range matching(s, func(d *desk.Draft) bool { return d.Ticket == x.Ticket }) {
				save := &desk.SaveDraft{Ticket: d.Ticket, Text: d.Text(), Version: d.Version, To: []string{s.storedTicket(x.Into).Email}}
				s.execute(s.state, desk.Request{Actor: desk.StaffActor(d.Account, ""), Command: save})
			}
		}
		return command
	},

	// Undo ticks all recipients of the withdrawn reply again.
	omittedCcPromise: func(s *simulation, command desk.Command) desk.Command {
		if x, ok := command.(*desk.UndoReply); ok {
			tick := &desk.SetTicketRequester{Ticket: x.Ticket, AddCc: s.storedEntry(entryRef(x.Ticket, x.Entry)).Recipients}
			s.execute(s.state, desk.Request{Actor: cliActor, Command: tick})
		}
		return command
	},

	// Redacting a message deletes only its original email.
	"Redacted": func(_ *simulation, command desk.Command) desk.Command {
		if x, ok := command.(*desk.RedactTicket); ok {
			x.Original = true
		}
		return command
	},

	// A form route assigns to someone who has moved to another department.
	"No stale reference": func(s *simulation, command desk.Command) desk.Command {
		if _, ok := command.(*desk.AskQuestion); ok {
			for key := range s.state.Scan("former-member", desk.Range{}) {
				s.state.Delete("former-member", key, nil)
			}
		}
		return command
	},
}

func TestPlantedBugs(t *testing.T) {
	testenv.SkipIfShort(t)
	const maxShrunkSteps = 12

	for name := range promises {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if plantedBugs[name] == nil {
				t.Fatal("this promise has no planted bug")
			}

			for seed := range uint64(searchLimit) {
				h := &history{seed: seed, level: desk.Level, bug: plantedBugs[name]}
				s := h.generate()
				if s.failure == nil || s.failure.promise != name {
					continue
				}

				t.Logf("seed %d: %s", seed, h.shrink(s).report())
				if len(h.steps) > maxShrunkSteps {
					t.Errorf("got %d steps after shrinking, want at most %d", len(h.steps), maxShrunkSteps)
				}

				h.bug = nil
				if s := h.replay(h.steps); s.failure != nil {
					t.Errorf("it also fails without the bug: %s", s.report())
				}
				return
			}
			t.Errorf("%d histories did not find the bug", searchLimit)
		})
	}
}

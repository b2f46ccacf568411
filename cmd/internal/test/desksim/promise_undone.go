// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// undone checks that Send followed by Undo leaves the ticket and the draft as they were, apart from
// history. If any ticket or draft changes in between, only the other promises apply.
type undone struct {
	noHooks
	s    *simulation
	send *outcome // the latest, if nothing has changed since
}

func (p *undone) after(o outcome) {
	send := p.send
	for _, c := range o.changes {
		switch cmp.Or(c.after, c.before).(type) {
		case *desk.Ticket, *desk.Draft, *desk.Staff, *desk.Department:
			p.send = nil
		}
	}

	switch x := o.Command.(type) {
	case *desk.ReplyTicket, *desk.ReplyWithFiles, *desk.SendDraft, *desk.ForwardTicket:
		p.send = &o
	case *desk.RedactTicket: // Undo must not bring the text back
		p.send = nil
	case *desk.UndoReply:
		if send != nil && send.reply.Ticket == x.Ticket && send.reply.Entry == x.Entry {
			p.s.reached["Undone"]++
			p.checkTickets(*send, o)
			p.checkDraft(*send)
		}
	}
}

func (p *undone) checkTickets(send, undo outcome) {
	checked := map[uint64]bool{}
	for _, o := range []outcome{send, undo} {
		for before, after := range written[desk.Ticket](o) {
			now := p.s.storedTicket(after.Number)
			switch {
			case checked[after.Number]:
			case before.Number != 0:
				want := *before
				if now.Assignee == "" && p.assigneeLeft(before) {
					want.Assignee = "" // a closed ticket does not return to someone who has left
				}
				for _, difference := range desktest.UndoDifferences(*now, want) {
					p.s.fail("Undone", "%s", difference)
				}
			case now.Email != "" || now.Entries != 0:
				p.s.fail("Undone", "forward %d remains", now.Number)
			}
			checked[after.Number] = true
		}
	}
}

// assigneeLeft reports whether a ticket's assignee no longer answers tickets in its library, or cannot
// read the ticket of an urgent chat.
func (p *undone) assigneeLeft(t *desk.Ticket) bool {
	if _, err := p.s.state.Reader(desk.StaffActor(t.Assignee, "")).Ticket(t.Number); err != nil && p.s.storedChat(t.Chat).Unrated {
		return true
	}

	libraryOf := func(department string) string {
		return lookUp(p.s, func(l *desk.Library) bool { return slices.Contains(l.Departments, department) }).ID
	}

	owner := p.s.storedStaff(t.Assignee)
	inLibrary := slices.ContainsFunc(owner.Departments, func(id string) bool { return libraryOf(id) == libraryOf(t.Department) })
	return owner.Disabled || owner.Role < desk.RoleOperator || (owner.Role < desk.RoleAdmin && !inLibrary)
}

// draftBefore returns the draft that a command changed or deleted, or an empty one.
func draftBefore(o outcome) *desk.Draft {
	for _, c := range o.changes {
		if d, ok := c.before.(*desk.Draft); ok {
			return d
		}
	}
	return &desk.Draft{}
}

// replyBox is what a draft shows.
type replyBox struct {
	Text      string
	Formatted bool
	To, Files []string
	Quote     desk.QuoteChoice
	State     desk.TicketState
}

func boxOf(d *desk.Draft) replyBox {
	to := slices.Compact(slices.Sorted(slices.Values(d.To)))
	return replyBox{d.Text(), d.Formatted, to, d.Options.Files, d.Options.Quote, d.Options.State}
}

func (p *undone) checkDraft(send outcome) {
	switch x := send.Command.(type) {
	case *desk.SendDraft:
		if *x == (desk.SendDraft{Ticket: x.Ticket}) {
			want := boxOf(draftBefore(send))
			got := boxOf(p.s.ownDraft(send.Actor, x.Ticket))
			if got.State != want.State { // a holding reply or an unanswered forward overrides "closed"
				draft := draftBefore(send)
				want.State = p.s.state.Reader(send.Actor).DraftStatus(p.s.thread(x.Ticket), draft.Text(), draft.Options)
			}
			if p.s.thread(x.Ticket).BySMS() { // its box has neither choice
				want.Formatted = got.Formatted
				want.To = got.To
			}
			p.compare(got, want)
		}
	case *desk.ForwardTicket:
		form := p.s.ownDraft(send.Actor, x.Ticket).Forward
		lost := slices.ContainsFunc(x.Files, func(id string) bool { return !slices.Contains(form.Files, id) })
		if lost || !strings.Contains(form.Text, x.Text) {
			p.s.fail("Undone", "the Forward form has %+v, want %q with files %v", form, x.Text, x.Files)
		}
	}
}

// compare reports the first field in which two structs differ.
func (p *undone) compare(got, want any) {
	for field, value := range reflect.ValueOf(got).Fields() {
		wanted := reflect.ValueOf(want).FieldByIndex(field.Index)
		bothEmpty := value.Kind() == reflect.Slice && value.Len() == 0 && wanted.Len() == 0
		if field.IsExported() && !bothEmpty && !reflect.DeepEqual(value.Interface(), wanted.Interface()) {
			p.s.fail("Undone", field.Name+" is %s after Undo, want %s", describe(value), describe(wanted))
		}
	}
}

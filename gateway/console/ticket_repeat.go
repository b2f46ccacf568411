// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// resumeTicketForm fills a chat's Create ticket form with what was submitted before, so that correcting
// one field does not reset the others.
func resumeTicketForm(s *formView) []Field {
	fields := ticketFields(s)
	if s.chat == nil {
		return fields
	}

	values := map[string]string{}
	if t, err := s.r.TicketOf(s.chat.Number); err == nil && !t.Quiet {
		values[varTo] = t.Department
		values[varText] = t.Subject
		keepAssignee(s, fields, t)
	} else if p, err := s.r.PendingTicket(s.chat.Number); err == nil {
		values[varTo] = p.Department
		values[varText] = p.Subject
		values[varAssignTo] = string(p.For)
		if p.Assignee != "" {
			values[varAssignTo] = "@" + p.Assignee
		}
	}
	if d := undoneReply(s.r, s.chat.Number); d != nil {
		values[varAnswer] = d.Text()
		values[varStatus] = string(cmp.Or(d.Options.State, desk.TicketPending))
	}

	for i, f := range fields {
		value := values[f.Var]
		offered := f.Type != ListSingle || slices.ContainsFunc(f.Options, func(o Option) bool { return o.Value == value })
		if value != "" && offered {
			fields[i].Values = []string{value}
		}
	}

	if to := s.r.ReplyAddress(s.chat); to.Ticket == 0 && to.Email != "" {
		fields = append(fields, Field{Var: varShownAddress, Type: Hidden, Values: []string{to.Email}})
	}
	return fields
}

// keepAssignee replaces the form's default assignee with a choice that leaves an existing ticket as it is.
func keepAssignee(s *formView, fields []Field, t *desk.Ticket) {
	i := slices.IndexFunc(fields, func(f Field) bool { return f.Var == varAssignTo })
	if i < 0 {
		return
	}

	keep := Option{Label: "No change (" + cmp.Or(stafftext.PublicNames(s.r)(t.Assignee), "unassigned") + ")", Value: assignByDepartment}
	others := slices.DeleteFunc(fields[i].Options, func(o Option) bool { return o.Value == keep.Value })
	fields[i].Options = append([]Option{keep}, others...)
	fields[i].Values = []string{keep.Value}
}

// reassignRepeat applies the choice Me or Unassigned to an existing ticket, which OpenTicket does not.
// It returns a sentence if that was a change.
func (cc *commandContext) reassignRepeat(t *desk.Ticket, choice desk.InitialAssignee) string {
	to, chosen := map[desk.InitialAssignee]string{desk.ForCreator: cc.me(), desk.ForDepartment: ""}[choice]
	if t == nil || !chosen {
		return ""
	}
	if current, _ := cc.ticket(t.Number); current == nil || current.Assignee == to {
		return ""
	}

	_, err := cc.ticketOps().Reassign(cc.ctx, t.Number, to)
	switch {
	case err != nil:
		return " Its assignee could not be changed: try again in the ticket."
	case to == "":
		return " It is now unassigned."
	}
	return " It is now assigned to you."
}

// undoneReply returns the draft that Undo send left in a chat's ticket. It returns nil if the draft was
// edited since, may be for another person, or has more than the Create ticket form can send.
func undoneReply(r desk.Reader, chat uint64) *desk.Draft {
	t, err := r.TicketOf(chat)
	if err != nil || t.Chat != chat || len(t.Parts) > 0 {
		return nil
	}

	d, err := r.Draft(t.Number)
	if err != nil || len(d.Lines) == 0 || d.Formatted || len(d.Options.Files) > 0 || d.Options.MissingFile {
		return nil
	}

	// An address that was corrected in the chat is still the same patron's.
	recent := r.Thread(t, desk.PageRequest{Limit: maxRecentEntries}).Rows
	replaced := slices.ContainsFunc(recent, func(e *desk.TicketEntry) bool { return e.What == desk.RequesterChanged })
	corrected := !replaced && len(d.WrittenFor) == 1 && len(d.To) == 0
	toRequester := desk.SameAddresses(r.DraftRecipients(t, d), []string{t.Email})

	for _, e := range recent {
		forPatron := toRequester || (corrected && !e.Aside && desk.SameAddresses(e.Recipients, d.WrittenFor))
		if forPatron && e.Mail == desk.OutUndone && e.By == d.Account && e.Text == d.Text() {
			return d
		}
	}
	return nil
}

// earlierTicket is what a repeated Create ticket finds. Either field may be nil.
type earlierTicket struct {
	ticket *desk.Ticket
	undone *desk.Draft
}

func (cc *commandContext) earlierTicket(chat uint64) earlierTicket {
	if chat == 0 {
		return earlierTicket{}
	}

	return earlierTicket{
		ticket: find(cc, func(r desk.Reader) (*desk.Ticket, error) { return r.TicketOf(chat) }),
		undone: get(cc, func(r desk.Reader) *desk.Draft { return undoneReply(r, chat) }),
	}
}

// finishRepeat discards the draft that the form's reply replaces. It returns sentences about what
// repeating Create ticket did to the ticket.
func (cc *commandContext) finishRepeat(x *ticketops.NewTicket, earlier earlierTicket) (notice string) {
	t := earlier.ticket
	if x.Subject != "" && (t == nil || x.Subject != t.Subject) {
		notice = " Its subject is now " + wording.Quoted(x.Subject, 200) + "."
	}
	if t != nil && x.Department != "" && x.Department != t.Department {
		notice += fmt.Sprintf(" It stays in %s: you can move it in the ticket.", cc.snapshot().departmentName(t.Department))
	}

	if x.Answer != "" && earlier.undone != nil {
		if _, err := cc.ticketOps().DiscardDraft(cc.ctx, earlier.undone.Ticket); err != nil {
			notice += " Your cancelled reply may still be a draft there."
		}
	}
	return notice
}

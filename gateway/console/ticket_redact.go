// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/internal/redaction"
	"refdesk/gateway/internal/ticketops"
	"refdesk/gateway/wording"
)

// Limits on the choices that !redact offers.
const (
	redactEntries    = 200 // entries searched
	maxRedactChoices = 9
)

// redactTicket permanently removes a word, a message or an attachment from a ticket. "last" always
// asks, because it could mean a message, one of its files or a line of a draft.
func redactTicket(cc *commandContext, inv invocation) Answer {
	if a, asked := cc.askAboutListNumber(inv); asked {
		return a
	}

	word := strings.TrimSpace(inv.args)
	item := strings.Join(inv.items, " ")
	if item == "" {
		items := get(cc, func(r desk.Reader) []ticketops.RedactionItem { return redactionItems(r, inv.ticket) })
		if word == "" || strings.EqualFold(word, "last") {
			return cc.askWhatToRedact(inv, items)
		}

		// Redacting a file's name as a word would leave its content.
		named := slices.DeleteFunc(items, func(x ticketops.RedactionItem) bool { return !strings.EqualFold(x.File, redaction.Unquote(word)) })
		if len(named) > 0 {
			return cc.askWhatToRedact(inv, named)
		}
	}

	if item != "" && !inv.picksWord() {
		return cc.redactInTicket(inv, word, item)
	}
	return cc.redactWord(inv, word, func(word string) Answer { return cc.redactInTicket(inv, word, "") })
}

func (cc *commandContext) redactInTicket(inv invocation, word, item string) Answer {
	reply, err := cc.ticketOps().Redact(cc.ctx, inv.ticket, word, item, inv.confirmed)
	if problem, ok := errors.AsType[ticketops.RedactionProblem](err); ok {
		return cc.answerf("Nothing was redacted. %s", problem)
	}
	return cc.outcomeOrFail(inv, reply, err, "Nothing was redacted").withText("%s", wording.TicketRedacted(reply))
}

func (cc *commandContext) askWhatToRedact(inv invocation, items []ticketops.RedactionItem) Answer {
	if len(items) == 0 {
		return cc.answerf("Nothing was redacted: there are no messages left.")
	}

	l := &numberedList{kind: lineList, target: inv.ticket}
	for _, o := range redactionOptions(items, cc.publicName, cc.now) {
		l.entries = append(l.entries, listEntry{label: o.Label, command: inv.cmd.name, value: o.Value})
	}
	if len(items) > maxRedactChoices {
		l.note = "Older messages can be redacted on the ticket's page."
	}
	return cc.withList(l, cc.answerf(
		"What do you want to redact from ticket %d? This can't be undone. To remove only a word, type it after the command.", inv.ticket))
}

// redactionItems lists a ticket's messages and attachments, newest first.
func redactionItems(r desk.Reader, ticket uint64) (items []ticketops.RedactionItem) {
	t, err := r.Ticket(ticket)
	if err != nil {
		return nil
	}

	for _, e := range r.Thread(t, desk.PageRequest{Limit: redactEntries}).Rows {
		items = append(items, ticketops.RedactionItems(r, e)...)
	}
	return slices.DeleteFunc(items, func(x ticketops.RedactionItem) bool { return x.Original })
}

// redactionOptions labels the first items. It quotes no text, which would copy the secret into the
// client's history.
func redactionOptions(items []ticketops.RedactionItem, name func(account string) string, now desk.Time) (out []Option) {
	for _, x := range items[:min(len(items), maxRedactChoices)] {
		what := "Message"
		switch {
		case x.File != "":
			what = "Attachment " + quoted(x.File, 60)
		case x.Entry.Kind == desk.EntryNote:
			what = "Note"
		}

		author := cmp.Or(x.Entry.Name, x.Entry.Email, "the patron")
		if x.Entry.From == desk.FromStaff && x.Entry.By != "" {
			author = name(x.Entry.By)
		}
		out = append(out, Option{what + " from " + inline(author, 40) + ", " + wording.Ago(now, x.Entry.At), x.ID})
	}
	return out
}

func redactTicketFields(s *formView) []Field {
	if s.ticket == nil {
		return []Field{textField("Word to redact", true)}
	}

	options := redactionOptions(redactionItems(s.r, s.ticket.Number), s.publicName, s.now)
	return []Field{
		{Var: varLine, Label: "Message or attachment to redact", Type: ListSingle, Options: options},
		textField("Or a word, wherever it appears in the ticket", false),
	}
}

// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/redaction"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// Limits on the choices that !redact offers.
const (
	redactEntries    = 200 // entries searched
	maxRedactChoices = 9
)

// redactTicket permanently removes a word, a message or an attachment from a ticket. "last" always
// asks, because it could mean a message, one of its files or a line of a draft.
func redactTicket(cc *commandContext, inv invocation) Response {
	if a, asked := cc.askAboutListNumber(inv); asked {
		return a
	}

	word := strings.TrimSpace(inv.args)
	item := strings.Join(inv.items, " ")
	if id, inDraft := strings.CutPrefix(item, draftFilePrefix); inDraft && word == "" {
		return cc.detachFile(inv, "", id)
	}

	items := get(cc, func(r desk.Reader) []redactionChoice { return redactionChoices(r, cc.me(), inv.ticket, cc.now) })
	if item == "" {
		if word == "" || cc.meansLast(inv, word) {
			return cc.askWhatToRedact(inv, items)
		}

		// Redacting a file's name as a word would leave its content.
		named := slices.DeleteFunc(slices.Clone(items), func(c redactionChoice) bool { return !strings.EqualFold(c.file, redaction.Unquote(word)) })
		if len(named) > 0 {
			return cc.askWhatToRedact(inv, named)
		}
	}

	if item != "" && !inv.picksWord() {
		a := cc.redactInTicket(inv, word, item)
		if a.Reply.Seq != 0 {
			a.Text += removedText(redactionOptions(items), item)
		}
		return a
	}

	a := cc.redactWord(inv, word, func(word string) Response { return cc.redactInTicket(inv, word, "") })
	return cc.offerRenamedFiles(inv, a, items)
}

func (cc *commandContext) redactInTicket(inv invocation, word, item string) Response {
	result, err := cc.ticketOps().Redact(cc.ctx, inv.ticket, word, item, inv.confirmed)
	if problem, ok := errors.AsType[ticketops.RedactionProblem](err); ok {
		return cc.refusef("Not redacted", "%s", asClause(string(problem)))
	}
	return cc.outcomeOrFail(inv, result, err, "Not redacted").withText("%s", wording.TicketRedacted(result))
}

func (cc *commandContext) askWhatToRedact(inv invocation, items []redactionChoice) Response {
	if len(items) == 0 {
		return cc.refusef("Not redacted", "there are no messages left.")
	}

	l := redactionList(inv, get(cc, func(r desk.Reader) []redactionChoice { return withWarnings(r, items) }))
	a := cc.answerf("Choose what to redact from ticket %d. This can't be undone.", inv.ticket)
	if len(items) > maxRedactChoices {
		l.note = "Older messages can be redacted on the ticket's page."
		a = cc.withPage(a, 0, inv.ticket)
	}
	return cc.withList(l, a).
		withSteps(typedOnly(cc.formStep("Redact only a word", inv.cmd.name, inv.ticket, "WORD")))
}

// draftFilePrefix precedes the upload's ID in the value of a redactionChoice for a draft's file.
const draftFilePrefix = "draft:"

// redactionChoice is a message or file that !redact offers in a ticket.
type redactionChoice struct {
	Option
	file string // its name, if it is a file
}

// draftFileChoices lists the files of the reader's draft, newest first.
func draftFileChoices(r desk.Reader, ticket uint64) (out []redactionChoice) {
	d, err := r.Draft(ticket)
	if err != nil {
		return nil
	}

	for _, id := range slices.Backward(d.Options.Files) {
		if f, err := r.Upload(id); err == nil {
			out = append(out, redactionChoice{Option{"Attachment " + wording.Quoted(f.Name, 60) + " in your draft", draftFilePrefix + id}, f.Name})
		}
	}
	return out
}

// redactionChoices lists the files of me's draft, then the ticket's messages and attachments, newest
// first. It quotes no text, which would copy the secret into the client's history.
func redactionChoices(r desk.Reader, me string, ticket uint64, now desk.Time) []redactionChoice {
	t, err := r.Ticket(ticket)
	if err != nil {
		return nil
	}

	out := draftFileChoices(r, ticket)
	zone := rota.StaffZone(r, me)
	newer := 0
	var trimmed []redactionChoice // listed last, because most emails have some
	for _, e := range r.Thread(t, desk.PageRequest{Limit: redactEntries}).Rows {
		for _, x := range ticketops.RedactionItems(r, e) {
			label := redactionLabel(x, stafftext.PublicNames(r), now) + timeAndPosition(e.At, zone, newer)
			choice := redactionChoice{Option{label, x.ID}, x.File}
			if x.Trimmed {
				trimmed = append(trimmed, choice)
			} else if !x.Original {
				out = append(out, choice)
			}
		}
		if e.Kind != desk.EntrySystem && e.Kind != desk.EntryMailOut {
			newer++
		}
	}
	return append(out, trimmed...)
}

func redactionLabel(x ticketops.RedactionItem, name func(account string) string, now desk.Time) string {
	what := "Message"
	switch {
	case x.File != "":
		what = "Attachment " + wording.Quoted(x.File, 60)
	case x.Trimmed:
		what = "Trimmed text"
	case x.Entry.Kind == desk.EntryNote:
		what = "Note"
	}

	author := cmp.Or(x.Entry.Name, x.Entry.Email, "the patron")
	if x.Entry.From == desk.FromStaff && x.Entry.By != "" {
		author = name(x.Entry.By)
	}
	return what + " from " + wording.Inline(author, 40) + ", " + wording.Ago(now, x.Entry.At)
}

// withWarnings returns the first choices, labelled with what else they would delete.
func withWarnings(r desk.Reader, choices []redactionChoice) []redactionChoice {
	return mapSlice(choices[:min(len(choices), maxRedactChoices)], func(c redactionChoice) redactionChoice {
		if warning := ticketops.RedactionWarning(r, c.Value); warning != "" {
			c.Label += "." + warning
		}
		return c
	})
}

// redactionOptions returns the options of the first choices.
func redactionOptions(choices []redactionChoice) []Option {
	return mapSlice(choices[:min(len(choices), maxRedactChoices)], func(c redactionChoice) Option { return c.Option })
}

func redactionList(inv invocation, choices []redactionChoice) *numberedList {
	l := &numberedList{kind: lineList, target: inv.ticket}
	for _, o := range redactionOptions(choices) {
		l.entries = append(l.entries, listEntry{label: o.Label, command: inv.cmd.name, value: o.Value})
	}
	return l
}

// offerRenamedFiles offers to remove the draft's files that a redaction has only renamed. before are the
// choices until then.
func (cc *commandContext) offerRenamedFiles(inv invocation, a Response, before []redactionChoice) Response {
	if a.Reply.Seq == 0 {
		return a
	}

	cc.waitApplied(a.Reply)
	files := get(cc, func(r desk.Reader) []redactionChoice { return draftFileChoices(r, inv.ticket) })
	renamed := slices.DeleteFunc(files, func(c redactionChoice) bool { return slices.Contains(before, c) })
	if len(renamed) == 0 {
		return a
	}
	return cc.withList(redactionList(inv, renamed), a.withWarning("It is still attached to your draft, and would be emailed unless you remove it."))
}

func redactTicketFields(s *formView) []Field {
	if s.ticket == nil {
		return []Field{textField("Word to redact", true)}
	}

	options := redactionOptions(withWarnings(s.r, redactionChoices(s.r, s.me, s.ticket.Number, s.now)))
	return []Field{
		{Var: varMessage, Label: "Message or attachment to redact", Type: ListSingle, Options: options},
		textField("Or a word, wherever it appears in the ticket", false),
	}
}

// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/colleague"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/wording"
)

const notAssigned = "Not assigned"

// maxAssigned limits the tickets in one !assign.
const maxAssigned = 50

// assignFields offers all operators, online or not, and all departments within the ticket's tenant
// scope.
func assignFields(s *formView) []Field {
	f := Field{Var: varTo, Label: "To", Type: ListSingle, Required: true}
	var b desk.TenantScope
	if s.ticket != nil {
		b = s.tenantScopes[s.ticket.Department]
	}

	for _, p := range s.staff {
		if p.Role >= desk.RoleOperator && b.OfStaff(p) != desk.OtherLibrary {
			f.Options = append(f.Options, Option{Label: s.staffLine(p) + s.awaySuffix(p), Value: p.Account})
		}
	}

	f.Options = append(f.Options, mapSlice(b.Within(s.deptViews), departmentOption)...)
	return []Field{f, {Var: varWhy, Label: "Reason (saved as a note)", Type: TextSingle}}
}

// awaySuffix is colleague.AwaySuffix for a form's options.
func (s *formView) awaySuffix(p *desk.Staff) string {
	return colleague.AwaySuffix(s.r, p.Account, s.now, rota.DefaultZone(s.r))
}

func assignTicket(cc *commandContext, inv invocation) Response {
	if inv.items == nil && inv.args == "" {
		return cc.refusef(notAssigned, "the name is missing.").withSteps(
			cc.formStep("Assign it to a colleague or department", "assign", inv.ticket, "NAME"),
			cc.step("Assign it to yourself", "assign", inv.ticket).withArgs("me"))
	}

	s := cc.snapshot()
	m := cc.resolveAssignee(s, inv)
	switch {
	case m.isUnique():
		return cc.assignTo(s, inv, m, "")
	case len(m.candidates) > 0:
		return cc.askForRecipient(s, "assign", inv.ticket, m)
	}

	if n, isNumber := parseNumber(strings.Trim(m.word, "#,")); isNumber {
		if other, _ := cc.ticket(uint64(n)); other != nil {
			inv.args = fmt.Sprint(inv.ticket, " ", inv.args)
			return cc.askForNumberFirst(inv).withText("only !assign at the bot takes several tickets.").asRefused(notAssigned)
		}
	}
	return cc.unknownAssignee(m)
}

func (cc *commandContext) unknownAssignee(m recipient) Response {
	return cc.refusef(notAssigned, "no colleague or department is called %s.", echoInput(m.word))
}

// resolveAssignee is like resolveRecipient, but also accepts "me".
func (cc *commandContext) resolveAssignee(s *snapshot, inv invocation) recipient {
	if first, more := wording.CutWord(inv.args); len(inv.items) == 0 && wording.NormalizeWord(first) == "me" {
		return recipient{staff: cc.sender(), rest: more}
	}
	return cc.resolveRecipient(s, inv)
}

// assignTo assigns inv's ticket to a unique recipient. step is as for Commit.
func (cc *commandContext) assignTo(s *snapshot, inv invocation, m recipient, step string) Response {
	x := ticketops.Assignment{Why: wording.OneLine(m.rest)}
	whose := ""
	switch {
	case m.dept != nil:
		x.Department = m.dept.ID
		whose = "assigned to " + s.departmentName(m.dept.ID)
	case m.staff.Account == cc.me():
		x.To = cc.me()
		whose = "yours"
	default:
		x.To = m.staff.Account
		whose = "assigned to " + s.publicName(m.staff.Account)
	}

	var left *desk.Draft
	if x.To != cc.me() {
		_, left = cc.draft(inv.ticket)
	}

	result, err := cc.ticketOps().ApplyStep(cc.ctx, step, inv.ticket, ticketops.Assign(x))
	cc.rememberChange(result)
	response, ok := cc.outcome(inv, result.Reply, err, notAssigned)
	if !ok {
		return response
	}

	if chat, _ := cc.chat(cc.in.Conversation.Chat); chat != nil && x.To != cc.me() && cc.worksIn("transfer", chat) {
		whose += ", but the chat is still yours"
		response = response.withSteps(cc.transferStep(chat.Number, inv.args))
	}
	return response.withText("Ticket %d is now %s.", inv.ticket, whose).
		withWarning(cc.outOfOfficeNotice(x.To, inv.ticket)).withWarning(result.Warning).withDraftLeft(left)
}

// severalToAssign splits the arguments of an !assign at the bot into its numbers and the rest. It returns
// none if the first number is followed by a recipient, which may be a number from a list.
func (cc *commandContext) severalToAssign(inv invocation) (numbers []int, rest string) {
	if inv.cmd.name != "assign" || !cc.atBot() {
		return nil, ""
	}
	if inv.chat == 0 { // "57,58"
		return cutNumbers(inv.args)
	}

	numbers, rest = cutNumbers(fmt.Sprint(inv.chat, " ", inv.args))
	if len(numbers) > 1 && cc.resolveNumber(&inv) == "" && cc.resolveRecipient(cc.snapshot(), inv).isUnique() {
		return nil, ""
	}
	return numbers, rest
}

// cutNumbers splits a list such as "57, #58 and 60" off the start of text.
func cutNumbers(text string) (numbers []int, rest string) {
	for {
		word, more := wording.CutWord(text)
		if strings.EqualFold(word, "and") {
			word, more = wording.CutWord(more)
		}

		found, ok := parseNumbers(strings.ReplaceAll(wording.NormalizeWord(word), "#", " "))
		if !ok || (len(found) == 0 && word != ",") {
			return numbers, text
		}
		numbers = append(numbers, found...)
		text = more
	}
}

// assignSeveral assigns tickets to the recipient in inv's arguments. It reports each on a line of its
// own, and continues after a refusal.
func (cc *commandContext) assignSeveral(inv invocation, numbers []int) Response {
	if why := cc.checkAllowed(inv); why != "" || cc.err != nil {
		return cc.refusef(notDone, "%s", why)
	}

	cc.typed = nil // advice would be about the first ticket only
	s := cc.snapshot()
	m := cc.resolveAssignee(s, inv)
	switch {
	case len(numbers) > maxAssigned:
		return cc.refusef(notAssigned, "please give at most %d tickets at a time.", maxAssigned)
	case !m.isUnique():
		return cc.askForAssignee(s, numbers, m)
	}

	var lines []string
	for i, n := range numbers {
		if slices.Contains(numbers[:i], n) {
			continue
		}

		one := invocation{cmd: inv.cmd, chat: uint64(n)}
		if why := cc.resolveNumber(&one); why != "" {
			lines = append(lines, fmt.Sprintf("%d was not assigned: %s", n, why))
			continue
		}

		a := cc.assignTo(s, one, m, fmt.Sprint("assign ", one.ticket))
		line := a.Text
		if a.Outcome == OutcomeRefused {
			line = fmt.Sprintf("Ticket %d was not assigned: %s", one.ticket, a.Text)
		}
		if one.ticket != uint64(n) { // a chat, or a merged ticket
			line = fmt.Sprintf("%d: %s", n, line)
		}
		lines = append(lines, line)
	}

	a := Response{Text: strings.Join(lines, "\n"), Command: inv.cmd.name}
	if !cc.proposed {
		return a.withText("none of these tickets.\n%s", a.Text).asRefused(notAssigned)
	}
	return a
}

// askForAssignee answers an !assign of several tickets whose name is missing, unknown or ambiguous.
func (cc *commandContext) askForAssignee(s *snapshot, numbers []int, m recipient) Response {
	list := strings.Join(mapSlice(numbers, strconv.Itoa), " ")
	usage := cc.exampleStep("Assign them", "assign", list+" NAME")
	switch {
	case m.word == "":
		return cc.refusef(notAssigned, "the name is missing.").withSteps(usage)
	case len(m.candidates) == 0:
		return cc.unknownAssignee(m).withSteps(usage)
	}

	a := cc.refusef(notAssigned, "%s.", ambiguityText(m))
	if len(m.candidates) > maxOffers || !canRepeat(m.rest) {
		return a.withSteps(usage)
	}

	for _, x := range m.candidates {
		var name, value string
		if x.dept != nil {
			name = s.departmentName(x.dept.ID)
			value = "#" + x.dept.ID
		} else {
			name = wording.OneLine(x.staff.Name)
			value = "@" + x.staff.Account
		}
		a = a.withSteps(cc.step("Choose "+name, "assign", 0).withArgs(list + " " + value).withArgs(m.rest))
	}
	return a
}

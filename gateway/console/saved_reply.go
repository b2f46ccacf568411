// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

func savedReplyFields(s *formView) []Field {
	f := Field{Var: varName, Label: "Reply", Type: ListSingle, Required: true}
	all, _ := s.r.SavedRepliesFor(s.place.number())
	for _, savedReply := range localizeReplies(all, localeOf(s.chat, s.ticket)) {
		f.Options = append(f.Options, Option{Label: savedReply.Name + " – " + wording.Inline(savedReply.Text, 80), Value: savedReply.Name})
	}
	return []Field{f}
}

// maxSavedReplies is the maximum number of saved replies in a list.
const maxSavedReplies = 40

// useSavedReply lists the saved replies, previews one, or sends it.
func useSavedReply(cc *commandContext, inv invocation) Response {
	all := cc.localizedReplies(inv)
	name, more := wording.CutWord(inv.args)
	if len(inv.items) == 1 { // chosen in a form, or by "!N", which sets args to "show"
		name = inv.items[0]
		more = inv.args
	}
	if !slices.ContainsFunc(all, func(c *desk.SavedReply) bool { return strings.HasPrefix(c.Name, strings.ToLower(name)) }) {
		name = trimFullStop(name)
	}
	if inv.number() == 0 || name == "" {
		return cc.listSavedReplies(all, inv, name)
	}

	savedReply, response := cc.findSavedReply(all, inv, name)
	if savedReply == nil {
		return response
	}

	actions := cmp.Or(cc.repliesByName(inv.number())[savedReply.Name], savedReply)
	text := cc.fillPlaceholders(savedReply.Text, inv)
	switch missing := remainingPlaceholders(text, savedReply); {
	case len(missing) > 0:
		return cc.refusef(inv.publishMarker(), `the reply %s needs a value for %s. Its text: "%s"`,
			savedReply.Name, strings.Join(missing, ", "), wording.Truncate(text, 1000))
	case wording.NormalizeWord(more) == "show":
		return cc.answerf("%s\n%s: \"%s\"%s", previewNotice, savedReply.Name, text, cc.replyActionsText(inv, actions)).asPreview().
			withLeadingSteps(cc.step(inv.publishLabel("it"), "c", inv.number()).withArgs(savedReply.Name))
	case more != "":
		return cc.refusef(inv.publishMarker(), "the only word allowed after the name is show, which previews the reply.")
	}

	if inv.ticket != 0 {
		response = cc.addToDraftWithStatus(inv.ticket, text, actions.Status)
	} else {
		response = cc.publish(inv, text)
	}
	if response.Reply.Seq != 0 {
		response.Text += cc.addReplyTags(inv, actions.Tags)
	}
	if response.Refused == nil {
		cc.proposeBestEffort(&desk.UseSavedReply{Name: savedReply.Name}) // only affects the sort order of saved replies
	}
	return response
}

// listSavedReplies lists the saved replies whose names start with prefix.
func (cc *commandContext) listSavedReplies(all []*desk.SavedReply, inv invocation, prefix string) Response {
	prefix = strings.ToLower(prefix)
	all = slices.DeleteFunc(slices.Clone(all), func(savedReply *desk.SavedReply) bool {
		return !strings.HasPrefix(savedReply.Name, prefix)
	})
	switch {
	case len(all) == 0 && prefix != "":
		return cc.answerf("There is no saved reply called %s.", echoInput(prefix))
	case len(all) == 0:
		return cc.answerf("There are no saved replies yet.")
	}

	l := &numberedList{kind: savedReplyList, target: inv.number()}
	l.noteLimit(maxSavedReplies, len(all))
	for _, savedReply := range all[:min(len(all), maxSavedReplies)] {
		e := listEntry{label: savedReply.Name + ": " + wording.Quoted(savedReply.Text, 60), value: savedReply.Name, command: "c", args: "show"}
		if inv.number() == 0 {
			e.command = ""
			send := cc.exampleStep("Send it to a chat's patron", "c", "CHAT "+savedReply.Name)
			e.text = fmt.Sprintf("%s\n%s\n%s: \"%s\"", previewNotice, send, savedReply.Name, savedReply.Text)
			e.outcome = OutcomePreviewed
		}
		l.entries = append(l.entries, e)
	}

	a := cc.withList(l, cc.answerf("Saved replies:"))
	if inv.number() == 0 {
		return a.withSteps(cc.exampleStep("Send one to a chat's patron", "c", "CHAT NAME"))
	}
	return a.withSteps(cc.step(inv.publishLabel("the first"), "c", inv.number()).withArgs("1"))
}

// findSavedReply finds a saved reply by name, name prefix, or number in the latest list. If there is no
// single match, it returns nil and the answer to give.
func (cc *commandContext) findSavedReply(all []*desk.SavedReply, inv invocation, name string) (*desk.SavedReply, Response) {
	list := cc.step("List them", "c", inv.number())
	if n, ok := parseNumber(name); ok {
		l := cc.listToActOn(savedReplyList, n)
		if l == nil || l.target != inv.number() {
			return nil, cc.refusef(inv.publishMarker(), "the last list has no saved reply %d.", n).withSteps(list)
		}
		name = l.entries[n-1].value
	}

	if translationNameRE().MatchString(name) { // an explicit translation, such as greeting.es
		own := cc.savedRepliesFor(inv.number())
		i := slices.IndexFunc(own, func(savedReply *desk.SavedReply) bool { return savedReply.Name == strings.ToLower(name) })
		if i >= 0 {
			return own[i], Response{}
		}
	}

	names := mapSlice(all, func(savedReply *desk.SavedReply) string { return savedReply.Name })
	one, candidates := matchOne(name, names)
	if one == "" && len(candidates) > 0 {
		return nil, cc.listSavedReplies(all, inv, name)
	}

	i := slices.Index(names, one)
	if i < 0 {
		return nil, cc.refusef(inv.publishMarker(), "no saved reply is called %s.", wording.Quoted(name, 40)).withSteps(list)
	}
	return all[i], Response{}
}

// fillPlaceholders fills in a saved reply's placeholders from the target chat or ticket.
func (cc *commandContext) fillPlaceholders(text string, inv invocation) string {
	return expandPlaceholders(text, cc.placeholderValues(inv))
}

// placeholderValues returns the value of each placeholder for the target chat or ticket.
func (cc *commandContext) placeholderValues(inv invocation) map[string]string {
	v := map[string]string{"number": fmt.Sprint(inv.number()), "me": cc.publicName(cc.me())}
	chat, d := cc.chat(inv.chat)
	if chat != nil {
		v["name"] = wording.OneLine(chat.Name)
		v["email"] = cc.addressToTell(chat)
		v["page"] = wording.OneLine(chat.PageTitle)
		for _, f := range chat.Fields {
			v[f.Name] = wording.OneLine(d.FieldValue(chat.Fields, f.Name))
		}
	}

	ticket, dept := cc.ticket(inv.ticket)
	if cc.unsaved != nil {
		ticket = cc.unsaved
		dept = find(cc, func(r desk.Reader) (*desk.Department, error) { return r.Department(ticket.Department) })
		delete(v, "number")
	}
	if ticket != nil {
		d = dept
		for _, f := range ticket.Fields {
			v[f.Name] = wording.OneLine(d.FieldValue(ticket.Fields, f.Name))
		}
		v["name"] = wording.OneLine(ticket.Name)
		v["email"] = ticket.Email
		v["subject"] = wording.OneLine(ticket.Subject)
	}

	department := ""
	if d != nil {
		v["department"] = wording.OneLine(d.PatronName())
		department = d.ID
	}

	v["library"] = get(cc, func(r desk.Reader) string { return r.LibraryName(department) })
	return v
}

// publish sends a prepared text to a chat's patron, or adds it to a ticket's draft.
func (cc *commandContext) publish(inv invocation, text string) Response {
	if inv.ticket != 0 {
		return cc.addToDraft(inv.ticket, text)
	}
	if tooLong := tooLongReason(text); tooLong != "" {
		return cc.refusef(notSent, "%s. Please split it.", tooLong).withSteps(cc.uploadSteps(inv.chat)...)
	}
	x := cc.textMessage(inv.chat, text)
	return cc.do(inv, x, notSent).withText("%s", sentText(text))
}

// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// SavedReplies returns, by name, the saved replies for a chat or ticket, as repliesByName does.
func (c *Console) SavedReplies(ctx context.Context, actor desk.Actor, number uint64) map[string]*desk.SavedReply {
	return c.newContext(ctx, Input{Actor: actor}).repliesByName(number)
}

// TagForSavedReply adds the tags of a saved reply that a staff page has inserted in a chat or ticket. It
// returns sentences about what happened, or "" if the reply has no tags.
func (c *Console) TagForSavedReply(ctx context.Context, actor desk.Actor, number uint64, name string) (string, error) {
	cc := c.newContext(ctx, Input{Actor: actor})
	reply := cc.repliesByName(number)[name]
	if reply == nil {
		return "", cc.err
	}

	notice := cc.addReplyTags(cc.invocationFor(number), reply.Tags)
	return strings.TrimSpace(notice), cc.err
}

// repliesByName returns the saved replies that the sender can use in a chat or ticket. A translation
// inherits Holding, Tags and Status from the original reply. If a reply would close the ticket, its Status
// is replaced with the one that sending it would really set.
func (cc *commandContext) repliesByName(number uint64) map[string]*desk.SavedReply {
	all := cc.savedRepliesFor(number)
	byName := map[string]*desk.SavedReply{}
	for _, reply := range all { // sorted, so a reply precedes its translations
		byName[reply.Name] = reply
		if name, _ := SplitReplyName(reply.Name); byName[name] != nil {
			reply.Holding = reply.Holding || byName[name].Holding
			reply.Tags = byName[name].Tags
			reply.Status = byName[name].Status
		}
	}

	closes := func(reply *desk.SavedReply) bool { return reply.Status == desk.TicketClosed }
	if ticket, _ := cc.ticket(number); ticket != nil && slices.ContainsFunc(all, closes) {
		status := cc.draftStatus(ticket, &desk.Draft{Options: desk.ReplyOptions{State: desk.TicketClosed}})
		for _, reply := range all {
			if closes(reply) {
				reply.Status = status
			}
		}
	}
	return byName
}

// draftStatus returns the status that sending a draft would set; "" = the usual one.
func (cc *commandContext) draftStatus(ticket *desk.Ticket, d *desk.Draft) desk.TicketState {
	return get(cc, func(r desk.Reader) desk.TicketState { return r.DraftStatus(ticket, d.Text(), d.Options) })
}

// replyActionsText returns a line, after a line break, about the tags and status that using a reply would set.
func (cc *commandContext) replyActionsText(inv invocation, reply *desk.SavedReply) string {
	var actions []string
	if len(reply.Tags) > 0 {
		actions = append(actions, "Tags: "+stafftext.FormatTags(reply.Tags)+".")
	}
	if ticket, _ := cc.ticket(inv.ticket); ticket != nil && ticket.Parent == 0 && reply.Status != "" {
		actions = append(actions, "Status once sent: "+stafftext.StatusText(reply.Status)+".")
	}

	if len(actions) == 0 {
		return ""
	}
	return "\n" + strings.Join(actions, " ")
}

// addReplyTags adds a saved reply's tags to a chat, a ticket or a forward's ticket. It returns sentences
// about them, each after a space.
func (cc *commandContext) addReplyTags(inv invocation, tags []string) (notice string) {
	if len(tags) == 0 {
		return ""
	}
	if ticket, _ := cc.ticket(inv.ticket); ticket != nil && ticket.Parent != 0 {
		inv.ticket = ticket.Parent
	}

	target := cc.taggable(inv)
	if target == nil {
		return ""
	}

	allowed, lacking := target.rules.ResolveTags(tags)
	if len(allowed) > 0 {
		var refused *desk.Error
		if inv.ticket != 0 {
			_, err := cc.ticketOps().ApplyStep(cc.ctx, "reply-tags", inv.ticket, ticketops.Tag(allowed, nil))
			refused = asRefusal(err)
			if refused == nil {
				cc.err = cmp.Or(cc.err, err)
			}
		} else {
			_, refused = cc.propose(&desk.TagChat{Chat: inv.chat, Tags: allowed, FromReply: true}, cc.deriveKey("chat", "reply-tags"))
		}

		notice = " Tagged " + stafftext.FormatTags(allowed) + "."
		if refused != nil {
			notice = " Its tags were not added: " + wording.Refusal(refused, nil) + "."
		}
	}
	if len(lacking) > 0 {
		notice += " Left out " + stafftext.FormatTags(lacking) + ", which the department does not have."
	}
	return notice
}

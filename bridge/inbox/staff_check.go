// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"slices"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// checkStaffReply marks a staff reply that seems unfinished or meant for someone else, so that it becomes
// a note.
func (ib *Inbox) checkStaffReply(ctx context.Context, x *ingest, m *mail.Message, own mail.OwnIdentity) error {
	reply := x.staff
	if reply == nil || !reply.Proven || reply.Note {
		return nil
	}

	staff, err := desk.Get(ctx, ib.store, desk.NodeActor(ib.cfg.Node), desk.Reader.StaffList)
	if err != nil {
		return err
	}

	i := slices.IndexFunc(staff, func(p *desk.Staff) bool { return !p.Disabled && sameMailbox(p.Email, x.From) })
	if i < 0 {
		return nil // Apply refuses it
	}
	author := staff[i].Account

	inTo := func(address string) bool {
		return slices.ContainsFunc(m.To, func(a mimeparse.Address) bool { return sameMailbox(address, a.Addr) })
	}
	toColleague := slices.ContainsFunc(staff, func(p *desk.Staff) bool {
		return inTo(p.Email) && !sameMailbox(p.Email, x.From) && !ib.isOwn(p.Email, own)
	})
	toDesk := slices.ContainsFunc(m.To, func(a mimeparse.Address) bool {
		_, hasToken := own.Keys.ParseReplyAddress(a.Addr) // a server may have rewritten the domain
		return hasToken || ib.isOwn(a.Addr, own)
	})

	why, err := desk.Get(ctx, ib.store, desk.StaffActor(author, ""), func(r desk.Reader) desk.NotSentReason {
		t, err := r.UnmergedTicket(reply.Ticket)
		toPatron := err == nil && inTo(t.Email)
		if !toPatron && m.HasForwardPrefix() {
			return desk.NotSentAsForward
		}
		if reply.Wrong != "" {
			return reply.Wrong
		}
		if !toPatron && (toColleague || !toDesk) {
			return desk.NotSentColleague
		}
		if hasLinkedMention(x.Text, x.From, staff) {
			return desk.NotSentMention
		}
		if ib.cfg.CheckStaffReply == nil {
			return ""
		}
		return ib.cfg.CheckStaffReply(r, author, reply.Ticket, x.Text)
	})
	if why != "" {
		reply.Wrong = why
		reply.files = nil // a note's files stay in the original
	}
	return desk.IgnoreHidden(err)
}

// linkedMention matches a mention by Outlook or Gmail, which links the directory's name to an address.
var linkedMention = lazyregexp.New(`(?:^|\s)@\pL[^<@\n]{0,60}<(?:mailto:)?([^<>\s]+)>`)

// hasLinkedMention reports whether text has a linkedMention of a staff member other than author.
func hasLinkedMention(text, author string, staff []*desk.Staff) bool {
	for _, m := range linkedMention().FindAllStringSubmatch(text, -1) {
		mentioned := func(p *desk.Staff) bool { return sameMailbox(p.Email, m[1]) }
		if !sameMailbox(author, m[1]) && slices.ContainsFunc(staff, mentioned) {
			return true
		}
	}
	return false
}

// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
)

// AddressCodes sends email verification codes to patrons. Package widget implements it.
type AddressCodes interface {
	// SendCode emails a code to the chat's patron and prompts for it in the chat. If that isn't
	// possible, the error is a *desk.Error.
	SendCode(ctx context.Context, actor desk.Actor, chat uint64) (desk.Result, error)
}

// PastConversation is an earlier ticket, with its originating chat if any, or an earlier chat
// without a ticket.
type PastConversation struct {
	Ticket, Chat uint64
	Subject      string
	State        string
	At           desk.Time
	Typed        bool // the email address was not verified in that conversation
}

// PatronHistory lists a patron's earlier conversations, as far as the reader may see them.
type PatronHistory struct {
	Verified bool               // the patron's email address is verified
	Before   bool               // the address is unverified, but has been used before
	List     []PastConversation // newest first; empty unless verified, since anyone can enter any address
}

// maxPast is how many earlier chats and tickets are listed.
const maxPast = 5

// ReadPatronHistory returns the history of a chat's patron, limited to what r may read.
func ReadPatronHistory(r desk.Reader, chat *desk.Chat) (p PatronHistory, err error) {
	own, err := r.TicketOf(chat.Number)
	if desk.IgnoreHidden(err) != nil || chat.Email == "" {
		return p, desk.IgnoreHidden(err)
	}

	p.Verified = chat.Verified || (own != nil && own.Verified && desk.SameAddress(own.Email, chat.Email))
	// Fetch one extra record, because the results include the current chat.
	tickets := r.Tickets(desk.TicketFilter{Email: chat.Email, Limit: maxPast + 1})
	chats := r.ChatsByEmail(chat.Email, maxPast+1)
	tickets = slices.DeleteFunc(tickets, func(t *desk.Ticket) bool { return t.Chat == chat.Number })
	chats = slices.DeleteFunc(chats, func(o *desk.Chat) bool { return o.Number == chat.Number || o.NoStore })
	if !p.Verified {
		p.Before = len(tickets)+len(chats) > 0
		return p, nil
	}

	for _, t := range tickets {
		if t.Verified || t.StandsIn { // the ticket represents its chat
			p.List = append(p.List, PastConversation{
				Ticket:  t.Number,
				Chat:    t.Chat,
				Subject: t.Subject,
				State:   string(t.State),
				At:      t.Opened,
				Typed:   !t.Verified,
			})
		}
	}

	for _, o := range chats {
		e := PastConversation{Chat: o.Number, State: wording.ChatStatus(r, o), At: o.Opened, Typed: !o.Verified}
		first, err := r.ChatMessages(o.Number, 0, 1)
		if err != nil {
			return p, err
		}
		if len(first) > 0 {
			e.Subject = first[0].Body()
		}

		p.List = append(p.List, e)
	}

	slices.SortStableFunc(p.List, func(a, b PastConversation) int {
		return cmp.Or(cmp.Compare(b.At, a.At), cmp.Compare(cmp.Or(b.Ticket, b.Chat), cmp.Or(a.Ticket, a.Chat)))
	})

	p.List = p.List[:min(len(p.List), maxPast)]
	return p, nil
}

// PatronSearch returns the query for all conversations with a chat's email address, or "" if it should
// not be offered to a user with that role. An unverified address gets one only after the chat has ended,
// when its patron can no longer be told what another person has asked.
func PatronSearch(chat *desk.Chat, verified bool, role desk.Role) string {
	open := chat.State == desk.Waiting || chat.State == desk.Claimed
	if chat.Email == "" || role < desk.RoleOperator || (open && !verified) {
		return ""
	}
	return "patron:" + chat.Email
}

// contactText formats the patron's email address and earlier conversations.
func (cc *commandContext) contactText(chat *desk.Chat) (lines []string, next []NextStep) {
	var notices []string
	if notice := cc.addressNotice(chat); notice != "" {
		notices = append(notices, notice)
	}
	if chat.Email == "" {
		return append([]string{"No email address."}, notices...), nil
	}

	p := read(cc, func(r desk.Reader) (PatronHistory, error) { return ReadPatronHistory(r, chat) })
	out := append([]string{stafftext.EmailLine(chat.Email, p.Verified)}, notices...)

	search := ""
	if me := find(cc, func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(cc.me()) }); me != nil {
		search = PatronSearch(chat, p.Verified, me.Role)
	}

	switch {
	case search != "" && p.Before:
		return out, []NextStep{cc.step("Search for this unverified address", "find", 0).withArgs(search)}
	case search != "" && len(p.List) == maxPast:
		next = []NextStep{cc.step("See all their conversations", "find", 0).withArgs(search)}
	case p.Before:
		out = append(out, "This address has been used before. Verify it to see those questions.")
		return out, []NextStep{cc.step("Send them a code", "verify", chat.Number)}
	}

	for _, e := range p.List {
		what := fmt.Sprintf("ticket %d", e.Ticket)
		if e.Ticket == 0 {
			what = fmt.Sprintf("chat %d", e.Chat)
		}
		out = append(out, fmt.Sprintf("Asked %s, %s: %s", wording.Ago(cc.now, e.At), what, wording.Inline(e.Subject, 80)))
	}
	return out, next
}

func verifyAddress(cc *commandContext, inv invocation) Response {
	chat, _ := cc.chat(inv.chat)
	switch {
	case chat == nil:
		return cc.notFound(inv)
	case cc.opts.Codes == nil || cc.opts.mailStalled():
		return cc.refusef(notSent, "email isn't set up on this desk.")
	case chat.Email == "":
		return cc.refusef(notSent, "the patron hasn't given an email address.").
			withSteps(cc.step("Ask for one", "form", inv.chat))
	case chat.Verified:
		return cc.answerf("%s is already verified.", wording.Inline(chat.Email, 254))
	}

	result, err := cc.opts.Codes.SendCode(cc.ctx, cc.in.Actor, inv.chat)
	if r := asRefusal(err); r != nil {
		return cc.explainRefusal(r, inv.attempt(notSent))
	}

	cc.err = err
	cc.proposed = true
	return inv.newAnswer(result).
		withText("A code is on its way to %s, for %s to type in the chat.",
			wording.Inline(chat.Email, 254), stafftext.PatronInSentence(chat))
}

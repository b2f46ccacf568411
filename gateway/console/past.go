// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// AddressCodes mails codes to patrons, who prove with them that an address is theirs; package widget implements it.
type AddressCodes interface {
	// SendCode mails a code to the address that the patron of a chat gave, and tells them in the chat. If that isn't possible, the error
	// is a *desk.Error.
	SendCode(ctx context.Context, actor desk.Actor, chat uint64) (desk.Reply, error)
}

// Earlier is a ticket, with the chat that it was made of, or a chat without a ticket.
type Earlier struct {
	Ticket, Chat uint64
	Subject      string
	State        string
	At           desk.Time
	Typed        bool // the address was only typed there, by whomever
}

// Past is what somebody may know of what a chat's patron has asked before.
type Past struct {
	Verified bool      // the patron's address is theirs
	Before   bool      // the address isn't verified, but somebody with it has asked before
	List     []Earlier // the newest first; none while the address isn't verified, since anybody can type it
}

// maxPast is how many earlier chats and tickets are listed.
const maxPast = 5

// ReadPast reads what the patron of a chat has asked before, as far as the reader may read it.
func ReadPast(r desk.Reader, chat *desk.Chat) (p Past, err error) {
	own, err := r.TicketOf(chat.Number)
	if desk.IgnoreHidden(err) != nil || chat.Email == "" {
		return p, desk.IgnoreHidden(err)
	}
	p.Verified = chat.Verified || own != nil && own.Verified && desk.SameAddress(own.Email, chat.Email)
	// One more than is shown is enough to know that there is something: the chat itself is among them.
	tickets := r.Tickets(desk.TicketFilter{Email: chat.Email, Limit: maxPast + 1})
	chats := r.ChatsByEmail(chat.Email, maxPast+1)
	tickets = slices.DeleteFunc(tickets, func(t *desk.Ticket) bool { return t.Chat == chat.Number })
	chats = slices.DeleteFunc(chats, func(o *desk.Chat) bool { return o.Number == chat.Number || o.NoStore })
	if !p.Verified {
		p.Before = len(tickets)+len(chats) > 0
		return p, nil
	}
	for _, t := range tickets {
		if t.Verified || t.StandsIn { // then it stands for its chat
			p.List = append(p.List, Earlier{Ticket: t.Number, Chat: t.Chat, Subject: t.Subject, State: string(t.State), At: t.Opened, Typed: !t.Verified})
		}
	}
	for _, o := range chats {
		e := Earlier{Chat: o.Number, State: string(o.State), At: o.Opened, Typed: !o.Verified}
		first, err := r.Lines(o.Number, 0, 1)
		if err != nil {
			return p, err
		}
		if len(first) > 0 {
			e.Subject = first[0].Text
		}
		p.List = append(p.List, e)
	}
	slices.SortStableFunc(p.List, func(a, b Earlier) int {
		return cmp.Or(cmp.Compare(b.At, a.At), cmp.Compare(cmp.Or(b.Ticket, b.Chat), cmp.Or(a.Ticket, a.Chat)))
	})
	p.List = p.List[:min(len(p.List), maxPast)]
	return p, nil
}

// contactText says where a patron can be reached, and what they have asked before.
func (cc *commandContext) contactText(chat *desk.Chat) (lines []string, next []Step) {
	if chat.Email == "" {
		return []string{"No e-mail address."}, nil
	}
	p := read(cc, func(r desk.Reader) (Past, error) { return ReadPast(r, chat) })
	out := []string{addressLine(chat.Email, p.Verified)}
	if p.Before {
		out[0] += " Somebody with this address has asked before. Once it is verified, you can see what they asked."
		return out, []Step{cc.step("Send them a code", "verify", chat.Number)}
	}
	for _, e := range p.List {
		what := fmt.Sprintf("ticket %d", e.Ticket)
		if e.Ticket == 0 {
			what = fmt.Sprintf("chat %d", e.Chat)
		}
		out = append(out, fmt.Sprintf("Asked %s, %s: %s", wording.Ago(cc.now, e.At), what, inline(e.Subject, 80)))
	}
	return out, nil
}

func verifyAddress(cc *commandContext, inv invocation) Answer {
	chat, _ := cc.chat(inv.chat)
	switch {
	case chat == nil:
		return cc.unreadable(inv)
	case cc.opts.Codes == nil || cc.opts.mailStalled():
		return cc.tell("No code was sent: this desk sends no e-mails.")
	case chat.Email == "":
		return cc.tell("No code was sent: the patron has given no e-mail address.").next(cc.step("Ask for one", "form", inv.chat))
	case chat.Verified:
		return cc.tell("%s is verified already.", inline(chat.Email, 254))
	}
	reply, err := cc.opts.Codes.SendCode(cc.ctx, cc.in.Actor, inv.chat)
	if r := refusal(err); r != nil {
		return cc.refused(r, inv.attempt("No code was sent"))
	}
	cc.err, cc.proposed = err, true
	return inv.done(reply).says("A code is on its way to %s, and %s has been asked to type it in the chat.", inline(chat.Email, 254), patron(chat))
}

// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// signOutChatsPath is the page where people who sign out with open chats choose what happens to them.
const signOutChatsPath = "/sign-out/chats"

// What can happen to a chat. toColleague is followed by an account.
const (
	toQueue     = "queue"
	toMail      = "mail"
	toColleague = "to:"
)

// signOutData is the data of that page.
type signOutData struct {
	form.Mistake
	Chats   []signOutChat
	Helping []*desk.Chat // urgent chats of colleagues
	Alone   bool         // there is nobody who could take over a chat
	Tickets []signOutTicket
	More    int // tickets that aren't listed
}

// signOutChat is an open chat with the choices for it.
type signOutChat struct {
	Number     uint64
	Who, Where string
	Text       string
	Promised   session.Moment // until when the patron was told to wait; zero = not at all
	Danger     bool           // its patron has written that they are in danger
	Left       bool           // its patron has left
	Ways       []form.Choice
	Colleagues []form.Choice
}

// Field returns the name of the chat's field in the form.
func (c signOutChat) Field() string { return signOutField(c.Number) }

func signOutField(chat uint64) string { return "chat-" + strconv.FormatUint(chat, 10) }

// SignOut handles POST /sign-out. People who would leave patrons alone are first asked what happens to their chats.
func (b *Board) SignOut(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if who == nil || who.Role < desk.RoleTrainee {
		return b.Service.SignOut(w, r, who)
	}
	chats, helping, err := b.ownChats(r.Context(), who)
	if err != nil {
		return err
	}
	stays, err := b.staysConnected(r.Context(), who)
	switch {
	case err != nil:
		return err
	case !stays && len(chats)+len(helping) > 0:
		return session.Redirect(w, r, signOutChatsPath)
	case len(chats) == 0:
		return b.EndSession(w, r, who, &desk.CloseWebSession{Hash: who.Session, Leaves: !stays}, session.SignedOut)
	}
	return b.EndSession(w, r, who, &desk.CloseWebSession{Hash: who.Session}, fmt.Sprintf(
		"You are signed out here. You keep your %s: you are still connected elsewhere.", wording.Count(len(chats), "chat")))
}

// ownChats lists somebody's open chats, the earliest claimed first, and the urgent ones in which they help. Practice chats don't count.
func (b *Board) ownChats(ctx context.Context, who *session.Identity) (chats, helping []*desk.Chat, err error) {
	err = b.View(ctx, who.Actor, func(r desk.Reader) error {
		for _, chat := range r.Chats(desk.ChatFilter{Party: who.Account}) {
			if chat.Owner == who.Account && !chat.Practice() {
				chats = append(chats, chat)
			} else if slices.Contains(chat.Helpers(), who.Account) && session.OrNil(r.Urgent(chat.Number)) != nil {
				helping = append(helping, chat)
			}
		}
		return nil
	})
	slices.SortFunc(chats, func(x, y *desk.Chat) int {
		return cmp.Or(cmp.Compare(x.ClaimedAt, y.ClaimedAt), cmp.Compare(x.Number, y.Number))
	})
	return chats, helping, err
}

// staysConnected reports whether somebody who signs out of a browser can still answer their patrons: in an XMPP client, or on
// pages in another browser. A browser talks to one node at a time.
func (b *Board) staysConnected(ctx context.Context, who *session.Identity) (bool, error) {
	if b.presence.otherBrowser(who) {
		return true, nil
	}
	return desk.Read(ctx, b.Store, b.Node(), func(r desk.Reader) (bool, error) {
		browsers := r.WebSessions(who.Account)
		signedIn := slices.ContainsFunc(browsers, func(w *desk.WebSession) bool { return w.Hash != who.Session && w.Expires > b.Now() })
		return slices.ContainsFunc(r.Sessions(who.Account), func(o *desk.Session) bool {
			if o.FrontEnd == desk.WebFrontEnd {
				return signedIn && o.Live() && o.Node != b.Config.Node
			}
			return o.Live() && o.Show != desk.NoShow && o.Priority >= 0
		}), nil
	})
}

// SignOutChatsPage handles GET /sign-out/chats.
func (b *Board) SignOutChatsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return b.showSignOutChats(w, r, who, nil)
}

func (b *Board) showSignOutChats(w http.ResponseWriter, r *http.Request, who *session.Identity, formErr error) error {
	chats, helping, err := b.ownChats(r.Context(), who)
	if err != nil {
		return err
	}
	data := signOutData{Alone: true, Helping: helping}
	return b.Show(w, r, who, "sign_out", session.Page{Title: "End of shift", Data: &data, Err: formErr}, func(rd desk.Reader) error {
		data.Tickets, data.More = b.signOutTickets(r, rd, who)
		there, err := b.colleagues(rd, who)
		if err != nil {
			return err
		}
		for _, chat := range chats {
			c, alone, err := b.signOutChoices(r, rd, who, chat, there)
			if err != nil {
				return err
			}
			data.Chats = append(data.Chats, c)
			data.Alone = data.Alone && alone
		}
		return nil
	})
}

// colleagues lists those who are connected and may take a chat, with the number of chats that they have.
func (b *Board) colleagues(rd desk.Reader, who *session.Identity) (out []form.Choice, err error) {
	seen := map[string]bool{who.Account: true}
	for _, o := range rd.AllSessions() {
		if seen[o.Account] || !o.Live() || o.Show == desk.NoShow || len(out) == maxColleagues {
			continue
		}
		seen[o.Account] = true
		p, err := rd.StaffMember(o.Account)
		if err != nil {
			return nil, err
		}
		if p.Disabled || p.Role < desk.RoleTrainee {
			continue
		}
		status, err := rd.StaffStatus(o.Account, b.Now())
		if err != nil {
			return nil, err
		}
		if status.Busy {
			continue
		}
		name := session.PublicName(rd, o.Account)
		if status.Reach != desk.Available {
			name += " (away)"
		}
		out = append(out, form.Choice{Value: toColleague + o.Account, Name: name})
	}
	slices.SortFunc(out, func(x, y form.Choice) int { return strings.Compare(x.Name, y.Name) })
	return out, nil
}

// signOutChoices returns the choices for a chat. An earlier choice stays selected.
func (b *Board) signOutChoices(r *http.Request, rd desk.Reader, who *session.Identity, chat *desk.Chat, there []form.Choice) (c signOutChat, alone bool, err error) {
	e, err := readEntry(rd, chat, session.OrNil(rd.Department(chat.Department)))
	if err != nil {
		return c, false, err
	}
	c = signOutChat{Number: chat.Number, Who: chat.Name, Where: e.own.Department, Text: e.own.Text, Danger: e.own.Danger}
	if chat.Promise.Until > b.Now() {
		c.Promised = b.Moment(chat.Promise.Until)
	}
	if c.Left, _, _, err = rd.RepliesByMail(chat.Number); err != nil {
		return c, false, err
	}
	available, _, err := rd.AvailableStaff(chat.Department, b.Now())
	if err != nil {
		return c, false, err
	}
	alone = !slices.ContainsFunc(available, func(a string) bool { return a != who.Account })
	queue := "Back to the queue"
	if c.Left {
		queue = "End the chat"
	}
	byMail := chat.Email != "" && who.Role >= desk.RoleOperator
	chosen := toQueue
	if byMail && (alone || c.Left && !chat.Answered) {
		chosen = toMail
	}
	first := []string{chat.Offer.To} // who gets it unless something else is chosen: the first of them who can
	if e.own.Urgent {
		first = slices.Concat(first, chat.Helpers(), available)
		there = withHelpers(rd, chat, there)
	}
	border := rd.Border(chat.Department)
	for _, x := range there {
		p, errOne := rd.StaffMember(strings.TrimPrefix(x.Value, toColleague))
		if err = errors.Join(err, errOne); errOne == nil && !c.Left && border.OfStaff(p) != desk.Stranger {
			c.Colleagues = append(c.Colleagues, x)
		}
	}
	if i := slices.IndexFunc(first, func(a string) bool { return slices.ContainsFunc(c.Colleagues, choosing(a)) }); i >= 0 {
		chosen, alone = toColleague+first[i], false
	}
	chosen = cmp.Or(r.PostFormValue(c.Field()), chosen)
	c.Ways = []form.Choice{form.NewChoice(toQueue, queue, chosen == toQueue)}
	if byMail {
		c.Ways = append(c.Ways, form.NewChoice(toMail, "Go on by e-mail: "+chat.Email, chosen == toMail))
	}
	for i, x := range c.Colleagues {
		c.Colleagues[i].On = x.Value == chosen
	}
	return c, alone, err
}

// choosing returns a test for the choice of a colleague.
func choosing(account string) func(form.Choice) bool {
	return func(x form.Choice) bool { return x.Value == toColleague+account }
}

// withHelpers puts the connected helpers of an urgent chat before other colleagues. They may be off duty, or busy with this very chat.
func withHelpers(rd desk.Reader, chat *desk.Chat, there []form.Choice) []form.Choice {
	open := rd.AllSessions()
	for _, a := range slices.Backward(chat.Helpers()) {
		if slices.ContainsFunc(open, func(o *desk.Session) bool { return o.Account == a && o.Live() }) {
			helper := form.Choice{Value: toColleague + a, Name: session.PublicName(rd, a) + " (helps in this chat)"}
			there = append([]form.Choice{helper}, slices.DeleteFunc(slices.Clone(there), choosing(a))...)
		}
	}
	return there
}

// SignOutWithChats handles POST /sign-out/chats: it does with each chat and ticket what the person chose, and signs them out unless
// they want to stay. If one choice is impossible nothing happens.
func (b *Board) SignOutWithChats(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	chats, _, err := b.ownChats(r.Context(), who)
	if err != nil {
		return err
	}
	x := &desk.CloseWebSession{Hash: who.Session, Leaves: true}
	for _, chat := range chats {
		way := r.PostFormValue(signOutField(chat.Number))
		p := desk.Handover{Chat: chat.Number, Mail: way == toMail}
		if to, ok := strings.CutPrefix(way, toColleague); ok {
			p.To = to
		}
		x.Chats = append(x.Chats, p)
	}
	x.Tickets = ticketHandovers(r)
	if r.PostFormValue("stay") == "" {
		err = b.EndSession(w, r, who, x, session.SignedOut)
	} else if _, err = b.Do(r.Context(), who.Actor, desk.Key{}, &desk.EndShift{Chats: x.Chats, Tickets: x.Tickets}); err == nil {
		return b.Done(w, r, "/board", "Everything is handed over as you chose. You are still signed in.")
	}
	if refused, ok := errors.AsType[*desk.Error](err); ok && !desk.Undecided(err) {
		return b.showSignOutChats(w, r, who, b.signOutRefused(r.Context(), refused).Err())
	}
	return err
}

// signOutRefused says why somebody is still signed in.
func (b *Board) signOutRefused(ctx context.Context, refused *desk.Error) form.Mistake {
	const still = " You are still signed in, and nothing was changed."
	at := signOutField(refused.Chat)
	if refused.Field == "ticket" {
		return form.Late("That colleague can’t have tickets any more. Please choose again."+still, ticketField(refused.Chat))
	}
	switch refused.Code {
	case desk.Offline, desk.NotFound:
		name, _ := desk.Get(ctx, b.Store, b.Node(), func(r desk.Reader) string { return console.Names(r)(refused.Staff) })
		return form.Late(cmp.Or(name, "That colleague")+" has just gone offline. Please choose again."+still, at)
	case desk.NeedsEmail:
		return form.Late("The patron’s e-mail address is gone. Please choose again."+still, at)
	}
	return form.Wrong(wording.RefusalSentence(refused)+still, at)
}

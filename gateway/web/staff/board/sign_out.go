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
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// signOutChatsPath is the page for handing over open chats before signing out.
const signOutChatsPath = "/sign-out/chats"

// Form values for handing over a chat. toColleague is a prefix, followed by an account.
const (
	toQueue     = "queue"
	toMail      = "mail"
	toColleague = "to:"
)

// signOutData is the template data for the handover page.
type signOutData struct {
	form.ValidationError
	Chats   []signOutChat
	Helping []*desk.Chat // urgent chats of colleagues
	Alone   bool         // no colleague is available to take over
	WrapUp  wrapUpList
	Drafts  []unsentDraft
	Tickets []signOutTicket
	More    int // tickets that aren't listed
}

// signOutChat is an open chat with its handover options.
type signOutChat struct {
	Number     uint64
	Who, Where string
	Text       string
	Note       string              // the hand-over note of a rejected form
	Promised   session.DisplayTime // promised response time; zero if none
	Danger     bool                // its patron has written that they are in danger
	Waiting    bool                // its patron is waiting for an answer
	Left       bool                // its patron has left
	Ways       []form.Choice
	Colleagues []form.Choice
}

// Field returns the name of the chat's field in the form.
func (c signOutChat) Field() string { return signOutField(c.Number) }

func signOutField(chat uint64) string { return "chat-" + strconv.FormatUint(chat, 10) }

// SignOut handles POST /sign-out. If that would leave chats unattended, it redirects to the
// handover page instead.
func (b *Board) SignOut(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if who == nil || who.Role < desk.RoleTrainee {
		return b.Service.SignOut(w, r, who)
	}

	chats, helping, err := b.ownChats(r.Context(), who)
	if err != nil {
		return err
	}

	b.stopWriting(r.Context(), who)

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

// ownChats returns the user's open chats in claim order, excluding practice chats, and the urgent
// chats that the user is helping with.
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

// staysConnected reports whether the user can still answer patrons after signing out of this
// browser, through an XMPP client or another browser. It assumes that a browser is connected to one
// node at a time.
func (b *Board) staysConnected(ctx context.Context, who *session.Identity) (bool, error) {
	if b.presence.hasOtherBrowser(who) {
		return true, nil
	}
	return desk.Read(ctx, b.Store, b.Node(), func(r desk.Reader) (bool, error) {
		browsers := r.WebSessions(who.Account)
		signedIn := slices.ContainsFunc(browsers, func(w *desk.WebSession) bool {
			return w.Hash != who.Session && w.Expires > b.Now()
		})
		return slices.ContainsFunc(r.Sessions(who.Account), func(o *desk.Session) bool {
			if o.FrontEnd == desk.WebFrontEnd {
				return signedIn && o.Live() && o.Node != b.Config.Node
			}
			return o.Live() && o.Show != desk.ShowNone && o.Priority >= 0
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
	page := session.Page{Title: "End shift", Data: &data, Err: formErr}
	return b.Show(w, r, who, "sign_out", page, func(rd desk.Reader) error {
		data.Tickets, data.More = b.signOutTickets(r, rd, who)
		data.Drafts = b.unsentDrafts(rd)
		data.WrapUp = b.readWrapUps(rd, who.Account)
		targets, err := b.handoverTargets(rd, who)
		if err != nil {
			return err
		}

		for _, chat := range chats {
			c, alone, err := b.signOutChoices(r, rd, who, chat, targets)
			if err != nil {
				return err
			}

			if i := slices.IndexFunc(data.WrapUp.Rows, func(row wrapUpRow) bool { return row.Number == c.Number }); i >= 0 {
				data.WrapUp.Rows[i].HandOver = &c
				continue
			}
			data.Chats = append(data.Chats, c)
			data.Alone = data.Alone && alone
		}

		data.Chats = triage.DangerFirst(data.Chats, func(c signOutChat) bool { return c.Danger })
		return nil
	})
}

// handoverTargets returns the reachable colleagues who can take over a chat, sorted by name.
func (b *Board) handoverTargets(rd desk.Reader, who *session.Identity) (out []form.Choice, err error) {
	for _, p := range rd.StaffList() {
		if p.Account == who.Account || p.Disabled || p.Role < desk.RoleTrainee || len(out) == maxColleagues {
			continue
		}

		status, err := rd.StaffStatus(p.Account, b.Now())
		if err != nil {
			return nil, err
		}
		if status.Availability == desk.Unavailable || status.Busy {
			continue
		}

		name := session.StaffName(rd, p.Account)
		if status.Availability != desk.Available {
			name += " (away)"
		}
		out = append(out, form.Choice{Value: toColleague + p.Account, Name: name})
	}

	slices.SortFunc(out, func(x, y form.Choice) int { return strings.Compare(x.Name, y.Name) })
	return out, nil
}

// signOutChoices builds a chat's handover options, preserving a submitted selection. alone reports
// that no colleague is available.
func (b *Board) signOutChoices(
	r *http.Request, rd desk.Reader, who *session.Identity, chat *desk.Chat, targets []form.Choice,
) (c signOutChat, alone bool, err error) {
	e, err := readEntry(rd, chat, session.OrNil(rd.Department(chat.Department)))
	if err != nil {
		return c, false, err
	}

	c = signOutChat{
		Number:  chat.Number,
		Who:     chat.Name,
		Where:   e.own.Department,
		Text:    e.own.Text,
		Note:    r.PostFormValue(notePrefix + signOutField(chat.Number)),
		Danger:  e.own.Danger,
		Waiting: e.own.Waits != 0,
	}

	if chat.Promise.Until > b.Now() {
		c.Promised = b.MomentFor(rd, chat.Department, chat.Promise.Until)
	}

	c.Left, _, _, err = rd.RepliesByMail(chat.Number)
	if err != nil {
		return c, false, err
	}

	available, _, err := rd.AvailableStaff(chat.Department, b.Now())
	if err != nil {
		return c, false, err
	}

	alone = !slices.ContainsFunc(available, func(a string) bool { return a != who.Account })
	queue := "Return to queue"
	if c.Left {
		queue = "End chat and leave any follow-up to colleagues"
	}

	byMail := chat.Email != "" && rd.CanOpenTicket(chat)
	ticket := session.OrNil(rd.TicketOf(chat.Number))
	answeredByMail := c.Left && ticket != nil && ticket.AnsweredAt != 0 && ticket.WaitingSince == 0
	chosen := toQueue
	if byMail && !answeredByMail && !chat.NoStore && (alone || (c.Left && !chat.Answered)) {
		chosen = toMail
	}

	preferred := []string{chat.Offer.To} // the first eligible account is preselected
	if e.own.Urgent {
		preferred = slices.Concat(preferred, chat.Helpers(), available)
		targets = withHelpers(rd, chat, targets)
	}

	scope := rd.TenantScope(chat.Department)
	for _, x := range targets {
		p, errOne := rd.StaffMember(strings.TrimPrefix(x.Value, toColleague))
		err = errors.Join(err, errOne)
		if errOne == nil && !c.Left && scope.OfStaff(p) != desk.OtherLibrary {
			c.Colleagues = append(c.Colleagues, x)
		}
	}

	eligible := func(a string) bool { return slices.ContainsFunc(c.Colleagues, matchesColleague(a)) }
	if i := slices.IndexFunc(preferred, eligible); i >= 0 {
		chosen = toColleague + preferred[i]
		alone = false
	}

	chosen = cmp.Or(r.PostFormValue(c.Field()), chosen)
	c.Ways = []form.Choice{form.NewChoice(toQueue, queue, chosen == toQueue)}
	if byMail {
		label := "Continue by email: " + chat.Email
		if ticket != nil { // its address may have been corrected
			label = fmt.Sprintf("Continue by email: leave ticket %d open", ticket.Number)
		}
		if ticket != nil && ticket.State == desk.TicketClosed {
			label = fmt.Sprintf("Continue by email: reopen ticket %d", ticket.Number)
		}
		if chat.NoStore {
			label += " (this chat is not kept, but the ticket will be)"
		}
		c.Ways = append(c.Ways, form.NewChoice(toMail, label, chosen == toMail))
	}

	for i, x := range c.Colleagues {
		c.Colleagues[i].On = x.Value == chosen
	}
	return c, alone, err
}

// matchesColleague returns a predicate that matches the option for account.
func matchesColleague(account string) func(form.Choice) bool {
	return func(x form.Choice) bool { return x.Value == toColleague+account }
}

// withHelpers puts the connected helpers of an urgent chat before other colleagues. They may be off
// duty, or busy with this very chat.
func withHelpers(rd desk.Reader, chat *desk.Chat, targets []form.Choice) []form.Choice {
	open := rd.AllSessions()
	for _, a := range slices.Backward(chat.Helpers()) {
		if slices.ContainsFunc(open, func(o *desk.Session) bool { return o.Account == a && o.Live() }) {
			helper := form.Choice{Value: toColleague + a, Name: session.StaffName(rd, a) + " (helping in this chat)"}
			targets = append([]form.Choice{helper}, slices.DeleteFunc(slices.Clone(targets), matchesColleague(a))...)
		}
	}
	return targets
}

// SignOutWithChats handles POST /sign-out/chats. It hands over the user's chats and tickets, and
// signs the user out unless "stay" is set. The hand-over is atomic, but its notes are saved first.
func (b *Board) SignOutWithChats(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	chats, _, err := b.ownChats(r.Context(), who)
	if err != nil {
		return err
	}

	notesSaved, refusedNote, err := b.saveHandoverNotes(r, who)
	if err != nil {
		return err
	}
	if refusedNote.Error != "" {
		return b.showSignOutChats(w, r, who, refusedNote.Err())
	}

	b.stopWriting(r.Context(), who)

	cmd := &desk.CloseWebSession{Hash: who.Session, Leaves: true}
	for _, chat := range chats {
		choice := r.PostFormValue(signOutField(chat.Number))
		p := desk.ChatHandover{Chat: chat.Number, Mail: choice == toMail}
		if to, ok := strings.CutPrefix(choice, toColleague); ok {
			p.To = to
		}
		cmd.Chats = append(cmd.Chats, p)
	}

	cmd.Tickets = ticketHandovers(r)
	if r.PostFormValue("stay") == "" {
		err = b.EndSession(w, r, who, cmd, session.SignedOut)
	} else {
		_, err = b.Do(r.Context(), who.Actor, desk.IdempotencyKey{}, &desk.EndShift{Chats: cmd.Chats, Tickets: cmd.Tickets})
		if err == nil {
			return b.RedirectWithSuccess(w, r, "/board", "Your shift has ended. You are still signed in.")
		}
	}

	if refused, ok := errors.AsType[*desk.Error](err); ok && !desk.IsOutcomeUnknown(err) {
		return b.showSignOutChats(w, r, who, b.signOutError(r.Context(), refused, notesSaved).Err())
	}
	return err
}

// signOutError converts a rejected handover into a form error.
func (b *Board) signOutError(ctx context.Context, refused *desk.Error, notesSaved bool) form.ValidationError {
	still := " You are still signed in, and nothing was changed."
	if notesSaved {
		still = " You are still signed in. Your notes were saved, but nothing was handed over."
	}

	field := signOutField(refused.Chat)
	if refused.Field == desk.FieldTicket {
		return form.Conflict("That colleague can no longer be assigned tickets. Please choose again."+still, ticketField(refused.Chat))
	}

	switch refused.Code {
	case desk.Offline, desk.NotFound:
		name, _ := desk.Get(ctx, b.Store, b.Node(), func(r desk.Reader) string {
			return stafftext.PublicNames(r)(refused.Staff)
		})
		return form.Conflict(cmp.Or(name, "That colleague")+" has just gone offline. Please choose again."+still, field)
	case desk.NeedsEmail:
		return form.Conflict("The patron’s email address was removed. Please choose again."+still, field)
	}
	return form.Invalid(wording.RefusalSentence(refused)+still, field)
}

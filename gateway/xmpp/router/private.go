// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/stafftext"
)

// getPrivate returns an element from private XML storage, or an empty one if none is stored
// (XEP-0049 §2.1).
func getPrivate(ctx context.Context, q request) {
	asked := q.query.First()
	if asked == nil || asked.Space == "" {
		q.fail(q.iq, stanza.NotAcceptable, "request exactly one namespaced element")
		return
	}

	stored := q.loadElement(ctx, q.m.account, xmpp.NSPrivate, privateItem(asked))
	answer := cmp.Or(stored, element.New(asked.Space, asked.Local))
	if answer.Is(nsBookmarks, "storage") {
		answer = q.withBookmarks(ctx, answer)
	}
	q.result(q.iq, element.New(xmpp.NSPrivate, "query").Add(answer))
}

func setPrivate(ctx context.Context, q request) {
	el := q.query.First()
	if el == nil || el.Space == "" || el.Space == xmpp.NSClient {
		q.fail(q.iq, stanza.NotAcceptable, "store exactly one element, in its own namespace")
		return
	}

	if el.Is(nsBookmarks, "storage") {
		if !q.storeBookmarks(ctx, el) {
			return
		}
		el.Remove(nsBookmarks, "conference")
	}
	q.saveElement(ctx, xmpp.NSPrivate, privateItem(el), el)
}

// privateItem returns the key of an element of private storage: namespace and name.
func privateItem(el *element.Element) string { return el.Space + " " + el.Local }

// loadElement reads an element that a client of the account has stored, or returns nil.
func (q request) loadElement(ctx context.Context, account, namespace, item string) *element.Element {
	data, _ := desk.Get(ctx, q.r.store, desk.StaffActor(account, ""), func(r desk.Reader) []byte {
		return r.AccountData(namespace, item)
	})
	if len(data) == 0 {
		return nil
	}

	el, err := element.Parse(data, element.DefaultLimits())
	if err != nil {
		q.r.log.Warn("stored element is damaged", "staff", account, "err", err)
		return nil
	}
	return el
}

// saveElement stores an element for the account and answers the IQ.
func (q request) saveElement(ctx context.Context, namespace, item string, el *element.Element) {
	q.saveData(ctx, &desk.SetAccountData{Namespace: namespace, Item: item, Data: element.AppendXML(nil, el, "")})
}

// saveData commits account data and responds to the IQ. It reports success.
func (q request) saveData(ctx context.Context, cmd *desk.SetAccountData) bool {
	ok := q.store(ctx, q.key(q.num), cmd, "the data is too large or malformed")
	if ok {
		q.result(q.iq, nil)
	}
	return ok
}

// store commits account data. It returns false if it sent an error response or the session ended.
// invalidText describes the error if the data is rejected.
func (q request) store(ctx context.Context, key desk.IdempotencyKey, cmd *desk.SetAccountData, invalidText string) bool {
	refused, ok := q.commit(ctx, q.iq, key, cmd)
	switch {
	case !ok || refused == nil:
		return ok
	case refused.Code == desk.Busy:
		q.fail(q.iq, stanza.ResourceConstraint, "the account has too many stored items")
	default:
		q.fail(q.iq, stanza.NotAcceptable, invalidText)
	}

	return false
}

// getVCard answers with the vCard of an account, of the bot, or of a patron (XEP-0054).
func getVCard(ctx context.Context, q request) {
	card := element.New(xmpp.NSVCard, "vCard")
	switch q.target.Kind {
	case xmpp.AccountEntity:
		if saved := q.loadElement(ctx, q.target.Account, xmpp.NSVCard, "card"); saved != nil {
			card = saved
			break
		}

		// Generate a vCard, even for the user's own account: some clients prompt at every sign-in
		// until it has a name.
		p, ok := read(ctx, q.m, func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(q.target.Account) })
		if ok {
			card.Add(element.Text(xmpp.NSVCard, "FN", p.Name), element.Text(xmpp.NSVCard, "NICKNAME", p.PublicName))
		}
	case xmpp.ChatEntity, xmpp.SlotEntity, xmpp.TicketEntity:
		name, _ := read(ctx, q.m, q.patronName)
		card.Add(element.Text(xmpp.NSVCard, "FN", name))
	case xmpp.ServerEntity:
		card.Add(element.Text(xmpp.NSVCard, "FN", "refdesk"))
	default:
		card.Add(element.Text(xmpp.NSVCard, "FN", "Desk"),
			element.Text(xmpp.NSVCard, "DESC", "Rings for waiting chats. Send it !help for its commands."))
	}

	q.result(q.iq, card)
}

// patronName returns the name of the contact for a chat or a ticket.
func (q request) patronName(r desk.Reader) (string, error) {
	if q.target.Ticket != 0 {
		ticket, err := r.Ticket(q.target.Ticket)
		if err != nil {
			return "", err
		}
		return stafftext.TicketName(ticket), nil
	}

	if q.target.Chat == 0 {
		return console.SlotName(q.target.Slot, ""), nil
	}

	chat, err := r.Chat(q.target.Chat)
	if err != nil {
		return "", err
	}
	return chatName(r, chat, q.m.account)
}

// setVCard stores the account's own vCard (XEP-0054).
func setVCard(ctx context.Context, q request) { q.saveElement(ctx, xmpp.NSVCard, "card", q.query) }

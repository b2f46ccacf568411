// SPDX-License-Identifier: Apache-2.0

package room

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Status codes (XEP-0045 §15.6).
const (
	statusSelf               = 110
	statusNickAssigned       = 210
	statusNickChanged        = 303
	statusKicked             = 307
	statusAffiliationChanged = 321
	statusTechnicalProblem   = 333
)

// occupant is a staff member in a room, with any number of clients.
type occupant struct {
	nick     string
	id       string // XEP-0421
	presence string // XML from the most recently updated session
}

// occupantID returns a stable, opaque ID for an account in a room (XEP-0421).
func occupantID(r *desk.Room, account string) string {
	mac := hmac.New(sha256.New, r.Secret)
	mac.Write([]byte(account))
	return hex.EncodeToString(mac.Sum(nil)[:16])
}

// readNicks returns each account's nick, which is its public name. Duplicates get the account name
// appended.
func (s *Service) readNicks(r desk.Reader) map[string]string {
	staff := r.StaffList()
	slices.SortStableFunc(staff, func(a, b *desk.Staff) int { // active staff get first choice
		return cmp.Or(
			cmp.Compare(strconv.FormatBool(a.Disabled), strconv.FormatBool(b.Disabled)),
			cmp.Compare(a.Account, b.Account),
		)
	})

	nicks := make(map[string]string, len(staff))
	taken := map[string]bool{}
	for _, p := range staff {
		nick := p.PublicName
		if taken[strings.ToLower(nick)] {
			nick += " (" + p.Account + ")"
		}

		if j, err := xmpp.ParseJID(s.cfg.Domains.RoomAddress("room") + "/" + nick); err == nil {
			nick = j.Resourcepart()
		} else {
			nick = p.Account
		}

		taken[strings.ToLower(nick)] = true
		nicks[p.Account] = nick
	}

	return nicks
}

// nick returns an account's nick, which is the same in every room.
func (s *Service) nick(r desk.Reader, account string) string {
	if s.nicks == nil {
		s.nicks = s.readNicks(r)
		s.nicksSeq = r.Cursor().Seq
	}
	return cmp.Or(s.nicks[account], account)
}

// occupant returns an account's nick and occupant ID in a room.
func (s *Service) occupant(r desk.Reader, room *desk.Room, account string) occupant {
	return occupant{nick: s.nick(r, account), id: occupantID(room, account)}
}

// readOccupants reads the occupants of a room, by account.
func (s *Service) readOccupants(r desk.Reader, room *desk.Room) (map[string]occupant, error) {
	in, err := r.Occupants(room.Department)
	if err != nil {
		return nil, err
	}

	up := map[string]bool{} // a disconnected session can only resume on a live node
	for _, n := range r.Nodes() {
		up[n.ID] = !n.Down
	}

	sessions := map[string]bool{}
	out := map[string]occupant{}
	for _, o := range in {
		sessions[o.Session] = true
		out[o.Account] = s.occupant(r, room, o.Account)
	}

	for account, o := range out {
		all := slices.DeleteFunc(r.Sessions(account), func(x *desk.Session) bool {
			return !sessions[x.ID] || (x.Lost && !up[x.Node])
		})
		if len(all) == 0 {
			delete(out, account)
			continue
		}
		last := slices.MaxFunc(all, func(a, b *desk.Session) int { return cmp.Compare(a.Changed, b.Changed) })
		o.presence = r.Presence(last.ID)
		out[account] = o
	}

	return out, nil
}

// refresh reloads a room's occupants and sends the changes to its local clients.
func (s *Service) refresh(ctx context.Context, r *room) {
	var occupants map[string]occupant
	if !s.viewRoom(ctx, r.id, func(rd desk.Reader, room *desk.Room) (err error) {
		occupants, err = s.readOccupants(rd, room)
		return err
	}) {
		return
	}

	before := r.occupants
	r.occupants = occupants
	for _, account := range slices.Sorted(maps.Keys(before)) {
		old := before[account]
		x := occupants[account]
		switch {
		case x == (occupant{}):
			for _, c := range r.clients() {
				if c.Account() != account { // the leaver's own clients are notified by the RoomLeft event
					send(r.unavailable(old, ""), c)
				}
			}
		case old.nick != x.nick:
			gone := r.unavailable(old, x.nick, statusNickChanged)
			for _, c := range r.clients() {
				if c.Account() == account {
					send(r.unavailable(old, x.nick, statusNickChanged, statusSelf), c)
				} else {
					send(gone, c)
				}
			}
		}
	}

	for _, account := range slices.Sorted(maps.Keys(occupants)) {
		if x := occupants[account]; x != before[account] {
			r.sendPresence(account, x, r.clients()...)
		}
	}
}

// sendPresence sends an occupant's presence, marked as self-presence for their own clients.
func (r *room) sendPresence(account string, x occupant, to ...*localClient) {
	for _, c := range to {
		switch {
		case c.Account() != account:
			send(r.presence(x), c)
		case c.nickConfirmed:
			send(r.presence(x, statusSelf), c)
		case c.requestedNick == x.nick:
			send(r.presence(x, statusSelf).Set("id", c.joinID), c)
		default:
			send(r.presence(x, statusSelf, statusNickAssigned).Set("id", c.joinID), c)
		}
		c.nickConfirmed = c.nickConfirmed || c.Account() == account
	}
}

// presence returns an occupant's presence, with status codes of XEP-0045 §15.6.
func (r *room) presence(x occupant, codes ...int) *element.Element {
	el := cmp.Or(xmpp.StoredPresence(x.presence), xmpp.Presence("", "", ""))
	stripRoomElements(el)
	return x.setSender(el.Add(mucUser(item("member", "participant"), codes...)), r.jid)
}

// unavailable returns the presence of an occupant who leaves, or who changes to nick if it is set.
func (r *room) unavailable(x occupant, nick string, codes ...int) *element.Element {
	entry := item("member", "none")
	if nick != "" {
		entry = item("member", "participant").Set("nick", nick)
	}
	return x.setSender(xmpp.Presence(xmpp.Unavailable, "", "").Add(mucUser(entry, codes...)), r.jid)
}

func item(affiliation, role string) *element.Element {
	return element.New(xmpp.NSMUCUser, "item").Set("affiliation", affiliation).Set("role", role)
}

// mucUser returns a muc#user element with an item and status codes.
func mucUser(item *element.Element, codes ...int) *element.Element {
	user := element.New(xmpp.NSMUCUser, "x").Add(item)
	for _, code := range codes {
		user.Add(element.New(xmpp.NSMUCUser, "status").Set("code", strconv.Itoa(code)))
	}
	return user
}

// setSender sets el's sender to the occupant JID, adds the occupant ID, and returns el.
func (x occupant) setSender(el *element.Element, room string) *element.Element {
	return el.Set("from", room+"/"+x.nick).Add(element.New(xmpp.NSOccupant, "occupant-id").Set("id", x.id))
}

// stripRoomElements removes the elements that only a room may add.
func stripRoomElements(el *element.Element) {
	el.Remove(xmpp.NSMUCUser, "x")
	el.Remove(xmpp.NSMUC, "x")
	el.Remove(xmpp.NSOccupant, "occupant-id")
	el.Remove(xmpp.NSStanzaID, "stanza-id")
	el.Remove(xmpp.NSDelay, "delay")
}

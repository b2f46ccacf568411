// SPDX-License-Identifier: Apache-2.0

package component

import (
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/wording"
)

// A user on the library's server may share a username with a staff account without being the same
// person. They are not served until an admin links the two (desk.AddressState).

// notifyUnlinked tells an unlinked user who messages or subscribes to the desk to ask an admin, and
// lists them as waiting. Senders that match no staff account only get an error. It reports whether it
// sends a notice.
func (t *term) notifyUnlinked(el *element.Element, from string) bool {
	isSubscribe := el.Local == "presence" && el.Attr("type") == xmpp.Subscribe
	if !hasText(el) && !isSubscribe {
		return false
	}

	t.mu.Lock()
	defer t.mu.Unlock()

	account, ok := t.unlinked[from]
	if !ok || time.Since(t.notifiedAt[from]) < assumeOnlineFor { // avoid a loop with an auto-responder
		return false
	}

	t.notifiedAt[from] = time.Now()
	t.background.Go(func() {
		_, _ = t.do(&desk.RecordUnlinkedJID{Account: account})
		t.send(xmpp.Message(xmpp.Chat, t.domains.Bot(), from, pingPrefix+"wait-"+xmpp.NewID(), t.unlinkedText()))
	})
	return true
}

// maxAdminsListed limits the admins named in unlinkedText.
const maxAdminsListed = 3

// unlinkedText names the admins who can link an account. It uses their public names, because the
// reader is unverified.
func (t *term) unlinkedText() string {
	var admins []string
	staff, _ := desk.Get(t.work, t.store, t.node, desk.Reader.StaffList)
	for _, p := range staff {
		if p.Role >= desk.RoleAdmin && !p.Disabled && len(admins) < maxAdminsListed {
			admins = append(admins, p.PublicName)
		}
	}

	whom := "an admin"
	if len(admins) > 0 {
		whom = wording.ListWithOr(admins)
	}
	return "You can’t get chats here yet. Please ask " + whom + " to link your account: your JID is listed on the Staff page."
}

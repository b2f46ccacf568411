// SPDX-License-Identifier: Apache-2.0

package component_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/xmpptest"
)

// TestUnlinkedAccountIsRejected: a user of the library's server who has a librarian's username gets no
// chats until an admin links the accounts. The user is told once whom to ask, and admins see the
// pending request.
func TestUnlinkedAccountIsRejected(t *testing.T) {
	t.Parallel()
	const ben = "ben@" + xmpptest.LibraryDomain
	s := newFakeServer(t)
	h := startLinked(t, &xmpptest.Library{Component: s.l.Addr().String()})
	s.accept()
	request := func(to string) func(*element.Element) bool {
		return func(el *element.Element) bool { return el.Attr("type") == xmpp.Subscribe && el.Attr("to") == to }
	}
	s.readUntil("request to ben, who is connected", request(ben))
	for _, c := range []desk.Command{
		&desk.RaiseLevel{Level: desk.Level},
		&desk.SetStaff{Staff: desk.Staff{
			Account:    "rosa",
			Name:       "Rosa Diaz",
			PublicName: "Rosa",
			Role:       desk.RoleAdmin,
		}, New: true},
		&desk.SetStaff{Staff: desk.Staff{
			Account:     "mia",
			Name:        "Mia Bell",
			PublicName:  "Mia",
			Role:        desk.RoleOperator,
			Departments: []string{"reference"},
		}, New: true},
		&desk.SetStaffAddress{Account: "rosa"},
	} {
		if err := h.Admin(c); err != nil {
			t.Fatal(err)
		}
	}
	s.readUntil("request to rosa, whom an admin has connected", request("rosa@"+xmpptest.LibraryDomain))

	const mia = "mia@" + xmpptest.LibraryDomain
	say := func(id string) {
		s.send("<message type='chat' from='" + mia + "/pc' to='" + bot + "' id='" + id + "'><body>queue</body></message>")
	}
	refused := func(id string) func(*element.Element) bool {
		return func(el *element.Element) bool { return el.Attr("id") == id && el.Attr("type") == xmpp.TypeError }
	}
	say("first")
	told := false
	seen := func(is func(*element.Element) bool) func(*element.Element) bool {
		return func(el *element.Element) bool {
			if el.Attr("to") == mia && strings.Contains(el.ChildText("jabber:component:accept", "body"), "ask Rosa to link your account") {
				if told {
					t.Error("she is told twice")
				}
				told = true
			}

			if request(mia)(el) && !is(el) {
				t.Error("she is asked before an admin has said that it is her")
			}
			return is(el)
		}
	}
	s.readUntil("refusal", seen(refused("first")))
	if !told {
		// The notice is sent in the background, so it can come before or after the refusal.
		s.readUntil("notice that names the admin", seen(func(*element.Element) bool { return told }))
	}
	h.await("she waits", func(r desk.Reader) (bool, error) {
		x := r.StaffAddress("mia", xmpptest.LibraryDomain)
		return x.State == desk.AddressWaiting && x.Since != 0, nil
	})
	say("second")
	s.readUntil("second refusal", seen(refused("second")))
	if err := h.Admin(&desk.SetStaffAddress{Account: "mia"}); err != nil {
		t.Fatal(err)
	}
	s.readUntil("request to mia", seen(request(mia)))
	s.sendPresence(mia+"/pc", "")
	h.awaitAvailability("mia", desk.Available)
}

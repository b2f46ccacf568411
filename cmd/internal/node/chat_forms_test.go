// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// mayChat reports whether a new browser at the tests' IP address can start a chat.
func (d *agingDesk) mayChat() bool {
	d.t.Helper()
	body, err := json.Marshal(map[string]any{"id": "q", "token": d.newPatron(retained).token, "department": department, "question": "Maps?"})
	d.must(err)

	response, err := http.DefaultTransport.RoundTrip(d.newRequest("/api/v1/chats", "application/json", body))
	d.must(err)
	defer response.Body.Close()
	return response.StatusCode == http.StatusCreated
}

func TestBanDialogBlocksAddressOnlyOnRequest(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	operator := d.newSearchUser("otto", desk.RoleOperator, department)
	d.connect("otto")

	ban := func(form url.Values) {
		p := d.newPatron(retained)
		p.openChat()
		chat := fmt.Sprint("/chats/", p.chat)
		operator.page(chat+"/do/claim", url.Values{})
		d.assertText(operator.page(chat+"/do/ban", nil), "Also block their IP address", "a whole school")
		operator.page(chat+"/do/ban", form)
	}

	ban(url.Values{"why": {"same IP address as yesterday"}})
	if !d.mayChat() {
		t.Fatal("a default ban shuts out another browser")
	}

	// The node extends bans in order, so it has dealt with the first one too.
	ban(url.Values{"why": {"came back"}, "ip": {"1"}})
	testenv.Eventually(t, "the address is blocked", func() bool { return strings.Contains(d.staffPage("/bans", nil), "browser and IP address") })
	if got := strings.Count(d.staffPage("/bans", nil), "browser only"); got != 1 {
		t.Errorf("got %d bans of only a browser, want 1", got)
	}
	if d.mayChat() {
		t.Error("another browser at the blocked address can chat")
	}
}

func TestCreateTicketNamesMentionedAddress(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	operator := d.newSearchUser("otto", desk.RoleOperator, department)
	d.connect("otto")

	p := d.newPatron(retained)
	p.call("/chats", map[string]any{"id": "q", "token": p.token, "department": department, "question": "May boss@work.test see my loans?"})
	chat := fmt.Sprint("/chats/", p.chat)
	operator.page(chat+"/do/claim", url.Values{})

	form := operator.page(chat+"/do/ticket", nil)
	d.assertText(form, "mentioned in the chat: boss@work.test")
	if strings.Contains(form, `value="boss@work.test"`) {
		t.Error("the form prefills the mentioned address")
	}

	p.inChat("contact", map[string]any{"email": "ada@patron.test"})
	d.assertText(operator.page(chat+"/do/ticket", nil), `value="ada@patron.test"`)
}

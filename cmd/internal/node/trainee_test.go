// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestTraineesUnresolvedChatReachesTheTeam(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	trainee := d.newSearchUser("tia", desk.RoleTrainee, department)
	operator := d.newSearchUser("otto", desk.RoleOperator, department)
	d.connect("tia")

	promise := func(open func(*patron)) (p *patron, path string) {
		p = d.newPatron(retained)
		open(p)
		path = fmt.Sprint("/chats/", p.chat)
		trainee.page(path+"/do/claim", url.Values{})
		trainee.page(path+"/say", url.Values{"text": {"I will raise a ticket."}})
		return p, path
	}

	assertListed := func(how string, p *patron) {
		t.Helper()
		ticket, err := desk.Read(t.Context(), d.node.ReplicatedStore(), desk.StaffActor("otto", ""),
			func(r desk.Reader) (*desk.Ticket, error) { return r.TicketOf(p.chat) })
		if err != nil || ticket.Assignee != "" || ticket.WaitingSince == 0 {
			t.Fatalf("%s: got %+v, %v, want an unassigned ticket that waits for a reply", how, ticket, err)
		}

		d.assertShows(operator.page("/tickets", nil), fmt.Sprintf(`href="/tickets/%d`, ticket.Number))
	}

	p, path := promise((*patron).openChat)
	d.assertShows(trainee.page(path, nil), path+"/do/ticket")
	trainee.page(path+"/do/ticket", url.Values{"text": {"Tithe maps"}})
	trainee.page(path+"/say", url.Values{"text": {"!close! maps"}})
	assertListed("Create ticket", p)
	d.assertShows(trainee.page(path, nil), ", with colleagues", "I will raise a ticket.")

	p, path = promise((*patron).openChatWithoutEmail)
	trainee.page(path+"/say", url.Values{"text": {"!ticket"}})
	trainee.page(path+"/say", url.Values{"text": {"!close! maps"}})
	p.inChat("contact", map[string]any{"email": "late@patron.test"})
	assertListed("the address arrives later", p)

	p = d.newPatron(retained)
	p.openChatWithoutEmail()
	path = fmt.Sprint("/chats/", p.chat)
	trainee.page(path+"/do/claim", url.Values{})
	for _, command := range []string{"!ticket", "!close! maps", "!email typed@patron.test"} {
		trainee.page(path+"/say", url.Values{"text": {command}})
	}
	assertListed("the trainee adds the address to an unanswered chat", p)

	p, _ = promise((*patron).openChat)
	d.assertShows(trainee.page("/sign-out/chats", nil), "Continue by email")
	trainee.page("/sign-out/chats", url.Values{fmt.Sprint("chat-", p.chat): {"mail"}, "stay": {"1"}})
	assertListed("End shift", p)
}

// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/console"
	"refdesk/gateway/notify/notice"
	"refdesk/gateway/stafftext"
)

// newPartnerDesk returns a consortium in which Ana, of the library south, has been given the ticket of a
// patron of north.
func newPartnerDesk(t *testing.T) (d *agingDesk, ticket uint64) {
	d = newAgingDesk(t)
	d.setUpLibrary()
	ticket = d.emailQuestions("Renewal")[0].Number

	d.as("admin", &desk.SetDepartment{Department: desk.Department{ID: "south", Name: "South", Hours: rota.AlwaysOpen()}})
	d.as("admin", &desk.SetLibrary{Library: desk.Library{ID: "north", Name: "North", Departments: []string{department}}})
	d.as("admin", &desk.SetLibrary{Library: desk.Library{ID: "south", Name: "South", Departments: []string{"south"}}})
	d.as("admin", &desk.SetDepartment{Department: desk.Department{
		ID: department, Name: "Reference", Hours: rota.AlwaysOpen(), Tags: []string{"loans", "fines"}, Fallbacks: []string{"#south"},
	}})
	d.as("admin", &desk.SetStaff{Staff: desk.Staff{
		Account: "ana", Name: "Ana", PublicName: "Ana", Role: desk.RoleOperator, Departments: []string{"south"},
	}})
	d.as("admin", &desk.AssignTicket{Ticket: ticket, Department: "south", To: "ana"})
	return d, ticket
}

func TestPartnerUsesSavedReplyWithTagsAndStatus(t *testing.T) {
	d, ticket := newPartnerDesk(t)
	d.as("admin", &desk.RenameTag{Department: department, Was: "loans", Now: "renewals"})
	d.as("ana", &desk.SetSavedReply{SavedReply: desk.SavedReply{
		Owner: "ana", Name: "done", Text: "Renewed.", Tags: []string{"Loans", "maps"}, Status: desk.TicketClosed,
	}})
	d.as("ana", &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: "done.es", Text: "Renovado."}})
	assertTicket := func(state desk.TicketState, tags ...string) {
		t.Helper()
		if got := recordsOf[desk.Ticket](d)[0]; (got.State == desk.TicketClosed) != (state == desk.TicketClosed) || !slices.Equal(got.Tags, tags) {
			t.Fatalf("got %s with tags %q, want %s with %q", got.State, got.Tags, state, tags)
		}
	}

	tell := d.botAt(console.Conversation{Ticket: ticket})
	tell("!c done show", "Tags: Loans and maps. Status once sent: closed.")
	assertTicket(desk.TicketOpen)

	tell("!c done.es", "Tagged renewals. Left out maps, which the department does not have.")
	tell("Goodbye.", "Send it to the patron and close the ticket: !send")
	assertTicket(desk.TicketOpen, "renewals")

	tell("!send", "Status: closed.")
	assertTicket(desk.TicketClosed, "renewals")
}

func TestPartnerIsRemindedOfSilentTeam(t *testing.T) {
	for _, assignee := range []string{"ana", ""} {
		t.Run("assignee="+assignee, func(t *testing.T) {
			d, ticket := newPartnerDesk(t)
			forward := d.as("ana", &desk.ForwardTicket{Ticket: ticket, To: []string{"it@campus.test"}, Text: "Can you check?"}).Ticket
			d.as("ana", &desk.AssignTicket{Ticket: ticket, To: assignee})
			bell := func(account string) (texts []string) {
				d.must(d.node.ReplicatedStore().View(t.Context(), desk.StaffActor(account, ""), func(r desk.Reader) error {
					in := notice.Open(r, account)
					for _, e := range in.Recent(in.Events(0), d.now(), 10) {
						if n := stafftext.EventForXMPP(r, account, e); e.Value == desk.ValueTeamSilent {
							texts = append(texts, n.Text+" "+n.Page.Path)
						}
					}
					return nil
				}))
				return texts
			}

			d.advance(3*24*time.Hour + time.Hour)
			testenv.Eventually(t, "Ana is reminded", func() bool { return len(bell("ana")) == 1 })
			d.assertShows(bell("ana")[0], "it@campus.test has not answered", fmt.Sprintf("/tickets/%d#forward-%d", ticket, forward))
			if got := bell("ben"); len(got) != 0 {
				t.Errorf("got %q for Ben, want nothing", got)
			}

			tell := d.botAt(console.Conversation{})
			tell("!tickets", "waiting 3 days for it@campus.test")
			d.assertShows(d.staffPage("/tickets", nil), "Waiting for it@campus.test (3 days)")

			tell(fmt.Sprintf("!reply %d Any news?", forward), "it@campus.test")
			tell(fmt.Sprintf("!send %d", forward), "it@campus.test")
			if got := bell("ana"); len(got) != 0 {
				t.Errorf("got %q after writing again, want nothing", got)
			}
		})
	}
}

func TestSavedReplyTagsChatOnlyIfSent(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	p := d.newPatron(openWork)
	p.openChat()
	d.as("ana", &desk.SetSavedReply{SavedReply: desk.SavedReply{Owner: "ana", Name: "done", Text: "Renewed.", Tags: []string{"loans"}}})

	tell := d.botAt(console.Conversation{Chat: p.chat})
	d.as("ben", &desk.ClaimChat{Chat: p.chat, Force: true})
	tell("!c done", "Not sent")
	if got := recordsOf[desk.Chat](d)[0].Tags; len(got) != 0 {
		t.Errorf("got tags %q from a refused reply, want none", got)
	}

	d.as("ben", &desk.ReleaseChat{Chat: p.chat})
	d.as("ana", &desk.ClaimChat{Chat: p.chat, Force: true})
	tell("!c done", "Tagged loans.")
	if got := recordsOf[desk.Chat](d)[0]; !slices.Equal(got.Tags, []string{"loans"}) || slices.Contains(got.Undo.Tags, "loans") {
		t.Errorf("got tags %q and undo %+v, want loans, and nothing about it to undo", got.Tags, got.Undo)
	}
}

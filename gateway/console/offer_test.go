// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// newRoleDesk returns a desk with the account "kim" in a role. Chat 1 is a colleague's, 2 is waiting and
// 3 was closed by a colleague. Unless Kim is a viewer, 4 is Kim's, 5 is offered to Kim, and Kim closed 6.
func newRoleDesk(t *testing.T, role desk.Role) (*deskStore, *Console) {
	s, c := newClaimedDesk(t)
	s.admin(&desk.SetStaff{Staff: desk.Staff{
		Account: "kim", Name: "José Kim", PublicName: "José", Role: role, Departments: []string{"reference"},
	}})
	s.connect("kim")

	answer := func(account, patron string) uint64 {
		n := s.openChat(patron, desk.OpenChat{Department: "reference", Question: "Maps?", Email: "ida@example.org"})
		s.mustDo(staff(account), &desk.ClaimChat{Chat: n})
		s.mustDo(staff(account), &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Upstairs."})
		return n
	}

	s.mustDo(staff("sally"), &desk.CloseChat{Chat: answer("sally", "Ida"), Tags: []string{"printers"}, Force: true})
	if role >= desk.RoleTrainee {
		answer("kim", "Eva")
		s.mustDo(staff("sally"), &desk.TransferChat{Chat: answer("sally", "Uma"), To: "kim"})
		s.mustDo(staff("kim"), &desk.CloseChat{Chat: answer("kim", "Zoe"), Tags: []string{"printers"}, Force: true})
	}
	return s, c
}

func TestOfferedCommandsArePermitted(t *testing.T) {
	for role := desk.RoleViewer; role <= desk.RoleAdmin; role++ {
		s, c := newRoleDesk(t, role)
		changes := 0
		for chat := range uint64(7) {
			in := Input{Actor: staff("kim"), Conversation: Conversation{Chat: chat}}
			for _, info := range c.Commands(t.Context(), in.Actor, in.Conversation) {
				f, err := c.Form(t.Context(), in.Actor, in.Conversation, info.Name)
				if err != nil {
					t.Fatalf("%s, chat %d, %s: %v", role, chat, info.Name, err)
				}

				values := map[string][]string{}
				for _, x := range f.Fields {
					if x.Required {
						values[x.Var] = []string{sampleValue(x)}
					}
				}

				_, fresh := s.clone(t)
				a, err := fresh.Submit(t.Context(), in, info.Name, values)
				denied := a.Refused != nil && (a.Refused.Code == desk.NotAllowed || a.Refused.Field == desk.FieldChat)
				if err != nil || denied || strings.Contains(a.Text, "isn't available to") {
					t.Errorf("%s, chat %d: %s is offered, but got %q, %v", role, chat, info.Name, a.Text, err)
				}
				if a.Reply.Seq != 0 {
					changes++
				}
			}
		}

		if role >= desk.RoleTrainee && changes < 20 {
			t.Errorf("%s: %d commands took effect, want at least 20", role, changes)
		}
	}
}

func TestPermittedCommandsAreOffered(t *testing.T) {
	typed := []string{"note Well done", "tag renew", "name Ada", "email eva@example.org", "ticket", "join", "watch", "reopen", "ban"}
	for role := desk.RoleViewer; role <= desk.RoleAdmin; role++ {
		s, c := newRoleDesk(t, role)
		for chat := uint64(1); chat <= 6; chat++ {
			menu := c.Commands(t.Context(), staff("kim"), Conversation{Chat: chat})
			for _, body := range typed {
				name, _ := wording.CutWord(body)
				_, fresh := s.clone(t)
				a := handle(t, fresh, Input{Actor: staff("kim"), Conversation: Conversation{Chat: chat}, Body: "!" + body})

				offered := slices.ContainsFunc(menu, func(x CommandInfo) bool { return x.Name == name })
				if worked := a.Reply.Seq != 0; worked != offered {
					t.Errorf("%s, chat %d: !%s offered = %t, but got %q", role, chat, name, offered, a.Text)
				}
			}
		}
	}
}

func TestHelpFollowsPermissions(t *testing.T) {
	lowest := map[string]desk.Role{
		"claim": desk.RoleTrainee, "ticket": desk.RoleTrainee, "join": desk.RoleOperator, "watch": desk.RoleOperator,
		"mail": desk.RoleOperator, "ban": desk.RoleOperator,
	}

	for role := desk.RoleViewer; role <= desk.RoleAdmin; role++ {
		s, c := newRoleDesk(t, role)
		if role >= desk.RoleTrainee {
			s.mustDo(staff("kim"), &desk.DeclineTransfer{Chat: 5})
		}

		help := handle(t, c, Input{Actor: staff("kim"), Body: "!help all"}).Text
		for name, least := range lowest {
			if got := strings.Contains(help, "\n!"+name+" "); got != (role >= least) {
				t.Errorf("%s: help lists !%s = %t, want %t", role, name, got, !got)
			}
		}
	}
}

func TestTraineeAnswers(t *testing.T) {
	s, _ := newRoleDesk(t, desk.RoleTrainee)
	for _, tc := range []struct {
		chat       uint64
		body, want string
	}{
		{4, "!ticket Old maps", "Chat 4 is now ticket 7. Reference"},
		{4, "!ticket #digital Old maps", "can't choose another department"},
		{0, "!ticket", "the chat's number is missing."},
		{5, "!ticket", "Not created"},
		{1, "!claim", "chat 1"},
		{6, "One more thing", "Not sent"},
	} {
		_, c := s.clone(t)
		got := handle(t, c, Input{Actor: staff("kim"), Conversation: Conversation{Chat: tc.chat}, Body: tc.body}).ForXMPP()
		if !strings.Contains(got, tc.want) || strings.Contains(got, "!join") || strings.Contains(got, "!mail") {
			t.Errorf("%q in chat %d: got %q, want %q and no step for operators", tc.body, tc.chat, got, tc.want)
		}
	}
}

func TestTraineeRepeatsTicket(t *testing.T) {
	s, c := newRoleDesk(t, desk.RoleTrainee)
	assertAnswer := func(account string, at Conversation, body, want string) {
		t.Helper()
		if got := handle(t, c, Input{Actor: staff(account), Conversation: at, Body: body}).ForXMPP(); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", body, got, want)
		}
	}

	chat := Conversation{Chat: 4}
	assertAnswer("kim", chat, "!help tickets", "!ticket [EMAIL]")
	assertAnswer("kim", chat, "!help ticket", "!ticket [EMAIL]")
	assertAnswer("kim", chat, "!ticket a@example.org Maps", "is now ticket 7")
	assertAnswer("kim", chat, "!ticket b@example.org Atlases", "can't change its subject")
	assertAnswer("sally", Conversation{Ticket: 7}, "!who", "b@example.org")
	assertAnswer("sally", Conversation{Ticket: 7}, "!assign kim", "can't have tickets")

	s.mustDo(staff("sally"), &desk.ReplyTicket{Ticket: 7, Text: "Upstairs."})
	assertAnswer("sally", chat, "!ticket c@example.org", "1 earlier email will now go to c@example.org")

	assertAnswer("sally", Conversation{Ticket: 7}, "!email d@example.org", "is now d@example.org")
	assertAnswer("kim", chat, "!ticket e@example.org", "keeps its own address: ask a colleague")
	assertAnswer("kim", chat, "!email f@example.org", "keeps its own address: ask a colleague")
}

func TestTypoSuggestsPermittedCommands(t *testing.T) {
	for role, want := range map[desk.Role]bool{desk.RoleTrainee: false, desk.RoleOperator: true} {
		_, c := newRoleDesk(t, role)
		a := handle(t, c, Input{Actor: staff("kim"), Body: "!tickts"})
		if got := strings.Contains(a.ForXMPP(), "!tickets"); got != want {
			t.Errorf("%s got %q, want a suggestion: %t", role, a.Text, want)
		}
	}
}

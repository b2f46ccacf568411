// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
)

// TestCommandLineDoesAsThePages: it tidies what the pages tidy, and refuses what they refuse, with the same sentence.
func TestCommandLineDoesAsThePages(t *testing.T) {
	newest(t, config.Default(), func(ctx context.Context, _ *Node, cfg config.Config) {
		mailbox := func(server, imap string) MailArgs {
			return MailArgs{MailAccount: desk.MailAccount{Address: "help@library.example", SignIn: desk.MailPassword, Server: server, IMAP: imap}, Password: "secret"}
		}
		for _, step := range []struct {
			command string
			args    any
			refusal string
		}{
			{"department add", desk.Department{ID: "Maps", Name: " Maps  and atlases", TimeZone: "UTC"}, ""},
			{"department add", desk.Department{ID: "maps", Name: "Maps", TimeZone: "UTC"}, "with that short name already"},
			{"department add", desk.Department{ID: "mars", Name: "Mars", TimeZone: "Mars/Olympus"}, "no time zone of that name"},
			{"department add", desk.Department{ID: "here", Name: "Here", TimeZone: "Local"}, "no time zone of that name"},
			{"department add", desk.Department{ID: "..", Name: "..", TimeZone: "UTC"}, "A short name has"},
			{"staff add", StaffArgs{Account: " .. "}, "An account has"},
			{"staff add", StaffArgs{Account: "nia", Email: "nowhere"}, "has an @"},
			{"staff add", StaffArgs{Account: "nia", Departments: []string{"cellar"}}, "no department cellar; refdesk dept list shows them"},
			{"staff add", StaffArgs{Account: "Nia.B", Role: "Lead", Departments: []string{"maps and Atlases", "#maps"}}, ""},
			{"staff invite", InviteArgs{Account: "NIA.B", Email: "nia at library.example"}, "has an @"},
			{"staff disable", StaffArgs{Account: "Nia.B"}, ""},
			{"staff invite", InviteArgs{Account: "nia.b"}, "Let them in again first"},
			{"staff set", StaffArgs{Account: "nia.b", Enable: true}, ""},
			{"staff invite", InviteArgs{Account: "nia.b"}, ""},
			{"staff device", DeviceArgs{Account: "nobody"}, "no member of staff with the account nobody; refdesk staff list"},
			{"setting set", desk.Setting{Name: desk.StaffDomainSetting, Value: "not a domain!"}, "Please write a domain"},
			{"setting set", desk.Setting{Name: desk.UrgentContactsSetting, Value: "nia.b nobody"}, "the account nobody"},
			{"setting set", desk.Setting{Name: "desk.id", Value: "mine"}, "no such setting"},
			{"webhook add", desk.NewWebhook{Kind: desk.WebhookProgram, URL: "https://hooks.example/a", Types: []desk.WebhookType{"lunch"}}, "There are chat.waiting"},
			{"webhook add", desk.NewWebhook{Kind: "Ntfy", URL: "https://hooks.example/a", Types: []desk.WebhookType{"Chat.Waiting"}}, ""},
			{"mail add", mailbox("smtp://mail.library.example:587", ""), "server for sending, with its port"},
			{"mail add", mailbox("mail.library.example", ""), "server for sending, with its port"},
			{"mail add", mailbox("[::1]:587", "mail.library.example"), "server for reading, with its port"},
			{"mail remove", ByID{ID: "nothing"}, "no such mail account; refdesk mail list"},
			{"erase", EraseArgs{Chat: 1, Email: "ada@patron.example"}, "either a person or a number"},
		} {
			err := ctl.Call(ctx, cfg.Desk.Dir, step.command, step.args, nil)
			if (err != nil) != (step.refusal != "") || err != nil && !strings.Contains(err.Error(), step.refusal) {
				t.Errorf("%s %+v: %v, want %q", step.command, step.args, err, step.refusal)
			}
		}
		north, maps := desk.Library{ID: "north", Name: "North", Departments: []string{"Maps"}, Helpline: "off", Color: "7A1F3D"}, desk.Department{ID: "maps", Name: "Maps"}
		maps.Hours = []desk.Opening{{Weekday: 3, From: 660, To: 780}, {Weekday: 3, From: 540, To: 720}}
		if err := errors.Join(ctl.Call(ctx, cfg.Desk.Dir, "library set", north, &north), ctl.Call(ctx, cfg.Desk.Dir, "department set", maps, &maps)); err != nil {
			t.Fatal(err)
		}
		if north.Helpline != "" || north.Color != "#7a1f3d" || !slices.Equal(maps.Hours, []desk.Opening{{Weekday: 3, From: 540, To: 780}}) {
			t.Errorf("untidy: %+v, %+v", north, maps.Hours)
		}
		if err := ctl.Call(ctx, cfg.Desk.Dir, "library set", desk.Library{ID: "south", Name: " north"}, nil); ctl.Code(err) != string(desk.Exists) {
			t.Errorf("a second library of the same name: %v", err)
		}
		if err := ctl.Call(ctx, cfg.Desk.Dir, "library set", north, nil); err != nil {
			t.Errorf("a library can't keep its name: %v", err)
		}
		var people []StaffResult
		if err := ctl.Call(ctx, cfg.Desk.Dir, "staff list", nil, &people); err != nil {
			t.Fatal(err)
		}
		if len(people) != 1 || people[0].Account != "nia.b" || people[0].Role != "lead" || !slices.Equal(people[0].Departments, []string{"maps"}) {
			t.Errorf("the staff are %+v", people)
		}
	})
}

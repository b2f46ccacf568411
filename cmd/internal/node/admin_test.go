// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"errors"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/ops/directory"
)

// The CLI normalises what the pages normalise, and refuses what they refuse, with
// the same sentence.
func TestCLIMatchesStaffPages(t *testing.T) {
	withLatestLevel(t, config.Default(), func(ctx context.Context, _ *Node, cfg config.Config) {
		mailbox := func(server, imap string) adminapi.MailArgs {
			return adminapi.MailArgs{MailAccount: desk.MailAccount{
				Address: "help@library.example",
				SignIn:  desk.MailPassword,
				Server:  server,
				IMAP:    imap,
			}, Password: "secret"}
		}

		for _, step := range []struct {
			command string
			args    any
			refusal string
		}{
			{"department add", desk.Department{ID: "Maps", Name: " Maps  and atlases", TimeZone: "UTC"}, ""},
			{"department add", desk.Department{ID: "maps", Name: "Maps", TimeZone: "UTC"}, "with that short name already"},
			{"department add", desk.Department{
				ID:       "mars",
				Name:     "Mars",
				TimeZone: "Mars/Olympus",
			}, "Unknown time zone"},
			{"department add", desk.Department{
				ID:       "here",
				Name:     "Here",
				TimeZone: "Local",
			}, "Unknown time zone"},
			{"department add", desk.Department{ID: "..", Name: "..", TimeZone: "UTC"}, "A short name must be"},
			{"staff add", adminapi.StaffArgs{Account: " .. "}, "A username must be"},
			{"staff add", adminapi.StaffArgs{Account: "nia", Email: "nowhere"}, "valid email address"},
			{"staff add", adminapi.StaffArgs{Account: "nia", Departments: []string{"cellar"}}, "no department cellar; refdesk dept list shows them"},
			{"staff add", adminapi.StaffArgs{
				Account:     "Nia.B",
				Role:        "Lead",
				Departments: []string{"maps and Atlases", "#maps"},
			}, ""},
			{"staff invite", adminapi.InviteArgs{Account: "NIA.B", Email: "nia at library.example"}, "valid email address"},
			{"staff disable", adminapi.StaffArgs{Account: "Nia.B"}, ""},
			{"staff invite", adminapi.InviteArgs{Account: "nia.b"}, "Enable the account first"},
			{"staff set", adminapi.StaffArgs{Account: "nia.b", Enable: true}, ""},
			{"staff invite", adminapi.InviteArgs{Account: "nia.b"}, ""},
			{"staff device", adminapi.DeviceArgs{Account: "nobody"}, "no staff member with the username nobody; refdesk staff list"},
			{"setting set", desk.Setting{Name: desk.StaffDomainSetting, Value: "not a domain!"}, "Enter a domain"},
			{"setting set", desk.Setting{Name: desk.UrgentContactsSetting, Value: "nia.b nobody"}, "the username nobody"},
			{"setting set", desk.Setting{Name: "desk.id", Value: "mine"}, "no such setting"},
			{"webhook add", desk.NewWebhook{Kind: desk.WebhookJSON, URL: "https://hooks.example/a", Types: []desk.WebhookType{"lunch"}}, "available events are chat.waiting"},
			{"webhook add", desk.NewWebhook{Kind: "Ntfy", URL: "https://hooks.example/a", Types: []desk.WebhookType{"Chat.Waiting"}}, ""},
			{"mail add", mailbox("smtp://mail.library.example:587", ""), "SMTP server and port"},
			{"mail add", mailbox("587", ""), "SMTP server and port"},
			{"mail add", mailbox("[::1]:587", "mail.library.example:"), "IMAP server and port"},
			{"mail remove", adminapi.ByID{ID: "nothing"}, "no such mail account; refdesk mail list"},
			{"erase", adminapi.EraseArgs{Chat: 1, Email: "ada@patron.example"}, "either a person or a number"},
		} {
			err := ctl.Call(ctx, cfg.Desk.Dir, step.command, step.args, nil)
			if (err != nil) != (step.refusal != "") || (err != nil && !strings.Contains(err.Error(), step.refusal)) {
				t.Errorf("%s %+v: %v, want %q", step.command, step.args, err, step.refusal)
			}
		}

		north := desk.Library{
			ID:          "north",
			Name:        "North",
			Departments: []string{"Maps"},
			Helpline:    "off",
			Color:       "7A1F3D",
		}

		maps := desk.Department{ID: "maps", Name: "Maps"}
		maps.Hours = []desk.OpeningSpan{{Weekday: 3, From: 660, To: 780}, {Weekday: 3, From: 540, To: 720}}
		if err := errors.Join(ctl.Call(ctx, cfg.Desk.Dir, "library set", north, &north), ctl.Call(ctx, cfg.Desk.Dir, "department set", maps, &maps)); err != nil {
			t.Fatal(err)
		}
		if north.Helpline != "" || north.Color != "#7a1f3d" || !slices.Equal(maps.Hours, []desk.OpeningSpan{{Weekday: 3, From: 540, To: 780}}) {
			t.Errorf("untidy: %+v, %+v", north, maps.Hours)
		}
		if err := ctl.Call(ctx, cfg.Desk.Dir, "library set", desk.Library{ID: "south", Name: " north"}, nil); ctl.Code(err) != string(desk.Exists) {
			t.Errorf("a second library of the same name: %v", err)
		}

		if err := ctl.Call(ctx, cfg.Desk.Dir, "library set", north, nil); err != nil {
			t.Errorf("a library can't keep its name: %v", err)
		}

		var people []adminapi.StaffResult
		if err := ctl.Call(ctx, cfg.Desk.Dir, "staff list", nil, &people); err != nil {
			t.Fatal(err)
		}
		if len(people) != 1 || people[0].Account != "nia.b" || people[0].Role != "lead" || !slices.Equal(people[0].Departments, []string{"maps"}) {
			t.Errorf("the staff are %+v", people)
		}
	})
}

// adminCommands lists what the control socket can be asked for, by what that has to do with
// patrons' data. Only the desk's own user on the machine can open the socket (package ctl),
// whatever the role and the department of whoever types.
var adminCommands = map[string][]string{
	"it reads patrons' data, and the audit log says so": {"export person", "export library", "patrons list"},
	"it reads patrons' data for the job, and shows none": {
		"backup", "backup made", "verify", "erase", "erase count", "share files", "patrons remove",
	},
	"it shows the newest subjects of a mailbox that the desk doesn't read yet": {"mail view"},
	"the desk's commands that it runs write the entries": {
		"patrons clear", "import", "import undo", "join token", "leave", "authority set", "key change", "department add", "department set", "setting set",
		"department archive", "department unarchive", "department delete", "department rename tag",
		"canned set", "mail add", "mail set", "mail remove", "mail signed in", "mail pasted", "mail confirm", "staff add", "staff set", "staff invite", "staff disable",
		"staff device", "staff address", "staff decide", "staff unlink", "staff password", "library set", "library adopt", "library remove",
		"sms set", "sms remove", "webhook add", "webhook remove", "mail skipped", "clock confirm", "api-key add", "api-key revoke",
	},
	"it has nothing to do with patrons' data": {
		"status", "audit", "erase list", "job", "key change state", "department get", "department list", "rota get", "rota set", "setting get", "campus preview", "faq add", "faq list",
		"faq picture", "upload", "canned list", "mail list", "mail test", "mail code", "staff list", "staff namesakes", "library link", "library list",
		"department field", "library unowned", "library plan", "sample forward", "sample faq", "sample phrasing", "sample sms", "sample proxy", "push test",
		"clock", "reload", "search model", "sms list", "sms test", "webhook list", "webhook test", "api-key list", "sample feature", "sample revision",
		"sample askable",
	},
}

// TestEachAdminCommand: a new command has to join one of the groups above, and those that show
// patrons' data write an entry to the audit log.
func TestEachAdminCommand(t *testing.T) {
	withLatestLevel(t, config.Default(), func(ctx context.Context, n *Node, cfg config.Config) {
		all := slices.Sorted(maps.Keys(n.admin.Handlers()))
		var known []string
		for _, commands := range adminCommands {
			known = append(known, commands...)
		}

		slices.Sort(known)
		if !slices.Equal(all, known) {
			t.Errorf("the socket has\n%q\nthe table\n%q", all, known)
		}
		if err := n.directory.Replace(ctx, replica.Admin(), "", directory.Encode([]desk.Patron{{Last: "Quill", First: "Ada", Email: "ada@patron.example"}})); err != nil {
			t.Fatal(err)
		}

		noted := func(what, of string) (found int) {
			err := n.store.View(ctx, replica.Admin(), func(r desk.Reader) error {
				for _, a := range r.AuditLog(desk.AuditFilter{What: what}, desk.PageRequest{}).Rows {
					if a.Of == of {
						found++
					}
				}
				return nil
			})
			if err != nil {
				t.Fatal(err)
			}

			return found
		}

		var r adminapi.PatronsResult
		if err := ctl.Call(ctx, cfg.Desk.Dir, "patrons list", adminapi.PatronsArgs{Name: "Quill"}, &r); err != nil || r.Total != 1 || noted(desk.AuditRead, desk.AuditDirectory) != 1 {
			t.Errorf("patrons list: %+v, %v, %d entries", r, err, noted(desk.AuditRead, desk.AuditDirectory))
		}

		target := filepath.Join(t.TempDir(), "ada.zip")
		if _, err := adminapi.ExportPerson(ctx, cfg.Desk.Dir, "ada@patron.example", target, func(string, int64, int64) {}); err != nil || noted(desk.AuditExported, "person") != 1 {
			t.Errorf("export person: %v, %d entries", err, noted(desk.AuditExported, "person"))
		}
	})
}

// TestStaffAddressCommand connects people with their accounts on the library's own XMPP server,
// which isn't there at the moment.
func TestStaffAddressCommand(t *testing.T) {
	cfg := config.Default()
	cfg.XMPP.Component = config.Component{
		Server:      testenv.FreeAddr(t),
		Domain:      "desk.library.example",
		Secret:      "x",
		StaffDomain: "library.example",
	}

	withLatestLevel(t, cfg, func(ctx context.Context, n *Node, cfg config.Config) {
		if err := n.store.DoAsAdmin(ctx, &desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference"}}); err != nil {
			t.Fatal(err)
		}

		call := func(command string, args, answer any) {
			t.Helper()
			if err := ctl.Call(ctx, cfg.Desk.Dir, command, args, answer); err != nil {
				t.Fatalf("admin command %s with %+v failed: %v", command, args, err)
			}
		}

		for _, account := range []string{"ana", "ben", "mia"} {
			var added adminapi.DeviceResult
			call("staff add", adminapi.StaffArgs{Account: account}, &added)
			if !added.Unconnected || added.Address != account+"@library.example" {
				t.Errorf("%s was added: %+v", account, added)
			}
		}

		for _, tc := range []struct {
			args  adminapi.AddressArgs
			state desk.AddressState
			at    string
		}{
			{adminapi.AddressArgs{Account: "ana"}, desk.AddressNew, "ana@library.example"},
			{adminapi.AddressArgs{Account: "ana", Usual: true}, desk.AddressConnected, "ana@library.example"},
			{adminapi.AddressArgs{Account: "ana", Address: "A.Lima@Library.example"}, desk.AddressConnected, "a.lima@library.example"},
			{adminapi.AddressArgs{Account: "ben", Refuse: true}, desk.AddressRefused, "ben@library.example"},
			{adminapi.AddressArgs{Everybody: true}, desk.AddressConnected, "library.example"},
			{adminapi.AddressArgs{Account: "mia"}, desk.AddressConnected, "mia@library.example"},
			{adminapi.AddressArgs{Account: "ben"}, desk.AddressRefused, "ben@library.example"},
		} {
			var got adminapi.AddressResult
			call("staff address", tc.args, &got)
			if got.State != tc.state || got.Address != tc.at {
				t.Errorf("%+v: got %+v", tc.args, got)
			}
		}

		var people []adminapi.StaffResult
		call("staff list", nil, &people)
		for i, want := range []string{"a.lima@library.example", "", "mia@library.example"} {
			if people[i].Address != want {
				t.Errorf("%s is at %q, want %q", people[i].Account, people[i].Address, want)
			}
		}
	})
}

// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/cluster/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/gateway/directory"
)

// adminCommands lists what the control socket can be asked for, by what that has to do with patrons' data. Only the desk's own user on the
// machine can open the socket (package ctl), whatever the role and the department of whoever types.
var adminCommands = map[string][]string{
	"it reads patrons' data, and the audit log says so": {"export person", "export library", "patrons list"},
	"it reads patrons' data for the job, and shows none": {
		"backup", "backup made", "verify", "erase", "erase count", "share files", "patrons remove",
	},
	"it shows the newest subjects of a mailbox that the desk doesn't read yet": {"mail view"},
	"the desk's commands that it runs write the entries": {
		"patrons clear", "import", "import undo", "join token", "leave", "authority set", "key change", "department add", "department set", "setting set",
		"canned set", "mail add", "mail set", "mail remove", "mail signed in", "mail pasted", "mail confirm", "staff add", "staff set", "staff invite", "staff disable",
		"staff device", "staff address", "staff decide", "staff password", "library set", "library adopt", "library remove",
		"webhook add", "webhook remove", "mail skipped",
	},
	"it has nothing to do with patrons' data": {
		"status", "audit", "erase list", "job", "key change state", "department get", "department list", "rota get", "rota set", "rota try", "setting get", "faq add", "faq list",
		"faq picture", "upload", "canned list", "mail list", "mail test", "mail code", "staff list", "staff namesakes", "library link", "library list",
		"library unowned", "library plan",
		"reload", "webhook list", "webhook test",
	},
}

// TestEachAdminCommand: a new command has to join one of the groups above, and those that show patrons' data write an entry to the audit log.
func TestEachAdminCommand(t *testing.T) {
	newest(t, config.Default(), func(ctx context.Context, n *Node, cfg config.Config) {
		all := slices.Sorted(maps.Keys(n.handlers()))
		var known []string
		for _, commands := range adminCommands {
			known = append(known, commands...)
		}
		slices.Sort(known)
		if !slices.Equal(all, known) {
			t.Errorf("the socket has\n%q\nthe table\n%q", all, known)
		}
		if err := n.directory.Replace(ctx, adminActor(), "", directory.Encode([]desk.Patron{{Last: "Quill", First: "Ada", Email: "ada@patron.example"}})); err != nil {
			t.Fatal(err)
		}
		noted := func(what, of string) (found int) {
			err := n.store.View(ctx, adminActor(), func(r desk.Reader) error {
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
		var r PatronsResult
		if err := ctl.Call(ctx, cfg.Desk.Dir, "patrons list", PatronsArgs{Name: "Quill"}, &r); err != nil || r.Total != 1 || noted(desk.AuditRead, desk.AuditDirectory) != 1 {
			t.Errorf("patrons list: %+v, %v, %d entries", r, err, noted(desk.AuditRead, desk.AuditDirectory))
		}
		target := filepath.Join(t.TempDir(), "ada.zip")
		if _, err := ExportPerson(ctx, cfg.Desk.Dir, "ada@patron.example", target, func(string, int64, int64) {}); err != nil || noted(desk.AuditExported, "person") != 1 {
			t.Errorf("export person: %v, %d entries", err, noted(desk.AuditExported, "person"))
		}
	})
}

// newest runs a node until its desk is at the newest feature level, and then f.
func newest(t *testing.T, cfg config.Config, f func(context.Context, *Node, config.Config)) {
	t.Helper()
	cfg.Desk.Dir, cfg.HTTP.Listen, cfg.XMPP.Listen = t.TempDir(), "127.0.0.1:0", ""
	if err := os.WriteFile(filepath.Join(cfg.Desk.Dir, KeyFile), make([]byte, 32), 0o600); err != nil {
		t.Fatal(err)
	}
	var log lockedText
	running(t, cfg, &log, func(ctx context.Context, n *Node, _ chan<- config.Config) {
		for n.store.Consensus.Level() < desk.Level { // it is rising
			if !lifetime.Sleep(ctx, 20*time.Millisecond) { // between two looks; ctx limits the wait
				t.Fatal(ctx.Err())
			}
		}
		f(ctx, n, cfg)
	})
}

// TestStaffAddressCommand connects people with their accounts on the library's own XMPP server, which isn't there at the moment.
func TestStaffAddressCommand(t *testing.T) {
	cfg := config.Default()
	cfg.XMPP.Component = config.Component{Server: testenv.FreeAddr(t), Domain: "desk.library.example", Secret: "x", StaffDomain: "library.example"}
	newest(t, cfg, func(ctx context.Context, n *Node, cfg config.Config) {
		if err := n.doAsAdmin(ctx, &desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference"}}); err != nil {
			t.Fatal(err)
		}
		call := func(command string, args, answer any) {
			t.Helper()
			if err := ctl.Call(ctx, cfg.Desk.Dir, command, args, answer); err != nil {
				t.Fatalf("%s %+v: %v", command, args, err)
			}
		}
		for _, account := range []string{"ana", "ben", "mia"} {
			var added DeviceResult
			if call("staff add", StaffArgs{Account: account}, &added); !added.Unconnected || added.Address != account+"@library.example" {
				t.Errorf("%s was added: %+v", account, added)
			}
		}
		for _, tc := range []struct {
			args  AddressArgs
			state desk.AddressState
			at    string
		}{
			{AddressArgs{Account: "ana"}, desk.AddressNew, "ana@library.example"},
			{AddressArgs{Account: "ana", Usual: true}, desk.AddressConnected, "ana@library.example"},
			{AddressArgs{Account: "ana", Address: "A.Lima@Library.example"}, desk.AddressConnected, "a.lima@library.example"},
			{AddressArgs{Account: "ben", Refuse: true}, desk.AddressRefused, "ben@library.example"},
			{AddressArgs{Everybody: true}, desk.AddressConnected, "library.example"},
			{AddressArgs{Account: "mia"}, desk.AddressConnected, "mia@library.example"},
			{AddressArgs{Account: "ben"}, desk.AddressRefused, "ben@library.example"},
		} {
			var got AddressResult
			if call("staff address", tc.args, &got); got.State != tc.state || got.Address != tc.at {
				t.Errorf("%+v: got %+v", tc.args, got)
			}
		}
		var people []StaffResult
		call("staff list", nil, &people)
		for i, want := range []string{"a.lima@library.example", "", "mia@library.example"} {
			if people[i].Address != want {
				t.Errorf("%s is at %q, want %q", people[i].Account, people[i].Address, want)
			}
		}
	})
}

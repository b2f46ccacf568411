// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestStaffAddresses(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	admin := desk.Actor{Kind: desk.AdminKind, ID: "local"}
	node := desk.NodeActor("n0")

	for _, tc := range []struct {
		name string
		by   desk.Actor
		do   desk.Command
		want *desk.Error
		is   desk.StaffAddress // ana's, afterwards
	}{
		{"asked", node, &desk.RecordSubscription{Account: "ana", Subscription: desk.Asked}, nil, desk.StaffAddress{Account: "ana", Subscription: desk.Asked}},
		{
			"another address is asked anew", admin, &desk.SetStaffAddress{Account: "ana", Address: "a.ruiz@library.example"}, nil,
			desk.StaffAddress{Account: "ana", Address: "a.ruiz@library.example"},
		},
		{
			"an answer from the old one", node, &desk.RecordSubscription{Account: "ana", Subscription: desk.Subscribed}, nil,
			desk.StaffAddress{Account: "ana", Address: "a.ruiz@library.example"},
		},
		{
			"subscribed", node, &desk.RecordSubscription{
				Account:      "ana",
				Address:      "a.ruiz@library.example",
				Subscription: desk.Subscribed,
			}, nil,
			desk.StaffAddress{Account: "ana", Address: "a.ruiz@library.example", Subscription: desk.Subscribed},
		},
		{
			"the same address again", admin, &desk.SetStaffAddress{Account: "ana", Address: "a.ruiz@library.example"}, nil,
			desk.StaffAddress{Account: "ana", Address: "a.ruiz@library.example", Subscription: desk.Subscribed},
		},
		{"somebody else's", admin, &desk.SetStaffAddress{Account: "ben", Address: "a.ruiz@library.example"}, &desk.Error{Code: desk.Exists, Field: "address"}, desk.StaffAddress{}},
		{"a full address", admin, &desk.SetStaffAddress{Account: "ana", Address: "ana@library.example/pc"}, &desk.Error{Code: desk.Invalid, Field: "address"}, desk.StaffAddress{}},
		{"a domain", admin, &desk.SetStaffAddress{Account: "ana", Address: "library.example"}, &desk.Error{Code: desk.Invalid, Field: "address"}, desk.StaffAddress{}},
		{"nobody", admin, &desk.SetStaffAddress{Account: "nobody"}, &desk.Error{Code: desk.NotFound, Field: "account"}, desk.StaffAddress{}},
		{"an operator", desk.StaffActor("ana", "s"), &desk.SetStaffAddress{Account: "ana"}, &desk.Error{Code: desk.NotAllowed}, desk.StaffAddress{}},
		{"what is no subscription", node, &desk.RecordSubscription{Account: "ana", Subscription: "maybe"}, &desk.Error{Code: desk.Invalid, Field: "subscription"}, desk.StaffAddress{}},
		{"the usual address", admin, &desk.SetStaffAddress{Account: "ana"}, nil, desk.StaffAddress{Account: "ana"}},
	} {
		_, err := s.Do(t.Context(), desk.Request{Actor: tc.by, Command: tc.do})
		if tc.want != nil {
			if !errors.Is(err, tc.want) {
				t.Errorf("%s: got %v, want %v", tc.name, err, tc.want)
			}
			continue
		}

		must(t, err)
		must(t, s.View(t.Context(), node, func(r desk.Reader) error {
			got := r.StaffAddress("ana", "library.example")
			if got != tc.is {
				t.Errorf("%s: got %+v", tc.name, got)
			}
			return nil
		}))

	}
}

// A JID on the library's server belongs to an account only after an admin has linked it.
func TestAdminsLinkStaffJIDs(t *testing.T) {
	const domain = "library.example"
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	admin := desk.Actor{Kind: desk.AdminKind, ID: "local"}
	node := desk.NodeActor("n0")
	do := func(by desk.Actor, c desk.Command) {
		t.Helper()
		_, err := s.Do(t.Context(), desk.Request{Actor: by, Command: c})
		must(t, err)
	}
	state := func(account string, want desk.AddressState) {
		t.Helper()
		must(t, s.View(t.Context(), node, func(r desk.Reader) error {
			x := r.StaffAddress(account, domain)
			if x.State != want {
				t.Errorf("%s is %q, want %q", account, x.State, want)
			}
			return nil
		}))
	}
	do(admin, &desk.SetStaffAddress{Account: "ana"})
	do(node, &desk.RecordSubscription{Account: "ana", Subscription: desk.Subscribed})
	state("ana", desk.AddressConnected)
	state("ben", desk.AddressNew)

	do(node, &desk.RecordUnlinkedJID{Account: "ana"}) // she is connected
	do(node, &desk.RecordUnlinkedJID{Account: "ben"})
	state("ana", desk.AddressConnected)
	state("ben", desk.AddressWaiting)
	do(admin, &desk.SetStaffAddress{Account: "ben"})
	state("ben", desk.AddressConnected)

	do(admin, &desk.SetStaffAddress{Account: "ben", Refuse: true})
	do(node, &desk.RecordUnlinkedJID{Account: "ben"})
	do(node, &desk.RecordSubscription{Account: "ben", Subscription: desk.Subscribed})
	state("ben", desk.AddressRefused)

	state("lena", desk.AddressNew)
	do(node, &desk.RecordUnlinkedJID{Account: "lena"})
	do(admin, &desk.SetSetting{Setting: desk.Setting{Name: desk.StaffDomainSetting, Value: domain}})
	state("lena", desk.AddressConnected)
	state("dora", desk.AddressConnected)
	state("ben", desk.AddressRefused)
	do(node, &desk.RecordSubscription{Account: "lena", Subscription: desk.Asked})
	do(admin, &desk.SetSetting{Setting: desk.Setting{Name: desk.StaffDomainSetting, Value: "other.example"}})
	state("lena", desk.AddressConnected) // she had her chats there
	state("dora", desk.AddressNew)
}

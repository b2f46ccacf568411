// SPDX-License-Identifier: Apache-2.0

package router

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
)

// TestRevokedDeviceIsSignedOut: on every node, at once, also when another device gets its name;
// other devices stay.
func TestRevokedDeviceIsSignedOut(t *testing.T) {
	h := newTestDesk(t, 2)
	here := h.online("ana", 0)
	there := h.online("ana", 1)
	ben := h.online("ben", 0)
	phone, err := auth.Derive("ana", "phone", "another password", []byte("salt of ana"), 4096)
	if err != nil {
		t.Fatal(err)
	}

	h.do(desk.StaffActor("ana", ""), &desk.AddDevice{Device: *phone}) // ends nothing
	here.write(bot, "status")
	here.receive(bot, "You have 0 chats")
	h.do(desk.StaffActor("ana", ""), &desk.RevokeDevice{Account: "ana", Device: "laptop"})
	here.ExpectStreamError("not-authorized")
	there.ExpectStreamError("not-authorized")
	ben.write(bot, "status")
	ben.receive(bot, "You have 0 chats")
}

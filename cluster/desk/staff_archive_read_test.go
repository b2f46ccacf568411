// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// A former owner can still read a transferred chat, but non-participants cannot. Direct messages outlive
// their events.
func TestArchiveIsLimitedToParticipants(t *testing.T) {
	s := claimed(t)
	must(t, s.Connect("ben"))
	ana := desk.StaffActor("ana", desktest.SessionID("ana"))
	ben := desk.StaffActor("ben", desktest.SessionID("ben"))

	as := func(who desk.Actor, c desk.Command) {
		t.Helper()
		_, err := do(t, s, desk.Request{Actor: who, Command: c})
		must(t, err)
	}

	read := func(who desk.Actor, f desk.ArchiveFilter) (n int) {
		t.Helper()
		f.Limit = 50
		must(t, s.View(t.Context(), who, func(r desk.Reader) error {
			found, _, err := r.Archive(f)
			n = len(found)
			if errors.Is(err, &desk.Error{Code: desk.NotFound}) {
				return nil
			}
			return err
		}))

		return n
	}

	as(ana, &desk.PostChatMessage{Chat: 1, Kind: desk.TextMessage, Text: "Hello, I am looking."})
	as(ana, &desk.SendDirectMessage{To: "ben", Body: "Can you take 1?"})
	chat := desk.ArchiveFilter{Chat: 1}
	pair := desk.ArchiveFilter{Colleague: "ana"}
	if n := read(ben, chat); n != 0 {
		t.Errorf("ben reads %d messages of a chat that he has no part in", n)
	}

	as(ana, &desk.TransferChat{Chat: 1, To: "ben"})
	as(ben, &desk.AcceptTransfer{Chat: 1})
	if a, b := read(ana, chat), read(ben, chat); a == 0 || a != b {
		t.Errorf("ana reads %d messages and ben %d", a, b)
	}

	all := read(ben, desk.ArchiveFilter{})
	must(t, s.Advance(8*24*time.Hour))
	as(desk.NodeActor("n0"), &desk.Expire{})
	if n := read(ben, desk.ArchiveFilter{}); n != 1 || all <= n || read(ben, pair) != 1 || read(ben, chat) == 0 {
		t.Errorf("ben reads %d of %d a week later", n, all)
	}
}

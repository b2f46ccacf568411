// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/board"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// frameRight is the expected effect of a socket frame on a waiting chat in the user's department.
type frameRight struct {
	frame string
	with  stafftest.Object // besides the chat
	does  effect
}

// frameRights lists every frame type. Trainees and higher roles may send them all. In another
// department, only an admin's frames read or change anything.
var frameRights = []frameRight{
	{frame: "decline", with: stafftest.Object{}, does: nothing}, // it rings on for the others
	{frame: "drop", with: stafftest.Object{}, does: nothing},
	{frame: "duty", with: stafftest.Object{"on": true}, does: nothing},
	{frame: "form", with: stafftest.Object{"command": "claim"}, does: nothing},
	{frame: "got", with: stafftest.Object{"seq": 1 << 40}, does: nothing},
	{frame: "mark", with: stafftest.Object{"seq": 1}, does: nothing},
	{frame: "moved", with: stafftest.Object{"seq": 1}, does: nothing},
	{frame: "older", with: stafftest.Object{"rows": 60}, does: nothing},
	{frame: "open", with: stafftest.Object{}, does: reads},
	{frame: "ping", with: stafftest.Object{}, does: nothing},
	{frame: "run", with: stafftest.Object{"command": "claim", "values": stafftest.Object{}}, does: changes},
	{frame: "say", with: stafftest.Object{"text": "Hello"}, does: nothing}, // it isn't theirs yet
	{frame: "show", with: stafftest.Object{"show": "online"}, does: nothing},
	{frame: "shut", with: stafftest.Object{}, does: nothing},
	{frame: "tell", with: stafftest.Object{"to": "ben", "text": "Lunch?"}, does: nothing},
	{frame: "typing", with: stafftest.Object{"on": true}, does: nothing},
	{frame: "used", with: stafftest.Object{"text": "hours"}, does: nothing},
}

// Every socket frame type is checked for every role, on chats inside and outside the user's
// department.
func TestEachFrameForEachRole(t *testing.T) {
	rights := slices.Clone(frameRights)
	for _, kind := range board.FrameTypes() {
		i := slices.IndexFunc(rights, func(r frameRight) bool { return r.frame == kind })
		if i < 0 {
			t.Errorf("frame %s is missing from frameRights", kind)
			continue
		}

		right := rights[i]
		rights = slices.Delete(rights, i, i+1)
		for role := trainee; role <= admins; role++ {
			for _, department := range []string{"reference", "digital"} {
				want := right.does
				if department != "reference" && role < admins {
					want = nothing
				}
				if got := tryFrame(t, right, role, department); got != want {
					t.Errorf("%s as %s in %s: it %s, want %s", kind, role, department, got, want)
				}
			}
		}
	}

	for _, r := range rights {
		t.Errorf("frameRights lists the unknown frame %s", r.frame)
	}
}

// tryFrame sends a frame about the waiting chat of a department, and returns what that does.
func tryFrame(t *testing.T, right frameRight, role desk.Role, department string) effect {
	t.Helper()
	v := stafftest.NewLive(t)
	d := stafftest.FillDepartment(v.Library, department)
	b := v.OpenBoard(v.Session(stafftest.AccountsByRole()[role]), stafftest.Object{"show": "online"})
	b.Send(stafftest.Object{"type": "ping"})
	b.WaitFor("pong")
	b.Past = nil
	before := departmentState(d)
	f := stafftest.Object{"type": right.frame, "id": "frame-0001", "chat": d.Waiting}
	maps.Copy(f, right.with)

	b.Send(f)
	b.Send(stafftest.Object{"type": "ping"}) // frames are taken in order
	for pongs := 1; ; {
		got, err := b.Frame()
		if err != nil {
			t.Fatal(err)
		}

		if kind := got["type"]; kind == "chat" || kind == "line" || kind == "answer" || kind == "form" {
			if strings.Contains(fmt.Sprint(got), d.Word) {
				return reads
			}
		} else if kind == "pong" {
			if right.frame == "ping" && pongs == 1 {
				pongs++
				continue
			}
			break
		}
	}

	if departmentState(d) != before {
		return changes
	}
	return nothing
}

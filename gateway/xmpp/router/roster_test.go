// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"fmt"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
)

func (h *testDesk) setOperator(account, name string) {
	h.t.Helper()
	p := desk.Staff{Account: account, Name: name, PublicName: name, Role: desk.RoleOperator}
	if err := h.Admin(&desk.SetStaff{Staff: p}); err != nil {
		h.t.Fatal(err)
	}
}

func TestStaffChangeCostIsConstant(t *testing.T) {
	const colleagues = 1000
	h := newTestDesk(t, 1)
	for i := range colleagues {
		h.setOperator(fmt.Sprint("p", i), "Pat")
	}

	m, err := h.routers[0].acquireMember(h.ctx, "ana")
	if err != nil {
		t.Fatal(err)
	}
	defer h.routers[0].releaseMember(m)

	m.await(h.ctx, func(ctx context.Context) {
		got := testing.AllocsPerRun(100, func() { m.handle(ctx, desk.Event{Kind: desk.StaffChanged, Staff: "p1"}) })
		if got >= colleagues {
			t.Errorf("one change took %.0f allocations, want fewer than one per colleague", got)
		}
	})
}

func TestStaffChangeKeepsOwnGroups(t *testing.T) {
	const jid = "pat@" + domain
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	assertPush := func(want string) {
		t.Helper()
		item := ana.expectPush(jid)
		got := item.Attr("name") + "/" + item.Child(xmpp.NSRoster, "group").Content() + "/" + item.Attr("subscription")
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}

	h.setOperator("pat", "Pat")
	assertPush("Pat/" + groupStaff + "/both")

	ana.Send("<iq type='set' id='s'><query xmlns='jabber:iq:roster'><item jid='" + jid + "'><group>Lunch</group></item></query></iq>")
	assertPush("Pat/Lunch/both")

	h.setOperator("pat", "Patricia")
	assertPush("Patricia/Lunch/both")

	if err := h.Admin(&desk.DisableStaff{Account: "pat"}); err != nil {
		t.Fatal(err)
	}
	assertPush("/Lunch/none")
}

// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
)

func (h *testDesk) setStaffNotice(d desk.Department, text string) {
	h.t.Helper()
	d.StaffNotice = text
	d.StaffNoticeUntil = h.Now().Add(72 * time.Hour)
	if err := h.Admin(&desk.SetDepartment{Department: d}); err != nil {
		h.t.Fatal(err)
	}
}

// goOnline is like online, but leaves the bot's first messages unread.
func (h *testDesk) goOnline(account string, node int) *staffClient {
	s := h.signIn(account, node)
	s.Send("<presence/>")
	return s
}

// assertBriefed checks the beginnings of the messages about duty, out-of-office dates and notices that
// a client has got since the last call.
func (h *testDesk) assertBriefed(s *staffClient, want ...string) {
	h.t.Helper()
	const ping = "<ping xmlns='urn:xmpp:ping'/>" // unlike sync, ask keeps the messages before its answer
	s.ask("", "get", ping)
	h.waitDispatched(0)
	h.routers[0].member(s.name).await(h.ctx, func(context.Context) {})
	s.ask("", "get", ping)

	var got []string
	for _, el := range s.early {
		body := xmpp.Body(el)
		if strings.HasPrefix(body, "You are online") || strings.HasPrefix(body, "You are out") || strings.Contains(body, "Notice for staff") {
			got = append(got, body)
		}
	}
	s.early = nil
	if !slices.EqualFunc(got, want, strings.HasPrefix) {
		h.t.Errorf("%s got %q, want %q", s.name, got, want)
	}
}

func TestBriefingFollowsGoingOnlineOnceADay(t *testing.T) {
	const (
		online = "You are online"
		away   = "You are out of office until Thursday 10 September."
		drill  = "Notice for staff of Reference: Fire drill"
	)
	h := newTestDesk(t, 1)
	reference := desk.Department{ID: "reference", Name: "Reference", Default: true}
	h.setStaffNotice(reference, "Fire drill")
	h.do(desk.StaffActor("lena", ""), &desk.SetOutOfOffice{Account: "ana", OutOfOffice: desk.OutOfOffice{Until: h.Now().Add(72 * time.Hour)}})

	ana := h.goOnline("ana", 0)
	h.assertBriefed(ana, online, away, drill)
	h.assertBriefed(h.goOnline("dora", 0), online)

	ana.write(bot, "off")
	ana.write(bot, "on")
	h.assertBriefed(ana, online)

	// Ana is online already, so her duty state does not change.
	h.setStaffNotice(reference, "No drill")
	ana.write(bot, "on")
	h.assertBriefed(ana, online, "Notice for staff of Reference: No drill")
	h.setStaffNotice(reference, "Fire drill at two")
	h.assertBriefed(h.goOnline("ana", 0), drill+" at two")
	h.assertBriefed(ana, drill+" at two")

	ana.write(bot, "off")
	h.assertBriefed(ana)
	h.Jump(23 * time.Hour)
	ana.write(bot, "on")
	h.assertBriefed(ana, online, away, drill)
}

func TestBriefingOutsideOpeningHours(t *testing.T) {
	for ticketsOnly, want := range map[bool][]string{false: nil, true: {"Notice for staff of Digital: Fire drill"}} {
		h := newTestDesk(t, 1)
		h.setStaffNotice(desk.Department{ID: "digital", Name: "Digital", TicketsOnly: ticketsOnly}, "Fire drill")
		h.do(desk.NodeActor("n0"), &desk.SetCalendar{Calendar: desk.Calendar{Department: "digital"}})
		h.assertBriefed(h.goOnline("dora", 0), want...)
	}
}

// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package board

import (
	"errors"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestNewPageContinuesStandby(t *testing.T) {
	s := newPresenceFixture(t)
	id := strings.Repeat("a", 64)
	if err := errors.Join(
		s.store.Admin(&desk.RaiseLevel{Level: desk.Level}),
		s.store.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.PushSetting, Value: desk.SettingOn}}),
	); err != nil {
		t.Fatal(err)
	}
	s.do(desk.NodeActor("n0"), &desk.OpenWebSession{Hash: id, Account: "ana"})
	s.do(desk.NodeActor("n0"), &desk.SetWebPushSubscription{ID: id, Account: "ana", Session: id, Sealed: []byte("x")})

	s.do(desk.StaffActor("ana", ""), &desk.SetDuty{On: true, For: time.Hour})
	s.leave(s.one, s.open(s.one, desk.ShowOnline))
	if got := s.duty(); got != desk.DutyOn {
		t.Errorf("with the page closed: got %q, want on", got)
	}

	page := s.open(s.two, desk.ShowNone)
	if got := page.currentShow(); got != desk.ShowOnline {
		t.Errorf("on a new page: got %q, want online", got)
	}

	if err := s.two.setShow(t.Context(), page, desk.ShowNone); err != nil {
		t.Fatal(err)
	}
	s.leave(s.two, page)
	if got := s.duty(); got != desk.DutyGone {
		t.Errorf("after going offline: got %q, want gone", got)
	}
}

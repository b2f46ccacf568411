// SPDX-License-Identifier: Apache-2.0

package push

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestReadDeadlineIsReportedAsTimeout(t *testing.T) {
	got := explain(fmt.Errorf("authentication failed: %w", os.ErrDeadlineExceeded))
	if want := "did not respond in time"; !strings.Contains(got.Error(), want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestRevokedDeviceStopsFailing(t *testing.T) {
	s := NewXMPP(XMPPConfig{Node: "n0"}, newFixture(t, true).Store, fixedLeader{})
	s.settle(t.Context(), &desk.PushDevice{Account: "ben", Device: "phone"}, errors.New("refused"))

	for _, device := range []string{"laptop", "phone"} {
		s.handle(t.Context(), desk.Event{Kind: desk.DeviceChanged, Staff: "ben", Value: device})
		if got := s.Problem(time.Now()); (got == "") != (device == "phone") {
			t.Errorf("after revoking the %s: got problem %q, want one until the phone is revoked", device, got)
		}
	}
}

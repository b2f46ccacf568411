// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestSMSFault(t *testing.T) {
	outcomes := map[byte]desk.ReportSMS{
		'-': {State: desk.OutFailed, Why: "error 1"},
		'?': {State: desk.OutFailed, Why: "phone off", Explained: true},
		'q': {State: desk.OutSent, Why: "no carrier", AtGateway: true},
		's': {State: desk.OutSent},
		'+': {State: desk.OutDelivered},
	}

	for _, c := range []struct {
		texts []string // an outcome, and the phone's last digit
		later time.Duration
		want  string
	}{
		{[]string{"-1", "-2"}, 0, ""},
		{[]string{"?1", "?1", "?1"}, time.Hour, ""},
		{[]string{"?1", "?2", "-3"}, 0, "error 1"},
		{[]string{"-1", "-2", "+3", "-4"}, 0, ""},
		{[]string{"-1", "-2", "-3", "s4"}, 0, "error 1"},
		{[]string{"-1", "-2", "-3", "s4"}, desk.MaxRefusalAge, ""},
		{[]string{"-1"}, desk.MaxRefusalAge, "error 1"},
		{[]string{"q1"}, 0, "no carrier"},
	} {
		d := newSMSDesk(t)
		for _, text := range c.texts {
			report := outcomes[text[0]]
			report.Number = libraryPhone
			report.Ref = d.reply(d.do(incomingSMS("+44770090037"+text[1:], "Hello")).Ticket)
			d.claim(report.Ref)
			d.do(&report)
		}

		now := d.store.Now().Add(c.later)
		got, err := desk.Get(t.Context(), d.store, byNode, func(r desk.Reader) string { return r.SMSFault(r.SMSNumbers()[0], now) })
		if err != nil || got != c.want {
			t.Errorf("%v, %v later: got %q, %v, want %q", c.texts, c.later, got, err, c.want)
		}
	}
}

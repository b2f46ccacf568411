// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"errors"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

type checkedGateway struct {
	SMSGateways
	result error
}

func (g checkedGateway) Check(context.Context, string) error { return g.result }

type gatewayWarning struct{ error }

func (w gatewayWarning) Warning() string { return w.Error() }

func TestSMSWarningDoesNotFailTheTest(t *testing.T) {
	const number = "+12025550100"
	m := newManager(t)
	add := &desk.SetSMSNumber{New: true, Sealed: []byte("sealed"), Settings: desk.SMSSettings{
		Number: number, Display: number, Gateway: desk.SMSTwilio, Department: "reference", DailyCap: 4,
	}}
	if _, err := m.Store.Do(t.Context(), desk.Request{Actor: m.Actor, Command: add}); err != nil {
		t.Fatal(err)
	}

	problem := errors.New("another webhook")
	got, err := m.TestSMSNumber(t.Context(), checkedGateway{result: gatewayWarning{problem}}, number)
	if err != nil || !strings.HasSuffix(got, "Warning: another webhook") {
		t.Errorf("got %q, %v, want a warning", got, err)
	}
	if _, err := m.TestSMSNumber(t.Context(), checkedGateway{result: problem}, number); err == nil {
		t.Error("an error does not fail the test")
	}
}

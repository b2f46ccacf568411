// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/testenv"
)

func TestOperatorsSeeThatMailFails(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	d := newMonitoredDesk(t)
	operator := d.newSearchUser("otto", desk.RoleOperator, department)
	warned := func() bool { return strings.Contains(operator.page("/tickets", nil), "Please tell an admin") }
	if warned() {
		t.Error("got a warning while mail works, want none")
	}

	imapFault(d)
	d.restart()
	testenv.Eventually(t, "the warning appears", warned)
}

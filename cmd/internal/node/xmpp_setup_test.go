// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"strings"
	"testing"

	"refdesk/cluster/testenv"
)

func TestPagesSayThatXMPPIsLocalOnly(t *testing.T) {
	testenv.Long(t)
	d := newAgingDesk(t, "xmpp.listen="+testenv.FreeAddr(t))
	d.setUpLibrary()

	for _, path := range []string{"/welcome", "/devices"} {
		if page := d.staffPage(path, nil); !strings.Contains(page, "xmpp.listen") {
			t.Errorf("%s: got no advice to set xmpp.listen: %s", path, page)
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"strings"
	"testing"

	"refdesk/cluster/testenv"
)

func TestPagesSayThatXMPPIsLocalOnly(t *testing.T) {
	testenv.Long(t)
	listen := testenv.FreeAddr(t)
	d := newAgingDesk(t, "xmpp.listen="+listen)
	d.setUpLibrary()

	if page := d.staffPage("/setup", nil); !strings.Contains(page, "listens only on "+listen) {
		t.Errorf("the checklist doesn't name %s: %s", listen, page)
	}

	for _, path := range []string{"/welcome", "/devices"} {
		if page := d.staffPage(path, nil); !strings.Contains(page, "xmpp.listen") {
			t.Errorf("%s: got no advice to set xmpp.listen: %s", path, page)
		}
	}
}

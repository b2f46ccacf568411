// SPDX-License-Identifier: Apache-2.0

package node

import (
	"strings"
	"testing"

	"refdesk/cluster/consensus"
)

// Without a majority there is no new digest check. That isn't the fault of the node on which somebody asks.
func TestVerifyNamesTheNodesThatAreDown(t *testing.T) {
	r := VerifyResult{Of: "n0"}
	r.compare([]consensus.NodeDigest{{ID: "n0"}, {ID: "n1"}, {ID: "n2"}})
	said := strings.Join(r.Objections, "\n")
	if strings.Contains(said, "n0") || !strings.Contains(said, "can't confirm anything") || !strings.Contains(said, "n1") || !strings.Contains(said, "n2") {
		t.Errorf("it objects:\n%s", said)
	}
}

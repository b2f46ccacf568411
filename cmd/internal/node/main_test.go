// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"testing"

	"refdesk/gateway/auth/kdf/kdftest"
)

func TestMain(m *testing.M) {
	// The real hash forces a garbage collection, here of all the nodes that run in this process. On a
	// busy machine, that can take longer than an admin command may.
	kdftest.UseCheapHash()
	m.Run()
}

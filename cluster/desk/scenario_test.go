// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestScenarios(t *testing.T) { desktest.RunScenariosAt(t, "testdata/scenarios", desk.Level) }

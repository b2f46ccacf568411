// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestMain(m *testing.M) { stafftest.Main(m) }

// SPDX-License-Identifier: Apache-2.0

package console

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestHandoverProposesNothingAfterWarning(t *testing.T) {
	sr := runScript(t, "sally: !assign 2 me; mail 2 from kim@example.org: Any news?")
	sr.s.mustDo(staff("ben"), &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: sr.s.Now().Add(48 * time.Hour)}})

	sr.assertTalk("sally: !handover ben", "Assign ticket 2 to Ben: !assign 2 @ben")
	sr.assertTalk("sally: !ok", "nothing is proposed")
	sr.assertTalk("sally: !assign 2 @ben", "Ticket 2 is now assigned to Ben.")
}

// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserReloadNamesUnsentFile(t *testing.T) {
	t.Parallel()
	s, mia, _, open := twoChats(t, stafftest.NewLive(t, lastingSessions))
	open(mia)
	const attach = `((chosen) => {
		chosen.items.add(new File(["x"], "map.txt"));
		$("#pane-file").files = chosen.files;
		$("#pane-file").dispatchEvent(new Event("change"));
	})(new DataTransfer())`
	const attached = `all("#pane-files li").length === 1 && $("#pane-files bdi")`
	s.Run(attach)
	s.WaitFor(attached)
	s.WaitFor(stafftest.WarnsOnLeave)

	s.Run(`BeforeUnloadEvent.prototype.preventDefault = () => {}, location.reload()`)
	s.WaitFor(`$("#pane-files")?.textContent.includes("map.txt is no longer attached") && $("#pane-text").placeholder === "Reply to Mia"`)
	s.Run(attach)
	s.WaitFor(attached)
}

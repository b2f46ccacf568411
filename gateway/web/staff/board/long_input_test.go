// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"strings"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

func TestBrowserOverlongTextIsKeptAndRefused(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v)
	s.Open("/devices")
	s.Run(`window.field = $("#public_name"), field.value = "` + strings.Repeat("a", 99) + `", field.focus(), true`)

	s.Press("bc")
	s.WaitFor(`field.value.length === 101 && !field.form.checkValidity() && field.validationMessage.includes("100")`)
	s.Press("\b")
	s.WaitFor(`field.value.length === 100 && field.form.checkValidity()`)
}

func TestBrowserChangedFileMustBeAttachedAgain(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	s, _ := startShift(t, v, "Mia")
	s.Run(`$("#pane-file").files = ` + webtest.Files("list.txt", "Emma") + `.files, $("#pane-file").dispatchEvent(new Event("change"))`)
	s.WaitFor(`$("#pane").textContent.includes("list.txt")`)

	s.Run(`Blob.prototype.arrayBuffer = () => Promise.reject(new DOMException("changed", "NotReadableError")), true`)
	s.Say("Here is the list.")
	s.WaitFor(`$("#pane").textContent.includes("list.txt is no longer attached")`)
}

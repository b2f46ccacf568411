// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserDraftForAnotherPatronNeedsAChoice(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	root := v.IngestPatronMail("1", "Is there a scan?")
	part := v.IngestPatronMail("2", "What do I owe?")
	ana := v.As("ana")
	ana.Post(stafftest.TicketURL(part)+"/requester", "email", "zed@uni.example")
	ana.Post(stafftest.TicketURL(part)+"/kept", "text", "Dear Zed,")
	ana.Post(stafftest.TicketURL(part)+"/merge", "into", fmt.Sprint(root))

	// The saved text returns to its ticket while its author is still typing.
	page := openAtLaptopSize(t, v, stafftest.TicketURL(root))
	page.WaitFor(`$("#text").value === "Dear Zed,"`)
	ana.Post(stafftest.TicketURL(part) + "/unmerge")
	page.TypeIn("#text", "Dear Zed, you owe 6.")
	page.WaitFor(`$("#text").value === "you owe 6." && $(".draft-state").textContent === "Draft saved"`)

	page.Click("#reply .main")
	page.WaitFor(`$("#written-for")?.textContent.includes("zed@uni.example") && !$("#reply [name=to]:checked")`)
	page.WaitFor(`$("#wrong").textContent.includes("check who this draft is for")`)

	page.Click("#reply [name=to]")
	page.Click("#reply .main")
	page.WaitFor(`!$("#written-for") && $("#text").value === ""`)
	page.Open(stafftest.TicketURL(part))
	page.WaitFor(`$("#text").value === "Dear Zed,"`)
}

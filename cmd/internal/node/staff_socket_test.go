// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/coder/websocket"
	"github.com/coder/websocket/wsjson"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// openPageOf connects a page that names an account, with the admin's cookie. It returns a function
// that waits for a frame of a type.
func (d *agingDesk) openPageOf(account string) (await func(kind string) string) {
	return d.openPage(map[string]any{"account": account})
}

// openPage is like openPageOf, with the given fields in its hello.
func (d *agingDesk) openPage(hello map[string]any) (await func(kind string) string) {
	ctx, cancel := context.WithTimeout(d.t.Context(), testenv.Timeout)
	d.t.Cleanup(cancel)

	r := &http.Request{Header: http.Header{"Origin": {"http://" + d.cfg.HTTP.StaffHost}}}
	for _, cookie := range d.cookies {
		r.AddCookie(cookie)
	}
	conn, _, err := websocket.Dial(ctx, "ws://"+d.cfg.HTTP.Listen+"/board/socket", &websocket.DialOptions{
		Host: d.cfg.HTTP.StaffHost, HTTPHeader: r.Header, Subprotocols: []string{"refdesk.board.v1"},
	})
	d.must(err)
	d.t.Cleanup(func() { _ = conn.CloseNow() })
	hello["type"] = "hello"
	hello["page"] = d.newID()
	d.must(wsjson.Write(ctx, conn, hello))

	return func(kind string) string {
		for {
			_, frame, err := conn.Read(ctx)
			d.must(err)
			if strings.HasPrefix(string(frame), `{"type":"`+kind+`"`) {
				return string(frame)
			}
		}
	}
}

func TestStaffSocketChecksAccountAndListsHeldText(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.assertText(d.openPageOf("ana")("error"), "other-account")

	await := d.openPageOf("admin")
	await("held")
	d.as("admin", &desk.HoldText{Chat: 1, Text: "Hi Leo", Why: "slip"})
	d.assertText(await("held"), "Hi Leo", `"expires":`)
	d.as("admin", &desk.DiscardHeldText{Chat: 1})
	d.assertText(await("dropped"), `"chat":1`)
	if frame := await("held"); strings.Contains(frame, "Hi Leo") {
		t.Errorf("list after discarding = %s, want it empty", frame)
	}
}

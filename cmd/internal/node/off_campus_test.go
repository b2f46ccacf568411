// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

func TestBotProposesOffCampusLinks(t *testing.T) {
	const (
		link    = "https://www.jstor.org/stable/1"
		proxied = "https://proxy.uni.example/login?qurl=https%3A%2F%2Fwww.jstor.org%2Fstable%2F1"
	)
	d := newChatMailDesk(t)
	d.waitForNewestLevel()
	d.typeInClient("desk", "!ticket #"+department+" kim@example.org Maps", "created ticket 1")
	d.assertOmits(d.typeInClient("t1", "Try "+link, "Draft to"), "!ok")

	d.saveForm("/off-campus", url.Values{"prefix": {"https://proxy.uni.example/login?url="}, "domains": {"jstor.org"}})
	d.typeInClient("t1", "Good luck.", "Use 1 off-campus link in your draft for the patron: !ok")
	d.typeInClient("t1", "!reply", "Try "+link+"\nGood luck.")
	d.assertOmits(d.typeInClient("t1", "!ok", "Try "+proxied+"\nGood luck."), "!ok")
	d.typeInClient("t1", "!send", "Sending")

	p := d.ask("", "Is there an article?")
	d.typeInClient("desk", fmt.Sprint("!claim ", p.chat), "is yours")
	window := fmt.Sprint("c", p.chat)
	d.typeInClient(window, "Yes: "+link, proxied+"\nSend that to the patron too: !ok")
	d.assertOmits(d.typeInClient(window, "!ok", `Sent: "`+proxied), "!ok")
	d.typeInClient(window, "!ok", "nothing is proposed")

	d.typeInClient(window, "www.jstor.org/stable/1", proxied)

	var got []string
	for _, m := range recordsOf[desk.ChatMessage](d.agingDesk) {
		if m.From == desk.FromStaff && m.Kind == desk.TextMessage {
			got = append(got, m.Text)
		}
	}
	if want := []string{"Yes: " + link, proxied, "www.jstor.org/stable/1"}; !slices.Equal(got, want) {
		t.Errorf("got the messages %q, want %q", got, want)
	}
}

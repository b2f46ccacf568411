// SPDX-License-Identifier: Apache-2.0

package router

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
)

// fillNode gives ana items in a PEP node, whose IDs are format with the numbers from 1 to count.
func (h *testDesk) fillNode(node, format string, count int) {
	for n := 1; n <= count; n++ {
		h.do(desk.StaffActor("ana", ""), &desk.SetAccountData{
			Namespace: nodeNamespace(node),
			Item:      fmt.Sprintf(format, n),
			Data:      []byte("<x xmlns='urn:example'/>"),
		})
	}
}

// assertItems checks how many items a node has, and that the given IDs are among them.
func (s *staffClient) assertItems(node string, count int, ids ...string) {
	s.t.Helper()
	items := s.ask("", "get", itemsOf(node)).String()
	if got := strings.Count(items, "<item "); got != count {
		s.t.Errorf("%s: got %d items, want %d", node, got, count)
	}
	for _, id := range ids {
		if !strings.Contains(items, "id='"+id+"'") {
			s.t.Errorf("%s lacks %s", node, id)
		}
	}
}

func TestReadMarkersAreTrimmed(t *testing.T) {
	const at = "@chat." + domain
	h := newTestDesk(t, 1)
	h.fillNode(nodeBookmarks, "room%d@rooms.example", 300)
	h.fillNode(nodeMarkers, "line%d"+at, 1)
	h.fillNode(nodeMarkers, "c%d"+at, 699)

	ana := h.signIn("ana", 0)
	ana.assertItems(nodeMarkers, 255, "line1"+at, "c446"+at, "c699"+at)

	const many = "<field var='pubsub#max_items'><value>max</value></field>"
	for _, id := range []string{t1, "c1000" + at} {
		ana.ask("", "set", publish(nodeMarkers, id, "<displayed xmlns='"+nodeMarkers+"'/>", many))
		ana.assertItems(nodeMarkers, 255, id, "line1"+at, "c447"+at)
	}

	ana.ask("", "set", publish(nodeBookmarks, "tea@rooms.example", "<conference xmlns='"+nodeBookmarks+"'/>", many))
	ana.assertItems(nodeBookmarks, 301)
}

func TestRefusedAvatarKeepsTheOldOne(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.signIn("ana", 0)
	setAvatar := func(id string, size int, want string) {
		t.Helper()
		data := "<data xmlns='" + xmpp.NSAvatarData + "'>" + strings.Repeat("A", size) + "</data>"
		if got := ana.ask("", "set", publish(xmpp.NSAvatarData, id, data, "")).Attr("type"); got != want {
			t.Errorf("%s: got %s, want %s", id, got, want)
		}
	}

	setAvatar("old", 9000, "result")
	setAvatar("large", 58_000, "error")
	ana.assertItems(xmpp.NSAvatarData, 1, "old")

	h.fillNode(nodeBookmarks, "room%d@rooms.example", desk.MaxAccountItems-1)
	setAvatar("new", 9000, "result")
	ana.assertItems(xmpp.NSAvatarData, 1, "new")
}

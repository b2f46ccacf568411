// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/jobs"
)

// A plan decodes only the records that pass a filter, and chats are filtered apart from tickets.
func TestErasureFindsEachSpelling(t *testing.T) {
	d := newErasureDesk(t)
	d.connect("ana")
	spellings := []string{
		"TOVE HALLBERG", "Tové Hällberg", "Tove\u0301 Hallberg", "Hallberg, Tove", "Tove **Hallberg**", "Tov&eacute; Hallberg",
		"https://x.test/?q=Tov%C3%A9%20Hallberg", "https://x.test/people/tove-hallberg", "TOVE@Patron.test", "https://x.test/?to=tove%40patron.test",
	}

	var chats []uint64
	for _, spelling := range spellings {
		chats = append(chats, d.chatAbout("Ask "+spelling+" please"))
		d.ingest(0, "kim@patron.test", "Ask "+spelling+" please")
	}
	d.chatAbout("Ask Tove at Hallberg Road")

	preview := d.countErasingTove()
	if got, want := len(preview.Matches), 2*len(spellings); got < want {
		t.Errorf("got %d matches, want at least %d: %q", got, want, preview.Matches)
	}
	if got := d.eraseTove().EraseTally; got != preview.EraseTally {
		t.Errorf("erased %+v, want %+v as in the preview", got, preview.EraseTally)
	}

	for _, chat := range chats {
		page := d.staffPage(fmt.Sprint("/chats/", chat), nil)
		d.assertShows(page, "[redacted]")
		d.assertOmits(page, "allberg", "ällberg", "ALLBERG", "atron.test")
	}
}

func TestErasureCoversRecordsWrittenAfterPreview(t *testing.T) {
	d := newErasureDesk(t)
	d.connect("ana")
	if preview := d.countErasingTove(); preview.Tickets != 1 || preview.Mentions != 0 {
		t.Fatalf("got the preview %+v, want one ticket and no mentions", preview)
	}

	d.ingest(0, tove.Email, "And my DVDs?")
	mention := d.chatAbout("Is TOVÉ HALLBERG in?")
	similar := d.chatAbout("Is Tove K. Hallberg in?")

	result := d.eraseTove()
	if result.Tickets != 2 || !slices.Contains(result.Review.Chats, similar) {
		t.Errorf("got %+v, want two tickets erased, and chat %d to review", result, similar)
	}
	d.assertShows(d.staffPage(fmt.Sprint("/chats/", mention), nil), "Is [redacted] in?")
}

func (d *agingDesk) countErasingTove() adminapi.ErasePreview {
	d.t.Helper()
	preview, err := jobs.Run[adminapi.ErasePreview](d.t.Context(), d.cfg.Desk.Dir, "erase count", tove, func(string, int64, int64) {})
	d.must(err)
	return preview
}

// chatAbout opens an anonymous patron's chat, and returns its number.
func (d *agingDesk) chatAbout(question string) uint64 {
	d.t.Helper()
	open := &desk.OpenChat{ID: "1", Department: department, Question: question}
	return d.do(desk.PatronActor(d.newID()), open).Chat
}

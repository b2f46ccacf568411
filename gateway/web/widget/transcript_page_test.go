// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// mailTranscriptTo requests a chat's transcript link for an address, and returns the link's path.
func (h *testDesk) mailTranscriptTo(chat, token, email string) string {
	h.t.Helper()
	if a := h.call(post, "/api/v1/chats/"+chat+"/transcript", token, obj{"email": email}); a.status != http.StatusNoContent {
		h.t.Fatalf("transcript request = %d %s, want 204", a.status, a.body)
	}
	return h.lastMailedLink()
}

// assertLinks checks on every node which transcript links work. The others must have been replaced.
func (h *testDesk) assertLinks(works map[string]bool) {
	h.t.Helper()
	for node := range h.urls {
		for path, want := range works {
			status, _, body := h.page(node, path)
			opens := status == http.StatusOK && strings.Contains(body, "Secret")
			replaced := status == http.StatusGone && strings.Contains(body, "newer request") && !strings.Contains(body, "Secret")
			if opens != want || replaced == want {
				h.t.Fatalf("node %d: got %d %s, want a link that works: %t", node, status, body, want)
			}
		}
	}
}

func TestNewerRequestReplacesTranscriptLink(t *testing.T) {
	h := newTestDesk(t, options{nodes: 2, limits: Limits{Questions: 20}})
	chat, token, _ := h.openIn("en", "Secret words")
	first := h.mailTranscriptTo(chat, token, "mia@gmial.com")
	h.mailTranscriptTo(chat, token, "MIA@gmial.com")
	h.assertLinks(map[string]bool{first: true})

	h.post.refuse(&desk.Error{Code: desk.Busy, Field: "email"})
	if a := h.call(post, "/api/v1/chats/"+chat+"/transcript", token, obj{"email": "mia@gmail.com"}); a.code() != web.CodeThrottled {
		t.Fatalf("got %d %s, want 429", a.status, a.body)
	}
	h.assertLinks(map[string]bool{first: true})

	h.post.refuse(nil)
	second := h.mailTranscriptTo(chat, token, "mia@gmail.com")
	h.assertLinks(map[string]bool{first: false, second: true})

	h.mailTranscriptTo(chat, token, "mia@gmial.com")
	h.assertLinks(map[string]bool{first: true, second: false})
}

func TestReplacedAddressEndsTranscriptLink(t *testing.T) {
	for name, change := range map[string]func(chat uint64, email string) desk.Command{
		"in the chat":        func(n uint64, email string) desk.Command { return &desk.SetContact{Chat: n, Email: email} },
		"in the ticket form": func(n uint64, email string) desk.Command { return &desk.OpenTicket{Chat: n, Email: email} },
		"on the ticket": func(n uint64, email string) desk.Command {
			return &desk.SetTicketRequester{Ticket: n + 1, Email: email}
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := newTestDesk(t, options{nodes: 2})
			chat, token, n := h.openIn("en", "Secret words")
			h.call(post, "/api/v1/chats/"+chat+"/contact", token, obj{"email": "mia@gmial.com"})
			h.as("ana", &desk.ClaimChat{Chat: n})
			h.as("ana", &desk.OpenTicket{Chat: n})
			link := h.mailTranscriptTo(chat, token, "mia@gmial.com")

			assertReplaced := func(want bool) {
				t.Helper()
				h.assertLinks(map[string]bool{link: !want})

				var status chatStatus
				a := h.call(get, "/api/v1/chats/"+chat, token, nil)
				a.decode(t, &status)
				if status.EmailReplaced != want || strings.Contains(string(a.body), "okafor") {
					t.Errorf("got %s, want email_replaced %t and no new address", a.body, want)
				}
			}

			h.as("ana", change(n, "Mia@gmial.com"))
			assertReplaced(false)
			h.as("ana", change(n, "okafor@uni.example"))
			assertReplaced(true)

			h.as("ana", change(n, "mia@gmial.com"))
			h.assertLinks(map[string]bool{link: true})

			other := h.mailTranscriptTo(chat, token, "home@example.org")
			h.as("ana", change(n, "okafor@uni.example"))
			h.assertLinks(map[string]bool{link: false, other: true})
		})
	}
}

// Links that were emailed below level 17 name no address, so they are never replaced.
func TestTranscriptLinksOfLevel16KeepWorking(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("en", "Secret words")
	h.as("ana", &desk.ClaimChat{Chat: n})

	key := h.services[0].cfg.Links
	replaced := h.mailTranscriptTo(chat, token, "mia@gmial.com")
	until, fields, _ := key.Verify(transcriptPurpose, strings.TrimPrefix(replaced, transcriptPath), 4)
	old := transcriptPath + key.Sign(transcriptPurpose, until, fields[:3]...)

	latest := h.mailTranscriptTo(chat, token, "home@example.org")
	h.assertLinks(map[string]bool{old: true, replaced: false, latest: true})
}

func TestTranscriptPageOffersStaffFiles(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("en", "Hello")
	h.as("ana", &desk.ClaimChat{Chat: n})
	own := h.decodeUpload(h.upload(chat, token, "f1", "passport.txt", "content"))
	stored, err := desk.Read(t.Context(), h.store, desk.NodeActor("n0"), func(rd desk.Reader) (*desk.File, error) { return rd.ChatMessageFile(n, 2) })
	if err != nil {
		t.Fatal(err)
	}

	send := func(id, name string) desk.Result {
		return h.as("ana", &desk.PostFile{Chat: n, File: strings.Repeat(id, len(stored.ID)), Hash: stored.Hash, Name: name, Type: stored.Type, Size: stored.Size})
	}
	send("a", "maps & plans.txt")
	h.as("ana", &desk.RedactChatMessage{Chat: n, MessageNumber: send("b", "wrong.txt").MessageNumber})

	_, _, page := h.page(0, h.mailTranscript(chat, token))
	_, link, _ := strings.Cut(page, `Ana: <a href="`)
	url, _, _ := strings.Cut(link, `"`)
	if strings.Count(page, "/f/") != 1 || !strings.Contains(link, ">File: maps &amp; plans.txt</a>\n") || !strings.Contains(page, "You: File: passport.txt\n") {
		t.Fatalf("got %s, want a link only to the file that staff did not remove", page)
	}
	if status, content := h.read(url); status != http.StatusOK || content != "content" || url == own.File {
		t.Errorf("GET %s = %d %q, want the file", url, status, content)
	}

	text := string(h.call(get, "/api/v1/chats/"+chat+"/transcript", token, nil).body)
	if !strings.Contains(text, "Ana: File: maps & plans.txt\n") || strings.Contains(text, "/f/") {
		t.Errorf("got %s, want plain text that only names the files", text)
	}
}

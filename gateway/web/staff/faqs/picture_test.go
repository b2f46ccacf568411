// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// Leads can upload an image for an FAQ. Other file types and uploads by operators are rejected.
func TestPictureInAnAnswer(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	p := lena.Upload("/faqs/pictures/add", "picture-key-1", "Floor_plan [1].png", string(webtest.Picture(20)))
	var got struct{ URL string }
	if err := json.Unmarshal([]byte(p.Body), &got); err != nil || !strings.HasPrefix(got.URL, "picture:") {
		t.Fatalf("got %d %s, want the image's URL", p.Status, p.Body)
	}

	lena.PostAndFollow("/faqs/new", "question", "Where are the maps?", "answer", "Here:\n\n![Floor plan 1]("+got.URL+")", "state", "published").AssertContains(t, http.StatusOK, "Where are the maps?")
	if p := l.As("ana").Get("/faqs/where-are-the-maps"); !strings.Contains(p.Body, `alt="Floor plan 1"`) || !strings.Contains(p.Body, "/f/") {
		t.Errorf("the FAQ page lacks the picture: %s", p.Body)
	}
	if p := lena.Upload("/faqs/pictures/add", "picture-key-2", "plan.pdf", "%PDF-1.7"); p.Status != http.StatusUnprocessableEntity || !strings.Contains(p.Body, "PNG, JPEG") {
		t.Errorf("PDF upload: got %d %s, want 422 and the accepted formats", p.Status, p.Body)
	}
	if p := l.As("ana").Upload("/faqs/pictures/add", "picture-key-3", "a.png", string(webtest.Picture(20))); p.Status != http.StatusForbidden {
		t.Errorf("upload by an operator: status = %d, want 403", p.Status)
	}
}

// Dropping an image on the FAQ editor asks for its description, uploads it and inserts its Markdown.
func TestBrowserPictureInAnAnswer(t *testing.T) {
	t.Parallel()
	b := stafftest.NewScreen(t, stafftest.NewLive(t))
	b.SignIn("lena")
	b.Open("/faqs/new")
	showMarkdownBox(b)
	const drop = `(async () => {
		const canvas = document.createElement("canvas");
		canvas.width = canvas.height = 40;
		canvas.getContext("2d").fillRect(0, 0, 40, 40);
		const data = new DataTransfer();
		data.items.add(new File([await new Promise((f) => canvas.toBlob(f))], "opening_hours.png", {type: "image/png"}));
		$("#answer").value = "See here:";
		$("#answer").setSelectionRange(9, 9);
		$("#answer").dispatchEvent(new DragEvent("drop", {dataTransfer: data, bubbles: true, cancelable: true}));
	})()`
	const asks = `$("#image-dialog:modal") && document.activeElement.id === "image-description"`

	b.Run(drop)
	b.WaitFor(asks)
	b.Say(" ")
	b.WaitFor(`$("#image-description").validity.valueMissing && ` + asks)
	b.CheckLayout("faq-image")
	b.Press(kb.Escape)
	b.WaitFor(`document.activeElement.id === "answer" && $("#answer").value === "See here:"`)

	b.Run(drop)
	b.WaitFor(asks)
	b.Say("ساعات العمل [2027] *")
	b.WaitFor(`$("#answer").value.startsWith("See here:\n\n![") && document.activeElement.id === "answer"`)
	b.WaitFor(`$("#rendered img")?.alt === "ساعات العمل [2027] *"`)

	b.Run(`$("#answer").dispatchEvent(new ClipboardEvent("paste", {bubbles: true, clipboardData: ` + webtest.Files("notes.txt", "x") + `}))`)
	b.WaitFor(`$("#answer-note").textContent.startsWith("Not added: notes.txt") && !$("dialog[open]")`)
}

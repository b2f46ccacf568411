// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web/webtest"
)

// pick chooses files as the button's dialog does.
func (b chatDriver) pick(pairs ...string) {
	b.run(`$("#file").files = ` + webtest.Files(pairs...) + `.files, $("#file").dispatchEvent(new Event("change"))`)
}

// staffFile sends a file as a member of staff.
func (h *testDesk) staffFile(account string, chat uint64, name, kind, content string) {
	h.t.Helper()
	hash, size, err := h.blobs.Put(context.Background(), strings.NewReader(content), desk.MaxFile)
	if err != nil {
		h.t.Fatal(err)
	}

	h.as(account, &desk.PostFile{
		Chat: chat,
		File: strings.Repeat("s", 22) + name[:1],
		Hash: hash,
		Name: name,
		Type: kind,
		Size: uint64(size),
	})
}

// blockingBlobs are the desk's files, whose uploads may be held up.
type blockingBlobs struct{ h *testDesk }

func (x blockingBlobs) Put(ctx context.Context, r io.Reader, limit int64) (string, int64, error) {
	if hold := x.h.hold.Load(); hold != nil {
		x.h.held.Add(1)
		defer x.h.held.Add(-1)
		select {
		case <-*hold:
		case <-ctx.Done():
			return "", 0, ctx.Err()
		}
	}
	return x.h.blobs.Put(ctx, r, limit)
}

func (x blockingBlobs) Open(ctx context.Context, hash string) (io.ReadSeekCloser, int64, error) {
	return x.h.blobs.Open(ctx, hash)
}

// walkFiles goes through sending and getting files.
func walkFiles(h *testDesk, b chatDriver, at func(state string)) {
	picture := string(webtest.Picture(480))
	b.ask("What is this mountain on my postcard?")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.hold.Store(new(make(chan struct{})))
	b.pick("postcard from the attic, front side.png", picture)
	b.until(`$(".line.patron progress") && $("#file-note").textContent.includes("postcard")`)
	at("file-sending")
	close(*h.hold.Swap(nil))
	b.until(`$(".line.patron .file img") && $(".line.patron .file img").complete && $(".line.patron .file img").naturalWidth === 480`)
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 2`)
	h.staffFile("ana", n, "Die höchsten Berge – خريطة.pdf", "application/pdf", "%PDF-1.7 …")
	h.staffFile("ana", n, "mountain.png", "image/png", picture)
	b.until(`d.querySelectorAll(".line.staff .file").length === 2 && $(".line.staff img").complete`)
	at("files")
	b.pick("empty.txt", "")
	b.until(`$("#compose-error").textContent.includes("empty.txt is empty") || $("#compose-error").textContent.includes("empty.txt")`)
	at("file-refused")
	b.run(`d.dispatchEvent(Object.assign(new DragEvent("dragover", {dataTransfer: ` + webtest.Files("a", "b") + `, cancelable: true})))`)
	b.until(`$(".dropping")`)
	at("file-dropping")
	b.run(`d.dispatchEvent(new DragEvent("dragleave"))`)
	b.run(`$("#end").click(), $("#end-yes").click(), $("#again").click()`)
}

// Files can be picked, pasted, dropped and cancelled, and uploads and links survive a failover.
func TestBrowserFiles(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{nodes: 2})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Hello")
	n := h.lastChat(desk.Waiting)
	h.as("ana", &desk.ClaimChat{Chat: n})
	b.pick("one.txt", "first", "two.txt", "second")
	b.until(`d.querySelectorAll(".line.patron a.file").length === 2 && !$("progress")`)
	b.run(`$("#text").dispatchEvent(new ClipboardEvent("paste", {clipboardData: ` + webtest.Files("pasted.png", string(webtest.Picture(60))) + `, cancelable: true}))`)
	b.until(`d.querySelectorAll(".line.patron a.file").length === 3`)
	b.run(`d.dispatchEvent(new DragEvent("drop", {dataTransfer: ` + webtest.Files("dropped.txt", "fourth") + `, cancelable: true}))`)
	b.until(`d.querySelectorAll(".line.patron a.file").length === 4 && d.querySelectorAll('[data-tick="sent"]').length === 5`)

	// One that is removed never reaches staff.
	h.hold.Store(new(make(chan struct{})))
	b.pick("regretted.txt", "oh no")
	b.until(`$("progress")`)
	testenv.Eventually(t, "the upload reaches the desk", func() bool { return h.held.Load() == 1 })
	b.run(`$(".file button").click()`)
	b.until(`!$("progress") && d.activeElement === $("#text")`)
	testenv.Eventually(t, "the desk drops the upload", func() bool { return h.held.Load() == 0 })
	close(*h.hold.Swap(nil))

	// The node goes. The page sends by the other, and its files are read there.
	h.kill(0)
	b.pick("after.txt", "fifth")
	b.until(`d.querySelectorAll(".line.patron a.file").length === 5 && d.querySelectorAll('[data-tick="sent"]').length === 6`)
	port := h.urls[1][strings.LastIndexByte(h.urls[1], ':'):]
	b.until(`[...d.querySelectorAll("a.file")].every((a) => a.host === "files.localhost` + port + `")`)
	var got []string
	err := h.store.View(t.Context(), desk.NodeActor("test"), func(rd desk.Reader) error {
		files, err := rd.ChatFiles(n)
		for _, f := range files {
			got = append(got, f.Name)
		}
		return err
	})
	if want := "one.txt,two.txt,pasted.png,dropped.txt,after.txt"; err != nil || strings.Join(got, ",") != want {
		t.Errorf("the desk has %v (%v)", got, err)
	}
}

func TestBrowserSentPictureIsNotDownloaded(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Navigate(h.urls[0] + "/chat/reference")
	b.ask("What is this?")

	b.pick("photo.png", string(webtest.Picture(480)))
	b.until(`$(".file img").naturalWidth === 480 && $("a.file").hostname === "files.localhost"`)
	if b.isTrue(`performance.getEntriesByName($("a.file").href).length`) {
		t.Error("the page downloaded the picture that it had just sent")
	}
}

// Cancelling an upload between retries does not block the next one.
func TestBrowserFileRemovedBetweenRetries(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Hello")

	b.run(`(() => {
		const send = XMLHttpRequest.prototype.send;
		XMLHttpRequest.prototype.send = function () { // the first try gets no answer
			XMLHttpRequest.prototype.send = send;
			this.dispatchEvent(new ProgressEvent("loadend"));
			setTimeout(() => ($(".file button").click(), (window.takenBack = true)));
		};
	})()`)

	b.pick("regretted.txt", "oh no")
	b.until(`window.takenBack`)
	b.pick("next.txt", "better")
	b.until(`d.querySelectorAll(".line.patron a.file").length === 1 && $(".line.patron a.file").textContent.includes("next.txt") && !$("progress")`)
}

// The page shows the error if the server rejects a large upload before reading its body.
func TestBrowserFileRefused(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{limits: Limits{Files: 1, FileEvery: time.Hour}})
	b := newBrowser(t)
	b.Do(chromedp.Navigate(h.urls[0] + "/chat/reference"))
	b.ask("Hello")
	const large = `(() => { const d = new DataTransfer(); d.items.add(new File([new Uint8Array(9e6).fill(65)], "large.txt")); return d })()`
	pick := `$("#file").files = ` + large + `.files, $("#file").dispatchEvent(new Event("change"))`
	b.run(pick)
	b.until(`d.querySelectorAll('[data-tick="sent"]').length === 2`)
	b.run(pick)
	b.until(`$("#compose-error").textContent.includes("a lot of files at once")`)
	b.until(`!$("progress") && d.querySelectorAll(".line.patron").length === 2`)
}

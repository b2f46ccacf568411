// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"context"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cmd/internal/test/demotest"
)

// TestPictures takes the manual's screenshots from the demo and saves them in REFDESK_PICTURES.
func TestPictures(t *testing.T) {
	dir := os.Getenv("REFDESK_PICTURES")
	if dir == "" {
		t.Skip("REFDESK_PICTURES is not set")
	}
	r := start(t, 1, "--sample-data")
	captureLeadPages(t, r, dir)

	staff := startBrowser(t, r.Staff)
	staff.Do(chromedp.EmulateViewport(1280, 800))
	staff.signIn(r.Operator(t, "ana"))

	staff.capturePage(dir, "tickets", r.Staff+"/tickets", "Survey map of 1921")
	staff.capturePage(dir, "record", r.Staff+"/record", "Recently recorded")

	staff.openSampleTicket(r)
	staff.wait("the note is there", `document.querySelector("main").textContent.includes("free from two")`)
	staff.picture(dir, "ticket")

	staff.Do(chromedp.Navigate(r.Staff + "/search?q=late+fee"))
	staff.wait("hits", `document.querySelectorAll(".hit").length > 1`)
	staff.picture(dir, "search")

	// Ana's board, with a chat under way and people waiting.
	staff.Do(chromedp.Navigate(r.Staff + "/board"))
	staff.wait("the board can start", `$("start") && $("start").offsetParent`)
	staff.Click("#start") // by a real click, which lets the sound out
	staff.wait("ana is on", `/on/i.test($("duty").textContent)`)
	page := startBrowser(t, r.HTTP)
	page.Do(chromedp.EmulateViewport(1280, 800))
	page.capturePage(dir, "help-centre", r.HTTP+"/faq", "Popular questions")
	page.Do(chromedp.Navigate(r.HTTP))
	page.openWidget()
	page.typeInto("name", "Noor Rahman")
	page.typeInto("email", "noor.rahman@mail.example")
	page.ask("How do I get at the newspaper database from home?")
	staff.wait("the board rings", `document.querySelector("[accesskey=t]")`)
	staff.picture(dir, "ring")
	staff.click(`document.querySelector("[accesskey=t]")`)
	page.waitPhase("talking")
	staff.sayOnBoard("Hello Noor, this is Ana. Are you a student or a member of the public?")
	page.waitStaffMessage("Hello Noor, this is Ana. Are you a student or a member of the public?")
	page.say("A student, second year.")
	staff.sayOnBoard("Then sign in with your college account at https://library.example/news. Does that work?")
	page.waitStaffMessage("Then sign in with your college account at https://library.example/news. Does that work?")
	page.say("It does, I’m in. Thank you!")
	staff.sayOnBoard("!note told her about the newspapers workshop on Thursday")
	staff.wait("the note is there", `$("pane-lines").textContent.includes("workshop on Thursday")`)
	r.ask("Beatriz", "", "Is the reading garden open when it rains?")
	r.ask("", "", "where can i scan a whole book?")
	staff.wait("two wait", `document.querySelectorAll("#lists .chat-row").length >= 3`)
	staff.wait("their page is read", `$("pane-lines").textContent.includes("I’m in")`)
	staff.picture(dir, "board")
	page.picture(dir, "chat")

	captureFirstShift(r, staff, dir)
}

// captureFirstShift takes the remaining screenshots of "Your first shift". staff has a chat open.
func captureFirstShift(r *runningDemo, staff *browser, dir string) {
	staff.t.Helper()
	staff.Click("#answers-open")
	staff.wait("replies are listed", `$("answers-list").children.length > 1`)
	staff.picture(dir, "saved-replies")
	staff.Click("#answers-shut")

	staff.Click(`#pane-do > [data-command=close]`)
	staff.wait("the closing form is open", `$("dock-form").open`)
	staff.picture(dir, "close-chat")

	staff.capturePage(dir, "missed", r.Staff+"/missed", "Dismiss")
	staff.capturePage(dir, "end-shift", r.Staff+"/sign-out/chats", "Hand over and sign out")
}

// captureLeadPages takes the screenshots of the pages that leads use.
func captureLeadPages(t *testing.T, r *runningDemo, dir string) {
	t.Helper()
	lead := startBrowser(t, r.Staff)
	lead.Do(chromedp.EmulateViewport(1280, 800))
	lead.signIn(r.Operator(t, "lena"))

	// The calendar scrolls to the current time, which may hide the names of the morning shifts.
	lead.Do(chromedp.Navigate(r.Staff + "/rota/reference"))
	lead.wait("the calendar has loaded", `document.readyState === "complete" && document.querySelector("main .now")`)
	lead.wait("the calendar starts at 8:00", `[...document.querySelectorAll("main *")].some((e) => (e.scrollTop = 320, e.scrollTop === 320))`)
	lead.picture(dir, "rota")

	lead.Do(chromedp.Navigate(r.Staff + sampleFAQPath))
	lead.waitForFAQEditor()
	lead.picture(dir, "faq-editor")

	lead.capturePage(dir, "faqs", r.Staff+"/faqs", "New FAQ")
	lead.capturePage(dir, "custom-fields", r.Staff+"/departments/reference/fields", "READ")
	lead.capturePage(dir, "widget", r.Staff+"/widget", "Embed codes")
	lead.capturePage(dir, "statistics", r.Staff+"/figures", "Annual summary")
}

// capturePage opens url and takes a screenshot once the page contains text.
func (b *browser) capturePage(dir, name, url, text string) {
	b.t.Helper()
	b.Do(chromedp.Navigate(url))
	b.waitText(text)
	b.picture(dir, name)
}

// ask opens a chat as a patron on the API.
func (r *runningDemo) ask(name, email, question string) *demotest.Patron {
	r.T.Helper()
	p := demotest.NewPatron([]string{r.HTTP}, 0)
	if err := p.OpenAs(context.Background(), "reference", question, map[string]string{"name": name, "email": email}); err != nil {
		r.T.Fatal(err)
	}
	return p
}

// picture writes what the browser shows, in light colours, as a PNG of at most 256 of them.
func (b *browser) picture(dir, name string) {
	b.t.Helper()
	b.Prefers("prefers-color-scheme", "light")
	// A scripted Enter leaves its line break in the box that a typed one does not.
	if _, err := eval[bool](b, `((t) => { if (t) { t.value = ""; t.style.blockSize = ""; t.blur(); } return true; })($("text"))`); err != nil {
		b.t.Fatal(err)
	}
	shot, err := chromedp.Run(b.Ctx, chromedp.CaptureScreenshot())
	if err != nil {
		b.t.Fatal(err)
	}
	full, err := png.Decode(bytes.NewReader(shot))
	if err != nil {
		b.t.Fatal(err)
	}
	few := image.NewPaletted(full.Bounds(), commonest(full))
	draw.Draw(few, full.Bounds(), full, full.Bounds().Min, draw.Src)
	var out bytes.Buffer
	if err := (&png.Encoder{CompressionLevel: png.BestCompression}).Encode(&out, few); err != nil {
		b.t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, name+".png"), out.Bytes(), 0o644); err != nil {
		b.t.Fatal(err)
	}
}

// commonest returns the 256 colours that a picture has most of.
func commonest(m image.Image) color.Palette {
	count := map[color.RGBA]int{}
	for y := m.Bounds().Min.Y; y < m.Bounds().Max.Y; y++ {
		for x := m.Bounds().Min.X; x < m.Bounds().Max.X; x++ {
			r, g, b, _ := m.At(x, y).RGBA()
			count[color.RGBA{uint8(r>>8) &^ 3, uint8(g>>8) &^ 3, uint8(b>>8) &^ 3, 255}]++
		}
	}
	all := make([]color.RGBA, 0, len(count))
	for c := range count {
		all = append(all, c)
	}
	slices.SortFunc(all, func(a, b color.RGBA) int { return count[b] - count[a] })
	var out color.Palette
	for _, c := range all[:min(256, len(all))] {
		out = append(out, c)
	}
	return out
}

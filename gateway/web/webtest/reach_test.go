// SPDX-License-Identifier: Apache-2.0

package webtest

import (
	"net/url"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

func dataURL(page string) string {
	return "data:text/html," + url.PathEscape(`<!doctype html><body style="margin:0">`+page)
}

// checkReachExamples runs check on pages with and without faults, and checkFrame on the same pages
// in a cross-origin frame.
func checkReachExamples(t *testing.T, f *faults, navigate, check, checkFrame func(string)) {
	const (
		tall = `<div style="height:2000px"></div>`
		form = `<form>` + tall + `<button>Save</button></form>`
		pane = `<div style="height:100vh;overflow:auto">`
		menu = `<details open style="position:relative"><summary>Edit</summary><div class="dropdown-box" style="position:absolute;overflow:auto;overscroll-behavior:contain">` + form + `</div></details>`
	)

	for _, c := range []struct{ want, page string }{
		{"", form},
		{"", pane + form},
		{"", `<pre style="overflow:auto">` + strings.Repeat("wide ", 400)},
		{"", form + `<dialog id="d">` + form + `</dialog><script>d.showModal()</script>`},
		{"scrolls sideways", pane + `<p style="width:110%">Wide`},
		{"scrolls past its end", pane + tall + `<span style="position:absolute">Sent`},
		{"scrolls in one line", `<div style="height:30px;overflow:auto">` + tall},
		{"two scrollbars", `<h1>Chat</h1>` + pane + tall},
		{"scrolled away", `<div id="d" style="height:99px;overflow:hidden">` + tall + `</div><script>d.scrollTop = 50</script>`},
		{"menu adds a scrollbar", pane + menu},
		{"out of reach", pane + menu + tall + tall},
		{"out of reach", `<div style="height:99px;overflow:hidden">` + form},
		{"hidden by <footer>", form + `<footer style="position:fixed;inset:auto 0 0;height:50px">`},
	} {
		assertFound := func(check func(string), state string) {
			f.found = nil
			check(state)
			if got := strings.Join(f.found, "\n"); !strings.Contains(got, c.want) || (c.want == "") != (got == "") {
				t.Errorf("%s %s: found %q, want %q", state, c.page, got, c.want)
			}
		}

		navigate(dataURL(c.page))
		assertFound(check, "page")
		navigate(dataURL(`<iframe height="400" src="` + dataURL(c.page) + `"></iframe>`))
		assertFound(checkFrame, "frame")
	}
}

func TestReachFaultsAreFound(t *testing.T) {
	f := &faults{TB: t}
	b := Start(f)
	checkReachExamples(t, f, func(url string) { b.Do(chromedp.Navigate(url)) }, b.Reachable, b.ReachableInFrame)
}

func TestReachFaultsAreFoundInWebKit(t *testing.T) {
	f := &faults{TB: t}
	b := StartWebKit(f)
	b.Resize(PhoneWidth, PhoneHeight)
	checkReachExamples(t, f, b.Navigate, b.Reachable, func(state string) { b.ReachableInFrame(`document.querySelector("iframe")`, state) })
}

func TestScrollbarsTakeUpRoom(t *testing.T) {
	b := Start(t)
	b.Do(chromedp.Navigate(dataURL(`<div style="height:2000px">`)))
	if err := b.Until(`document.documentElement.clientWidth < innerWidth`); err != nil {
		t.Errorf("a long page has no scrollbar: %v", err)
	}
}

// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/gateway/web/webtest"
)

func TestBrowserCookieBannerLeavesAPanel(t *testing.T) {
	t.Parallel()
	const isPanel = `frame.offsetWidth === 392 && frame.offsetHeight >= 400 && frame.getBoundingClientRect().top >= 0 &&
		host.shadowRoot.elementFromPoint(innerWidth - 200, frame.getBoundingClientRect().bottom - 10) === frame`

	for _, height := range []int{130, 300} {
		t.Run(fmt.Sprint(height), func(t *testing.T) {
			site := newWebsite(t, false)
			site.pages["/"] = embedPage("widget.js", "") +
				fmt.Sprintf(`<div style="position:fixed;inset:auto 0 0;height:%dpx;z-index:2147483647">Cookies</div>`, height)
			b := newBrowser(t)
			b.Resize(webtest.LaptopWidth, webtest.LaptopHeight)
			b.Navigate(site.url)
			b.until(fmt.Sprintf(`button && button.getBoundingClientRect().bottom < innerHeight - %d`, height))

			b.run(`button.click()`)
			b.until(`!$("#close").hidden && ` + isPanel)
			b.ask("Do you have maps?")
			b.Navigate(site.url + "?page=2")
			b.until(`$(".line.patron") && ` + isPanel)

			for _, size := range [][2]int{{1200, 480}, {640, 298}, {webtest.PhoneWidth, webtest.PhoneHeight}} {
				b.Resize(size[0], size[1])
				b.until(`frame.offsetWidth === innerWidth && frame.offsetHeight === innerHeight`)
			}
		})
	}
}

func TestBrowserDoubleClickOnLauncherSendsNothing(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.pages["/"] = embedPage("widget.js", "")
	b := newBrowser(t)
	b.Resize(webtest.LaptopWidth, webtest.LaptopHeight)
	b.Navigate(site.url)
	b.until(`button`)
	click := func(count int) {
		b.Do(chromedp.MouseClickXY(webtest.LaptopWidth-90, webtest.LaptopHeight-55, chromedp.ClickCount(count)))
	}

	click(1)
	b.until(`!$("#close").hidden && d.activeElement === $("#question")`)
	b.press("A draft")
	b.run(`$("#start").addEventListener("submit", () => window.submitted = true)`)
	click(2)
	if b.isTrue(`window.submitted || d.activeElement !== $("#question")`) {
		t.Fatal("the second click reached Start chat")
	}

	click(1)
	b.until(`window.submitted`)
}

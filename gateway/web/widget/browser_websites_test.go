// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// website is a library's website, with pages from testdata/sites and those that a test adds.
type website struct {
	*testDesk
	url      string
	mu       sync.Mutex        // guards pages once a browser is loading them
	pages    map[string]string // by path; DESK stands for the desk's address
	policy   string            // its Content-Security-Policy
	reported string            // its Content-Security-Policy-Report-Only
	embedder string            // its Cross-Origin-Embedder-Policy
}

// neverLoads is a path at which a website doesn't answer.
const neverLoads = "/never.png"

// newWebsite starts a website and its desk. If apart is false both have the same origin, so that
// tests can look into the chat.
func newWebsite(t *testing.T, apart bool) *website {
	t.Helper()
	site := &website{pages: map[string]string{}}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == neverLoads {
			<-r.Context().Done()
			return
		}

		site.mu.Lock()
		page, ok := site.pages[r.URL.Path]
		site.mu.Unlock()
		if !ok {
			data, err := os.ReadFile(filepath.Join("testdata/sites", filepath.Base(r.URL.Path)+".html"))
			page = string(data)
			if err != nil {
				site.servers[0].Config.Handler.ServeHTTP(w, r)
				return
			}
		}

		address := site.urls[0]
		if !apart {
			address = ""
		}

		w.Header().Set("Content-Type", "text/html")
		w.Header().Set("Cross-Origin-Embedder-Policy", cmp.Or(site.embedder, "unsafe-none"))
		if site.reported != "" {
			w.Header().Set("Content-Security-Policy-Report-Only", site.reported)
		}
		if site.policy != "" {
			w.Header().Set("Content-Security-Policy", strings.ReplaceAll(site.policy, "DESK", address))
		}
		_, _ = fmt.Fprint(w, strings.ReplaceAll(page, "DESK", address))
	}))

	t.Cleanup(server.Close)
	site.url = server.URL
	site.testDesk = newTestDesk(t, options{titles: true, keeper: &fakeMultiKeeper{}, frame: func(c *web.Config) { c.Sites = []string{server.URL} }})
	return site
}

// stands is an expression: the button can be pressed, and covers nothing that has to stay in reach.
const stands = `(() => {
  if (!button || document.getAnimations().length) return false;
  const b = button.getBoundingClientRect();
  const covers = [...document.querySelectorAll("[data-keep]")].filter((e) => {
    const r = e.getBoundingClientRect();
    return e.checkVisibility({visibilityProperty: true}) && r.right > b.left && r.left < b.right && r.bottom > b.top && r.top < b.bottom;
  });
  return !covers.length && b.top >= 0 && b.left >= 0 && b.right <= innerWidth && document.elementFromPoint(b.left + b.width / 2, b.top + b.height / 2) === host;
})()`

// screenshot saves pictures of the page, light and dark, if REFDESK_SHOTS names a folder.
func (b *browser) screenshot(name string) {
	b.t.Helper()
	dir := os.Getenv("REFDESK_SHOTS")
	if dir == "" {
		return
	}

	for _, scheme := range []string{"dark", "light"} {
		b.Prefers("prefers-color-scheme", scheme)
		picture, err := chromedp.Run(b.Ctx, chromedp.CaptureScreenshot())
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, name+" "+scheme+".png"), picture, 0o600)
		}
		if err != nil {
			b.t.Error(err)
		}
	}
}

// The widget's button avoids a website's fixed elements, such as cookie banners.
func TestBrowserButtonAvoidsFixedElements(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	b := newBrowser(t)
	for _, name := range []string{"blacklight", "vufind", "dspace", "omeka", "primo", "wordpress"} {
		for _, size := range [][2]int64{{360, 640}, {390, 844}, {1280, 800}} {
			b.Do(chromedp.EmulateViewport(size[0], size[1]))
			b.Do(chromedp.Navigate(site.url + "/" + name))
			b.until(`document.querySelector("#agree") && ` + stands)
			b.screenshot(fmt.Sprintf("%s %d", name, size[0]))
			b.run(`document.querySelector("#agree").click()`)
			b.until(`innerHeight - button.getBoundingClientRect().bottom < 150 && ` + stands)
		}
	}
}

// A website's dialogs appear above both the button and the open chat.
func TestBrowserBelowDialogs(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	b := newBrowser(t)
	for _, name := range []string{"vufind", "primo"} {
		b.Do(chromedp.Navigate(site.url + "/" + name))
		b.until(stands)
		for _, open := range []bool{false, true} {
			if open {
				b.run(`button.click()`)
				b.until(`frame && frame.checkVisibility()`)
			}
			b.run(`document.querySelector("#sign-in").click()`)
			b.until(`document.elementFromPoint(button.getBoundingClientRect().x + 30, button.getBoundingClientRect().y + 20) !== host`)
			b.run(`document.querySelector("#leave").click()`)
			b.until(`document.elementFromPoint(button.getBoundingClientRect().x + 30, button.getBoundingClientRect().y + 20) === host`)
		}
	}
}

// newest returns the newest chat that waits.
func (s *website) newest() *desk.Chat {
	s.t.Helper()
	var chat *desk.Chat
	n := s.lastChat(desk.Waiting)
	if err := s.store.View(s.t.Context(), desk.NodeActor("test"), func(rd desk.Reader) (err error) {
		chat, err = rd.Chat(n)
		return err
	}); err != nil {
		s.t.Fatal(err)
	}

	return chat
}

// The widget survives a site replacing its body, as Turbo does, without being duplicated.
func TestBrowserExchangedPages(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	b := newBrowser(t)
	b.Do(chromedp.Navigate(site.url + "/blacklight"))
	b.until(stands)
	b.run(`button.click()`)
	b.until(`$("#question") && d.activeElement === $("#question")`)
	b.press("Where are")

	for _, change := range []string{
		`document.documentElement.replaceChild(document.createElement("body"), document.body)`,
		`document.body.innerHTML = "<main><h1>The next page</h1></main>"`,
		`document.body = document.createElement("body")`,
		`document.documentElement.replaceChildren(document.head, document.body)`, // this takes the button away, which comes back
	} {
		b.run(change)
		b.until(`document.querySelectorAll('[id^="refdesk:"]').length === 1 && frame.checkVisibility()`)
		if strings.Contains(change, "replaceChildren") {
			b.until(`$("#question") && !$("#start").hidden`)
			continue
		}
		if !b.isTrue(`$("#question").value === "Where are"`) {
			t.Errorf("the chat has lost what was written: %s", change)
		}
	}

	// Scripts in the body are exchanged as well, here for those of other departments.
	b.Do(chromedp.Navigate(site.url + "/wordpress"))
	b.until(`button`)
	for _, department := range []string{"digital", "reference"} {
		b.run(`(() => {
			const next = document.createElement("body"), script = document.createElement("script");
			script.src = "/widget.js";
			script.dataset.department = "` + department + `";
			next.append(script);
			document.documentElement.replaceChild(next, document.body);
		})()`)
		b.until(`document.querySelectorAll('[id^="refdesk:"]').length === 1 && host.id === "refdesk:` + department + `"`)
	}
}

// In a small window, the chat is modal and fills the visual viewport.
func TestBrowserSmallWindow(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	b := newBrowser(t)
	b.Inject(`if (window === top) {
		window.keyboard = Object.assign(new EventTarget(), {scale: 1, offsetTop: 0, height: innerHeight});
		Object.defineProperty(window, "visualViewport", {value: keyboard});
	}`)

	for _, size := range [][2]int64{{568, 320}, {320, 568}, {1280, 400}, {640, 400}} {
		b.Do(chromedp.EmulateViewport(size[0], size[1]))
		b.Do(chromedp.Navigate(site.url + "/blacklight"))
		b.until(stands)
		b.run(`button.click()`)
		b.until(`frame && frame.getBoundingClientRect().width === innerWidth && frame.getBoundingClientRect().height === innerHeight && d.activeElement === $("#question")`)
		b.run(`document.querySelector("#q").focus()`)
		if !b.isTrue(`document.activeElement === host && getComputedStyle(document.documentElement).overflow === "hidden"`) {
			t.Errorf("%v: the page behind the chat takes the focus, or scrolls", size)
		}

		b.screenshot(fmt.Sprintf("small %d", size[0]))
		b.run(`keyboard.height = 200, keyboard.offsetTop = 10, keyboard.dispatchEvent(new Event("resize"))`)
		b.until(`frame.getBoundingClientRect().height === 200 && frame.getBoundingClientRect().top === 10`)
		b.press("\x1b")
		b.until(`!frame.checkVisibility() && host.shadowRoot.activeElement === button && getComputedStyle(document.documentElement).overflow === "visible"`)
	}
}

// An open chat reopens on the next page without taking focus. On a phone it stays collapsed.
func TestBrowserNextPage(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	b := newBrowser(t)
	b.Do(chromedp.Navigate(site.url + "/blacklight"))
	b.until(stands)
	b.run(`button.click()`)
	b.ask("Where are the maps?")
	b.Do(chromedp.Navigate(site.url + "/omeka"))
	b.until(`frame && frame.checkVisibility() && $("#talk") && !$("#talk").hidden && d.querySelector(".line.patron")`)
	if !b.isTrue(`document.activeElement === document.body`) {
		t.Error("the chat has taken the focus on the next page")
	}

	b.Do(chromedp.EmulateViewport(390, 844))
	b.Do(chromedp.Navigate(site.url + "/blacklight"))
	b.until(`d && d.querySelector(".line.patron") && ` + stands)
	if b.isTrue(`frame.checkVisibility()`) {
		t.Error("the chat covers the next page on a phone")
	}

	b.run(`button.click()`)
	b.until(`d.activeElement === $("#text")`)
	b.Do(chromedp.Reload())
	b.until(`frame && frame.checkVisibility() && d.querySelector(".line.patron")`)
}

// Loaded as a module without data-department, the widget still reads its settings and tracks changes
// to the page's URL, title and fields.
func TestBrowserSettings(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	if err := site.store.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.ParametersSetting, Value: "docid"}}); err != nil {
		t.Fatal(err)
	}

	site.pages["/record"] = `<!doctype html><html lang="ES"><title>A record</title><h1>A record</h1>
		<script>refdesk = {offset: 90, fields: {record: "alma1", shelf: 7}}</script><script type="module" src="/widget.js" data-fields='{"record": "x", "format": "map"}'></script>`
	b := newBrowser(t)
	b.Do(chromedp.Navigate(site.url + "/record?docid=alma1&q=private"))
	b.until(`button && innerHeight - button.getBoundingClientRect().bottom === 90 && button.textContent === "Chatea con nosotros"`)
	b.run(`button.click()`)
	b.until(`$("#question") && d.activeElement === $("#question")`)

	// The page shows another record without being loaded.
	b.run(`refdesk.fields = {shelf: 7, get record() { window.told = true; return "alma2" }}, history.pushState(null, "", "?docid=alma2&q=private"), document.title = "Another record"`)
	b.run(`document.querySelector("h1").textContent = "Another record"`)
	b.until(`window.told`)
	b.ask("Is it in?")
	chat := site.newest()
	if chat.Department != "reference" || chat.PageURL != site.url+"/record?docid=alma2" || chat.PageTitle != "Another record" {
		t.Errorf("%s asks on %s (%s)", chat.Department, chat.PageURL, chat.PageTitle)
	}

	b.until(`d.querySelector('[data-tick="sent"]')`)
	b.until(`$(".line .text").textContent === "Is it in?" && $(".added").textContent === "Añadido por la página web:\nformat: map\nrecord: alma2\nshelf: 7"`)
}

// Two departments get separate, labelled buttons, and a duplicate embed is ignored.
func TestBrowserSeveralButtons(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, false)
	site.pages["/two"] = `<!doctype html><title>Two</title><h1>Two</h1><script src="/widget.js" data-department="reference"></script>
		<script src="/widget.js" data-department="digital" data-name="E-books"></script><script src="/widget.js" data-department="reference"></script>`
	b := newBrowser(t)
	b.Do(chromedp.Navigate(site.url + "/two"))
	b.until(`(() => {
		const at = [...document.querySelectorAll('[id^="refdesk:"]')].map((h) => h.shadowRoot.querySelector("button").getBoundingClientRect());
		return at.length === 2 && at[1].bottom < at[0].top;
	})()`)

	names := func(want string) {
		t.Helper()
		b.until(`[...document.querySelectorAll('[id^="refdesk:"]')].map((h) => h.shadowRoot.querySelector("button")).map((b) => b.ariaLabel ?? b.textContent).join() === "` + want + `"`)
	}

	names("Chat with us: reference,Chat with us: E-books")
	b.run(`button.click()`)
	b.ask("Where are the maps?")
	b.run(`button.click()`)
	b.Do(chromedp.Reload())
	b.until(`[...document.querySelectorAll('[id^="refdesk:"]')].filter((h) => h.shadowRoot.querySelector("iframe")?.contentDocument.querySelector("#start:not([hidden]), .line")).length === 2`)
	names("Back to your chat: reference,Chat with us: E-books")
}

// The widget works under a strict Content-Security-Policy, and falls back to a link if frames are
// forbidden.
func TestBrowserPolicies(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, true)
	site.pages["/"] = `<!doctype html><title>A library</title><h1>A library</h1>
		<script nonce="n">addEventListener("message", (m) => { if (m.data.type === "ready") document.documentElement.className = "ready" })</script><script nonce="n" src="DESK/widget.js" async></script>`
	b := newBrowser(t)

	for policy, framed := range map[string]bool{
		"default-src 'self'; script-src 'nonce-n' DESK; frame-src DESK; connect-src DESK":                               true,
		"default-src 'none'; script-src 'nonce-n' 'strict-dynamic'; frame-src DESK; require-trusted-types-for 'script'": true,
		"default-src 'self'; script-src 'nonce-n' DESK; connect-src DESK":                                               false,
	} {
		site.policy = policy
		b.Do(chromedp.Navigate(site.url))
		b.until(`button`)
		b.run(`button.click()`)

		if framed {
			b.until(`document.documentElement.className === "ready"`)
		} else {
			b.until(`host.shadowRoot.activeElement?.href?.startsWith("` + site.urls[0] + `/chat?lang=")`)
		}
	}

	// Only the script itself is allowed: the chat opens in a window of its own.
	site.policy = "default-src 'none'; script-src DESK/widget.js"
	b.Do(chromedp.Navigate(site.url))
	b.until(`button`)
	b.run(`document.addEventListener("click", (e) => e.target.href && (e.preventDefault(), document.title = e.target.href)), button.click()`)
	b.until(`document.title.startsWith("` + site.urls[0] + `/chat?lang=")`)
}

func TestBrowserReportOnlyPolicyKeepsChat(t *testing.T) {
	t.Parallel()
	site := newWebsite(t, true)
	site.reported = "default-src 'self'"
	site.pages["/"] = embedPage("widget.js", "")
	b := newBrowser(t)
	b.Inject(`addEventListener("securitypolicyviolation", (e) => window.reported ||= e.effectiveDirective === "frame-src")`)

	b.Navigate(site.url)
	b.until(`button && (button.click(), true)`)
	b.until(`window.reported && frame?.checkVisibility()`)
	b.inChat(`!$("#start").hidden`)
}

// countingListener counts the bytes that a server sends.
type countingListener struct {
	net.Listener
	sent *atomic.Int64
}

func (l countingListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	return countingConn{c, l.sent}, err
}

type countingConn struct {
	net.Conn
	sent *atomic.Int64
}

func (c countingConn) Write(b []byte) (int, error) {
	n, err := c.Conn.Write(b)
	c.sent.Add(int64(n))
	return n, err
}

// Until it is opened, the widget costs one request and at most 6,000 bytes, including headers.
func TestBrowserButtonIsLight(t *testing.T) {
	t.Parallel()
	const most = 6000
	site := newWebsite(t, true)
	var sent atomic.Int64
	address := httptest.NewUnstartedServer(site.servers[0].Config.Handler)
	address.Listener = countingListener{address.Listener, &sent}
	address.Start()
	t.Cleanup(address.Close)
	site.pages["/"] = `<!doctype html><title>A library</title><h1>A library</h1><script src="` + address.URL + `/widget.js" data-department="reference" async></script>`
	b := newBrowser(t)
	b.Do(chromedp.Navigate(site.url))
	b.until(`document.readyState === "complete" && ` + stands)
	t.Logf("the button costs %d bytes", sent.Load())
	if n := sent.Load(); n == 0 || n > most {
		t.Errorf("the button costs %d bytes, the limit is %d", n, most)
	}

	if !b.isTrue(`performance.getEntriesByType("resource").filter((r) => r.name.startsWith("` + address.URL + `")).length === 1`) {
		t.Error("the button makes more than one request")
	}

	b.run(`button.click()`)
	b.until(`frame && frame.checkVisibility()`)
	if sent.Load() < most {
		t.Error("the chat was counted before somebody opened it")
	}
}

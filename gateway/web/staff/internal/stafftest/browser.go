// SPDX-License-Identifier: Apache-2.0

package stafftest

import (
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/gateway/web/webtest"
)

// Browser is a Chromium tab on a Library, without live boards. Most tests use Screen.
type Browser struct {
	*webtest.Browser
	T    *testing.T
	base string
}

// Browse serves the library over HTTP and opens a tab.
func (l *Library) Browse(t *testing.T) *Browser {
	t.Helper()
	srv := httptest.NewServer(l.Frame.Handler())
	t.Cleanup(func() {
		srv.CloseClientConnections()
		srv.Close()
	})
	_, port, _ := strings.Cut(strings.TrimPrefix(srv.URL, "http://"), ":")
	return &Browser{webtest.Start(t), t, "http://staff.localhost:" + port}
}

// Open navigates to a path on the staff host.
func (b *Browser) Open(path string) {
	b.T.Helper()
	b.Do(chromedp.Navigate(b.base + path))
}

// EvalStrings evaluates a JavaScript expression that returns an array of strings.
func (b *Browser) EvalStrings(expr string) []string {
	b.T.Helper()
	got, err := chromedp.Run(b.Ctx, chromedp.Evaluate[[]string](expr, chromedp.EvalAwaitPromise))
	if err != nil {
		b.T.Fatal(err)
	}
	return got
}

// SignIn fills in the form with the keyboard.
func (b *Browser) SignIn(account string) {
	b.T.Helper()
	b.Open("/sign-in")
	b.Do(chromedp.Focus("#username")) // autofocus is unreliable in a background tab
	b.Do(chromedp.KeyEvent(account+"\t"+Password+"\r"), chromedp.WaitNotPresent("#username"), chromedp.WaitVisible(".brand"))
}

// Screenshot captures the whole page.
func (b *Browser) Screenshot(name string) {
	b.T.Helper()
	dir := os.Getenv("REFDESK_SHOTS")
	if dir == "" {
		return
	}

	picture, err := chromedp.Run(b.Ctx, chromedp.FullScreenshot(100))
	if err == nil {
		name = strings.Trim(regexp.MustCompile(`[^a-z0-9]+`).ReplaceAllString(name, "_"), "_")
		err = os.WriteFile(filepath.Join(dir, name+".png"), picture, 0o600)
	}
	if err != nil {
		b.T.Fatal(err)
	}
}

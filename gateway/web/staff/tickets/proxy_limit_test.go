// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserAttachmentOverProxyLimit(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	page := stafftest.TicketURL(v.OpenTicket("Is there a map?", "mia@patron.example"))

	var uploads atomic.Int32
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != page+"/files" {
			v.Server.Config.Handler.ServeHTTP(w, r)
			return
		}
		uploads.Add(1)
		http.Error(w, "Request Entity Too Large", http.StatusRequestEntityTooLarge)
	}))
	t.Cleanup(proxy.Close)

	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Do(chromedp.Navigate(strings.Replace(proxy.URL, "127.0.0.1", "staff.localhost", 1) + page))
	s.Click("#open-reply")
	s.Attach("map.pdf", "%PDF-1.7")
	s.WaitFor(`$(".failed")`)
	if got := s.Text(`$(".failed").textContent`); !strings.Contains(got, "too large") || uploads.Load() != 1 {
		t.Errorf("got %q after %d uploads, want \"too large\" after one", got, uploads.Load())
	}
}

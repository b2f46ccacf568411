// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// On three nodes, an unclaimed chat triggers one webhook alert, which omits the question.
func TestAlert(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	type hook struct {
		Chat       uint64
		Department string
		Waited     int `json:"waited_seconds"`
		Text       string
	}
	waitMessage := make(chan hook, 16)
	srv := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var h hook
		if err := json.NewDecoder(r.Body).Decode(&h); err != nil {
			t.Errorf("the hook got %v", err)
		}
		waitMessage <- h
	}))
	defer srv.Close()
	r := start(t, 3, "--set", `alarm.targets=["#reference webhook `+srv.URL+`/alarm", "#maps webhook `+srv.URL+`/maps"]`, "--set", "clocks.claim_deadline=2s")
	_ = xmpptest.StartSlixmpp(t, r.Login("ben", 0))
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.Nodes[0].HTTP) })
	for n := range 2 {
		p := demotest.NewPatron([]string{r.Nodes[n].HTTP}, n)
		if err := p.Open(t.Context(), "reference", "something private"); err != nil {
			t.Fatal(err)
		}
		select {
		case h := <-waitMessage:
			if p.Chat != strconv.FormatUint(h.Chat, 10) || h.Department != "reference" || h.Waited < 2 || strings.Contains(h.Text, "private") || !strings.HasSuffix(h.Text, "/chats/"+p.Chat) {
				t.Errorf("chat %s: the hook got %+v", p.Chat, h)
			}
		case <-time.After(timeout):
			t.Fatalf("nobody is told of chat %s", p.Chat)
		}
	}
}

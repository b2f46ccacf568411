// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// goldenWebhookTexts has the texts that JSON webhooks get. Programs parse them, so they must not change.
//
//go:embed testdata/webhook_texts.json
var goldenWebhookTexts []byte

// webhookTexts sends a chat, a question and a form, each with a pre-chat answer and extra fields. It
// returns the texts that a JSON webhook and a Slack channel receive.
func webhookTexts(t *testing.T, r *runningDemo) (program, channel []string) {
	var mu sync.Mutex
	srv := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, req *http.Request) {
		var m struct {
			Text string
			Data struct{ Text string }
		}
		if err := json.NewDecoder(req.Body).Decode(&m); err != nil {
			t.Error(err)
		}

		mu.Lock()
		defer mu.Unlock()
		if req.URL.Path == "/slack" {
			channel = append(channel, m.Text)
		} else {
			program = append(program, m.Data.Text)
		}
	}))
	defer srv.Close()

	r.mustRun("dept", "field", "reference", "card", "--pre-chat", "--dir", r.DataDir(0))
	for _, kind := range []string{"webhook", "slack"} {
		r.mustRun("webhook", "add", srv.URL+"/"+kind, "--id", kind, "--kind", kind, "--text", "--events", "ticket.opened,chat.waiting",
			"--dir", r.DataDir(0))
	}

	base := r.Nodes[0].HTTP
	operator := newWriter(t, r.Desk, "ana", "1", 0)
	operator.signIn(t)
	defer operator.close()
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, base) })

	const shared = `"department":"reference","email":"ida@patron.test","fields":{"card":"secret","Course":"Art"},"page_fields":{"Shelf":"B2"}}`
	for _, request := range [][3]string{
		{"/api/v1/chats", "application/json", `{"id":"a1","token":"` + strings.Repeat("A", 43) + `","question":"Chat?",` + shared},
		{"/api/v1/questions", "application/json", `{"id":"a2","question":"API?",` + shared},
		{"/form/reference", "application/x-www-form-urlencoded", "question=Form%3F&email=tom@patron.test&card=secret&Course=Art"},
	} {
		resp, err := http.Post(base+request[0], request[1], strings.NewReader(request[2]))
		if err != nil || resp.StatusCode >= http.StatusBadRequest {
			t.Fatalf("POST %s: %v, %v", request[0], resp, err)
		}
		resp.Body.Close()
	}

	r.Until("both webhooks have three events", func() error {
		mu.Lock()
		defer mu.Unlock()
		if len(program) < 3 || len(channel) < 3 {
			return fmt.Errorf("got %q and %q", program, channel)
		}
		return nil
	})
	slices.Sort(program)
	return program, channel
}

func TestWebhookTexts(t *testing.T) {
	t.Parallel()
	testenv.Integration(t)
	var want []string
	if err := json.Unmarshal(goldenWebhookTexts, &want); err != nil {
		t.Fatal(err)
	}

	program, channel := webhookTexts(t, start(t, 1))
	if diff := cmp.Diff(want, program); diff != "" {
		t.Errorf("the JSON webhook's texts differ (-want +got):\n%s", diff)
	}
	if got := fmt.Sprint(channel); regexp.MustCompile(`Course|Shelf|secret`).MatchString(got) {
		t.Errorf("the chat channel got %q, want no fields", got)
	}
}

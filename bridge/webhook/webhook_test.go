// SPDX-License-Identifier: Apache-2.0

package webhook

import (
	"bytes"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"go.uber.org/goleak"

	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// receivedRequest is a request that a target received.
type receivedRequest struct {
	method, path string
	head         http.Header
	body         string
}

// server is a target that responds with each status in turn, repeating the last. Redirects point
// back to it, which exposes a client that follows them.
func server(t *testing.T, statuses ...int) (url string, seen <-chan receivedRequest) {
	t.Helper()
	ch := make(chan receivedRequest, 16)
	n := 0
	var srv *httptest.Server

	srv = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		ch <- receivedRequest{r.Method, r.URL.EscapedPath(), r.Header, string(body)}
		status := statuses[min(n, len(statuses)-1)]
		n++
		w.Header().Set("Location", srv.URL+"/elsewhere")
		w.WriteHeader(status)
	}))

	t.Cleanup(srv.Close)
	return srv.URL, ch
}

func run(t *testing.T, log *slog.Logger, targets ...target.Target) *Notifier {
	t.Helper()
	x := NewNotifier(NewClient(func(netip.Addr) bool { return true }), targets, log)
	x.retryDelays = []time.Duration{time.Millisecond, time.Millisecond}
	t.Cleanup(x.Close)
	return x
}

var waits = Alert{Chat: 42, Department: "reference", Name: "Auskünfte <b>&*x*", Waited: time.Minute, Event: 60, URL: "https://staff.example/board"}

func TestMessages(t *testing.T) {
	token := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(token, []byte("secret\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	text := "Chat 42 in Auskünfte <b>&*x* has waited for 1 minute, and nobody has claimed it. https://staff.example/board"
	for kind, check := range map[target.Kind]func(g receivedRequest, body map[string]any) bool{
		target.Teams: func(_ receivedRequest, b map[string]any) bool {
			card := b["attachments"].([]any)[0].(map[string]any)
			lines := card["content"].(map[string]any)["body"].([]any)
			return card["contentType"] == "application/vnd.microsoft.card.adaptive" && len(lines) == 2 &&
				strings.Contains(lines[1].(map[string]any)["text"].(string), `Auskünfte <b>&\*x\* has waited`) &&
				strings.HasSuffix(lines[1].(map[string]any)["text"].(string), " [https://staff.example/board](https://staff.example/board)")
		},
		target.Slack: func(_ receivedRequest, b map[string]any) bool {
			return strings.Contains(b["text"].(string), "Auskünfte &lt;b&gt;&amp;*x*")
		},
		target.Hook: func(_ receivedRequest, b map[string]any) bool {
			return b["chat"] == 42.0 && b["department"] == "reference" && b["waited_seconds"] == 60.0 && b["text"] == text
		},
		target.Matrix: func(g receivedRequest, b map[string]any) bool {
			return g.method == http.MethodPut && g.path == "/_matrix/client/v3/rooms/%21r:x/send/m.room.message/refdesk-60" &&
				g.head.Get("Authorization") == "Bearer secret" && b["body"] == text
		},
		target.Ntfy: func(g receivedRequest, _ map[string]any) bool {
			return g.body == text && g.head.Get("X-Title") == "Chat 42 is waiting in Auskünfte <b>&*x*" && g.head.Get("X-Priority") == "high"
		},
	} {
		t.Run(string(kind), func(t *testing.T) {
			url, seen := server(t, http.StatusOK)
			x := run(t, nil, target.Target{Kind: kind, URL: url, Room: "!r:x", TokenFile: token})
			x.Notify(waits)
			g := <-seen
			var body map[string]any

			if kind != target.Ntfy {
				if err := json.Unmarshal([]byte(g.body), &body); err != nil {
					t.Fatalf("decoding the webhook body: %v\n%s", err, g.body)
				}
			}

			if !check(g, body) {
				t.Errorf("unexpected request: %+v", g)
			}
		})
	}
}

// Alerts are filtered by department and retried after temporary errors. Redirects are not followed,
// and the URL's secret is not logged.
func TestDeliveryFailures(t *testing.T) {
	var log bytes.Buffer
	url, seen := server(t, http.StatusServiceUnavailable, http.StatusTooManyRequests, http.StatusOK, http.StatusFound, http.StatusOK)
	x := run(t, slog.New(slog.NewTextHandler(&log, nil)), target.Target{
		Kind:       target.Hook,
		URL:        url + "/the-secret",
		Department: "reference",
	})

	x.Notify(Alert{Chat: 1, Department: "digital"})
	x.Notify(Alert{Chat: 2, Department: "reference"})
	for range 3 {
		if g := <-seen; !strings.Contains(g.body, `"chat":2`) {
			t.Errorf("webhook body = %s, want the alert for chat 2", g.body)
		}
	}

	x.Notify(Alert{Chat: 3, Department: "reference"}) // answered with a redirect: final
	x.Notify(Alert{Chat: 4, Department: "reference"})
	for _, want := range []string{`"chat":3`, `"chat":4`} {
		if g := <-seen; !strings.Contains(g.body, want) {
			t.Errorf("%s, want %s", g.body, want)
		}
	}

	if s := log.String(); strings.Count(s, "failed to deliver alert") != 1 || !strings.Contains(s, "302") || strings.Contains(s, "the-secret") {
		t.Errorf("the log says %s", s)
	}
}

// When the targets change, a remaining target keeps its queued alerts and a removed one gets no more.
func TestTargetsChange(t *testing.T) {
	first, seenFirst := server(t, http.StatusOK)
	second, seenSecond := server(t, http.StatusOK)
	a := target.Target{Kind: target.Hook, URL: first}
	b := target.Target{Kind: target.Hook, URL: second}
	x := run(t, nil, a)
	x.Notify(waits)
	x.Change([]target.Target{b, a})
	<-seenFirst
	x.Notify(waits)
	<-seenFirst
	<-seenSecond
	x.Change([]target.Target{b})
	x.Notify(waits)
	<-seenSecond
	if len(seenFirst) > 0 || len(x.Targets()) != 1 {
		t.Errorf("a target that is gone is told; left: %v", x.Targets())
	}
}

// Patron text cannot trigger mentions, inject links or exceed a service's message size limit.
func TestPatronTextIsEscaped(t *testing.T) {
	const link = "https://staff.example/chats/7"
	sent := func(kind target.Kind, words string) string {
		r, err := request(t.Context(), target.Target{Kind: kind, URL: "https://hooks.example"}, Message{Text: words + " " + link, Data: Data{URL: link}})
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(r.Body)
		return string(body)
	}

	var slack struct {
		Text      string
		ParseURLs *bool `json:"parseUrls"`
	}

	if err := json.Unmarshal([]byte(sent(target.Slack, "@channel @@all <!here>\n# Big ![a](https://x.example) ```")), &slack); err != nil {
		t.Fatal(err)
	}

	for _, mark := range []string{"@channel", "@all", "<!", "\n", "](", "`"} {
		if strings.Contains(slack.Text, mark) || !strings.HasSuffix(slack.Text, " "+link) {
			t.Errorf("%q has %q, or lacks its link", slack.Text, mark)
		}
	}

	if slack.ParseURLs == nil || *slack.ParseURLs {
		t.Error("Rocket.Chat would fetch a patron's addresses")
	}

	for _, letter := range []string{"&", "<", `\`, "😀"} {
		words := strings.Repeat(letter, desk.MaxText)
		if err := json.Unmarshal([]byte(sent(target.Slack, words)), &slack); err != nil || len(slack.Text) > 5000 || !strings.HasSuffix(slack.Text, " "+link) {
			t.Errorf("%s: Rocket.Chat gets %d bytes, or no link (%v)", letter, len(slack.Text), err)
		}
		if got := len(sent(target.Teams, words)); got > 28_000 {
			t.Errorf("%s: Teams gets %d bytes", letter, got)
		}
	}

	for _, words := range []string{strings.Repeat("書", 4000), "a" + strings.Repeat("書", 4000)} {
		if got := sent(target.Ntfy, words); len(got) >= ntfyLimit || !utf8.ValidString(got) || !strings.HasSuffix(got, "書… "+link) {
			t.Errorf("ntfy gets %d bytes, which end in %q", len(got), got[len(got)-50:])
		}
	}
}

func TestRetryAfter(t *testing.T) {
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", "90")
		w.WriteHeader(http.StatusTooManyRequests)
	}))
	defer srv.Close()

	c := NewClient(nil)
	defer c.Close()

	if err := c.Send(t.Context(), target.Target{Kind: target.Slack, URL: srv.URL}, true, Message{}); RetryAfter(err) != 90*time.Second {
		t.Errorf("%v: the desk waits %v", err, RetryAfter(err))
	}
}

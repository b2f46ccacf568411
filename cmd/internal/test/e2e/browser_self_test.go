// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// A library's page and a chat page with the ids and classes of ours, and a librarian who echoes.
const (
	fakeHost = `<!doctype html><title>library</title><body><p>books</p><script>
const host = document.createElement("div"), root = host.attachShadow({mode: "open"}), b = document.createElement("button");
b.textContent = "Chat"; root.append(b); document.documentElement.append(host);
b.onclick = () => { const f = document.createElement("iframe"); f.src = "/chat"; root.append(f); };
</script>`
	fakeChat = `<!doctype html><title>chat</title><body><div id="app" data-phase="pre"><textarea id="question"></textarea>
<button id="start-button">Start</button><ul id="lines"></ul><textarea id="text" disabled></textarea></div><script>
const $ = (id) => document.getElementById(id);
const line = (who, text) => { const l = document.createElement("li"); l.className = "line " + who; l.dataset.tick = "sent";
  const p = document.createElement("p"); p.className = "text"; p.textContent = text; l.append(p); $("lines").append(l); };
$("start-button").onclick = () => { line("patron", $("question").value); $("app").dataset.phase = "waiting"; $("text").disabled = false; };
$("text").onkeydown = (e) => { if (e.key === "Enter") { e.preventDefault(); line("patron", $("text").value); line("staff", "echo " + $("text").value); $("text").value = ""; } };
</script>`
)

// The browser helpers run against a fake chat page, so that their bugs are not mistaken for the
// desk's.
func TestBrowserHelpers(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		if r.URL.Path == "/chat" {
			fmt.Fprint(w, fakeChat)
			return
		}
		fmt.Fprint(w, fakeHost)
	}))
	defer site.Close()
	b := startBrowser(t, site.URL)
	b.openWidget()
	b.ask(demotest.ManyScripts)
	b.say("again " + demotest.ManyScripts)
	b.waitStaffMessage("echo again " + demotest.ManyScripts)
	want := []string{"patron: " + demotest.ManyScripts, "patron: again " + demotest.ManyScripts, "staff: echo again " + demotest.ManyScripts}
	if d := cmp.Diff(want, b.lines()); d != "" {
		t.Errorf("messages (-want +got):\n%s", d)
	}
	b.reload()
	b.openWidget()
	b.waitPhase("pre")
}

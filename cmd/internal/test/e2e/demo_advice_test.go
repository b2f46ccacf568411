// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

func assertCLIError(t *testing.T, args []string, wants ...string) {
	t.Helper()
	code, _, got := demotest.Run(t, args...)
	for _, want := range wants {
		if code != 1 || !strings.Contains(got, want) {
			t.Errorf("refdesk %q = exit %d, %q; want exit 1 and %q", args, code, got, want)
		}
	}
}

func TestDemoSaysWhatToType(t *testing.T) {
	t.Parallel()
	port := testenv.Ports(t, 30)
	r := start(t, 1, "--set", "http.listen="+addressAt(port))
	if want := fmt.Sprint("http://localhost:", port); r.HTTP != want {
		t.Fatalf("printed link = %s, want %s", r.HTTP, want)
	}

	client := newWebClient(t)
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, r.HTTP, nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Host = "server.example"
	tunnel := fmt.Sprintf("ssh -L %[1]d:localhost:%[1]d USER@SERVER", port)
	if _, page := client.do(req, nil); !strings.Contains(string(page), tunnel) {
		t.Errorf("response for another host = %s, want %q", page, tunnel)
	}

	// The command that a second demo prints starts it.
	_, _, advice := demotest.Run(t, r.Flags...)
	_, command, ok := strings.Cut(advice, "start the demo with: ")
	if !ok {
		t.Fatalf("error of a second demo = %q, want a command", advice)
	}
	second := &runningDemo{&demotest.Demo{T: t, Program: r.Program, Flags: strings.Fields(command)[1:], Log: &demotest.Log{}}}
	t.Cleanup(second.Stop)
	second.Launch()
	second.Stop()
	r.Stop()

	args := []string{"demo", "--dir", r.Dir, "--xmpp=", "--https", addressAt(port + 1), "--smtp", addressAt(port + 2)}
	assertCLIError(t, append(args, "--http", addressAt(port), "--nodes", "3"), "a demo of 1 node for", "--nodes 3 --dir "+r.Dir+"-3\n")
	assertCLIError(t, append(args, fmt.Sprint("--http=0.0.0.0:", port)), tunnel, "--http "+addressAt(port)+"\n")
}

func TestDemoStatusAsksAnotherNode(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 3)
	r.Kill(0)

	if _, out, errs := demotest.Run(t, "status", "--dir", r.Dir); !strings.Contains(out, "Reporting node: n1.") {
		t.Errorf("status = %s%s, want n1's", out, errs)
	}
	assertCLIError(t, []string{"status", "--dir", r.DataDir(0)}, "no desk is running")
	assertCLIError(t, []string{"staff", "list", "--dir", r.Dir}, "--dir "+r.DataDir(1))
}

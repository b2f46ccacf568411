// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/shell"
	"refdesk/cmd/internal/test/demotest"
)

// The answers go through a real terminal, which reports the end of input only once.
func TestInitWithAnswersTypedAhead(t *testing.T) {
	mailtest.Need(t, "script")
	t.Parallel()

	// init looks up the host name, but Go's resolver sends no queries for .onion (RFC 7686).
	const required = "Willowmere Library\nRosa Quinn\n2\ndesk.onion\n\n"
	for answers, wantACME := range map[string]string{required: "", required + "it@library.example\nyes\n": "it@library.example"} {
		dir := filepath.Join(t.TempDir(), "desk")
		command := shell.Word(demotest.Binary(t)) + " init " + shell.Word(dir) + " --xmpp :5222" // even if that port is taken

		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		defer cancel()

		cmd := testenv.CommandContext(ctx, "script", "-qec", command, "/dev/null")
		cmd.Env = append(os.Environ(), "GODEBUG=netdns=go")
		cmd.Stdin = strings.NewReader(answers)
		out, err := cmd.CombinedOutput()
		if err != nil || !strings.Contains(string(out), "Open port 5222") {
			t.Fatalf("answers %q: got %v, want the XMPP step:\n%s", answers, err, out)
		}

		c, err := config.Load(filepath.Join(dir, "refdesk.toml"))
		if err != nil || c.TLS.ACME.Email != wantACME || filepath.Base(c.TLS.Cert) != "door.pem" {
			t.Errorf("answers %q: got %+v, %v, want door.pem and the ACME email %q", answers, c.TLS, err, wantACME)
		}
	}
}

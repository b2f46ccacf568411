// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

func TestCommandsWarnOfSharedMailbox(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	r.WaitReady(0)

	const warning = "archives@library.test and help@library.test read the same mailbox"
	server := testenv.FreeAddr(t)
	login := []string{"--server", server, "--imap", server, "--password-file", writePushFile(t, "password", "secret"), "--dir", r.DataDir(0)}
	for _, step := range []struct {
		command string
		want    bool
	}{
		{"add help@library.test --user help", false},
		{"add archives@library.test --user help --departments reference", true},
		{"set archives --user archives", false},
		{"set help --user archives", true},
	} {
		code, _, stderr := demotest.Run(t, append(strings.Fields("mail "+step.command), login...)...)
		if code != 0 || strings.Contains(stderr, warning) != step.want {
			t.Errorf("mail %s: got exit status %d and %q, want 0 and warning = %t", step.command, code, stderr, step.want)
		}
		if _, out, _ := demotest.Run(t, "status", "--dir", r.DataDir(0)); strings.Contains(out, warning) != step.want {
			t.Errorf("status after mail %s: got %q, want warning = %t", step.command, out, step.want)
		}
	}

	var status demotest.Status
	_, out, _ := demotest.Run(t, "status", "--json", "--dir", r.DataDir(0))
	if err := json.Unmarshal([]byte(out), &status); err != nil || strings.Contains(strings.Join(status.Problems, " "), warning) {
		t.Errorf("got problems %q, %v, want the warning not to affect the exit status", status.Problems, err)
	}
}

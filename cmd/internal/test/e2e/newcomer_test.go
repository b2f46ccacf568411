// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// firstSteps are the addresses and the account in the steps that the demo prints, in their order.
var firstSteps = regexp.MustCompile(`(?s)1\. .*?(http://\S+)\s+Sign in as (\S+) with the password (\S+), and click Start shift\..*` +
	`2\. .*?(http://\S+)\s+Click the button in the corner.*3\. .*Click Claim and reply`)

// Following the steps that the demo prints leads to an answered chat.
func TestNewcomer(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	base := testenv.Ports(t, 5)
	cmd := testenv.Command(demotest.Binary(t), "demo", "--dir", filepath.Join(t.TempDir(), "desk"), "--http", addressAt(base), "--https", addressAt(base+1),
		"--xmpp", addressAt(base+2), "--xmpps", addressAt(base+3), "--smtp", addressAt(base+4))
	var said demotest.Log
	cmd.Stdout, cmd.Stderr = &said, &said
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
	})
	if err := poll(func() error {
		if strings.Contains(said.Tail(), "stops the desk") {
			return nil
		}
		return errors.New("not ready yet")
	}); err != nil {
		t.Fatalf("%v; it says\n%s", err, said.Tail())
	}
	steps := firstSteps.FindStringSubmatch(said.Tail())
	if steps == nil {
		t.Fatalf("the steps are others than this test does:\n%s", said.Tail())
	}
	staff := startBrowser(t, steps[1])
	staff.signIn(demotest.Operator{JID: steps[2], WebPassword: steps[3]})
	staff.press("Start shift")
	patron := startBrowser(t, steps[4])
	patron.openWidget()
	patron.ask("Where is the map room?")
	staff.press("Claim")
	staff.sayOnBoard("On the second floor.")
	patron.waitStaffMessage("On the second floor.")
}

// press clicks the first button with these words that can be seen.
func (b *browser) press(words string) {
	b.t.Helper()
	b.click(`[...document.querySelectorAll("button")].find((b) => b.offsetParent && b.textContent.trim() === ` + quote(words) + `)`)
}

// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

func TestDemoExplainsKilledNodes(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 3)

	r.Kill(0)
	advice := regexp.MustCompile(`To start n0 again.*\n +(.*)\n`)
	testenv.Eventually(t, "the demo says how to restart", func() bool { return advice.MatchString(r.Log.Tail()) })

	restarted := testenv.Command("sh", "-c", "exec "+advice.FindStringSubmatch(r.Log.Tail())[1])
	if err := restarted.Start(); err != nil {
		t.Fatal(err)
	}
	r.Own["n0"] = restarted
	r.WaitReady(0)

	for i := range r.Nodes {
		r.Kill(i)
	}
	<-r.Done
	if got, want := r.Log.Tail(), "run the demo again"; !strings.Contains(got, want) {
		t.Errorf("output = %q, want it to contain %q", got, want)
	}
}

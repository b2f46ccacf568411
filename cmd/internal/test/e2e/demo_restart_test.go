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

	r.kill(0)
	advice := regexp.MustCompile(`To start n0 again.*\n +(.*)\n`)
	testenv.Eventually(t, "the demo says how to restart", func() bool { return advice.MatchString(r.log.tail()) })

	restarted := testenv.Command("sh", "-c", "exec "+advice.FindStringSubmatch(r.log.tail())[1])
	if err := restarted.Start(); err != nil {
		t.Fatal(err)
	}
	r.own["n0"] = restarted
	r.waitReady(0)

	for i := range r.Nodes {
		r.kill(i)
	}
	<-r.done
	if got, want := r.log.tail(), "run the demo again"; !strings.Contains(got, want) {
		t.Errorf("output = %q, want it to contain %q", got, want)
	}
}

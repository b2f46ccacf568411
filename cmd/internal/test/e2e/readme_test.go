// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// readmeExample returns the first shell example below a heading of the README.
func readmeExample(t *testing.T, heading string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(moduleRoot, "README.md"))
	found := regexp.MustCompile("(?s)# " + heading + "\n.*?```sh\n(.*?)```").FindSubmatch(text)
	if found == nil {
		t.Fatalf("README.md has no example under %q (read error: %v)", heading, err)
	}
	return string(found[1])
}

// The README's examples run with only the ports replaced.
func TestREADMEExamples(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 3)
	_ = xmpptest.StartSlixmpp(t, r.Login("ana", 0))
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.HTTP) })

	home := t.TempDir()
	err := errors.Join(
		os.Mkdir(filepath.Join(home, "bin"), 0o700),
		os.Symlink(demotest.Binary(t), filepath.Join(home, "bin/refdesk")),
		os.Symlink(r.Dir, filepath.Join(home, "refdesk-demo-3")),
	)
	if err != nil {
		t.Fatal(err)
	}

	ports := strings.NewReplacer("http://localhost:8080", r.HTTP, "localhost:2525", r.SMTP)
	runExamples(t, home, ports.Replace(readmeExample(t, "From a terminal")))

	mia := demotest.NewPatron([]string{r.Nodes[0].HTTP, r.Nodes[1].HTTP, r.Nodes[2].HTTP}, 0)
	if err := mia.Open(t.Context(), "reference", "Where is the atlas?"); err != nil {
		t.Fatal(err)
	}
	runExamples(t, home, readmeExample(t, "Kill the leader"))
	if err := mia.Post(t.Context(), "Still there?"); err != nil {
		t.Errorf("message after the failover: %v", err)
	}

	r.Until("status shows the dead node and a new leader", func() error {
		_, out, errs := demotest.Run(t, "status", "--dir", r.Dir)
		if !regexp.MustCompile(`leads +up`).MatchString(out) || !regexp.MustCompile(`votes +(silent|not heard)`).MatchString(out) {
			return errors.New(out + errs)
		}
		return nil
	})
}

// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// The commands in the consortium guide work in the order given.
func TestLibrariesManual(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	text, err := os.ReadFile(filepath.Join(moduleRoot, "docs/admin/consortium.md"))
	if err != nil {
		t.Fatal(err)
	}
	r, home := start(t, 1), t.TempDir()
	err = errors.Join(os.Symlink(demotest.Binary(t), filepath.Join(home, "refdesk")), os.Symlink(filepath.Join(r.Dir, "n0", "data"), filepath.Join(home, "data")))
	if err != nil {
		t.Fatal(err)
	}
	ran := map[string]string{}
	for _, line := range commandsIn(string(text)) {
		if strings.HasPrefix(line, "make run") {
			continue // TestPartnersAnswerInTheEvening runs that demo
		}
		cmd := testenv.CommandContext(t.Context(), "sh", "-c", line)
		cmd.Dir, cmd.Env = home, append(os.Environ(), "PATH="+home+":"+os.Getenv("PATH"))
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("running %s: %v\n%s", line, err, out)
		}
		ran[line] = string(out)
	}
	if list := ran["refdesk library list"]; !strings.Contains(list, "North Library") || !strings.Contains(list, "South Library") {
		t.Errorf("the list of libraries is %q, after %d commands", list, len(ran))
	}
	last := testenv.CommandContext(t.Context(), "sh", "-c", "./refdesk patrons import patrons.csv --library North && ./refdesk patrons clear && ./refdesk patrons list")
	last.Dir = home
	if out, err := last.CombinedOutput(); err != nil || !strings.Contains(string(out), "There is no patron directory") {
		t.Errorf("a library's directory isn't cleared: %v\n%s", err, out)
	}
}

// A closed library's chat opens when a partner's operator comes online, and rings for that operator.
func TestPartnersAnswerInTheEvening(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 1, "--libraries", "3")
	state := func(want string) {
		t.Helper()
		if err := poll(func() error {
			if status, body := r.fetch(t, 0, r.HTTP+"/api/v1/departments/harbour.txt"); status != http.StatusOK || strings.TrimSpace(body) != want {
				return errors.New("Harbour Library is " + body)
			}
			return nil
		}); err != nil {
			t.Fatalf("want %s: %v", want, err)
		}
	}
	state("closed")
	ana := xmpptest.StartSendxmpp(t, r.Login("ana", 0))
	state("online")
	if err := demotest.NewPatron([]string{r.HTTP}, 0).Open(t.Context(), "harbour", "What does a late book cost?"); err != nil {
		t.Fatal(err)
	}
	ana.WaitMessage("Guest is waiting")
	ana.WaitMessage("Harbour desk")
}

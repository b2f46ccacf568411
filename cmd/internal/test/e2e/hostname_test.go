// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// serveFrom adds the node whose configuration is in home, and starts it.
func (g *rig) serveFrom(home, listen string) {
	g.t.Helper()
	i := len(g.nodes)
	p := &process{
		id: filepath.Base(home), dir: filepath.Join(home, "data"), file: filepath.Join(home, "refdesk.toml"),
		url: "http://" + listen, log: &demotest.Log{},
	}

	g.nodes = append(g.nodes, p)
	g.t.Cleanup(func() { g.kill(i) })
	g.ensureRunning(i)
}

// waitHostStatus waits until node i answers a patron's request for host with the status.
func (g *rig) waitHostStatus(i int, host string, status int) {
	g.t.Helper()
	client := newWebClient(g.t)
	address := nodeURL(demotest.Node{HTTP: g.nodes[i].url}, host, "/api/v1/departments")
	testenv.Eventually(g.t, address+" answers "+http.StatusText(status), func() bool {
		res, _ := client.do(http.NewRequestWithContext(g.t.Context(), http.MethodGet, address, nil))
		return res.StatusCode == status
	})
}

func TestEveryNodeServesTheDesksHostname(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	g := &rig{t: t, program: demotest.Binary(t), client: &http.Client{Timeout: demotest.AttemptTimeout}}
	root := t.TempDir()
	base := testenv.Ports(t, 6)
	deskURL := nodeURL(demotest.Node{HTTP: "http://" + addressAt(base)}, "desk.localhost", "")
	followerURL := nodeURL(demotest.Node{HTTP: "http://" + addressAt(base+3)}, "n1.localhost", "")

	g.mustRun("init", filepath.Join(root, "n0"), "--http", addressAt(base), "--xmpp", addressAt(base+1),
		"--url", deskURL, "--set", "cluster.listen="+addressAt(base+2))
	g.serveFrom(filepath.Join(root, "n0"), addressAt(base))

	token := strings.TrimSpace(g.mustRun("token", "--dir", g.nodes[0].dir))
	g.mustRun("join", token, filepath.Join(root, "n1"), "--id", "n1", "--url", followerURL,
		"--http", addressAt(base+3), "--xmpp", addressAt(base+4), "--cluster", addressAt(base+5))
	g.serveFrom(filepath.Join(root, "n1"), addressAt(base+3))
	g.waitHostStatus(1, "desk.localhost", http.StatusOK)
	g.waitHostStatus(1, "other.example", http.StatusMisdirectedRequest)

	t.Log("a backup on a removed node does not count")
	saved := filepath.Join(root, "saved")
	g.mustRun("backup", saved, "--dir", g.nodes[1].dir)
	g.mustRun("backup", t.TempDir(), "--keep", "1", "--dir", g.nodes[1].dir)
	g.mustRun("leave", "--dir", g.nodes[1].dir)
	g.waitExit(1)
	g.waitStatus(0, 1, "n1, which was removed")
	g.shutDown(0)

	t.Log("the follower's backup restores the desk under its own hostname")
	home := filepath.Join(root, "restored")
	g.mustRun("restore", saved, filepath.Join(home, "data"), "--key", filepath.Join(g.nodes[0].dir, "desk.key"))
	g.serveFrom(home, addressAt(base+3))
	g.waitHostStatus(2, "desk.localhost", http.StatusOK)
	g.waitHostStatus(2, "n1.localhost", http.StatusOK)

	config, err := os.ReadFile(g.nodes[2].file)
	if got := regexp.MustCompile(`(?m)^public_url.*`).Find(config); !strings.Contains(string(got), deskURL) {
		t.Errorf("the restored configuration has %s (%v), want %s", got, err, deskURL)
	}
}

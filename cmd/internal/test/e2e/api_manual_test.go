// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// apiExamples returns the examples of docs/reference/api.md in a language, in their order.
func apiExamples(t *testing.T, language string) (out []string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(moduleRoot, "docs/reference/api.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, found := range regexp.MustCompile("(?s)```"+language+"\n(.*?)```").FindAllStringSubmatch(string(text), -1) {
		out = append(out, found[1])
	}
	if len(out) == 0 {
		t.Fatalf("docs/reference/api.md has no example in %s", language)
	}
	return out
}

// said marks, in what the examples print, where the documentation says what that should be.
const said = "@said "

var (
	answerLine = regexp.MustCompile(`(?m)^#   (.*)$`)
	jsonKey    = regexp.MustCompile(`"[a-z_]+":`)
)

// The shell examples of the API manual run in order in one shell, with only URLs and ports replaced.
func TestAPIManualExamples(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 1)
	_ = xmpptest.StartSlixmpp(t, r.Login("ben", 0))
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.Nodes[0].HTTP) })

	home := t.TempDir()
	node := filepath.Join(r.Dir, r.Nodes[0].ID)
	err := errors.Join(
		os.Mkdir(filepath.Join(home, "bin"), 0o700),
		os.Symlink(demotest.Binary(t), filepath.Join(home, "bin/refdesk")),
		os.Symlink(filepath.Join(node, "data"), filepath.Join(home, "data")),
		os.WriteFile(filepath.Join(home, ".curlrc"), []byte("fail-with-body\nsilent\nshow-error\nmax-time = 60\n"), 0o600),
	)
	if err != nil {
		t.Fatal(err)
	}
	at, err := url.Parse(r.Nodes[0].HTTP)
	if err != nil {
		t.Fatal(err)
	}
	listener := strconv.Itoa(testenv.Ports(t, 1))
	own := strings.NewReplacer("localhost:8080", "localhost:"+at.Port(), "/figures/SECRET", statsAddress(t, r), "9000", listener)
	runExamples(t, home, own.Replace(strings.Join(apiExamples(t, "sh"), "\n")))
}

// runExamples runs shell examples in home, and checks the output that their comments promise.
func runExamples(t *testing.T, home, examples string) {
	t.Helper()
	script := "set -e\n" + answerLine.ReplaceAllStringFunc(examples, func(line string) string {
		return fmt.Sprintf("printf '\\n%%s\\n' '%s%s'", said, strings.TrimPrefix(line, "#   "))
	})
	ctx, cancel := context.WithTimeout(t.Context(), 2*timeout)
	defer cancel()
	cmd := testenv.CommandContext(ctx, "bash", "-c", script)
	cmd.Dir, cmd.Env = home, append(os.Environ(), "PATH="+filepath.Join(home, "bin")+":"+os.Getenv("PATH"), "CURL_HOME="+home)
	printed, err := os.Create(filepath.Join(home, "printed"))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = printed.Close() }()
	cmd.Stdout, cmd.Stderr = printed, printed
	testenv.StartGroup(t, cmd) // the listener goes on after the last example
	err = cmd.Wait()
	out, errRead := os.ReadFile(printed.Name())
	if err := errors.Join(err, errRead); err != nil {
		t.Fatalf("running the examples: %v\n%s", err, out)
	}
	before := ""
	for line := range strings.Lines(string(out)) {
		want, ok := strings.CutPrefix(line, said)
		if !ok {
			before += line
			continue
		}
		parts := jsonKey.FindAllString(want, -1)
		if len(parts) == 0 {
			parts = []string{strings.TrimSpace(want)}
		}
		for _, part := range parts {
			if !strings.Contains(before, part) {
				t.Errorf("the page says %sbut %s is missing in\n%s", want, part, before)
			}
		}
	}
}

// The HTML form in the API manual submits a question successfully.
func TestAPIManualForm(t *testing.T) {
	t.Parallel()
	r := start(t, 1)
	form := apiExamples(t, "html")[0]
	action := regexp.MustCompile(`action="https://chat\.desk\.example(/[^"]*)"`).FindStringSubmatch(form)
	if action == nil {
		t.Fatalf("no action in %s", form)
	}
	filled := url.Values{}
	for _, field := range regexp.MustCompile(`name="([^"]*)"`).FindAllStringSubmatch(form, -1) {
		filled.Set(field[1], map[string]string{"question": "Where is the atlas?", "email": "mia@example.org", "Library card": "7"}[field[1]])
	}
	res, err := http.PostForm(r.Nodes[0].HTTP+action[1], filled)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	body, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK || !strings.Contains(string(body), "Thank you for your question") {
		t.Errorf("posting the form = %s, %v; want 200 and the confirmation page:\n%s", res.Status, err, body)
	}
}

// statsAddress has the admin make an address for the statistics, and returns its path.
func statsAddress(t *testing.T, r *runningDemo) string {
	t.Helper()
	var saved struct{ Admin demotest.Operator }
	data, err := os.ReadFile(filepath.Join(r.Dir, "demo.json"))
	if err := errors.Join(err, json.Unmarshal(data, &saved)); err != nil {
		t.Fatal(err)
	}
	admin := newWebClient(t)
	admin.signIn(r.Nodes[0], saved.Admin)
	form, err := http.NewRequestWithContext(t.Context(), http.MethodPost, nodeURL(r.Nodes[0], "staff.localhost", "/figures/address"), strings.NewReader("do=make"))
	if err == nil {
		form.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	_, page := admin.do(form, err)
	return regexp.MustCompile(`/figures/[a-z0-9]{20,}`).FindString(string(page))
}

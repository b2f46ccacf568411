// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"archive/zip"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// A person of the same name in the directory learns nothing of a missed chat, and its patron
// nothing of the directory.
func TestWrongPersonKeepsUsernameConflictsApart(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	newWriter(t, r.Desk, "ana", "1", 0).signIn(t)
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.Nodes[0].HTTP) })

	list := filepath.Join(t.TempDir(), "patrons.csv")
	if err := os.WriteFile(list, []byte("Name,Email\nMia Moss,mia1@patron.test\nMia Moss,mia2@patron.test\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	runOnFirstNode(t, r, "patrons", "import", list)

	mia := r.ask("Mia Moss", "", "Anything on bankruptcy?")
	chatURL := r.HTTP + "/api/v1/chats/" + mia.Chat
	if status, body, err := mia.Call(t.Context(), http.MethodPost, chatURL+"/leave", []byte("{}")); err != nil || status >= 300 {
		t.Fatalf("leave: got %d %s, %v; want success", status, body, err)
	}

	lena := newWebClient(t)
	lena.signIn(r.Nodes[0], r.Operator(t, "lena"))
	url := func(path string) string { return nodeURL(r.Nodes[0], "staff.localhost", path) }
	lena.send(url("/missed/1/reach"), "", nil, "name", "Mia Moss", "email", "mia1@patron.test")
	waitForStaffPage(r, lena, "/tickets/2", "Wrong person", "/chats/1")
	assertExportOmits(t, r, "mia1@patron.test", "bankruptcy")

	lena.send(url("/tickets/2/wrong-person"), "", nil, "chat", "1")
	waitForStaffPage(r, lena, "/missed", "bankruptcy")
	waitForStaffPage(r, lena, "/missed/1/lookup", "Already tried")
	assertExportOmits(t, r, "mia1@patron.test", "bankruptcy")

	// Once a later ticket is found, the index has caught up.
	const history = "/search?q=patron:mia1@patron.test"
	lena.send(url("/tickets/new"), "", nil, "department", "reference", "subject", "Hours", "email", "mia1@patron.test")
	waitForStaffPage(r, lena, history, "/tickets/3")
	for _, path := range []string{"/tickets/2", "/tickets/3", history} {
		_, page := lena.do(http.NewRequest(http.MethodGet, url(path), nil))
		if strings.Contains(string(page), "bankruptcy") || strings.Contains(string(page), "/chats/1") {
			t.Errorf("%s shows the chat of another person with the same name: %s", path, page)
		}
	}

	lena.send(url("/missed/1/ticket"), "", nil, "email", "mia2@patron.test")
	_, status, err := mia.Call(t.Context(), http.MethodGet, chatURL, nil)
	if !strings.Contains(string(status), `"ticket":4`) || strings.Contains(string(status), "patron.test") {
		t.Errorf("status = %s, %v; want a ticket without the directory's address", status, err)
	}
}

// assertExportOmits checks that a person's export has their conversations, but not a word.
func assertExportOmits(t *testing.T, r *runningDemo, email, word string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "export.zip")
	runOnFirstNode(t, r, "export", "--person", email, file)
	archive, err := zip.OpenReader(file)
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()

	if got, err := fs.ReadFile(archive, "conversations.json"); !strings.Contains(string(got), email) {
		t.Errorf("conversations = %s, %v; want those of %s", got, err, email)
	}
	for _, f := range archive.File {
		if got, err := fs.ReadFile(archive, f.Name); err != nil || strings.Contains(string(got), word) {
			t.Errorf("%s = %s, %v; want it without %q", f.Name, got, err, word)
		}
	}
}

// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"archive/zip"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// Two imported tickets are merged and get a note and a forward. One patron is then exported and erased,
// and their changed row is imported again.
func TestErasureAfterMergeAndImport(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	lena := newWebClient(t)
	lena.signIn(r.Nodes[0], r.Operator(t, "lena"))

	post := func(path string, pairs ...string) {
		lena.send(nodeURL(r.Nodes[0], "staff.localhost", path), "", nil, pairs...)
	}
	run := func(want string, args ...string) {
		t.Helper()
		code, out, errs := demotest.Run(t, append(args, "--dir", r.DataDir(0))...)
		t.Log(out, errs)
		if code != 0 || !strings.Contains(out+errs, want) {
			t.Fatalf("%v: got exit code %d, want 0 and %q", args, code, want)
		}
	}
	importTickets := func(subject, want string) {
		t.Helper()
		file := filepath.Join(t.TempDir(), "tickets.csv")
		rows := "Ticket ID,Created,Subject,Status,Name,Email\n" +
			"11,2024-03-14 09:00," + subject + ",open,Ada Quillfeather,ada@patron.test\n" +
			"12,2024-03-15 09:00,A lost book,open,Bo Lindqvist,bo@patron.test\n"
		if err := os.WriteFile(file, []byte(rows), 0o600); err != nil {
			t.Fatal(err)
		}
		run(want, "chats", "import", file)
	}

	importTickets("An atlas", "2 imported")
	post("/tickets/2/merge", "into", "1")
	post("/tickets/1/note", "text", "Bo is in arrears, unlike Ada Quillfeather")
	post("/tickets/1/forward", "to", "fees@campus.test", "text", "Please ask the bursar")

	file := filepath.Join(t.TempDir(), "export.zip")
	run("note by lena", "export", "--person", "bo@patron.test", file)
	run("forward 3 by lena", "export", "--person", "ada@patron.test", file)
	archive, err := zip.OpenReader(file)
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	for name, want := range map[string]string{"conversations.json": "An atlas", "review.txt": "note by lena"} {
		got, err := fs.ReadFile(archive, name)
		if !strings.Contains(string(got), want) || strings.Contains(string(got), "arrears") {
			t.Errorf("%s = %s, %v; want %q without the note's text", name, got, err, want)
		}
	}

	run("in ticket 1; it moves to ticket 2", "erase", "--person", "ada@patron.test", "--yes")
	waitForStaffPage(r, lena, "/tickets/2", "Bo is in arrears, unlike [redacted]", "Please ask the bursar")
	waitForStaffPage(r, lena, "/search?q=arrears", "/tickets/2")
	waitForStaffPage(r, lena, "/search?q=bursar", "/tickets/2")
	runOnFirstNode(t, r, "verify", "--erased", "Quillfeather")

	// Ada's ticket was erased, and her name was redacted from Bo's.
	importTickets("Two atlases", "Erased or redacted before, and not added again: 2. 0 imported")

	post("/tickets/2/requester", "email", "cy@patron.test")
	run("began under another email address: ticket 2", "export", "--person", "cy@patron.test", filepath.Join(t.TempDir(), "cy.zip"))
}

func TestErasureNamesWhatItKeeps(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	lena := newWebClient(t)
	lena.signIn(r.Nodes[0], r.Operator(t, "lena"))

	file := filepath.Join(t.TempDir(), "tickets.csv")
	rows := "Ticket ID,Created,Subject,Status,Name,Email,Description\n" +
		"11,2024-03-14 09:00,Records,open,Ann Lee,ann@patron.test,I need divorce records from Blackfen\n" +
		"12,2024-03-15 09:00,Maps,open,Mary Ann Lee,mary@patron.test,Mary Ann Lee wants 4821.5 for Ann Lee (4821)\n"
	if err := os.WriteFile(file, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	runOnFirstNode(t, r, "chats", "import", file)
	lena.send(nodeURL(r.Nodes[0], "staff.localhost", "/tickets/2/merge"), "", nil, "into", "1")
	lena.send(nodeURL(r.Nodes[0], "staff.localhost", "/tickets/1/note"), "", nil, "text", "Divorce records from Blackfen are upstairs")

	_, _, preview := demotest.Run(t, "erase", "--name", "Ann Lee", "--dir", r.DataDir(0))
	if want := "ticket 2: Mary Ann Lee wants 4821.5 for «Ann Lee» (4821)"; !strings.Contains(preview, want) {
		t.Errorf("got %s, want %q", preview, want)
	}

	_, out, errs := demotest.Run(t, "erase", "--person", "ann@patron.test", "--name", "Ann Lee", "--card", "4821", "--yes", "--dir", r.DataDir(0))
	for _, want := range []string{"Similar name: Mary Ann Lee, in ticket 2", "Similar number: 4821.5", "in:\n- ticket 2\n"} {
		if !strings.Contains(errs+out, want) {
			t.Errorf("got %s, want %q", errs+out, want)
		}
	}
	waitForStaffPage(r, lena, "/tickets/2", "Mary Ann Lee wants 4821.5 for [redacted] ([redacted])")

	_, out, _ = demotest.Run(t, "erase", "--list", "--json", "--dir", r.DataDir(0))
	if want := `"review":{"tickets":[2]}`; !strings.Contains(strings.Join(strings.Fields(out), ""), want) {
		t.Errorf("got %s, want %s", out, want)
	}
}

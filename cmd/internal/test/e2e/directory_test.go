// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// A patron directory imported on one node can be searched and cleared on the others. `make proof` also
// waits until it is deleted from every disk.
func TestPatronDirectory(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 3, "--staff", "1")
	ana := xmpptest.StartSlixmpp(t, r.Login("ana", 1))
	bot := "desk@" + r.ChatDomain
	file := filepath.Join(t.TempDir(), "patrons.csv")
	rows := "Nachname;Vorname;E-Mail;Ausweisnummer\r\n;;nobody@library.test;1\r\nQuilldriver;Ad\xe9le;adele@library.test;0042\r\n"
	for i := range 20_000 {
		rows += fmt.Sprintf("Reader%c%c;Number;r%d@library.test;%06d\r\n", 'a'+i%26, 'a'+i/26%26, i, i+100)
	}
	if err := os.WriteFile(file, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}
	patrons := func(node int, want string, args ...string) {
		t.Helper()
		r.Until("refdesk patrons "+args[0], func() error { // at first the desk's nodes have to know of each other's version
			code, out, errs := demotest.Run(t, append(append([]string{"patrons"}, args...), "--dir", r.DataDir(node))...)
			if code != 0 || !strings.Contains(out, want) {
				return fmt.Errorf("exit %d, %q, %q; want %q", code, out, errs, want)
			}
			return nil
		})
	}
	patrons(0, "20001 people, 1 row skipped. 20001 new, 0 changed, 0 unchanged, 0 removed. Nothing has been changed yet", "import", file, "--dry-run", "--encoding", "windows-1252")
	patrons(0, "There is no patron directory", "list")
	patrons(0, "20001 people, 1 row skipped. 20001 new", "import", file, "--encoding", "windows-1252")
	patrons(2, "Adéle Quilldriver – adele@library.test – 0042", "list", "quilldriver")

	ana.Say(bot, "lookup adele quildriver")
	ana.WaitMessage(bot, "Adéle Quilldriver, adele@library.test, 0042")

	patrons(2, "The patron directory is now empty", "clear")
	patrons(1, "There is no patron directory", "list") // it hears of it a moment later
	ana.Say(bot, "lookup quilldriver")
	ana.WaitMessage(bot, "no patron directory yet")
	if !proof() { // a file that has just come stays for half a minute
		return
	}
	for i := range r.Nodes {
		r.Until("the patrons leave the disk", func() error { return holdsNo(filepath.Join(r.DataDir(i), "blobs"), "Quilldriver") })
	}
}

// holdsNo returns an error if a file in a directory contains a word.
func holdsNo(dir, word string) error {
	return filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) || err == nil && d.IsDir() {
			return nil
		}
		data, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err == nil && bytes.Contains(data, []byte(word)) {
			err = fmt.Errorf("%s has %q", path, word)
		}
		return err
	})
}

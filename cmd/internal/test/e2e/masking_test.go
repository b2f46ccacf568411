// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"net/http"
	"net/smtp"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// runOnFirstNode runs a CLI command that must succeed, and returns its output.
func runOnFirstNode(t *testing.T, r *runningDemo, args ...string) string {
	t.Helper()
	code, out, errs := demotest.Run(t, append(args, "--dir", r.DataDir(0))...)
	if code != 0 {
		t.Fatalf("%v: exit %d, %s%s", args, code, out, errs)
	}
	return out
}

// waitForStaffPage waits until a page contains all the wanted texts.
func waitForStaffPage(r *runningDemo, client *webClient, path string, wanted ...string) {
	r.Until(path+" has the expected text", func() error {
		request, err := http.NewRequest(http.MethodGet, nodeURL(r.Nodes[0], "staff.localhost", path), nil)
		_, page := client.do(request, err)
		for _, want := range wanted {
			if !strings.Contains(string(page), want) {
				return fmt.Errorf("got %s, want it to contain %q", page, want)
			}
		}
		return nil
	})
}

func TestCardMaskingInChat(t *testing.T) {
	t.Parallel()
	r := start(t, 1)
	newWriter(t, r.Desk, "ana", "1", 0).signIn(t)
	r.Until("the department is online", func() error { return demotest.CheckOnline(http.DefaultClient, r.Nodes[0].HTTP) })

	const kept = "item 30569309025904, https://find.example/?pid=5500000000000004"
	b := startBrowser(t, r.Nodes[0].HTTP+"/chat/reference")
	b.ask("Charge 4111\u00a01111\u00a01111\u00a01111 for " + kept)
	b.wait("only the card is masked", `$("lines").innerText.includes(`+quote("Charge [card number] for "+kept)+`)`)
	b.wait("the patron is told", `$("lines").innerText.includes("looked like a payment card")`)

	runOnFirstNode(t, r, "settings", "texts.keep-card-numbers", "on")
	b.say("Record 4111111111111111")
	lena := newWebClient(t)
	lena.signIn(r.Nodes[0], r.Operator(t, "lena"))
	waitForStaffPage(r, lena, "/chats/1", "card number removed", "Record 4111111111111111")
}

func TestCardMaskingInEmail(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	message := "From: kim@patron.test\r\nTo: help@localhost\r\nSubject: Fine\r\nMessage-ID: <1@patron.test>\r\n\r\n" +
		"Charge 4111 1111 1111 1111 for 30569309025904.\r\n"
	if err := smtp.SendMail(r.SMTP, nil, "kim@patron.test", []string{"help@localhost"}, []byte(message)); err != nil {
		t.Fatal(err)
	}

	lena := newWebClient(t)
	lena.signIn(r.Nodes[0], r.Operator(t, "lena"))
	waitForStaffPage(r, lena, "/tickets/1", "Charge [card number] for 30569309025904", "payment card was removed")
	waitForStaffPage(r, lena, "/outbox/1", "We removed a number that looked like a payment card")
}

func TestImportMaskingAndErasure(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	const heading = "Chat ID,Name,Answerer,Timestamp,Initial Question,Transcript\n"
	r := start(t, 1)
	lena := newWebClient(t)
	lena.signIn(r.Nodes[0], r.Operator(t, "lena"))

	file := filepath.Join(t.TempDir(), "chats.csv")
	row := `1,Tova Okafor,Pat Reed,2024-03-14 09:00:00,请问王小明的书 AB 12-34,"09:00:30 - Pat Reed : Yes Tova: https://find.example/r/990012345670"`
	if err := os.WriteFile(file, []byte(heading+row), 0o600); err != nil {
		t.Fatal(err)
	}
	runOnFirstNode(t, r, "chats", "import", file)
	waitForStaffPage(r, lena, "/chats/1", "Yes [masked]:", "https://find.example/r/990012345670")

	runOnFirstNode(t, r, "erase", "--name", "王小明", "--card", "ab1234", "--yes")
	waitForStaffPage(r, lena, "/chats/1", "请问[redacted]的书 [redacted]")

	// This person is only in a file whose import was never started.
	preview := heading + "2,Ines Quillfeather,Pat Reed,2024-03-15 09:00:00,Any maps?,\n"
	lena.send(nodeURL(r.Nodes[0], "staff.localhost", "/import/chats"), "more.csv", []byte(preview))
	if out := runOnFirstNode(t, r, "erase", "--name", "Ines Quillfeather", "--yes"); !strings.Contains(out, "Discarded 1 file") {
		t.Errorf("got %q, want the upload discarded", out)
	}
	runOnFirstNode(t, r, "verify", "--erased", "Quillfeather")
}

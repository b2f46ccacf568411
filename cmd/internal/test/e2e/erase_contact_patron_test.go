// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	domain "refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/test/demotest"
)

// erasureDesk is a single node, with an admin who is signed in.
type erasureDesk struct {
	*runningDemo
	t     *testing.T
	admin *webClient
}

func startErasureDesk(t *testing.T) erasureDesk {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := erasureDesk{start(t, 1), t, newWebClient(t)}
	d.run(0, "", "staff", "set", "lena", "--role", "admin")
	d.admin.signIn(d.Nodes[0], d.Operator(t, "lena"))
	return d
}

func (d erasureDesk) url(path string) string { return nodeURL(d.Nodes[0], "staff.localhost", path) }

func (d erasureDesk) post(path string, pairs ...string) {
	d.t.Helper()
	d.admin.send(d.url(path), "", nil, pairs...)
}

// run checks a command's exit code and output.
func (d erasureDesk) run(wantCode int, want string, args ...string) {
	d.t.Helper()
	code, out, errs := demotest.Run(d.t, append(args, "--dir", d.DataDir(0))...)
	if code != wantCode || !strings.Contains(out+errs, want) {
		d.t.Fatalf("%v: got exit code %d and %s%s, want %d and %q", args, code, out, errs, wantCode, want)
	}
}

func (d erasureDesk) importTickets(want, rows string) {
	d.t.Helper()
	file := filepath.Join(d.t.TempDir(), "tickets.csv")
	if err := os.WriteFile(file, []byte("Ticket ID,Created,Subject,Status,Name,Email,Description\n"+rows), 0o600); err != nil {
		d.t.Fatal(err)
	}
	d.run(0, want, "chats", "import", file)
}

func TestErasureReachesNoticeDraftAndLink(t *testing.T) {
	d := startErasureDesk(t)
	d.importTickets("2 imported", "11,2024-03-14 09:00,Records,open,Ada Quillfeather,ada@patron.test,Hello\n"+
		"12,2024-03-15 09:00,Maps,open,Bo Lindqvist,bo@patron.test,https://x.test/?a=ADA%40Patron%2etest&b=nada%40patron.test\n")

	reference := d.referenceDepartment()
	reference.StaffNotice = "Call Ada Quillfeather back"
	reference.StaffNoticeUntil = domain.TimeOf(time.Now().Add(24 * time.Hour))
	if err := ctl.Call(t.Context(), d.DataDir(0), "department set", reference, nil); err != nil {
		t.Fatal(err)
	}
	d.post("/faqs/new", "slug", "who", "question", "Who knows?", "answer", "Ask Ada **Quillfeather** upstairs.", "state", "draft")
	d.post("/faqs/new", "slug", "thanks", "question", "Who gave it?", "answer", "Ada *Quillfeather* did.", "state", "published")

	d.run(0, "Mentions them: FAQ thanks", "erase", "--person", "ada@patron.test", "--name", "Ada Quillfeather", "--yes")
	waitForStaffPage(d.runningDemo, d.admin, "/departments/reference", "Call [redacted] back")
	waitForStaffPage(d.runningDemo, d.admin, "/faqs/who", "Ask [redacted] **[redacted]** upstairs.")
	waitForStaffPage(d.runningDemo, d.admin, "/faqs/thanks", "Ada *Quillfeather* did.")
	waitForStaffPage(d.runningDemo, d.admin, "/tickets/2", "?a=[redacted]", "b=nada%40patron.test")
	runOnFirstNode(t, d.runningDemo, "verify", "--erased", "Patron%2etest")
}

func TestErasureSaysThatAuditLogNamesPatron(t *testing.T) {
	const notice = "may name the person"
	d := startErasureDesk(t)
	d.importTickets("2 imported", "11,2024-03-14 09:00,Records,open,Ada Quillfeather,ada@patron.test,Hello\n"+
		"12,2024-03-15 09:00,Maps,open,Bo Lindqvist,bo@patron.test,Hello\n")
	d.run(0, "is added", "staff", "add", "ada-quillfeather", "--departments", "reference")

	if out := runOnFirstNode(t, d.runningDemo, "erase", "--person", "bo@patron.test", "--yes"); strings.Contains(out, notice) {
		t.Errorf("got %s, want no notice for a patron whom the log does not name", out)
	}
	d.run(0, notice, "erase", "--person", "ada@patron.test", "--yes")
	d.run(0, `"audit_log":true`, "erase", "--list", "--json")
	waitForStaffPage(d.runningDemo, d.admin, "/erase/2", notice)
	d.run(0, "staff ada-quillfeather", "audit")
}

func TestErasedRowStaysOutAfterTimeZoneChange(t *testing.T) {
	const row = "11,2024-03-14 09:00,Records,open,Ada Quillfeather,ada@patron.test,"
	d := startErasureDesk(t)
	d.run(0, "", "dept", "set", "reference", "--time-zone", "Asia/Kathmandu")
	d.importTickets("1 imported", row+"An atlas\n")
	d.run(0, "Erased", "erase", "--ticket", "1", "--yes")

	d.run(0, "", "dept", "set", "reference", "--time-zone", "America/Denver")
	d.importTickets("Erased or redacted before, and not added again: 1.",
		row+"Two atlases\n11,2024-03-15 09:00,Maps,open,Bo Lindqvist,bo@patron.test,Hello\n")
	d.run(1, "nothing to erase", "erase", "--ticket", "1", "--yes")
	d.run(0, "Erased: 1 ticket", "erase", "--person", "bo@patron.test", "--yes")
}

func TestErasureByNumberSparesMergedPatron(t *testing.T) {
	const refusal = "It is merged with ticket 2, which may be another patron's. Unmerge ticket 2 first"
	d := startErasureDesk(t)
	d.importTickets("5 imported", "11,2024-03-11 09:00,Records,open,Ada,ada@patron.test,Blackfen\n"+
		"12,2024-03-12 09:00,Maps,open,Bo,bo@patron.test,A lost map\n"+
		"13,2024-03-13 09:00,Again,open,Ada,ADA@patron.test,Blackfen again\n"+
		"14,2024-03-14 09:00,Keys,open,,,Lost keys\n15,2024-03-15 09:00,Coat,open,,,A lost coat\n")
	d.post("/tickets/2/merge", "into", "1")
	d.post("/tickets/3/merge", "into", "1")
	d.post("/tickets/5/merge", "into", "4")

	d.run(1, refusal, "erase", "--ticket", "1", "--yes")
	d.run(1, "Unmerge ticket 2 first", "erase", "--ticket", "2", "--yes")
	d.run(1, "Unmerge ticket 5 first", "erase", "--ticket", "4", "--yes")
	for _, path := range []string{"/erase", "/erase/now"} {
		res, err := d.admin.client.PostForm(d.url(path), url.Values{"number": {"3"}})
		if err != nil {
			t.Fatal(err)
		}
		page, err := io.ReadAll(res.Body)
		res.Body.Close()
		if res.StatusCode < http.StatusBadRequest || !strings.Contains(string(page), "Unmerge ticket 2 first") {
			t.Errorf("POST %s = %s, %v, want a refusal:\n%s", path, res.Status, err, page)
		}
	}

	d.post("/tickets/2/unmerge")
	d.run(0, "Erased: 2 tickets", "erase", "--ticket", "3", "--yes")
	waitForStaffPage(d.runningDemo, d.admin, "/tickets/2", "A lost map")
	waitForStaffPage(d.runningDemo, d.admin, "/tickets/4", "Lost keys", "A lost coat")
	runOnFirstNode(t, d.runningDemo, "verify", "--erased", "Blackfen")
}

func TestErasureByNumberKeepsJointNote(t *testing.T) {
	d := startErasureDesk(t)
	d.importTickets("2 imported", "11,2024-03-11 09:00,Records,open,Ada Quillfeather,ada@patron.test,Where are the Blackfen parish records?\n"+
		"12,2024-03-12 09:00,Maps,open,Bo Lindqvist,bo@patron.test,A lost map\n")
	d.post("/tickets/2/merge", "into", "1")
	d.post("/tickets/1/note", "text", "> Where are the Blackfen parish records?\nWaive the fine of Bo Lindqvist, not Ada Quillfeather (ada@patron.test)")
	waitForStaffPage(d.runningDemo, d.admin, "/tickets/1", "Waive the fine")
	d.post("/tickets/2/unmerge")

	d.run(0, "it moves to ticket 2", "erase", "--ticket", "1", "--yes")
	waitForStaffPage(d.runningDemo, d.admin, "/tickets/2", "A lost map", "Waive the fine of Bo Lindqvist, not [redacted] ([redacted])")
	waitForStaffPage(d.runningDemo, d.admin, "/erase/1", `href="/tickets/2"`)
	for _, word := range []string{"Blackfen", "Quillfeather", "ada@patron.test"} {
		runOnFirstNode(t, d.runningDemo, "verify", "--erased", word)
	}
}

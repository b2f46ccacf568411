// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"encoding/base64"
	"errors"
	"io"
	"net/http"
	"net/smtp"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// The CLI manages departments, settings, staff, webhooks and FAQs on a running desk.
func TestAdministration(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 1)
	data := filepath.Join(r.Dir, "n0", "data")
	if _, err := os.Stat(data); err != nil {
		t.Fatal(err)
	}
	says := func(want string, args ...string) string {
		t.Helper()
		code, out, errs := demotest.Run(t, append(args, "--dir", data)...)
		if code != 0 || !strings.Contains(out, want) {
			t.Fatalf("refdesk %q: exit %d, %q, %q; want %q", args, code, out, errs, want)
		}
		return out
	}
	refuses := func(want string, code int, args ...string) {
		t.Helper()
		got, out, errs := demotest.Run(t, append(args, "--dir", data)...)
		if got != code || out != "" || !strings.Contains(errs, want) || sentence(errs) != "" {
			t.Errorf("refdesk %q: exit %d, %q, %q; want %d and %q", args, got, out, errs, code, want)
		}
	}

	says("mon-fri 9:00-17:00, Europe/Dublin", "dept", "add", "maps", "--name", "Map Room", "--time-zone", "Europe/Dublin", "--hours", "mon-fri 9-17", "--tags", "copies, scans", "--answered-by", "reference")
	refuses("short name already", 1, "dept", "add", "maps")
	refuses("9:30am-5pm", 2, "dept", "set", "maps", "--hours", "mon 9:30-5:00")
	refuses("01:00-04:00", 2, "dept", "add", "night", "--hours", "sun 1:00-4:00")
	says("sun 01:00-04:00", "dept", "set", "maps", "--hours", "sun 01:00-04:00")
	says("mon 9:00-17:00, sun 01:00-04:00", "dept", "set", "maps", "--hours", "mon 9-17, sun 1:00-4:00")
	refuses("1pm-4pm", 2, "dept", "set", "maps", "--hours", "sat-sun 1:00-4:00")
	for hours, warns := range map[string]bool{"mon 8-9": true, "sun 1-5pm": false, "sat 22-2": false, "mon 9-5pm": false, "always": false} {
		if code, _, errs := demotest.Run(t, "dept", "set", "maps", "--hours", hours, "--dir", data); code != 0 || strings.Contains(errs, "If you meant") != warns {
			t.Errorf("--hours %q: exit %d, %q", hours, code, errs)
		}
	}
	says("Map Room (maps) is open: sat 10:00-12:00, Europe/Dublin", "dept", "set", "maps", "--hours", "sat 10-12")
	says("Map Room (maps)", "dept", "set", "maps", "--deadline", "90s")
	says("Map Room (maps) is open: sat 10:00-12:00, Europe/Dublin", "dept", "set", "Maps", "--deadline", "90")
	refuses("deadline", 1, "dept", "set", "maps", "--deadline", "2h")
	refuses("deadline", 1, "dept", "set", "maps", "--deadline", "soon")
	refuses("needs an outage notice", 2, "dept", "set", "maps", "--outage-until", "2100-07-05 17:00")
	refuses("already passed", 1, "dept", "set", "maps", "--outage-notice", "Down", "--outage-until", "2020-07-05 17:00")
	says("shown until 5 July 2100, 17:00", "dept", "set", "maps", "--outage-notice", "Down", "--outage-until", "2100-07-05 17:00", "--after-chat", "Bye")
	says("shown until 5 July 2100, 17:00", "dept", "set", "maps", "--greeting", "Hello")
	if list := says("2100-07-05T16:00:00Z", "dept", "list", "--json"); !strings.Contains(list, `"Bye"`) || !strings.Contains(list, `"Hello"`) {
		t.Errorf("dept list --json = %s, want both texts", list)
	}
	warns := func(want string, args ...string) {
		t.Helper()
		if code, _, errs := demotest.Run(t, append(args, "--dir", r.Dir)...); code != 0 || !strings.Contains(errs, want) { // the demo's own directory will do
			t.Errorf("refdesk %q: exit %d, %q; want %q", args, code, errs, want)
		}
	}
	says("Map Room", "dept", "set", "maps", "--default")
	warns("Set --default on another department", "dept", "set", "maps", "--default=false")
	says("(reference)", "dept", "set", "reference", "--default")
	refuses("not a time range", 2, "dept", "set", "maps", "--hours", "sat 10")
	refuses("no department nowhere", 1, "dept", "set", "nowhere", "--name", "X")
	if list := says("", "settings"); !regexp.MustCompile(`staff\.mail +off`).MatchString(list) {
		t.Errorf("settings says %q", list)
	}
	says("staff.mail is on", "settings", "staff.mail", "on")
	refuses("takes on or off", 2, "settings", "staff.mail", "perhaps")
	refuses("with a host name", 1, "settings", "desk.url", "https://127.0.0.1")
	list := says("reference (default)", "dept", "list")
	if !regexp.MustCompile(`maps +Map Room +closed +0 +reference +sat 10:00-12:00 Europe/Dublin`).MatchString(list) {
		t.Errorf("dept list says %q", list)
	}

	says("bea is added", "staff", "add", "bea", "--name", "Bea Ruiz", "--departments", "maps", "--email", "bea@library.test")
	says("No email was sent to bea@library.test, because the desk has no mail account. Give them this one-time link: http", "staff", "invite", "bea")
	says("cy is added", "staff", "add", "cy", "--departments", "maps")
	link := regexp.MustCompile(`http\S+/link/\S+`).FindString(says("has no email address", "staff", "invite", "cy"))
	if page := get(t, link); !strings.Contains(page, "<form") || !strings.Contains(page, `method="post"`) {
		t.Errorf("the invitation's page: %.300q", page)
	}
	refuses("no staff member", 1, "staff", "invite", "nobody")
	warns("cy@library.test is now cy's email address", "staff", "invite", "cy", "--email", "cy@library.test")
	says("is in maps", "staff", "set", "cy", "--role", "trainee")
	says("No email was sent to cy@library.test", "staff", "invite", "cy")
	says("is in maps", "staff", "set", "cy", "--email", "")
	says("has no email address", "staff", "invite", "cy")

	says("webhook test phone", "webhook", "add", "http://127.0.0.1:9/desk", "--kind", "Ntfy", "--id", "Phone")
	if list := says("phone", "webhook", "list"); strings.Contains(list, "chat.waiting") {
		t.Errorf("a channel gets more than alerts: %q", list)
	}
	says("The webhook phone was removed", "webhook", "remove", "PHONE")

	file := filepath.Join(t.TempDir(), "faqs.txt")
	says("Exported", "faq", "export", file)
	says("0 new, 0 changed, ", "faq", "import", file)
	table := filepath.Join(t.TempDir(), "more.csv")
	if err := os.WriteFile(table, []byte("Question,Answer,Topics\nDo you lend umbrellas?,\"Yes, ask at the desk.\",loans\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	says("1 new, 0 changed, 0 unchanged. Nothing has been changed yet.", "faq", "import", table, "--dry-run")
	says("1 new, 0 changed, 0 unchanged.", "faq", "import", table)
	if page := get(t, r.HTTP+"/faq/do-you-lend-umbrellas"); !strings.Contains(page, "ask at the desk") {
		t.Errorf("the FAQ's page: %.300q", page)
	}
	if err := os.WriteFile(table, []byte("Question,Answer\nDeep?,"+strings.Repeat(">", 1500)+"a\nKites?,Yes.\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	_, summary, report := demotest.Run(t, "faq", "import", table, "--dir", data)
	if !strings.Contains(summary, "1 new, 0 changed") || !strings.Contains(report, "«Deep?»: the formatting is too complex") {
		t.Errorf("got %q and %q, want one row imported and one reported", summary, report)
	}
	refuses("isn't one of import, export", 2, "faq", "delete")
	refuses("no such file", 1, "faq", "import", filepath.Join(t.TempDir(), "none.csv"))
}

// get fetches a page, resolving *.localhost to loopback.
func get(t *testing.T, url string) string {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	if host, port, ok := strings.Cut(req.URL.Host, ":"); ok && strings.HasSuffix(host, "localhost") {
		req.Host, req.URL.Host = req.URL.Host, "127.0.0.1:"+port
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	body, err := io.ReadAll(io.LimitReader(res.Body, 1<<20))
	if err != nil || res.StatusCode != http.StatusOK {
		t.Fatalf("GET %s = %s, %v; want 200", url, res.Status, err)
	}
	return string(body)
}

// Both valid and malformed emails become tickets whose originals can be downloaded unchanged.
func TestRawEmailIsPreserved(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	r := start(t, 1)
	staff := startBrowser(t, r.Staff)
	staff.signIn(r.Operator(t, "ana"))
	whole := "From: Alice <alice@patron.test>\r\nTo: help@localhost\r\nSubject: A scan\r\nMessage-ID: <scan@patron.test>\r\nDate: Wed, 25 Nov 2026 09:00:00 +0000\r\n" +
		"MIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\nContent-Type: text/plain\r\n\r\nHere it is.\r\n" +
		"--b\r\nContent-Type: image/png\r\nContent-Disposition: attachment; filename=\"map.png\"\r\nContent-Transfer-Encoding: base64\r\n\r\niVBORw0KGgo=\r\n--b--\r\n"
	broken := "From: Bob <bob@patron.test>\r\nTo: help@localhost\r\nSubject: =?broken?\r\nMessage-ID: <bad@patron.test>\r\nContent-Type: multipart/mixed; boundary=\"\r\n" +
		"Content-Transfer-Encoding: nonsense\r\n\r\n--?\x00\xff\xfe <script>alert(1)</script>\r\n"
	for i, raw := range []string{whole, broken} {
		if err := smtp.SendMail(r.SMTP, nil, "x@patron.test", []string{"help@localhost"}, []byte(raw)); err != nil {
			t.Fatal(err)
		}
		number := strconv.Itoa(i + 1)
		r.Until("ticket "+number, func() error {
			staff.Do(chromedp.Navigate(r.Staff + "/tickets/" + number))
			if !strings.Contains(staff.try(`document.body.innerHTML`), "Show original email") {
				return errors.New("not yet")
			}
			return nil
		})
		// The desk adds its own trace fields in front.
		got, err := eval[string](staff, `(() => { const x = new XMLHttpRequest(); x.open("GET", document.querySelector("a[href$=original]").href.replace(/original$/, "mail"), false); x.overrideMimeType("text/plain; charset=x-user-defined"); x.send(); return btoa([...x.responseText].map((c) => String.fromCharCode(c.charCodeAt(0) & 255)).join("")); })()`)
		if err != nil {
			t.Fatal(err)
		}
		if kept, err := base64.StdEncoding.DecodeString(got); err != nil || !bytes.HasSuffix(kept, []byte(raw)) {
			t.Errorf("mail %s was kept as %q, %v", number, kept, err)
		}
	}
	staff.Do(chromedp.Navigate(r.Staff + "/tickets/1"))
	file, err := eval[string](staff, `(() => { const x = new XMLHttpRequest(); x.open("GET", document.querySelector('[aria-label=Attachments] a').href, false); x.overrideMimeType("text/plain; charset=x-user-defined"); x.send(); return document.querySelector('[aria-label=Attachments] a').textContent + " " + x.getResponseHeader("Content-Disposition") + " " + btoa([...x.responseText].map((c) => String.fromCharCode(c.charCodeAt(0) & 255)).join("")); })()`)
	if err != nil || file != "map.png attachment; filename=map.png iVBORw0KGgo=" {
		t.Errorf("the attachment: %q, %v", file, err)
	}
}

// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
)

func TestBrowserHostedFormNamesUnreadableFile(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "list.txt")
	if err := os.WriteFile(path, []byte("Emma"), 0o600); err != nil {
		t.Fatal(err)
	}

	h := newQueueDesk(t)
	b := newBrowser(t)
	b.Navigate(h.urls[0] + "/form/reference?problem=Paywall")
	b.until(`!$("#choose").hidden`)
	b.write("#question", "Help")
	b.Do(chromedp.SetUploadFiles("#picker", []string{path}))
	b.run(`$("#file").files[0].text().then((text) => window.attached = text)`)
	b.until(`window.attached === "Emma"`)

	moved := filepath.Join(filepath.Dir(path), "books.txt")
	if err := os.Rename(path, moved); err != nil {
		t.Fatal(err)
	}
	b.Click("#send")
	b.until(`$("#file-error").textContent.startsWith("Not attached: list.txt.") && !$(".help-file") && d.activeElement === $("#choose")`)

	b.Do(chromedp.SetUploadFiles("#picker", []string{moved}))
	b.until(`$("#file-error").textContent === ""`)
	b.Click("#send")
	b.until(`$(".help-sent") !== null`)
	h.assertOnlyTicketEndsWith("Paywall [books.txt 4]")
}

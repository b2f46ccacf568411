// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"encoding/base64"
	"fmt"
	"html"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

var validHostedForm = textPart("question", "Help") + textPart("field.problem", "Paywall")

// keptParts returns what a browser without scripts posts for the files that a page has kept.
func keptParts(page httpResult) (parts string) {
	input := regexp.MustCompile(`name="(kept-file:[^"]*)" value="`)
	for _, match := range input.FindAllSubmatchIndex(page.body, -1) {
		value, _, _ := strings.Cut(string(page.body[match[1]:]), `"`)
		parts += textPart(html.UnescapeString(string(page.body[match[2]:match[3]])), value)
	}
	return parts
}

func (h *testDesk) assertOnlyTicketEndsWith(want string) {
	h.t.Helper()
	if got := h.listTickets("reference"); len(got) != 1 || !strings.HasSuffix(got[0], want) {
		h.t.Errorf("got tickets %q, want one that ends with %q", got, want)
	}
}

func TestHostedFormKeepsFiles(t *testing.T) {
	h := newQueueDesk(t)
	page := h.postHosted(filePart("Café & 100%.txt", desk.MaxFile-2), filePart("b.txt", 1))
	assertFormPage(t, page, 422, "<bdi>Café & 100%.txt</bdi>")

	page = h.postHosted(validHostedForm, keptParts(page), filePart("c.txt", 2))
	assertFormPage(t, page, 422, "Not attached: c.txt")

	assertFormPage(t, h.postHosted(validHostedForm, keptParts(page), filePart("d.txt", 1)), 200)
	h.assertOnlyTicketEndsWith(fmt.Sprintf("Paywall [Café & 100%%.txt %d] [b.txt 1] [d.txt 1]", desk.MaxFile-2))
}

func TestKeptFilesAreCheckedLikeUploads(t *testing.T) {
	kept := func(name, content string) string {
		return textPart(keptFilePrefix+name, base64.StdEncoding.EncodeToString([]byte(content)))
	}
	good := kept("a.txt", "a")

	for name, tt := range map[string]struct {
		parts  string
		status int
		want   string
	}{
		"too large":     {good + kept("b.txt", strings.Repeat("x", desk.MaxFile+1)), 422, good},
		"too many":      {strings.Repeat(good, maxQuestionFiles+1), 422, strings.Repeat(good, maxQuestionFiles)},
		"not base64":    {good + textPart(keptFilePrefix+"%", "<b>!"), 400, good},
		"damaged photo": {kept("b.jpg", "\xff\xd8\xff\xe1\x40\x00Exif") + good, 422, good},
	} {
		t.Run(name, func(t *testing.T) {
			page := newQueueDesk(t).postHosted(validHostedForm, tt.parts)
			if got := keptParts(page); page.status != tt.status || got != tt.want {
				t.Errorf("got %d with %.500q, want %d with %q", page.status, got, tt.status, tt.want)
			}
		})
	}
}

func TestBrowserHostedFormKeepsFiles(t *testing.T) {
	t.Parallel()
	h := newQueueDesk(t)
	b := newBrowser(t)
	b.Inject(webtest.Axe(t))
	b.Navigate(h.urls[0] + "/form/reference?problem=Paywall")
	b.until(`!$("#choose").hidden`)
	b.run(`(() => {
		const chosen = new DataTransfer();
		for (const name of ["receipt.bin", "Café menu.bin"]) chosen.items.add(new File([new Uint8Array(1000).fill(251)], name));
		$("#picker").files = chosen.files;
		$("#picker").dispatchEvent(new Event("change"));
		$("#question").value = " ";
	})()`)

	b.run(`window.oldPage = true, $("#form").submit()`) // loads a new page, as a library's own form does
	b.until(`!window.oldPage && $("#file")?.files.length === 2`)
	b.Accessible("hosted form with kept files")
	b.Reachable("hosted form with kept files")
	b.run(`(() => {
		$(".help-file button").click();
		$("#question").value = "Help";
	})()`)

	b.Click(`#form [type=submit]`)
	b.until(`$(".help-sent") !== null`)
	h.assertOnlyTicketEndsWith("Paywall [Café menu.bin 1000]")
}

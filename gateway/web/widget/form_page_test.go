// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"fmt"
	"html"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

const recordURL = "https://search.example/record?docid=cdi_28%2F41&vid=44WIL&lang=de"

type fakeMultiKeeper struct{}

func (k *fakeMultiKeeper) StoreFiles(_ context.Context, q *desk.AskQuestion, all []FormFile) error {
	for _, f := range all {
		q.Question += fmt.Sprintf(" [%s %d]", f.Name, len(f.Data))
	}
	return nil
}

func newQueueDesk(t *testing.T) *testDesk {
	h := newTestDesk(t, options{level: desk.Level, keeper: &fakeMultiKeeper{}})
	h.changeReference(func(d *desk.Department) {
		d.TicketsOnly = true
		d.EmailOptional = true
		d.OfflineMessage = "We are closed."
		d.Questions = []desk.CustomField{
			{Name: "problem", Label: "What went wrong?", Choices: []string{"Paywall", "Broken link"}, Required: true},
			{Name: "steps", Label: "Steps", Multiline: true},
			{Name: "floor", Choices: strings.Fields("1 2 3 4 5")},
		}
	})
	return h
}

func (h *testDesk) postHosted(parts ...string) httpResult {
	h.t.Helper()
	body := strings.Join(parts, "") + formEnd
	return h.call(post, "/form/reference?hosted=1", "", body, func(r *http.Request) { r.Header.Set("Content-Type", formType) })
}

func assertFormPage(t *testing.T, got httpResult, status int, texts ...string) {
	t.Helper()
	assertStatus(t, "form", got, status)
	for _, want := range texts {
		if !strings.Contains(html.UnescapeString(string(got.body)), want) {
			t.Errorf("got a page without %.200q", want)
		}
	}
}

func TestTicketsOnlyIsNeverClosed(t *testing.T) {
	h := newQueueDesk(t)
	for _, path := range []string{"/form/reference", "/faq", apiPath + "/departments/reference.txt", apiPath + "/departments/reference.svg"} {
		if got := h.call(get, path, "", nil); got.status != 200 || strings.Contains(string(got.body), "closed") {
			t.Errorf("%s: got %d %s, want no mention of being closed", path, got.status, got.body)
		}
	}
	assertFormPage(t, h.call(get, apiPath+"/departments", "", nil), 200, `"name":"Reference","state":"tickets"`)

	digital := desk.Department{ID: "digital", Name: "Digital", AnsweredBy: []string{"reference"}}
	if err := h.store.Admin(&desk.SetDepartment{Department: digital}); err != nil {
		t.Fatal(err)
	}
	h.forgetDepartments()
	assertFormPage(t, h.call(get, "/form/reference", "", nil), 200, ">Need it sooner?", "Chat is open", "/chat/digital")
}

func TestHostedFormPrefill(t *testing.T) {
	h := newQueueDesk(t)
	link := "/form/reference?embed=1&subject=<b>100%+true;&problem=+PAYWALL&field.ISBN=978&utm_source=x&referrer=" + recordURL
	got := h.call(get, link, "", nil)
	assertFormPage(t, got, 200, `value="<b>100% true;"`, `value="Paywall" checked`, `value="978"`, ">"+recordURL+"<", "<select", `lang="en"`)
	for _, unwanted := range []string{"<b>100", "utm_source", "help-top", "help-promise"} {
		if strings.Contains(string(got.body), unwanted) {
			t.Errorf("got %q on the page, want it absent", unwanted)
		}
	}

	h.changeReference(func(d *desk.Department) { d.ResponseTargetHours = 8 })
	assertFormPage(t, h.call(get, "/form/Reference", "", nil), 200, "We aim to reply by")
	assertFormPage(t, h.call(get, "/form/reference?lang=de", "", nil), 200, "Betreff")
	assertFormPage(t, h.call(get, "/form/nowhere", "", nil), 404)
}

func TestHostedFormKeepsInput(t *testing.T) {
	h := newQueueDesk(t)
	long := strings.Repeat("é", 2001)
	typed := textPart("subject", "Wetlands") + textPart("referrer", recordURL) + textPart("question", "It wants money")
	valid := typed + textPart("field.problem", "Paywall")

	for _, tt := range []struct {
		body   string
		status int
		want   []string
	}{
		{typed + textPart("Record", long) + textPart("email", "mia") + filePart("a.txt", 1), 422, []string{
			long, "“Record” can have up to 2000", "option for “What went wrong?”", "address that we can reply to", "<bdi>a.txt</bdi>",
		}},
		{valid + textPart("name", strings.Repeat("名", 90)), 422, []string{"shorten “Your name”"}},
		{valid + textPart("field.steps", strings.Repeat(long, 17)), 413, []string{long, ">Not sent: the text was too long"}},
		{valid + filePart("a.txt", desk.MaxFile) + filePart("b.txt", 1), 422, []string{"Not attached: b.txt"}},
		{valid + strings.Repeat(filePart("a.txt", 1), maxQuestionFiles+1), 422, []string{"Not attached: a.txt"}},
	} {
		assertFormPage(t, h.postHosted(tt.body), tt.status, append(tt.want, "Wetlands", recordURL, "It wants money")...)
	}
	if got := h.listTickets("reference"); len(got) != 0 {
		t.Errorf("got tickets %q, want none", got)
	}
}

func TestHostedFormAcceptsTenFullAnswers(t *testing.T) {
	h := newQueueDesk(t)
	answer := "a\n" + strings.Repeat("b", 1998)
	body := textPart("question", "Help") + textPart("referrer", recordURL)
	want := "Help\n"
	h.changeReference(func(d *desk.Department) {
		d.Questions = nil
		for name := range strings.FieldsSeq("a b c d e f g h i file") {
			d.Questions = append(d.Questions, desk.CustomField{Name: name, Multiline: true})
			body += textPart("field."+name, strings.ReplaceAll(answer, "\n", "\r\n"))
			want += "\n" + name + ": " + answer
		}
	})

	for range 2 {
		assertFormPage(t, h.postHosted(body, filePart("a.txt", 3), filePart("b.txt", 5)), 200, "number 1<", "we can’t reply")
	}
	want += "\nLink: " + recordURL + " [a.txt 3] [b.txt 5]"
	if got := h.listTickets("reference"); len(got) != 1 || !strings.HasSuffix(got[0], want) {
		t.Errorf("got %q, want %q", got, want)
	}

	h.changeReference(func(d *desk.Department) { d.EmailOptional = false })
	assertFormPage(t, h.postHosted(body), 422, "address that we can reply to")
}

func FuzzParseFormLink(f *testing.F) {
	random := rand.New(rand.NewPCG(1, 2))
	pieces := strings.Fields("% %2 %41 %ff & = ? + ; é referrer= subject= field.")
	for range 100 {
		var seed string
		for range 8 {
			seed += pieces[random.IntN(len(pieces))]
		}
		f.Add(seed)
	}

	f.Fuzz(func(t *testing.T, s string) {
		if got := parseFormLink(s); !validUTF8(got) {
			t.Errorf("got %q, want valid UTF-8", got)
		}
		if got := parseFormLink("referrer=" + url.QueryEscape(s)).Get("referrer"); got != s && utf8.ValidString(s) {
			t.Errorf("got %q, want %q", got, s)
		}
	})
}

func TestBrowserHostedForm(t *testing.T) {
	t.Parallel()
	h := newQueueDesk(t)
	h.publish(desk.FAQ{Slug: "paywall", Question: "What about a paywall?", Answer: "Please do not pay."})
	b := newBrowser(t)
	b.Inject(webtest.Axe(t))
	b.Navigate(h.urls[0] + "/form/reference?problem=Paywall&referrer=" + url.QueryEscape(recordURL))
	b.until(`!$("#choose").hidden`)
	b.write("#question", "paywall")
	b.until(`$("#suggestions summary")?.textContent === "What about a paywall?"`)

	b.run(`(() => {
		const chosen = new DataTransfer();
		for (const [name, size] of [["a.txt", 1], ["b.txt", 2], ["big.txt", 10 << 20]]) chosen.items.add(new File([new Uint8Array(size)], name));
		$("#picker").files = chosen.files;
		$("#picker").dispatchEvent(new Event("change"));
		$(".help-file button").click();
		$("#referrer").click();
	})()`)
	b.until(`$("#file-error").textContent.includes("big.txt")`)
	b.Accessible("hosted form")
	b.Resize(webtest.PhoneWidth, webtest.PhoneHeight)
	b.Reachable("hosted form on a phone")
	b.Resize(webtest.LaptopWidth, webtest.LaptopHeight)
	b.Reachable("hosted form")

	b.Click(`#form [type=submit]`)
	b.until(`$(".help-sent") !== null`)
	const want = "paywall\n\nWhat went wrong? Paywall [b.txt 2]"
	if got := h.listTickets("reference"); len(got) != 1 || !strings.HasSuffix(got[0], want) {
		t.Errorf("got %q, want %q", got, want)
	}

	b.Navigate(h.urls[0] + "/chat/reference")
	b.until(`$("#availability").textContent.startsWith("Send us your question") && $("#other-way").hidden && $("#email").required`)
}

func TestHelpCentrePromisesReplyOnlyWithTarget(t *testing.T) {
	const promise = "We aim to reply by"
	h := newQueueDesk(t)
	got := h.call(get, "/faq", "", nil)
	assertFormPage(t, got, 200, "/form/reference")
	if strings.Contains(string(got.body), promise) {
		t.Errorf("got %q without a response target, want no promise", promise)
	}

	h.changeReference(func(d *desk.Department) { d.ResponseTargetHours = 8 })
	assertFormPage(t, h.call(get, "/faq", "", nil), 200, promise)
}

func TestLinkCannotAddInputsToHostedForm(t *testing.T) {
	h := newQueueDesk(t)
	for name, page := range map[string]httpResult{
		"link":          h.call(get, "/form/reference?field.Library+password=...&field.PIN=+", "", nil),
		"rejected post": h.postHosted(textPart("Library password", "..."), textPart("PIN", " ")),
	} {
		body := string(page.body)
		if !strings.Contains(body, `<input type="checkbox" value="..." checked id="field-3" name="field.Library password"`) {
			t.Errorf("%s: got no checkbox for the value, want one", name)
		}
		if !strings.Contains(body, ">Added by the web page:<") || strings.Contains(body, `name="field.PIN"`) {
			t.Errorf("%s: got an empty field or no heading, want only values, under their source", name)
		}
	}
}

func TestFormTurnedOff(t *testing.T) {
	h := newQueueDesk(t)
	assertFormPage(t, h.call(get, "/faq", "", nil), 200, "/form/reference")
	h.changeReference(func(d *desk.Department) { d.NoForm = true })

	assertFormPage(t, h.call(get, "/form/reference", "", nil), 404)
	assertFormPage(t, h.postHosted(validHostedForm), 404)
	assertFormPage(t, h.call(get, "/faq?q=maps", "", nil), 200, "/chat/reference?q=maps")
	if got := h.listTickets("reference"); len(got) != 0 {
		t.Errorf("got tickets %q, want none", got)
	}
	for _, path := range []string{"/faq", "/faq?q=maps", "/chat/reference"} {
		if got := h.call(get, path, "", nil); strings.Contains(string(got.body), "/form/") {
			t.Errorf("%s: got a link to the form, want none", path)
		}
	}
}

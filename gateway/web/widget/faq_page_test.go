// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

func TestCrawlersAreNotReaders(t *testing.T) {
	const phone = "Mozilla/5.0 (Linux; Android 11; "
	h := newTestDesk(t, options{})
	h.publish(mapFAQ())

	for agent, want := range map[string]uint64{
		"Mozilla/5.0 (compatible; Googlebot/2.1)":                       0,
		"Mozilla/5.0 (compatible; Baiduspider/2.0)":                     0,
		"Slackbot-LinkExpanding 1.0":                                    0,
		"TelegramBot (like TwitterBot)":                                 0,
		"some-CRAWLER":                                                  0,
		phone + "Nexus 5X) Mobile Safari/537.36 (compatible; PetalBot)": 0,
		phone + "Nexus 5X) Mobile Safari/537.36 Storebot/1.0":           0,

		"":           1,
		"curl/8.5.0": 1,
		"Mozilla/5.0 (Windows NT 10.0; Abbott) Firefox/140.0":         1,
		phone + "CUBOT X30) Mobile Safari/537.36":                     1,
		phone + "Cubot) Mobile Safari/537.36 [FBMF/CUBOT;FBBD/CUBOT]": 1,
	} {
		before := h.faq("maps").Views
		a := h.call("GET", "/faq/maps", "", nil, withHeader("User-Agent", agent))
		if !strings.Contains(string(a.body), "the oldest from 1872") {
			t.Errorf("%q: got %d %s, want the answer", agent, a.status, a.body)
		}

		h.services[0].commitFAQCounts(t.Context())
		if got := h.faq("maps").Views - before; got != want {
			t.Errorf("%q: got %d views, want %d", agent, got, want)
		}
	}
}

func TestFAQDirectionFollowsItsLanguage(t *testing.T) {
	h := newTestDesk(t, options{})
	for lang, want := range map[string]string{
		"ar": "rtl", "he": "rtl", "fa-IR": "rtl", "UR": "rtl", "ckb": "rtl", "pa-Arab": "rtl",
		"en": "ltr", "ar-Latn": "ltr", "": "auto", "ku": "auto", "Arabic": "auto",
	} {
		h.publish(desk.FAQ{Slug: "wifi", Question: "Wi-Fi: كيف؟", Answer: "eduroam هي الشبكة", Language: lang})
		for path, count := range map[string]int{"/faq/wifi": 2, "/faq/wifi?lang=ar": 2, "/faq?view=all": 1} {
			page := h.call("GET", path, "", nil).body
			marked := regexp.MustCompile(`dir="` + want + `"[^>]*>(Wi-Fi|<p>eduroam)`)
			if got := len(marked.FindAll(page, -1)); got != count {
				t.Errorf("language %q, %s: got %d texts with dir=%s, want %d", lang, path, got, want, count)
			}
		}
	}
}

func TestRightToLeftFAQKeepsPhoneNumbersInOrder(t *testing.T) {
	h := newTestDesk(t, options{})
	for _, text := range []string{"+44 1632 960214", "eduroam اتصل +44 1632 960214"} {
		h.publish(desk.FAQ{Slug: "phone", Question: text, Answer: text, Language: "ar"})
		page := string(h.call("GET", "/faq/phone", "", nil).body)
		if got := strings.Count(page, `<bdo dir="ltr">+44 1632 960214</bdo>`); got != 2 || strings.Count(page, "<bdo") != 2 {
			t.Errorf("got %s, want the number isolated once in the question and once in the answer", page)
		}
	}
}

func TestAccentedTopicsSortWithPlainOnes(t *testing.T) {
	want := []string{"Archiv", "Łódź", "Musik", "Offnungszeiten", "Öffnungszeiten", "Online", "Zeitschriften"}
	h := newTestDesk(t, options{})
	for i, topic := range want {
		h.publish(desk.FAQ{Slug: "faq-" + string(rune('z'-i)), Question: "When?", Answer: "Now.", Topics: []string{topic}})
	}

	for _, path := range []string{"/faq", "/faq?view=topics"} {
		var got []string
		for _, m := range regexp.MustCompile(`<b><bdi[^>]*>([^<]+)`).FindAllSubmatch(h.call("GET", path, "", nil).body, -1) {
			got = append(got, string(m[1]))
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
	}
}

// wideFAQ has a table, a line of code and a picture, which need more room than a phone has.
func wideFAQ() desk.FAQ {
	const days = 7
	return desk.FAQ{
		Slug:     "branches",
		Question: `When are the "branches" open?`,
		Answer: "| Branch |" + strings.Repeat(" Wednesday |", days) + "\n|---|" + strings.Repeat("---|", days) +
			"\n| Northfield |" + strings.Repeat(" 10:00am–4:00pm |", days) +
			"\n\nSee [renewals](renew) or <https://maps.example/>.\n\n![Plan](picture:plan)\n\n```\n" + strings.Repeat("proxy", 40) + "\n```",
	}
}

// onlyTableScrolls is true if the table scrolls sideways, and nothing around it does.
const onlyTableScrolls = `((table) => table && table.scrollWidth > table.clientWidth && table.tabIndex === 0 &&
	[$(".answer"), $("#pre"), d.documentElement].every((e) => !e || e.scrollWidth <= e.clientWidth))($(".answer-table"))`

func TestBrowserFAQPageOnPhoneAndPaper(t *testing.T) {
	t.Parallel()
	h := newTestDesk(t, options{})
	h.publish(wideFAQ())
	if err := h.store.Admin(&desk.SetWidget{Widget: desk.Widget{Department: "reference"}, Logo: webtest.Picture(30)}); err != nil {
		t.Fatal(err)
	}
	if entries := string(h.call("GET", "/api/v1/faq-entries", "", nil).body); strings.Contains(entries, "tabindex") {
		t.Errorf("got %s, want answer_html without the page's additions", entries)
	}

	b := newBrowser(t)
	b.Inject(webtest.Axe(t))
	b.Resize(webtest.PhoneWidth, webtest.PhoneHeight)
	b.Navigate(h.urls[0] + "/faq/branches")
	b.until(onlyTableScrolls)
	b.Accessible("wide answer")

	for scheme, want := range map[string]string{"light": "rgba(0, 0, 0, 0)", "dark": "rgb(255, 255, 255)"} {
		b.Prefers("prefers-color-scheme", scheme)
		b.until(`[".help-brand img", ".answer img"].every((s) => getComputedStyle($(s)).backgroundColor === "` + want + `")`)
	}

	b.Resize(700, 1000) // A4 within its margins
	b.OnPaper()
	b.until(`[...d.querySelectorAll(".answer, .answer-table, td, pre")].every((e) => e.scrollWidth <= e.clientWidth)`)
}

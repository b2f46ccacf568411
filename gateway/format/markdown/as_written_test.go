// SPDX-License-Identifier: Apache-2.0

package markdown_test

import (
	"html"
	"strings"
	"testing"

	"refdesk/gateway/format/markdown"
)

// throughEditor returns a source as the formatted editor saves it.
func throughEditor(t *testing.T, source string) string {
	t.Helper()
	page, obstacle := markdown.ToEditor(source, "")
	saved, exact, err := markdown.FromEditor(page)
	if obstacle != markdown.NoObstacle || !exact || err != nil {
		t.Errorf("%q: got obstacle %q, exact = %t and %v, want an exact conversion", source, obstacle, exact, err)
	}
	return saved
}

func TestListsKeepTheirNumbers(t *testing.T) {
	for source, want := range map[string]string{
		"1. a\n2. b\n6. c\n7. d":       "1. a 2. b 6. c 7. d",
		"3) a\n\n2) b\n\n1) c":         "3. a 2. b 1. c",
		"1. a\n1. b\n2. c":             "1. a 1. b 2. c",
		"1. a\n2. b\n1. c\n2. d":       "1. a 2. b 1. c 2. d",
		"0. a\n 10.\tb":                "0. a 10. b",
		"1. a\n   1. b\n   4. c\n5. d": "1. a 1. b 4. c 5. d",
		"> 1. a\n> 9. b":               "> 1. a > 9. b",
		"1. a\n1. b\n1. c":             "1. a 2. b 3. c",
		"4. a\n4. b":                   "4. a 5. b",
	} {
		for _, version := range []string{source, throughEditor(t, source)} {
			text := strings.ReplaceAll(markdown.Text(version, ""), "\n> \n", "\n")
			if got := strings.Join(strings.Fields(text), " "); got != want {
				t.Errorf("%q: got %q, want %q", version, got, want)
			}
		}
	}

	const source = "1. a\n2. b\n6. c"
	const want = `<ol><li>a</li><li>b</li></ol><ol start="6"><li>c</li></ol>`
	if got := strings.ReplaceAll(markdown.HTML(source, ""), "\n", ""); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got := markdown.Text(source, ""); got != source {
		t.Errorf("got %q, want %q", got, source)
	}
}

func TestTextGivesAnAddressOnce(t *testing.T) {
	const lockers = "https://www.lib.example/lockers"
	for source, want := range map[string]string{
		"[555-0100](tel:+15550100)":              "555-0100",
		"[020 7946 0000](tel:+442079460000)":     "020 7946 0000",
		"[+44 (0)20 7946 0000](tel:02079460000)": "+44 (0)20 7946 0000",
		"[Call 555 0100](tel:+1-555-0100)":       "Call 555 0100",
		"[٥٥٥ ٠١٠٠](tel:5550100)":                "٥٥٥ ٠١٠٠",
		"[999](tel:999)":                         "999",
		"[tel:999](tel:999)":                     "999",
		"[the porter](tel:+15550100)":            "the porter (+15550100)",
		"[room 100](tel:+15550100)":              "room 100 (+15550100)",
		"[555-0199](tel:+15550100)":              "555-0199 (+15550100)",
		"[555-0100](tel:+15550100;ext=12)":       "555-0100 (+15550100;ext=12)",

		"[lib.example/lockers](" + lockers + ")":        lockers,
		"[WWW.Lib.example/lockers/](" + lockers + ")":   lockers,
		"[http://lib.example/lockers](" + lockers + ")": lockers,
		"[lib.example/lockers](" + lockers + "?a=1#b)":  lockers + "?a=1#b",
		"[see lib.example/lockers.](" + lockers + ")":   "see " + lockers + ".",
		"[lib.example](" + lockers + ")":                "lib.example (" + lockers + ")",
		"[the booking form](" + lockers + ")":           "the booking form (" + lockers + ")",

		"[Ask@lib.example](mailto:ask@lib.example?subject=Hi)": "Ask@lib.example",
		"[the desk](mailto:ask@lib.example)":                   "the desk (mailto:ask@lib.example)",
	} {
		if got := markdown.Text(source, ""); got != want {
			t.Errorf("%s: got %q, want %q", source, got, want)
		}
	}
}

func TestSafeLinksAreUnwrapped(t *testing.T) {
	const hours = "https://lib.example/hours"
	const wrapper = "https://eur01.safelinks.protection.outlook.com/?url=https%3A%2F%2Flib.example%2Fhours&data=lena%40library.example&reserved=0"

	for source, want := range map[string]string{
		"[our hours](" + wrapper + ")":      "our hours (" + hours + ")",
		"[" + hours + "](" + wrapper + ")":  hours,
		"**" + wrapper + "**":               hours,
		"[our hours][1]\n\n[1]: " + wrapper: "our hours (" + hours + ")",
	} {
		if got := markdown.Text(source, ""); got != want {
			t.Errorf("%s: got %q, want %q", source, got, want)
		}
		if got := markdown.HTML(source, "") + throughEditor(t, source); strings.Contains(got, "lena") {
			t.Errorf("%s: got %s, want no wrapper", source, got)
		}
	}

	escaped := html.EscapeString(wrapper)
	got, exact, _ := markdown.FromEditor("<div>" + escaped + ` or <a href="` + escaped + `">here</a></div>`)
	if want := hours + " or [here](" + hours + ")"; got != want || !exact {
		t.Errorf("got %q and exact = %t, want %q", got, exact, want)
	}
}

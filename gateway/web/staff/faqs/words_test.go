// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestFAQListSearchesRenderedText(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{
		Slug: "zoo", Question: "What is in the archive?", State: desk.FAQPublished,
		Answer: "2005\\. **Note:**&#87;allabies, **K**oalas and librar\\* \\[sic\\] in the [list](https://a.example/fauna)",
	}})

	l.Do("lena", &desk.SetFAQ{FAQ: desk.FAQ{
		Slug: "zoo-2", Question: "What is in the archive?", State: desk.FAQPublished, Answer: "1999\\. **W**ombats",
	}})

	lena := l.As("lena")
	for query, want := range map[string]bool{
		"2005.": true, "wallabies": true, "Koalas": true, "librar* [sic]": true, "archive wallabies": true,
		"1999. wombats": true, "fauna": true, "**Note": true,
		"wallabies emus": false, "2006.": false,
	} {
		if got := strings.Contains(lena.Get("/faqs?q="+url.QueryEscape(query)).Body, "What is in the archive?"); got != want {
			t.Errorf("%q: found = %t, want %t", query, got, want)
		}
	}
}

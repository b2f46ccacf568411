// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
)

// checkSampleSuggestions checks that the leader has mined the imported chats, and that an approved
// phrasing changes what patrons find.
func checkSampleSuggestions(t *testing.T, r *runningDemo) {
	t.Helper()
	lead := newWebClient(t)
	lead.signIn(r.Nodes[0], r.Operator(t, "lena"))
	waitForText := func(address, want string) {
		t.Helper()
		r.Until(address, func() error {
			_, body := lead.do(http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil))
			if !strings.Contains(string(body), want) {
				return fmt.Errorf("got %s, want it to contain %q", body, want)
			}
			return nil
		})
	}

	page := nodeURL(r.Nodes[0], "staff.localhost", "/faq-suggestions")
	waitForText(page+"?source=chats", "Past chats · asked")
	waitForText(page+"?source=searches", "Unanswered search · 11 times")
	if got := strings.Count(string(lead.get(page+"?source=chats")), "Past chats · asked"); got > 5 {
		t.Errorf("got %d suggestions from past chats, want at most 5", got)
	}

	res, err := lead.client.PostForm(page, url.Values{"query": {"laminating"}, "text": {"laminating"}, "faq": {"can-i-scan-here"}})
	if err != nil {
		t.Fatal(err)
	}
	res.Body.Close()

	search := r.Nodes[0].HTTP + "/api/v1/faqs?q=laminating"
	waitForText(search, `"answers":[{"slug":"can-i-scan-here"`)
	waitForText(search, `"more":[{`)
}

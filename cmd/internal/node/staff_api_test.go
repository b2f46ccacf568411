// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/health"
)

func TestStaffAPI(t *testing.T) {
	withLatestLevel(t, config.Default(), func(ctx context.Context, n *Node, cfg config.Config) {
		admin := func(command string, args, result any) {
			t.Helper()
			if err := ctl.Call(ctx, cfg.Desk.Dir, command, args, result); err != nil {
				t.Fatalf("admin command %s failed: %v", command, err)
			}
		}

		// The key is older than the first department.
		var key adminapi.APIKeyResult
		admin("api-key add", desk.NewAPIKey{Name: "ill", Scopes: desk.APIScopes(), Expires: "7"}, &key)
		admin("department add", desk.Department{ID: "loans", Name: "Loans"}, nil)

		// call retries while the node is unavailable, as a client would.
		call := func(want int, method, path, id, body string) []byte {
			t.Helper()
			var w *httptest.ResponseRecorder
			testenv.Eventually(t, "the API is available", func() bool {
				r := httptest.NewRequestWithContext(ctx, method, "http://"+cfg.HTTP.StaffHost+"/api/v1"+path, strings.NewReader(body))
				r.Header.Set("Authorization", "Bearer "+key.Key)
				r.Header.Set("Content-Type", "application/json")
				r.Header.Set("Idempotency-Key", id)
				w = httptest.NewRecorder()
				n.web.Handler().ServeHTTP(w, r)
				return w.Code != http.StatusServiceUnavailable && w.Code != http.StatusTooManyRequests
			})
			if w.Code != want {
				t.Fatalf("%s %s: got %d %s, want %d", method, path, w.Code, w.Body, want)
			}
			return w.Body.Bytes()
		}

		list := func(query string) (numbers []int) {
			for cursor, more := "", true; more; more = cursor != "" {
				var page struct {
					Items []struct{ Number int }
					Next  string `json:"next_cursor"`
				}
				if err := json.Unmarshal(call(200, "GET", "/tickets?limit=1&cursor="+cursor+"&"+query, "", ""), &page); err != nil {
					t.Fatal(err)
				}
				for _, item := range page.Items {
					numbers = append(numbers, item.Number)
				}
				cursor = page.Next
			}
			return slices.Sorted(slices.Values(numbers))
		}

		const files = `"files":[{"name":"a.txt","content":"aGk="},{"name":"b.txt","content":"aG8="}]`
		for _, text := range []string{"atlas of Peru", "atlas of Peru", "atlas of Chile", "a thesis"} {
			call(201, "POST", "/tickets", text, `{"department":"loans","subject":"Request","text":"`+text+`",`+files+`}`)
		}
		if got := string(call(200, "GET", "/tickets/1", "", "")); !strings.Contains(got, `["a.txt","b.txt"]`) {
			t.Errorf("got %s, want both files", got)
		}

		testenv.Eventually(t, "search finds both atlases", func() bool { return slices.Equal(list("q=atlas"), []int{1, 2}) })
		for query, want := range map[string][]int{
			"":                                      {1, 2, 3},
			"q=atlas+thesis":                        nil,
			"q=atlas&to=2001-01-01":                 nil,
			"q=%22atlas+of+Peru%22&from=2001-01-01": {1},
		} {
			if got := list(query); !slices.Equal(got, want) {
				t.Errorf("%q: got %v, want %v", query, got, want)
			}
		}

		var status health.Status
		admin("status", nil, &status)
		if !strings.Contains(strings.Join(status.Problems, "\n"), "The API key ill expires on") {
			t.Errorf("got problems %q, want a warning about the key", status.Problems)
		}

		var keys []adminapi.APIKeyResult
		admin("api-key list", nil, &keys)
		if len(keys) != 1 || keys[0].LastUsed.IsZero() || keys[0].Key != "" {
			t.Errorf("got %+v, want one used key without its secret", keys)
		}

		admin("api-key revoke", "ill", nil)
		call(401, "GET", "/tickets", "", "")
	})
}

// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"io"
	"net/http"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
)

// addAPIKey creates the key for callAPI.
func (d *filledDesk) addAPIKey() {
	d.b.Helper()
	out, err := testenv.CommandContext(d.b.Context(), demotest.Binary(d.b),
		"api-key", "add", "bench", "--scopes", "chats:read,tickets:read,text:read", "--json", "--dir", d.data()).Output()
	if err != nil {
		d.b.Fatalf("refdesk api-key add: %v", err)
	}

	var created struct{ Key string }
	if err := json.Unmarshal(out, &created); err != nil {
		d.b.Fatal(err)
	}
	d.apiKey = created.Key
}

func (d *filledDesk) callAPI(path string) []byte {
	d.b.Helper()
	r, err := http.NewRequestWithContext(d.b.Context(), http.MethodGet, nodeURL(d.Nodes[0], "staff.localhost", path), nil)
	if err != nil {
		d.b.Fatal(err)
	}
	r.Header.Set("Authorization", "Bearer "+d.apiKey)

	res, err := d.admin.client.Do(r)
	if err != nil {
		d.b.Fatal(err)
	}
	defer res.Body.Close()

	body, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != http.StatusOK {
		d.b.Fatalf("GET %s: %s, %v\n%s", path, res.Status, err, body)
	}
	return body
}

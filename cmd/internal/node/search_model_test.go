// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/health"
	"refdesk/cmd/internal/node/searcher"
	"refdesk/search"
)

// awaitSearchModel waits until the status and the staff page show the state, and returns the problems.
func (d *agingDesk) awaitSearchModel(want search.ModelState) string {
	d.t.Helper()
	var s health.Status
	testenv.Eventually(d.t, "the search model is "+string(want), func() bool {
		d.must(ctl.Call(d.t.Context(), d.cfg.Desk.Dir, "status", nil, &s))
		return strings.Contains(s.SearchModelSummary(), string(want)+" on "+s.ID)
	})

	d.signIn()
	d.assertText(d.staffPage("/search-model", nil), ">"+string(want)+"<")
	return strings.Join(s.Problems, "\n")
}

func TestSearchModelLifecycle(t *testing.T) {
	quiet := func(string, int64, int64) {}
	source := testenv.Download(t, "minilm", func(dir string) error { return search.InstallModel(t.Context(), dir, "", quiet) })

	d := newAgingDesk(t)
	d.admin("staff password", adminapi.PasswordArgs{Account: "admin", Password: adminPassword})
	dir := d.cfg.Desk.Dir
	const query = "/api/v1/faqs?q=keep+my+book+longer"
	d.importFAQs("question,answer\nHow do I renew a loan?,Under My loans.\nIs there wifi?,Choose Townlib.\n", adminapi.ImportArgs{})
	d.awaitPublicText("/api/v1/faqs?q=wifi", "Townlib")
	d.awaitPublicText(query, "My loans")
	d.awaitSearchModel(search.ModelMissing)
	_, _, withoutModel := d.fetchPublic("localhost", query)

	d.must(searcher.InstallModel(t.Context(), dir, source, quiet))
	d.admin("search model", nil)
	d.awaitSearchModel(search.ModelReady)
	testenv.Eventually(t, "the model changes the scores", func() bool {
		_, _, body := d.fetchPublic("localhost", query)
		return strings.Contains(body, "My loans") && body != withoutModel
	})

	if got, err := d.node.ReplicatedStore().FindOnDisk(t.Context(), "fitzgerald"); err != nil || len(got) > 0 {
		t.Errorf("verifying the erasure of a name in the model's vocabulary: got %q, %v; want nothing", got, err)
	}

	d.must(os.Truncate(filepath.Join(dir, searcher.ModelDir, "model.safetensors"), 100))
	d.awaitPublicText(query, "My loans")
	d.stop()
	d.start()
	d.assertText(d.awaitSearchModel(search.ModelFailed), "model.safetensors is incomplete", "refdesk search model install")
	d.awaitPublicText(query, withoutModel)

	d.must(searcher.RemoveModel(dir))
	d.admin("search model", nil)
	if got := d.awaitSearchModel(search.ModelMissing); strings.Contains(got, "search model") {
		t.Errorf("problems after removal = %q, want none about the model", got)
	}
}

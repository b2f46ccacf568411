// SPDX-License-Identifier: Apache-2.0

package form

import (
	"context"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web"
)

func TestLargeUploadLeavesNoTemporaryFile(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	countFiles := func() int {
		names, _ := filepath.Glob(filepath.Join(dir, "*"))
		return len(names)
	}

	body := "--b\r\nContent-Disposition: form-data; name=file; filename=scan.txt\r\n\r\n" +
		strings.Repeat("x", web.MaxBody+1) + "\r\n--b--\r\n"
	ctx, endRequest := context.WithCancel(t.Context())
	defer endRequest()
	r := httptest.NewRequestWithContext(ctx, http.MethodPost, "/", strings.NewReader(body))
	r.Header.Set("Content-Type", "multipart/form-data; boundary=b")

	if err := Parse(r); err != nil {
		t.Fatal(err)
	}
	if got := countFiles(); got != 1 {
		t.Fatalf("temporary files during the request: got %d, want 1", got)
	}

	endRequest()
	testenv.Eventually(t, "the temporary file is removed", func() bool { return countFiles() == 0 })
}

// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"io"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cmd/internal/node/jobs"
)

// A file comes in pieces, in their order, and is handed out once. Another one may come at the same
// time. A long silence leaves nothing of it.
func TestAdminUpload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var a uploadSet
		add := func(upload string, at int, data string, ok bool) {
			t.Helper()
			if err := a.add(UploadPart{Upload: upload, At: at, Data: []byte(data)}); (err == nil) != ok {
				t.Errorf("%s at %d: %v", upload, at, err)
			}
		}

		take := func(upload string) ([]byte, error) {
			body, err := a.take(upload)
			if err != nil {
				return nil, err
			}
			defer body.Close()
			return io.ReadAll(body)
		}

		add("one", 3, "def", false)
		add("one", 0, "abc", true)
		add("one", 3, "def", true)
		add("one", 3, "def", false)
		if data, err := take("one"); string(data) != "abcdef" || err != nil {
			t.Errorf("got %q, %v, want abcdef", data, err)
		}
		if _, err := a.take("one"); err == nil {
			t.Error("it is handed out twice")
		}

		add("two", 0, "abc", true)
		add("three", 0, "x", true)
		add("two", 3, "def", true)
		if data, err := take("two"); string(data) != "abcdef" || err != nil {
			t.Errorf("beside another file: %q, %v", data, err)
		}

		time.Sleep(jobs.Lease - time.Second) // of the bubble's clock
		add("three", 1, "y", true)
		time.Sleep(jobs.Lease - time.Second)
		add("three", 2, "z", true)
		time.Sleep(jobs.Lease + time.Second)
		synctest.Wait()
		if _, err := a.take("three"); err == nil || len(a.files) > 0 {
			t.Error("an import that was given up stays in memory")
		}
		if _, err := a.take(""); err == nil {
			t.Error("nothing was handed out as a file")
		}
	})
}

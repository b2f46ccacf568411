// SPDX-License-Identifier: Apache-2.0

package blobsync

import (
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/lib/lifetime"
)

func TestScrubFailureIsReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := filepath.Join(t.TempDir(), "blobs")
		store, err := blob.Open(dir)
		if err == nil {
			err = os.RemoveAll(dir)
		}
		if err != nil {
			t.Fatal(err)
		}

		log := slog.New(slog.DiscardHandler)
		life := lifetime.New(log)
		defer life.Stop()
		life.Go(New("n0", log, life, nil, store).scrubRegularly)

		time.Sleep(2 * scrubPollInterval)
		if got := lifetime.JobsOf(life.Context()).Status(time.Now()); len(got) != 1 || !got[0].Failing {
			t.Errorf("got %+v, want a failing job", got)
		}
	})
}

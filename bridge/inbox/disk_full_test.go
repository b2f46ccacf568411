// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/disk"
	"refdesk/cluster/lib/testenv"
)

// lowDisk refuses files above a size.
type lowDisk struct {
	desk.Blobs
	maxSize, refusals atomic.Int64
}

func (d *lowDisk) Put(ctx context.Context, r io.Reader, limit int64) (string, int64, error) {
	if limit > d.maxSize.Load() {
		d.refusals.Add(1)
		return "", 0, &desk.Error{Code: desk.Busy, Field: desk.FieldDisk}
	}
	return d.Blobs.Put(ctx, r, limit)
}

func TestMailWaitsForDiskSpace(t *testing.T) {
	h := newHosted(t, mailtest.StartExchange)
	h.cfg.MaxPause = 50 * time.Millisecond
	h.cfg.Poll = 50 * time.Millisecond
	blobs := &lowDisk{Blobs: h.blobs}
	h.inbox.blobs = blobs
	m, _ := h.startReader()

	large := patronEmail("large", strings.Repeat(strings.Repeat("x", 63)+"\n", disk.SmallFile/64), "Content-Type: application/pdf")
	h.site.Drop(hostedAddress, "", large, patronEmail("small", "May I renew?"))
	testenv.Eventually(t, "the disk is reported", func() bool { return m.Health().Why == diskFullReason })

	blobs.maxSize.Store(disk.SmallFile)
	testenv.Eventually(t, "the small email is a ticket", func() bool { return len(h.desk.Tickets()) == 1 })

	blobs.refusals.Store(0)
	testenv.Eventually(t, "the large email outlasts the retry limit", func() bool {
		h.desk.Advance(time.Hour)
		return blobs.refusals.Load() > maxRetries+1
	})

	blobs.maxSize.Store(defaultMaxSize)
	testenv.Eventually(t, "the large email is a ticket", func() bool {
		h.desk.Advance(time.Hour)
		return len(h.desk.Tickets()) == 2
	})
	if got := stateOf(t, m).Failed; got != 0 {
		t.Errorf("got %d failed emails, want 0", got)
	}
}

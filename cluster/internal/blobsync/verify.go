// SPDX-License-Identifier: Apache-2.0

package blobsync

import (
	"context"
	"errors"
	"io"

	"refdesk/cluster/blob"
)

// openVerified opens the local copy of a file if it matches its hash. A damaged copy is quarantined,
// and reported as blob.ErrNotFound.
func (fs *Files) openVerified(ctx context.Context, h blob.Hash) (io.ReadSeekCloser, int64, error) {
	err := fs.store.Check(ctx, h)
	if errors.Is(err, blob.ErrDamaged) {
		fs.log.Error("corrupt file quarantined", "file", h.String(), "err", err)
		return nil, 0, blob.ErrNotFound
	}
	if err != nil {
		return nil, 0, err
	}
	return fs.store.Get(h)
}

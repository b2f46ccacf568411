// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"refdesk/cluster/store"
)

// failureFile is the file in the data directory that says why the node doesn't run.
const failureFile = "failure.txt"

// failureTime limits how long a node tries to write that file: its disk may be what has failed.
const failureTime = time.Second

// KeepFailure leaves a note for `refdesk status` on why a node couldn't start or go on. It leaves none if err is nil, the directory holds no
// desk, or another process runs there. The process has to end afterwards.
func KeepFailure(ctx context.Context, dir string, err error) {
	if err == nil {
		return
	}
	done := make(chan struct{})
	go func() { // ends with the process, if the disk hangs
		defer close(done)
		if _, missing := os.Stat(filepath.Join(dir, store.File)); missing == nil && alreadyRuns(ctx, dir) == nil {
			text := fmt.Sprintf("On %s, the node failed: %v", dayAndTime(time.Now()), err)
			_ = os.WriteFile(filepath.Join(dir, failureFile), []byte(text), 0o600) // the log has it, too
		}
	}()
	select {
	case <-done:
	case <-time.After(failureTime):
	}
}

// ForgetFailure removes that note, since the node runs again.
func ForgetFailure(dir string) {
	_ = os.Remove(filepath.Join(dir, failureFile)) // mostly there is none
}

// LastFailure returns that note, or "".
func LastFailure(dir string) string {
	text, err := os.ReadFile(filepath.Join(dir, failureFile)) // mostly there is none
	if err == nil && len(text) == 0 {
		return "The node has failed, and couldn't write down why. Its disk is probably full."
	}
	return string(text)
}

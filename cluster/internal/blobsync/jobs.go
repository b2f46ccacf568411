// SPDX-License-Identifier: Apache-2.0

package blobsync

import (
	"time"

	"refdesk/cluster/lib/lifetime"
)

var scrubJob = lifetime.Job{
	Name:   "file scrubbing",
	Impact: "Damaged attachments may go unnoticed. Check the disk and the permissions of the data directory.",
}

var reconcileJob = lifetime.Job{
	Name: "file sync",
	Impact: "This node may lack attachments, or keep deleted ones. Check its disk and its connections to the " +
		"other nodes.",
}

var inventoryJob = lifetime.Job{
	Name:   "file inventory",
	Impact: "These attachments or emails cannot be opened. See \"A file is lost\" in docs/operations/monitoring.md.",
}

var removalJob = lifetime.Job{
	Name:   "file deletion",
	Impact: "Erased or expired attachments are still on disk. Check the permissions of the data directory.",
}

// replicationJob returns the job that copies files to a node.
func replicationJob(to string) lifetime.Job {
	return lifetime.Job{
		Name:   "file replication to " + to,
		Impact: "Attachments have fewer copies than they should. Check that node's disk and connection.",
		Grace:  10 * time.Minute, // allows for a reboot
	}
}

// SPDX-License-Identifier: Apache-2.0

package cluster

import "refdesk/cluster/lib/lifetime"

var erasureJob = lifetime.Job{
	Name:   "erasure",
	Impact: "An erasure is unfinished, so some of the patron's data is still stored.",
}

var purgeJob = lifetime.Job{
	Name:   "purge",
	Impact: "Erased or expired data may still be on disk. Check the free space and permissions of the data directory.",
}

// Jobs returns the registry of this node's background jobs.
func (c *Cluster) Jobs() *lifetime.Jobs { return lifetime.JobsOf(c.life.Context()) }

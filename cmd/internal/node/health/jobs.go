// SPDX-License-Identifier: Apache-2.0

package health

import (
	"fmt"
	"strings"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/wording"
)

// jobProblems reports the background jobs that keep failing on a node.
func jobProblems(node string, jobs []lifetime.JobStatus) (out []problem) {
	for _, job := range jobs {
		if !job.Failing {
			continue
		}

		title := fmt.Sprintf("The background job %q is failing on %s", job.Name, node)
		cause := strings.TrimSuffix(wording.OneLine(job.Err.Error()), ".")
		text := fmt.Sprintf("%s: %s. %s", title, cause, job.Impact)
		emailsAdmins := job.Name == adminEmailJob.Name // it also succeeds when there is nothing to send
		if !job.LastSuccess.IsZero() && !emailsAdmins {
			text += " It last succeeded on " + job.LastSuccess.Format("2 Jan at 15:04 MST") + "."
		}
		out = append(out, problem{local: true, title: title, text: text, failedAlert: emailsAdmins})
	}
	return out
}

// collectJobs emits the metrics of this node's background jobs. The label is not called "job",
// which Prometheus sets itself.
func (c collector) collectJobs(set gauge) {
	for _, job := range c.monitor.Store.Jobs().Status(time.Now()) {
		set("job_failing", boolValue(job.Failing), "1 if the background job keeps failing on this node.", "name", job.Name)
		set("job_last_success_timestamp_seconds", float64(max(job.LastSuccess.Unix(), 0)),
			"Time of the background job's last successful run on this node; 0 if there is none.", "name", job.Name)
	}
}

// SPDX-License-Identifier: Apache-2.0

package rekey

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/jobs"
)

// Rotate asks the node running in dir to rotate the desk key, and waits until all nodes have
// restarted with it. It returns the path of the old key and whether the stored secrets were
// resealed. It calls warn when a node that is down delays the rotation.
func Rotate(
	ctx context.Context, dir string, report jobs.Progress, warn func(text string),
) (old string, resealed bool, err error) {
	var s State
	if err := ctl.Call(ctx, dir, "key change", nil, &s); err != nil {
		return "", false, err
	}

	outages := outageReporter{warn: warn}
	lastContact := time.Now()
	for !s.Over {
		if !lifetime.Sleep(ctx, jobs.PollInterval) {
			return "", false, fmt.Errorf("key rotation continues in the background; refdesk status shows its progress (%w)",
				ctx.Err())
		}

		var next State
		err := ctl.Call(ctx, dir, "key change state", Args{Hash: s.Hash}, &next)
		if err != nil && time.Since(lastContact) > restartTimeout {
			return "", false, fmt.Errorf("the node has not come back; check its log: %w", err)
		}
		if err != nil {
			outages.observe([]string{localNode}, time.Now())
			continue
		}

		lastContact = time.Now()
		s = next
		outages.observe(s.Down, lastContact)
		if len(s.Have) < len(s.Nodes) {
			report("send the new key to the nodes", int64(len(s.Have)), int64(len(s.Nodes)))
		} else if len(s.Nodes) > 0 {
			report("restart the nodes one at a time", int64(len(s.Using)), int64(len(s.Nodes)))
		}
	}

	return filepath.Join(dir, s.OldKeyFile), s.Resealed, nil
}

// restartTimeout limits how long a node may take to restart with the new key.
const restartTimeout = 2 * time.Minute

// outageGrace is how long a node may be unreachable before Rotate warns. Every node restarts once.
const outageGrace = 5 * time.Second

// localNode stands for the node that Rotate polls, whose ID it does not know.
const localNode = ""

// outageReporter warns once about each outage that outlasts outageGrace.
type outageReporter struct {
	warn    func(text string)
	outages map[string]outage
}

type outage struct {
	since    time.Time
	reported bool
}

// observe records which nodes are down now.
func (r *outageReporter) observe(down []string, now time.Time) {
	current := map[string]outage{}
	for _, id := range down {
		o := cmp.Or(r.outages[id], outage{since: now})
		if !o.reported && now.Sub(o.since) >= outageGrace {
			o.reported = true
			r.warn(outageWarning(id))
		}
		current[id] = o
	}
	r.outages = current
}

func outageWarning(id string) string {
	if id == localNode {
		return "Waiting for the node on this machine to restart. If it has stopped, start it."
	}
	return fmt.Sprintf("Waiting for %[1]s, which is not responding. Start it, or remove it with refdesk leave --node %[1]s. "+
		"The rotation continues even if you press Ctrl-C.", id)
}

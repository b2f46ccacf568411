// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"maps"
	"slices"
	"sync"

	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// alertTargets keeps the notifier supplied with the union of all nodes' configured targets, so that
// alerts don't depend on which node is the leader.
type alertTargets struct {
	b *Bridge

	mu     sync.Mutex
	own    []target.Target
	others map[string][]target.Target // by node ID
}

// storedTarget adds the department, which Target omits from its JSON.
type storedTarget struct {
	Target     target.Target `json:"target"`
	Department string        `json:"department,omitempty"`
}

func alertTargetsPurpose(node string) string { return "alert targets of " + node }

// run publishes this node's targets and loads those of the others until ctx is done.
func (a *alertTargets) run(ctx context.Context) error {
	var published []target.Target
	stored := false
	for ctx.Err() == nil {
		a.load(ctx)

		a.mu.Lock()
		own := a.own
		a.mu.Unlock()

		if !stored || !slices.Equal(own, published) {
			err := a.publish(ctx, own)
			stored = err == nil
			published = own
			alertTargetsJob.Report(ctx, a.b.cfg.Log, err)
		}
		lifetime.Sleep(ctx, webhookPollInterval)
	}
	return nil
}

// publish stores this node's targets.
func (a *alertTargets) publish(ctx context.Context, own []target.Target) error {
	record := desk.AlertTargets{Node: a.b.cfg.Node}
	exists, err := desk.Get(ctx, a.b.store, a.b.node(), func(r desk.Reader) bool {
		return slices.ContainsFunc(r.AlertTargets(), func(x *desk.AlertTargets) bool { return x.Node == record.Node })
	})
	if err != nil || (len(own) == 0 && !exists) {
		return err
	}

	if len(own) > 0 {
		var list []storedTarget
		for _, t := range own {
			list = append(list, storedTarget{Target: t, Department: t.Department})
		}

		record.Sealed, err = a.b.seal(alertTargetsPurpose(record.Node), list)
		if err != nil {
			return err
		}
	}

	_, err = a.b.propose(ctx, &desk.SetAlertTargets{Targets: record})
	return err
}

// load reads the other nodes' targets from the local replica.
func (a *alertTargets) load(ctx context.Context) {
	records, err := desk.Get(ctx, a.b.store, a.b.node(), desk.Reader.AlertTargets)
	if err != nil {
		a.b.warn(ctx, "read the alert targets", err)
		return
	}

	a.mu.Lock()
	defer a.mu.Unlock()

	others := map[string][]target.Target{}
	for _, record := range records {
		if record.Node == a.b.cfg.Node {
			continue
		}

		var list []storedTarget
		if err := a.b.open(alertTargetsPurpose(record.Node), record.Sealed, &list); err != nil {
			// During a key rotation, that node may have switched keys before this one.
			a.b.warn(ctx, "decrypt the alert targets", err, "node", record.Node)
			others[record.Node] = a.others[record.Node]
			continue
		}

		for _, stored := range list {
			stored.Target.Department = stored.Department
			others[record.Node] = append(others[record.Node], stored.Target)
		}
	}

	a.others = others
	a.apply()
}

// setOwn replaces this node's targets.
func (a *alertTargets) setOwn(own []target.Target) {
	a.mu.Lock()
	defer a.mu.Unlock()

	a.own = own
	a.apply()
}

// apply passes the union to the notifier and the webhook queue. The caller holds mu.
func (a *alertTargets) apply() {
	all := slices.Clone(a.own)
	for _, node := range slices.Sorted(maps.Keys(a.others)) {
		for _, t := range a.others[node] {
			if !slices.Contains(all, t) {
				all = append(all, t)
			}
		}
	}

	if !slices.Equal(all, a.b.notifier.Targets()) {
		a.b.notifier.Change(all)
		a.b.webhooks.changed.Store(true)
		a.b.webhooks.wake.Set()
	}
}

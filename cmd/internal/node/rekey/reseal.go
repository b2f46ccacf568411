// SPDX-License-Identifier: Apache-2.0

package rekey

import (
	"context"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// resealInterval is how often a node looks for secrets under an old key after its first pass. A
// command that was sealed just before a key change ended can be committed after that pass.
const resealInterval = 10 * time.Minute

var resealJob = lifetime.Job{
	Name:   "resealing",
	Impact: "Some stored secrets are still encrypted with an old desk key.",
}

// RunResealer moves stored secrets to the newest key as soon as all nodes can open them. Because it
// runs on every node from each start, it also completes a rotation that was interrupted or made by
// an earlier release.
func (r *Rotator) RunResealer(ctx context.Context) error {
	for {
		done, err := r.resealSecrets(ctx)
		resealJob.Report(ctx, r.log, err)

		wait := pollInterval
		if done {
			wait = resealInterval
		}
		if !lifetime.Sleep(ctx, wait) {
			return nil
		}
	}
}

// resealSecrets re-encrypts every secret that is sealed with an old key. It returns false if that
// has to wait for the end of a key change.
func (r *Rotator) resealSecrets(ctx context.Context) (done bool, err error) {
	if len(r.keys.Older) == 0 {
		return true, nil
	}

	r.resealMu.Lock()
	defer r.resealMu.Unlock()

	if err := r.store.View(ctx, r.store.Actor(), r.sealer.Refresh); err != nil {
		return false, err
	}
	if !r.sealer.UsesNewest() {
		return false, nil
	}

	secrets, err := desk.Get(ctx, r.store, r.store.Actor(), desk.Reader.SealedSecrets)
	if err != nil {
		return false, err
	}

	var failed lifetime.ItemErrors
	count := 0
	for _, secret := range secrets {
		resealed := r.sealer.Reseal(secret)
		if resealed == nil {
			continue
		}

		swap := &desk.ResealSecret{Kind: secret.Kind, ID: secret.ID, Old: secret.Sealed, New: resealed}
		if _, err := r.store.DoAsNode(ctx, swap); err != nil {
			failed.Add(fmt.Errorf("reseal a %s secret: %w", secret.Kind, err))
			continue
		}
		count++
	}

	if count > 0 {
		r.log.Info("re-encrypted stored secrets with the newest desk key", "count", count)
	}
	return failed.Err() == nil, failed.Err()
}

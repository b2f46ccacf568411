// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/lib/testenv"
)

func TestCompositionFailureIsReported(t *testing.T) {
	var jobs lifetime.Jobs
	ctx := lifetime.WithJobs(t.Context(), &jobs)
	r := newRig(t)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.answer(ticket, strings.Repeat("Читальный зал открыт. ", desk.MaxBody/40))

	r.blobs.Refuse(errors.New("the disk is full"))
	r.b.composePending(ctx)
	testenv.WaitJobFails(t, &jobs, "mail composition", fmt.Sprintf("ticket %d: store large message: the disk is full", ticket))

	r.blobs.Refuse(nil)
	r.b.composePending(ctx)
	testenv.WaitJobSucceeds(t, &jobs, "mail composition")
}

// unwritableStore fails every command.
type unwritableStore struct{ desk.Store }

func (unwritableStore) Do(context.Context, desk.Request) (desk.Result, error) {
	return desk.Result{}, errors.New("the disk is full")
}

func TestQueueJobFailuresAreReported(t *testing.T) {
	var jobs lifetime.Jobs
	ctx := lifetime.WithJobs(t.Context(), &jobs)
	r := newQueueRig(t)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.desk.Advance(2 * time.Hour)
	runJobs := func(store desk.Store) {
		r.b.store = store
		newSender(r.b, 1).reportOverdue(ctx)
		r.b.writeDigests(ctx)
	}

	working := r.b.store
	runJobs(unwritableStore{working})
	testenv.WaitJobFails(t, &jobs, "overdue reminders", fmt.Sprintf("ticket %d: the disk is full", ticket))
	testenv.WaitJobFails(t, &jobs, "queue notifications", "team of reference: the disk is full")

	runJobs(working)
	testenv.WaitJobSucceeds(t, &jobs, "overdue reminders")
	testenv.WaitJobSucceeds(t, &jobs, "queue notifications")
}

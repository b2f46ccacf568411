// SPDX-License-Identifier: Apache-2.0

package dispatch

import (
	"context"
	"iter"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// gapStore simulates missed events by treating the first Subscribe cursor as too old.
type gapStore struct {
	*desktest.Store
	asked  bool
	remind chan struct{} // lets the first Subscribe answer
}

func (f *gapStore) Subscribe(ctx context.Context, who desk.Actor, topic desk.Topic, after desk.Cursor) iter.Seq2[desk.Batch, error] {
	if f.asked {
		return f.Store.Subscribe(ctx, who, topic, after)
	}
	f.asked = true
	return func(yield func(desk.Batch, error) bool) {
		<-f.remind
		yield(desk.Batch{}, &desk.Error{Code: desk.TooOld})
	}
}

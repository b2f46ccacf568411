// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"context"
	"errors"
	"slices"
	"strconv"
)

// EventsAfter reads up to limit events of a topic after a cursor. The returned cursor is that of the
// last one or, if there are fewer than limit, of the newest event of the desk. A cursor of another
// epoch, or older than the stored events, is TooOld; a topic that the actor may not subscribe to is
// NotFound.
func EventsAfter(src ReadTx, actor Actor, topic Topic, after Cursor, limit int) (Batch, error) {
	return eventsAfter(src, subjectOf(src, actor), topic, after, limit)
}

// EventsAfter returns all of the desk's events after a cursor. It requires ReadAll, and refuses the
// same cursors as the function EventsAfter.
func (r Reader) EventsAfter(after Cursor) ([]Event, error) {
	batch, err := eventsAfter(r.src, *r.who, Topic{}, after, 0)
	return batch.Events, err
}

func eventsAfter(src ReadTx, who AccessSubject, topic Topic, after Cursor, limit int) (Batch, error) {
	m := loadMeta(src)
	if after.Epoch != 0 && after.Epoch != m.Epoch {
		return Batch{}, refuse(TooOld)
	}
	if err := checkCursorRetained(src, m, after.Seq); err != nil {
		return Batch{}, err
	}

	index, prefix, err := topicIndex(src, who, topic)
	if err != nil {
		return Batch{}, err
	}

	r := Range{Index: index, Prefix: string(prefix), After: string(prefix.num(after.Seq)), Limit: limit}
	found := scan[Event](src, r)
	b := Batch{Cursor: Cursor{Epoch: m.Epoch, Seq: max(m.Seq, after.Seq)}}
	for _, e := range found {
		if who.maySee(e) {
			b.Events = append(b.Events, *e)
		}
	}

	if limit > 0 && len(found) == limit {
		b.Cursor.Seq = found[limit-1].Seq
	}
	return b, nil
}

// PermittedEvents returns those of a topic's events that the actor may see. It refuses the same topics as
// EventsAfter.
func PermittedEvents(src ReadTx, actor Actor, topic Topic, events []Event) ([]Event, error) {
	who := subjectOf(src, actor)
	if _, _, err := topicIndex(src, who, topic); err != nil {
		return nil, err
	}
	return slices.DeleteFunc(events, func(e Event) bool { return !who.maySee(&e) }), nil
}

// maySee reports whether a subscriber may see an event of its topic.
func (s *AccessSubject) maySee(e *Event) bool { return s.Kind != PatronKind || e.Audience.Patron }

// checkCursorRetained refuses a cursor that is older than the stored events.
func checkCursorRetained(src ReadTx, m *meta, seq uint64) error {
	if seq == m.Seq {
		return nil
	}

	// Fast path: the event after the cursor still exists.
	if next := load[Event](src, (&Event{Seq: seq + 1}).key()); next != nil {
		return nil
	}

	oldest := scanFirst[Event](src, Range{})
	if (oldest != nil && oldest.Seq > seq+1 && seq != 0) || (oldest == nil && seq < m.Seq) {
		return refuse(TooOld)
	}
	return nil
}

// topicIndex returns the index and prefix that select a topic's events, if the actor may subscribe to it.
func topicIndex(src ReadTx, who AccessSubject, topic Topic) (Index, key, error) {
	switch topic.Kind {
	case ChatTopic:
		n, err := strconv.ParseUint(topic.ID, 10, 64)
		if err != nil {
			return "", "", refuseField(NotFound, FieldChat)
		}

		r := Reader{src: src, who: &who, refused: new(error)}
		if _, err := r.Chat(n); err != nil {
			return "", "", err
		}
		return byChat, key("").num(n), nil
	case AccountTopic:
		if !Can(who, OwnAccount, AccessObject{Owner: topic.ID}) {
			return "", "", refuseField(NotFound, FieldAccount)
		}
		return byAccount, key("").word(topic.ID), nil
	case DepartmentTopic:
		if !Can(who, ReadChat, AccessObject{Departments: []string{topic.ID}}) {
			return "", "", refuseField(NotFound, FieldDepartment)
		}
		return byDepartment, key("").word(topic.ID), nil
	}

	if !Can(who, ReadAll, AccessObject{}) {
		return "", "", refuse(NotAllowed)
	}
	return ByKey, "", nil
}

// Watch subscribes to all events as the node actor, starting after a cursor, or from now if that is
// nil. It calls begin with the starting cursor, then next for each batch. If events were missed,
// because of a restore or because this node lagged too far, it restarts from now and calls begin
// with missed set. It returns nil when ctx ends.
func Watch(
	ctx context.Context, store Store, node Actor, after *Cursor, begin func(at Cursor, missed bool), next func(Batch),
) error {
	for missed := false; ; missed = true {
		from, err := Get(ctx, store, node, Reader.Cursor)
		if after != nil && !missed {
			from = *after
		}

		if err == nil {
			begin(from, missed)
			for b, ferr := range store.Subscribe(ctx, node, TopicAll(), from) {
				err = ferr
				if err == nil {
					next(b)
				}
			}
		}

		if ctx.Err() != nil {
			return nil
		}
		if !errors.Is(err, &Error{Code: TooOld}) {
			return err
		}
	}
}

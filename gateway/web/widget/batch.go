// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"iter"

	"refdesk/cluster/desk"
)

// batchSize is how many messages or events are read at a time. It bounds the text in memory for each
// client, however long the chat is.
const batchSize = 8

// readBatches yields what read returns for consecutive ranges of [0, n), and stops after an error.
// Each range has its own read transaction, so a slow client never holds one open.
func readBatches[T any](
	ctx context.Context, store desk.Store, p patron, n uint64, read func(rd desk.Reader, from, to uint64) ([]T, error),
) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		for from := uint64(0); from < n; from += batchSize {
			batch, err := desk.Read(ctx, store, p.actor(), func(rd desk.Reader) ([]T, error) {
				return read(rd, from, min(from+batchSize, n))
			})
			if err != nil {
				var zero T
				yield(zero, err)
				return
			}

			for _, item := range batch {
				if !yield(item, nil) {
					return
				}
			}
		}
	}
}

// readMessages converts and yields those of a chat's first n messages that its patron may see.
func readMessages[T any](
	ctx context.Context, store desk.Store, p patron, n uint64, convert func(desk.Reader, *desk.ChatMessage) (T, error),
) iter.Seq2[T, error] {
	return readBatches(ctx, store, p, n, func(rd desk.Reader, from, to uint64) ([]T, error) {
		messages, err := rd.ChatMessages(p.chat, from, batchSize)
		if err != nil {
			return nil, err
		}

		var batch []T
		for _, message := range messages {
			if message.Number > to {
				break
			}
			item, err := convert(rd, message)
			if err != nil {
				return nil, err
			}
			batch = append(batch, item)
		}
		return batch, nil
	})
}

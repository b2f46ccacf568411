// SPDX-License-Identifier: Apache-2.0

// Package practice simulates a patron for practice chats. It follows a fixed script, regardless of
// what staff reply.
package practice

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// Name is the simulated patron's name.
const Name = "Robin"

// script holds the patron's messages. The first opens the chat, and each staff reply triggers the
// next.
var script = [...]string{
	"Hello! I have a book on loan. Can I keep it for another week?",
	"Thank you. And where can I see when it's due?",
	"That's all I needed. Thanks for your help!",
}

// Question returns the patron's first message.
func Question() string { return script[0] }

// replyDelay is the patron's simulated typing time, and retryDelay the pause after a failure.
const (
	replyDelay = 1500 * time.Millisecond
	retryDelay = 5 * time.Second
)

// Patron is the simulated patron. It runs only on the leader.
type Patron struct {
	store      desk.Store
	node       desk.Actor
	log        *slog.Logger
	replyDelay time.Duration
}

// New returns a Patron for a node. A nil log disables logging.
func New(store desk.Store, node string, log *slog.Logger) *Patron {
	log = cmp.Or(log, slog.New(slog.DiscardHandler))
	return &Patron{store: store, node: desk.NodeActor(node), log: log, replyDelay: replyDelay}
}

var practiceJob = lifetime.Job{
	Name:   "practice chats",
	Impact: "The simulated patron does not reply in these chats. Close them.",
}

// Run replies in practice chats until ctx is cancelled.
func (p *Patron) Run(ctx context.Context) error {
	for ctx.Err() == nil {
		err := p.follow(ctx)
		if ctx.Err() != nil || errors.Is(err, &desk.Error{Code: desk.Stopping}) {
			break
		}
		practiceJob.Report(ctx, p.log, err)
		lifetime.Sleep(ctx, retryDelay)
	}
	return nil
}

// follow catches up on the open practice chats, then replies to each new staff message.
func (p *Patron) follow(ctx context.Context) error {
	var from desk.Cursor
	var open []*desk.Chat
	err := p.store.View(ctx, p.node, func(r desk.Reader) error {
		from = r.Cursor()
		open = r.Chats(desk.ChatFilter{State: desk.Claimed, Department: desk.PracticeDepartment})
		return nil
	})

	var failed lifetime.ItemErrors
	failed.Add(err)
	for _, chat := range open {
		failed.Add(lifetime.ItemError("chat", chat.Number, p.answer(ctx, chat.Number)))
	}
	if err := failed.Err(); err != nil {
		return err
	}
	practiceJob.Report(ctx, p.log, nil)

	for b, err := range p.store.Subscribe(ctx, p.node, desk.TopicDepartment(desk.PracticeDepartment), from) {
		if err != nil {
			return err
		}
		for _, e := range b.Events {
			if e.Kind != desk.ChatMessagePosted || e.Staff == "" {
				continue
			}
			if err := p.answer(ctx, e.Chat); err != nil {
				return err
			}
		}
	}

	return ctx.Err()
}

// answer posts the next scripted message if staff wrote last. The idempotency key includes the
// position in the script, so a leader change can't duplicate a message.
func (p *Patron) answer(ctx context.Context, number uint64) error {
	var chat *desk.Chat
	sent := 0
	staffWroteLast := false
	err := p.store.View(ctx, p.node, func(r desk.Reader) (err error) {
		chat, err = r.Chat(number)
		if err != nil {
			return err
		}

		all, err := r.ChatMessages(number, 0, 0)
		for _, m := range all {
			switch {
			case m.From == desk.FromPatron:
				sent++
				staffWroteLast = false
			case m.Kind == desk.TextMessage:
				staffWroteLast = true
			}
		}

		return err
	})
	if err != nil || chat.State != desk.Claimed || !staffWroteLast || sent >= len(script) {
		return err
	}

	lifetime.Sleep(ctx, p.replyDelay)
	actor := desk.PatronActor(chat.Token)
	id := fmt.Sprintf("practice-%d-%d", number, sent)
	_, err = p.store.Do(ctx, desk.Request{
		Actor:   actor,
		Key:     desk.IdempotencyKey{Kind: desk.KeyPatron, Principal: actor.ID, ID: id},
		Command: &desk.PostChatMessage{Chat: number, ID: id, Kind: desk.TextMessage, Text: script[sent]},
	})
	if desk.IsOutcomeUnknown(err) {
		return err
	}

	return nil // a refusal means that the chat has ended
}

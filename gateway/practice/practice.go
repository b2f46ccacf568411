// SPDX-License-Identifier: Apache-2.0

// Package practice plays the pretend patron with whom staff try out the desk. It says the same each time, whatever staff
// answer.
package practice

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// Name is the name of the pretend patron.
const Name = "Robin"

// lines are the patron's messages: the first opens the chat, and each answer gets the next one.
var lines = [...]string{
	"Hello! I have a book on loan. Can I keep it for another week?",
	"Thank you. And where can I see when it's due?",
	"That's all I needed. Thanks for your help!",
}

// Question returns the patron's first message.
func Question() string { return lines[0] }

// thinking is how long the patron takes to answer, and retryAfter the pause after a failure.
const (
	thinking   = 1500 * time.Millisecond
	retryAfter = 5 * time.Second
)

// Patron answers staff who practise. Only the leading node runs it.
type Patron struct {
	store    desk.Store
	node     desk.Actor
	log      *slog.Logger
	thinking time.Duration
}

// New returns the patron of a node. A nil log discards.
func New(store desk.Store, node string, log *slog.Logger) *Patron {
	log = cmp.Or(log, slog.New(slog.DiscardHandler))
	return &Patron{store: store, node: desk.NodeActor(node), log: log, thinking: thinking}
}

// Run answers staff who practise, until ctx ends.
func (p *Patron) Run(ctx context.Context) error {
	for ctx.Err() == nil {
		err := p.play(ctx)
		if ctx.Err() != nil || errors.Is(err, &desk.Error{Code: desk.Stopping}) {
			break
		}
		p.log.Warn("the patron of practice chats doesn't answer; it is tried again", "err", err)
		lifetime.Sleep(ctx, retryAfter)
	}
	return nil
}

// play answers in the open chats, then whenever staff write in one.
func (p *Patron) play(ctx context.Context) error {
	var from desk.Cursor
	var open []*desk.Chat
	err := p.store.View(ctx, p.node, func(r desk.Reader) error {
		from = r.Cursor()
		open = r.Chats(desk.ChatFilter{State: desk.Claimed, Department: desk.PracticeDepartment})
		return nil
	})
	for _, chat := range open {
		if err == nil {
			err = p.answer(ctx, chat.Number)
		}
	}
	if err != nil {
		return err
	}
	for b, err := range p.store.Follow(ctx, p.node, desk.TopicDepartment(desk.PracticeDepartment), from) {
		if err != nil {
			return err
		}
		for _, e := range b.Events {
			if e.Kind != desk.LinePosted || e.Staff == "" {
				continue
			}
			if err := p.answer(ctx, e.Chat); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}

// answer posts the patron's next message if it is their turn. Its number is its key, so that it is said once, whoever leads.
func (p *Patron) answer(ctx context.Context, number uint64) error {
	var chat *desk.Chat
	said, turn := 0, false
	err := p.store.View(ctx, p.node, func(r desk.Reader) (err error) {
		if chat, err = r.Chat(number); err != nil {
			return err
		}
		all, err := r.Lines(number, 0, 0)
		for _, l := range all {
			switch {
			case l.From == desk.FromPatron:
				said, turn = said+1, false
			case l.Kind == desk.TextLine:
				turn = true
			}
		}
		return err
	})
	if err != nil || chat.State != desk.Claimed || !turn || said >= len(lines) {
		return err
	}
	lifetime.Sleep(ctx, p.thinking)
	who, id := desk.PatronActor(chat.Token), fmt.Sprintf("practice-%d-%d", number, said)
	_, err = p.store.Do(ctx, desk.Request{
		Actor: who, Key: desk.Key{Kind: desk.KeyPatron, Principal: who.ID, ID: id},
		Command: &desk.PostLine{Chat: number, ID: id, Kind: desk.TextLine, Text: lines[said]},
	})
	if desk.Undecided(err) {
		return err
	}
	return nil // if it was refused, the chat has ended meanwhile
}

// SPDX-License-Identifier: Apache-2.0

package console

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"time"

	"refdesk/cluster/desk"
)

// liveFor is the greatest age at which a delayed message still counts as typed now.
const liveFor = 60 * time.Second

// commandContext handles one Input: it reads, proposes and answers.
//
// It keeps the first error. After that, reads and proposals do nothing and return zero values, and finish returns the error
// instead of the answer, so that commands needn't pass errors on. The same goes for a refusal by the desk, see must.
type commandContext struct {
	*Console
	ctx context.Context
	in  Input
	now desk.Time // the front end's clock; the leader's stamp once a command was done
	err error

	proposed bool    // the desk has accepted a command
	failed   attempt // what the desk has refused, if that is what err says

	grammar *grammar // the one of the console that this desk has
}

func (c *Console) context(ctx context.Context, in Input) *commandContext {
	cc := &commandContext{Console: c, ctx: ctx, in: in, now: c.clock(), grammar: c.grammar}
	if c.store != nil && get(cc, desk.Reader.HasLibraries) {
		cc.grammar = c.shared
	}
	return cc
}

// finish returns the answer, or the error that occurred. A refusal that no command has explained becomes an answer, too.
func (cc *commandContext) finish(a Answer) (Answer, error) {
	if refused := refusal(cc.err); refused != nil {
		cc.err = nil
		a = cc.refused(refused, cc.failed)
	}
	if cc.err != nil {
		return Answer{}, cc.err
	}
	if row := cc.grammar.row(a.Command); row != nil {
		a.Command = row.id()
	}
	return a, nil
}

func (cc *commandContext) me() string  { return cc.in.Actor.ID }
func (cc *commandContext) atBot() bool { return cc.in.Place.bot() }

// view calls f with a reader for the sender. f deals with what the sender may not read.
func (cc *commandContext) view(f func(desk.Reader) error) {
	if cc.err == nil {
		cc.err = cc.store.View(cc.ctx, cc.in.Actor, f)
	}
}

// read returns the result of f, or the zero value if it fails.
func read[T any](cc *commandContext, f func(desk.Reader) (T, error)) (v T) {
	if cc.err == nil {
		v, cc.err = desk.Read(cc.ctx, cc.store, cc.in.Actor, f)
	}
	return v
}

// get is read for what has no error of its own.
func get[T any](cc *commandContext, f func(desk.Reader) T) T {
	return read(cc, func(r desk.Reader) (T, error) { return f(r), nil })
}

// find is read for what may not exist: the zero value means that there is nothing that the sender may read.
func find[T any](cc *commandContext, get func(desk.Reader) (T, error)) T {
	return read(cc, func(r desk.Reader) (T, error) {
		v, err := get(r)
		return v, desk.IgnoreHidden(err)
	})
}

// propose executes a command of the desk. refused is set if the desk refuses it.
func (cc *commandContext) propose(x desk.Command, key desk.Key) (reply desk.Reply, refused *desk.Error) {
	if cc.err != nil {
		return desk.Reply{}, nil
	}
	reply, err := cc.store.Do(cc.ctx, desk.Request{Actor: cc.in.Actor, Key: key, Command: x})
	if reply.At != 0 {
		cc.now = reply.At
	}
	if refused = refusal(err); refused != nil {
		return desk.Reply{}, refused
	}
	cc.err, cc.proposed = err, true
	return reply, nil
}

// aside executes a command whose failure changes nothing about the answer.
func (cc *commandContext) aside(x desk.Command) {
	if cc.err == nil {
		_, _ = cc.store.Do(cc.ctx, desk.Request{Actor: cc.in.Actor, Command: x})
	}
}

// await waits until this node can read what a command has done.
func (cc *commandContext) await(reply desk.Reply) {
	if cc.err == nil {
		cc.err = cc.store.WaitApplied(cc.ctx, reply.Seq)
	}
}

// must executes a command under a key, and leaves a refusal to finish: whatever the caller goes on to answer, the sender is told why d failed.
func (cc *commandContext) must(x desk.Command, key desk.Key, d attempt) desk.Reply {
	reply, refused := cc.propose(x, key)
	if refused != nil {
		cc.err, cc.failed = refused, d
	}
	return reply
}

// do is must for the one desk command of an invocation, under the stanza's key. not is what did not happen if the desk refuses, as in
// "Not closed", or "" if the reason says enough. The answer has no text yet.
func (cc *commandContext) do(inv invocation, x desk.Command, not string) Answer {
	return inv.done(cc.must(x, cc.in.Key, inv.attempt(not)))
}

// try is do for callers who have more to say about a refusal: ok is false then, and answer explains it.
func (cc *commandContext) try(inv invocation, x desk.Command, not string) (answer Answer, ok bool) {
	reply, refused := cc.propose(x, cc.in.Key)
	if refused != nil {
		return cc.refused(refused, inv.attempt(not)), false
	}
	return inv.done(reply), cc.err == nil
}

// keyFor derives a key from the stanza's own, for one of several desk commands.
func (cc *commandContext) keyFor(what, whom string) desk.Key {
	k := cc.in.Key
	if k == (desk.Key{}) {
		return k
	}
	sum := sha256.Sum256([]byte(k.Kind + "\x00" + k.ID + "\x00" + what + "\x00" + whom))
	return desk.Key{Kind: desk.KeySession, Principal: k.Principal, ID: hex.EncodeToString(sum[:24])}
}

// refusal returns the desk's refusal, or nil for errors that leave the outcome open.
func refusal(err error) *desk.Error {
	refused, ok := errors.AsType[*desk.Error](err)
	if !ok {
		return nil
	}
	switch refused.Code {
	case desk.NoQuorum, desk.Stopping, desk.TooOld:
		if refused.Field != "version" { // that is an answer: some node has to be upgraded first
			return nil
		}
	}
	return refused
}

// tell returns an answer that consists of a sentence.
func (cc *commandContext) tell(format string, args ...any) Answer {
	return Answer{Text: fmt.Sprintf(format, args...), Chat: cc.in.Place.Chat, Ticket: cc.in.Place.Ticket}
}

// refused returns the answer that explains a refusal.
func (cc *commandContext) refused(refused *desk.Error, d attempt) Answer {
	a := Answer{Refused: refused, Chat: d.chat, Ticket: d.ticket, Command: d.command}
	if a.Chat == 0 && a.Ticket == 0 {
		a.Chat, a.Ticket = cc.in.Place.Chat, cc.in.Place.Ticket
	}
	if usedKey(refused) {
		a.Text = alreadyHandled
		return a
	}
	if cc.err != nil {
		return a
	}
	d.me, d.place = cc.me(), cc.in.Place
	cc.view(func(r desk.Reader) error {
		a.Text, a.Next = d.sentence(r, refused, cc.now)
		return nil
	})
	a.Unsent = d.text
	if refusal(cc.err) != nil { // not even that may be read
		a.Text, a.Next, cc.err = "You can't do that here.", nil, nil
	}
	return a
}

// alreadyHandled answers a stanza that came twice and meant something else the first time.
const alreadyHandled = "This arrived twice, and was only carried out once. Please look at the chat before you send it again."

// usedKey reports whether a command was refused because its key belongs to another one.
func usedKey(refused *desk.Error) bool {
	return refused.Code == desk.Conflict && refused.Field == "key"
}

// unreadable returns the answer if the sender may not read the chat or ticket, or there is none.
func (cc *commandContext) unreadable(inv invocation) Answer {
	field := "chat"
	if inv.ticket != 0 {
		field = "ticket"
	}
	return cc.refused(&desk.Error{Code: desk.NotFound, Field: field}, inv.attempt(""))
}

// sender reads who has sent the input; nil if that fails.
func (cc *commandContext) sender() *desk.Staff {
	return read(cc, func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(cc.me()) })
}

// chat reads a chat with its department. Both are nil if the sender may not read it, or there is none.
func (cc *commandContext) chat(number uint64) (chat *desk.Chat, d *desk.Department) {
	if number == 0 {
		return nil, nil
	}
	cc.view(func(r desk.Reader) (err error) {
		if chat, err = r.Chat(number); err == nil {
			d, err = r.Department(chat.Department)
		}
		return desk.IgnoreHidden(err)
	})
	return chat, d
}

// recentLines reads a chat with its newest lines, at most most of them. The chat is nil if the sender may not read it, or there
// is none.
func (cc *commandContext) recentLines(number, most uint64) (*desk.Chat, []*desk.Line) {
	chat, _ := cc.chat(number)
	if chat == nil {
		return nil, nil
	}
	return chat, read(cc, func(r desk.Reader) ([]*desk.Line, error) { return r.Lines(number, chat.Lines-min(chat.Lines, most), 0) })
}

// ticket is chat for a ticket.
func (cc *commandContext) ticket(number uint64) (ticket *desk.Ticket, d *desk.Department) {
	if number == 0 {
		return nil, nil
	}
	cc.view(func(r desk.Reader) (err error) {
		if ticket, err = r.Ticket(number); err == nil {
			d, err = r.Department(ticket.Department)
		}
		return desk.IgnoreHidden(err)
	})
	return ticket, d
}

// held reads the text that is held back for the sender in a chat, or returns nil.
func (cc *commandContext) held(chat uint64) *desk.HeldText {
	return find(cc, func(r desk.Reader) (*desk.HeldText, error) { return r.HeldText(chat) })
}

// publicName returns a colleague's public name.
func (cc *commandContext) publicName(account string) string {
	return get(cc, func(r desk.Reader) string { return Names(r)(account) })
}

// word shows how a command is typed here: "!join" at a chat, "join 42" at the bot.
func (cc *commandContext) word(command string, chat uint64) string {
	return wordAt(cc.in.Place, command, chat)
}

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
	"refdesk/gateway/ops/activity"
	"refdesk/gateway/stafftext"
)

// maxLiveDelay is the longest delay (XEP-0203) at which a message is still treated as live.
const maxLiveDelay = 60 * time.Second

// commandContext holds the state for handling one Input.
//
// Its error is sticky: after the first failure, reads and proposals do nothing and return zero
// values, and finish returns the error instead of the answer. Commands therefore don't need to
// propagate errors. Refusals can be recorded the same way; see proposeOrFail.
type commandContext struct {
	*Console
	ctx context.Context
	in  Input
	now desk.Time // local time, replaced by the leader's timestamp after a proposal
	err error

	cardMasked bool // the desk has removed a payment card number from the input

	endedSnoozes []desk.Result // of the commands that have ended a snooze
	proposed     bool          // the desk has accepted a command
	keyUsed      bool          // a command was proposed with the input's own key
	failed       attempt       // the refused attempt, if err is a refusal

	rerun     bool // the input corrects a message that may have run as a command
	listInUse bool // the answer shows the current list, or refers to it

	refersBack bool      // the input is an !ok or !undo
	inert      bool      // the input did nothing, and leaves lists and held texts as they are
	proposal   *proposal // see proposeStep

	bareUndo   bool        // the input is "!undo" alone
	undidLast  bool        // it has undone the window's last action, unless it is refused
	offersUndo bool        // the answer's text says what a bare !undo would do
	reversal   reversal    // how to undo the input
	cursor     desk.Cursor // see readCursor
	lastResult desk.Result // of the latest accepted command

	typed   *typedCommand // nil unless the input is a command
	keptOut *numberedList // the heldList with the previous message, if that was kept out of a draft
	unsaved *desk.Ticket  // the ticket being created, for placeholders; usually nil
	grammar *grammar      // Console.grammar or Console.sharedGrammar
}

func (c *Console) newContext(ctx context.Context, in Input) *commandContext {
	cc := &commandContext{Console: c, ctx: ctx, in: in, now: c.clock(), grammar: c.grammar}
	if c.store != nil && get(cc, desk.Reader.HasLibraries) {
		cc.grammar = c.sharedGrammar
	}
	return cc
}

// finish returns the answer or the sticky error. If that error is a refusal, finish converts it to
// an answer.
func (cc *commandContext) finish(a Response) (Response, error) {
	if refused := asRefusal(cc.err); refused != nil {
		cc.err = nil
		a = cc.explainRefusal(refused, cc.failed)
	}

	a.Next = cc.permittedSteps(a.Next)
	a = cc.withAdvice(a).withMarker()
	if cc.err != nil {
		return Response{}, cc.err
	}
	if cmd := cc.grammar.lookup(a.Command); cmd != nil {
		a.Command = cmd.id()
	}
	a = cc.withSnoozeNotices(a)
	if cc.cardMasked {
		a = a.withCardNotice()
	}

	return a, nil
}

// finishInput is finish for something that a person has typed or submitted.
func (cc *commandContext) finishInput(a Response) (Response, error) {
	a, err := cc.finish(a)
	if err != nil {
		return a, err
	}

	if !cc.inert {
		cc.settleList()
		cc.readCursor()
	}
	if a.Posted { // the desk has done the rest while posting
		return cc.settleWindow(a), nil
	}

	if !cc.inert {
		a = cc.settleHeld(a)
	}
	cc.noteActivity()
	if cc.err != nil && asRefusal(cc.err) == nil {
		return Response{}, cc.err
	}

	cc.useUpKey(a)
	return cc.withPatronNamed(cc.settleWindow(a)), nil
}

// useUpKeyTimeout keeps a command that changed nothing responsive while the cluster has no quorum.
const useUpKeyTimeout = time.Second

// useUpKey records a unique key that the command has not used, because it did nothing or used derived keys.
// Otherwise a resent "!send" could send a draft that was written after it.
func (cc *commandContext) useUpKey(a Response) {
	cmd := cc.grammar.lookup(a.Command)
	if !cc.in.UniqueKey || cc.keyUsed || cmd == nil || cmd.readOnly || len(a.Choices) > 0 {
		return
	}

	ctx, cancel := context.WithTimeout(cc.ctx, useUpKeyTimeout)
	defer cancel()
	_, _ = cc.store.Do(ctx, desk.Request{Actor: cc.in.Actor, Key: cc.in.Key, Command: &desk.RecordActivity{}})
}

// noteActivity tells the desk that the sender is present.
func (cc *commandContext) noteActivity() {
	if get(cc, desk.Reader.AwaitsActivity) {
		activity.Record(cc.ctx, cc.store, cc.in.Actor)
	}
}

func (cc *commandContext) me() string  { return cc.in.Actor.ID }
func (cc *commandContext) atBot() bool { return cc.in.Conversation.isBot() }

// view calls f with a Reader that has the sender's permissions. f must handle errors for hidden
// records itself.
func (cc *commandContext) view(f func(desk.Reader) error) {
	if cc.err == nil {
		cc.err = cc.store.View(cc.ctx, cc.in.Actor, f)
	}
}

// read returns the result of f, recording any error in cc.
func read[T any](cc *commandContext, f func(desk.Reader) (T, error)) (v T) {
	if cc.err == nil {
		v, cc.err = desk.Read(cc.ctx, cc.store, cc.in.Actor, f)
	}
	return v
}

// get is like read, for functions that can't fail.
func get[T any](cc *commandContext, f func(desk.Reader) T) T {
	return read(cc, func(r desk.Reader) (T, error) { return f(r), nil })
}

// find is like read, but returns the zero value without an error if the record is missing or hidden
// from the sender.
func find[T any](cc *commandContext, get func(desk.Reader) (T, error)) T {
	return read(cc, func(r desk.Reader) (T, error) {
		v, err := get(r)
		return v, desk.IgnoreHidden(err)
	})
}

// propose commits a desk command and returns its reply or refusal. Other errors are recorded in cc.
func (cc *commandContext) propose(x desk.Command, key desk.IdempotencyKey) (result desk.Result, refused *desk.Error) {
	if cc.err != nil {
		return desk.Result{}, nil
	}

	result, err := cc.store.Do(cc.ctx, desk.Request{Actor: cc.in.Actor, Key: key, Command: x})
	cc.keyUsed = cc.keyUsed || key == cc.in.Key
	if result.At != 0 {
		cc.now = result.At
	}

	refused = asRefusal(err)
	if refused != nil {
		return desk.Result{}, refused
	}

	cc.err = err
	cc.proposed = true
	cc.lastResult = result
	if isMessageToPatron(x) {
		cc.rememberSent(result, false)
	}
	cc.cardMasked = cc.cardMasked || result.CardMasked
	if result.SnoozeEnded != 0 {
		cc.endedSnoozes = append(cc.endedSnoozes, result)
	}
	return result, nil
}

// proposeBestEffort commits a desk command and ignores its outcome.
func (cc *commandContext) proposeBestEffort(x desk.Command) {
	if cc.err == nil {
		_, _ = cc.store.Do(cc.ctx, desk.Request{Actor: cc.in.Actor, Command: x})
	}
}

// waitApplied blocks until the local node has applied the command that returned reply.
func (cc *commandContext) waitApplied(result desk.Result) {
	if cc.err == nil {
		cc.err = cc.store.WaitApplied(cc.ctx, result.Seq)
	}
}

// proposeOrFail is like propose, but records a refusal as the sticky error. finish then replaces
// the caller's answer with an explanation of the failed attempt.
func (cc *commandContext) proposeOrFail(x desk.Command, key desk.IdempotencyKey, att attempt) desk.Result {
	result, refused := cc.propose(x, key)
	if refused != nil {
		cc.err = refused
		cc.failed = att
	}
	return result
}

// do calls proposeOrFail with the stanza's idempotency key, and returns a Response with empty Text.
// failure, such as "Not closed", prefixes the explanation of a refusal and may be empty.
func (cc *commandContext) do(inv invocation, x desk.Command, failure string) Response {
	return inv.newAnswer(cc.proposeOrFail(x, cc.in.Key, inv.attempt(failure)))
}

// try is like do, but lets the caller handle a refusal: ok is false and answer explains it.
func (cc *commandContext) try(inv invocation, x desk.Command, failure string) (response Response, ok bool) {
	result, refused := cc.propose(x, cc.in.Key)
	if refused != nil {
		return cc.explainRefusal(refused, inv.attempt(failure)), false
	}
	return inv.newAnswer(result), cc.err == nil
}

// deriveKey derives an idempotency key from the stanza's, for input that causes several desk
// commands.
func (cc *commandContext) deriveKey(purpose, target string) desk.IdempotencyKey {
	k := cc.in.Key
	if k == (desk.IdempotencyKey{}) {
		return k
	}
	sum := sha256.Sum256([]byte(k.Kind + "\x00" + k.ID + "\x00" + purpose + "\x00" + target))
	return desk.IdempotencyKey{Kind: desk.KeySession, Principal: k.Principal, ID: hex.EncodeToString(sum[:24])}
}

// asRefusal returns err if it is a definite refusal by the desk, and nil if the outcome is unknown.
func asRefusal(err error) *desk.Error {
	refused, ok := errors.AsType[*desk.Error](err)
	if !ok {
		return nil
	}

	switch refused.Code {
	case desk.NoQuorum, desk.Stopping, desk.TooOld:
		if !errors.Is(refused, desk.ErrUpgradeRequired) { // that outcome is definite
			return nil
		}
	}
	return refused
}

// answerf returns a Response with formatted text, for the current chat or ticket.
func (cc *commandContext) answerf(format string, args ...any) Response {
	return Response{Text: fmt.Sprintf(format, args...), Chat: cc.in.Conversation.Chat, Ticket: cc.in.Conversation.Ticket}
}

// explainRefusal returns the answer that explains a refusal.
func (cc *commandContext) explainRefusal(refused *desk.Error, att attempt) Response {
	a := Response{Refused: refused, Chat: att.chat, Ticket: att.ticket, Command: att.command}
	if a.Chat == 0 && a.Ticket == 0 {
		a.Chat = cc.in.Conversation.Chat
		a.Ticket = cc.in.Conversation.Ticket
	}
	if isKeyConflict(refused) {
		return a.asRepeated()
	}
	if cc.err != nil {
		return a
	}

	att.me = cc.me()
	att.place = cc.in.Conversation
	cc.view(func(r desk.Reader) error {
		a.Text, a.Next = att.explain(r, refused, cc.now)
		return nil
	})

	a = a.asRefused(att.marker())
	a.Unsent = att.text
	if refused.Field == desk.FieldHeld || refused.Field == desk.FieldRecipients { // only the page can put these right
		a = cc.withPage(a, 0, a.Ticket)
	}
	if asRefusal(cc.err) != nil { // the sender may not even read the data for the explanation
		a = a.withText("you can't do that here.").asRefused(att.failure)
		a.Next = nil
		cc.err = nil
	}
	return a
}

// alreadyHandled is the answer to a retransmitted stanza that was interpreted differently the first
// time.
const alreadyHandled = "This arrived twice but was only processed once. Check the chat before sending it again."

// isKeyConflict reports whether the idempotency key was already used for a different command.
func isKeyConflict(refused *desk.Error) bool {
	return refused.Code == desk.Conflict && refused.Field == desk.FieldKey
}

// notFound returns the answer for a target that doesn't exist or is hidden from the sender.
func (cc *commandContext) notFound(inv invocation) Response {
	field := desk.FieldChat
	if inv.ticket != 0 {
		field = desk.FieldTicket
	}
	return cc.explainRefusal(&desk.Error{Code: desk.NotFound, Field: field}, inv.attempt(""))
}

// sender reads the sender's staff record. It returns nil on error.
func (cc *commandContext) sender() *desk.Staff {
	return read(cc, func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(cc.me()) })
}

// chat reads a chat and its department. Both are nil if the chat is missing or hidden from the
// sender.
func (cc *commandContext) chat(number uint64) (chat *desk.Chat, d *desk.Department) {
	if number == 0 {
		return nil, nil
	}

	cc.view(func(r desk.Reader) (err error) {
		chat, err = r.Chat(number)
		if err == nil {
			d, err = r.Department(chat.Department)
		}
		return desk.IgnoreHidden(err)
	})
	return chat, d
}

// recentMessages reads a chat and up to limit of its newest messages. The chat is nil if it is missing or
// hidden from the sender.
func (cc *commandContext) recentMessages(number, limit uint64) (*desk.Chat, []*desk.ChatMessage) {
	chat, _ := cc.chat(number)
	if chat == nil {
		return nil, nil
	}
	return chat, read(cc, func(r desk.Reader) ([]*desk.ChatMessage, error) {
		return r.ChatMessages(number, chat.MessageCount-min(chat.MessageCount, limit), 0)
	})
}

// ticket reads a ticket and its department. Both are nil if the ticket is missing or hidden from
// the sender.
func (cc *commandContext) ticket(number uint64) (ticket *desk.Ticket, d *desk.Department) {
	if number == 0 {
		return nil, nil
	}

	cc.view(func(r desk.Reader) (err error) {
		ticket, err = r.Ticket(number)
		if err == nil {
			d, err = r.Department(ticket.Department)
		}
		return desk.IgnoreHidden(err)
	})
	return ticket, d
}

// heldText returns the sender's held text in a chat, or nil.
func (cc *commandContext) heldText(chat uint64) *desk.HeldText {
	return find(cc, func(r desk.Reader) (*desk.HeldText, error) { return r.HeldText(chat) })
}

// publicName returns a colleague's public name.
func (cc *commandContext) publicName(account string) string {
	return get(cc, func(r desk.Reader) string { return stafftext.PublicNames(r)(account) })
}

// syntax formats a command as the sender would type it: "!join" in a chat, "!join 42" at the bot.
func (cc *commandContext) syntax(command string, chat uint64) string {
	return syntaxAt(cc.in.Conversation, command, chat)
}

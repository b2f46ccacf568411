// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/emersion/go-smtp"

	"refdesk/bridge/maildial"
	"refdesk/cluster/desk"
)

// failureCause is the cause of an SMTP error reply.
type failureCause uint8

const (
	causeMessage    failureCause = iota // the message or a recipient
	causeConnection                     // a new connection may succeed
	causeAccount                        // a temporary account problem
	causeQuota                          // the daily sending limit
	causeConfig                         // the account is misconfigured
	causeSender                         // the account may not use this sender address
	causeSuspension                     // the account is suspended, and retries count against it
)

// accountCodes maps the subject and detail of enhanced status codes that concern the sending
// account (RFC 3463, RFC 4954, RFC 5248, Microsoft and Google).
var accountCodes = map[[2]int]failureCause{
	{1, 7}: causeSender, {1, 8}: causeSender, // Microsoft also uses 1.8 for blocked accounts
	{1, 90}: causeQuota, {4, 5}: causeQuota, // Microsoft, Google
	{2, 252}: causeSender, {7, 60}: causeSender, // Microsoft: not allowed to send as this address
	{3, 2}: causeAccount, {3, 5}: causeConfig, // the server accepts no messages
	{7, 3}: causeConfig, {7, 8}: causeConfig, {7, 9}: causeConfig, // authentication
	{7, 11}: causeConfig, {7, 13}: causeConfig, {7, 14}: causeConfig,
	{7, 57}: causeConfig, {7, 139}: causeConfig, {7, 232}: causeAccount, {7, 233}: causeAccount,
	{7, 501}: causeConfig, {7, 502}: causeConfig, {7, 503}: causeConfig, {7, 705}: causeAccount, {7, 708}: causeConfig,
}

// senderWords identify a rejected sender if the status code is generic. Postfix and Exim report
// this at RCPT.
var senderWords = []string{"sender address rejected", "not owned by user", "sendasdenied", "not allowed to send as", "send as this sender"}

// causeOf classifies an SMTP error reply.
func causeOf(e *smtp.SMTPError) failureCause {
	switch e.Code {
	case 421, 503: // RFC 5321: closing the channel, bad command sequence
		return causeConnection
	case 530, 534, 535, 538: // RFC 4954 §6
		return causeConfig
	}

	if e.Code/100 != 5 {
		return causeMessage
	}
	if cause, explanation := exchangeBlock(e); explanation != "" {
		return cause
	}
	if b, known := accountCodes[[2]int{e.EnhancedCode[1], e.EnhancedCode[2]}]; known && e.EnhancedCode[0] == 5 {
		return b
	}

	if namesSender(e) {
		return causeSender
	}
	return causeMessage
}

// errSenderRefused marks a reply to MAIL that concerns the sender, although its codes do not say so.
var errSenderRefused = errors.New("the sender was refused")

// causeOfError classifies the reply in err, if there is one.
func causeOfError(err error) failureCause {
	if errors.Is(err, errSenderRefused) {
		return causeSender
	}
	if reply, ok := errors.AsType[*smtp.SMTPError](err); ok {
		return causeOf(reply)
	}
	return causeMessage
}

func namesSender(e *smtp.SMTPError) bool {
	text := strings.ToLower(e.Message)
	return slices.ContainsFunc(senderWords, func(w string) bool { return strings.Contains(text, w) })
}

// aboutRecipient reports whether the enhanced status code points to the recipient.
func aboutRecipient(e *smtp.SMTPError) bool {
	return causeOf(e) == causeMessage && (e.EnhancedCode[1] == 1 || e.EnhancedCode[1] == 2)
}

// noSuchUser matches the ways of saying so without an enhanced status code.
var noSuchUser = regexp.MustCompile(`(?i)(no such|unknown|invalid|unroute?able) (local )?(user|recipient|mailbox|address)|` +
	`(user|recipient|mailbox|address|account) (is )?(unknown|not found|unavailable|does not exist)|` +
	`recipient.*domain (not found|does not exist)`)

// blamesMailbox reports whether a reply to RCPT says that the address does not exist, or that its
// mailbox is disabled or full (RFC 3463 §3.2, §3.3).
func blamesMailbox(e *smtp.SMTPError) bool {
	if _, aboutAccount := accountCodes[[2]int{e.EnhancedCode[1], e.EnhancedCode[2]}]; aboutAccount || namesSender(e) {
		return false
	}
	return (aboutRecipient(e) && e.EnhancedCode[2] != 0) || noSuchUser.MatchString(e.Message)
}

// blamesFormat reports whether a reply objects to the message's size or encoding (RFC 3463 §3.7).
func blamesFormat(e *smtp.SMTPError) bool {
	return e.Code == 552 || e.EnhancedCode == tooLarge || e.EnhancedCode[1] == 6
}

// maxQuotedReply cuts off the diagnostic data that Exchange appends to its replies.
const maxQuotedReply = 200

// classifyError converts an error after which the message was definitely not accepted.
func classifyError(err error) *Error {
	var reply *smtp.SMTPError
	if !errors.As(err, &reply) {
		return &Error{
			Kind:   AccountFailure,
			Why:    maildial.OneLine("the connection to the mail server was lost: " + err.Error()),
			Err:    err,
			broken: true,
		}
	}

	e := &Error{Kind: TemporaryFailure, Why: replyText(reply), Err: err}
	if _, explanation := exchangeBlock(reply); explanation != "" {
		e.Why = maildial.OneLine(explanation + " (" + desk.CutBytes(e.Why, maxQuotedReply) + ")")
	}

	switch causeOfError(err) {
	case causeConnection:
		e.Kind = AccountFailure
		e.broken = true
	case causeAccount:
		e.Kind = AccountFailure
	case causeQuota:
		e.Kind = AccountFailure
		e.Limit = true
	case causeSuspension:
		e.Kind = AccountFailure
		e.Limit = true
		e.Lasting = true
	case causeConfig, causeSender:
		e.Kind = AccountFailure
		e.Lasting = true
	case causeMessage:
		e.Unexplained = !blamesFormat(reply)
		if reply.Code/100 == 5 {
			e.Kind = PermanentFailure
		}
	}
	return e
}

// refusedByAll returns the error for a message whose recipients were all rejected.
func refusedByAll(out Result) *Error {
	unexplained := len(out.Unexplained) > 0
	if len(out.Later) > 0 {
		return &Error{Kind: TemporaryFailure, Why: out.Later[0].Why, Unexplained: unexplained}
	}
	soft := slices.ContainsFunc(out.Refused, func(r Refusal) bool { return !r.Hard })
	return &Error{Kind: PermanentFailure, Why: out.Refused[0].Why, Hard: !soft, Unexplained: unexplained}
}

// replyText formats an SMTP reply, including its basic and enhanced status codes, as one line.
func replyText(e *smtp.SMTPError) string {
	return maildial.OneLine(strings.TrimSuffix(statusCodes(e)+": "+e.Message, ": "))
}

// statusCodes returns a reply's codes, such as "535 5.7.139". go-smtp's own error text omits the second.
func statusCodes(e *smtp.SMTPError) string {
	if enhanced := e.EnhancedCode; enhanced[0] > 0 {
		return fmt.Sprintf("%d %d.%d.%d", e.Code, enhanced[0], enhanced[1], enhanced[2])
	}
	return strconv.Itoa(e.Code)
}

// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"errors"
	"slices"
	"strings"

	"github.com/emersion/go-smtp"

	"refdesk/bridge/mailserver"
	"refdesk/cluster/desk"
)

// blame says whose fault a refusal is.
type blame uint8

const (
	theMail       blame = iota // or who gets it
	theConnection              // a new one may do
	theAccount                 // it passes by itself
	theLimit                   // the account has sent as much as it may in a day
	theSetup                   // of the account: somebody has to do something
	theSender                  // the account may not write from this address
	theSuspension              // of the account: an admin has to act, and retries count against it
)

// accountCodes are the extended codes (RFC 3463, RFC 4954, RFC 5248 and those of Microsoft and Google) that speak of who sends,
// by subject and detail.
var accountCodes = map[[2]int]blame{
	{1, 7}: theSender, {1, 8}: theSender, // the sender's address; Microsoft says 1.8 to an account that it has stopped
	{1, 90}: theLimit, {4, 5}: theLimit, // Microsoft, Google
	{2, 252}: theSender, {7, 60}: theSender, // Microsoft: not allowed to send as this address
	{3, 2}: theAccount, {3, 5}: theSetup, // the server takes no mail at all
	{7, 3}: theSetup, {7, 8}: theSetup, {7, 9}: theSetup, {7, 11}: theSetup, {7, 13}: theSetup, {7, 14}: theSetup, // the sign-in
	{7, 57}: theSetup, {7, 139}: theSetup, {7, 232}: theAccount, {7, 233}: theAccount,
	{7, 501}: theSetup, {7, 502}: theSetup, {7, 503}: theSetup, {7, 705}: theAccount, {7, 708}: theSetup,
}

// senderWords are those of servers that refuse a sender with a code that means anything: Postfix and Exim say so at RCPT.
var senderWords = []string{"sender address rejected", "not owned by user", "sendasdenied", "not allowed to send as", "send as this sender"}

// blamed judges a refusal.
func blamed(e *smtp.SMTPError) blame {
	switch e.Code {
	case 421, 503: // RFC 5321: closing the channel; a bad sequence of commands is never about a mail
		return theConnection
	case 530, 534, 535, 538: // RFC 4954 §6
		return theSetup
	}
	if e.Code/100 != 5 {
		return theMail
	}
	if cause, explanation := exchangeBlock(e); explanation != "" {
		return cause
	}
	if b, known := accountCodes[[2]int{e.EnhancedCode[1], e.EnhancedCode[2]}]; known && e.EnhancedCode[0] == 5 {
		return b
	}
	said := strings.ToLower(e.Message)
	if slices.ContainsFunc(senderWords, func(w string) bool { return strings.Contains(said, w) }) {
		return theSender
	}
	return theMail
}

// aboutRecipient reports whether a server says clearly that a recipient is what it doesn't take.
func aboutRecipient(e *smtp.SMTPError) bool {
	return blamed(e) == theMail && (e.EnhancedCode[1] == 1 || e.EnhancedCode[1] == 2)
}

// maxQuotedReply cuts off the diagnostic data that Exchange appends to its replies.
const maxQuotedReply = 200

// refused is the error for what a server said before it had a whole mail, or of a mail that it didn't take.
func refused(err error) *Error {
	var said *smtp.SMTPError
	if !errors.As(err, &said) {
		return &Error{Kind: Account, Why: mailserver.OneLine("the connection to the mail server broke: " + err.Error()), Err: err, broken: true}
	}
	e := &Error{Kind: Later, Why: words(said), Err: err}
	if _, explanation := exchangeBlock(said); explanation != "" {
		e.Why = mailserver.OneLine(explanation + " (" + desk.CutBytes(e.Why, maxQuotedReply) + ")")
	}

	switch blamed(said) {
	case theConnection:
		e.Kind, e.broken = Account, true
	case theAccount:
		e.Kind = Account
	case theLimit:
		e.Kind, e.Limit = Account, true
	case theSuspension:
		e.Kind = Account
		e.Limit = true
		e.Lasting = true
	case theSetup, theSender:
		e.Kind, e.Lasting = Account, true
	case theMail:
		if said.Code/100 == 5 {
			e.Kind = Never
		}
	}
	return e
}

// refusedByAll is the error for a mail that the server accepts for none of its recipients.
func refusedByAll(out Result) *Error {
	if len(out.Later) > 0 {
		return &Error{Kind: Later, Why: out.Later[0].Why}
	}
	soft := slices.ContainsFunc(out.Refused, func(r Refusal) bool { return !r.Hard })
	return &Error{Kind: Never, Why: out.Refused[0].Why, Hard: !soft}
}

// words are what the server said, with its code.
func words(e *smtp.SMTPError) string {
	return mailserver.OneLine(strings.TrimPrefix(e.Error(), "SMTP error "))
}

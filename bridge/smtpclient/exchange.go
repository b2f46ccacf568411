// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"errors"
	"strings"

	"github.com/emersion/go-smtp"
)

// exchangeBlock recognises the replies with which Exchange Online stops a whole mailbox from
// sending, and explains them for an admin. Their status codes (5.2.x) would otherwise blame the
// recipient. The explanation is empty for any other reply.
func exchangeBlock(e *smtp.SMTPError) (cause failureCause, explanation string) {
	text := strings.ToLower(e.Message)
	mailboxStatus := e.EnhancedCode[0] == 5 && e.EnhancedCode[1] == 2
	detail := e.EnhancedCode[2]

	// 5.2.252 is also the code of an ordinary SendAsDenied, which another sender address may cure.
	sendAsDenied := detail == 252 && !strings.Contains(text, "throttled")

	switch {
	case strings.Contains(text, "submissionquotaexceeded"), strings.Contains(text, "submission quota exceeded"):
		return causeQuota, "the mailbox has reached its sending limit"
	case strings.Contains(text, "outboundspamexception"):
		return causeSuspension, "Microsoft 365 suspects the mailbox of sending spam; " +
			"ask its admin to check Restricted entities in the Defender portal"
	case mailboxStatus && detail >= 251 && detail <= 255 && !sendAsDenied:
		return causeSuspension, "Microsoft 365 has throttled the mailbox after repeated errors; " +
			"fix their cause, then wait for the block to expire"
	case mailboxStatus && detail == 2 && strings.Contains(text, "storedrv.submission"):
		return causeSuspension, "the sending mailbox is full; free some space, for example in Sent Items"
	}
	return causeMessage, ""
}

// smtpDisabled returns advice if err says that a Microsoft 365 policy forbids SMTP AUTH (535
// 5.7.139), and otherwise "". Another password or token would not help.
func smtpDisabled(err error, user string) string {
	reply, ok := errors.AsType[*smtp.SMTPError](err)
	if !ok {
		return ""
	}

	enable := "turn on authenticated SMTP for that mailbox: Set-CASMailbox -Identity " + user +
		" -SmtpClientAuthenticationDisabled $false"
	switch {
	case strings.Contains(reply.Message, "security defaults"):
		return "Entra's security defaults don't let " + user + " send email by SMTP. " +
			"Ask a Microsoft 365 admin to turn them off or replace them with Conditional Access, and to " + enable
	case strings.Contains(reply.Message, "SmtpClientAuthentication is disabled"):
		return "Microsoft 365 doesn't let " + user + " send email from here (SmtpClientAuthentication is disabled). " +
			"Ask its admins to check that security defaults are off, and to " + enable
	}
	return ""
}

// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"strings"

	"github.com/emersion/go-smtp"
)

// withDiagnostics appends the trace with which Exchange's mailbox store ends a refusal. It makes the
// line several times as long as RFC 5321 §4.5.3.1.5 allows.
func withDiagnostics(text string) string {
	return text + "; " + strings.Repeat("0.12345:0A000000, ", 130) + "[Hostname=A.EURPRD01.PROD.OUTLOOK.COM]"
}

// SendAsDenied returns Exchange's reply to a user who may not send as an address.
func SendAsDenied(user, address string) *smtp.SMTPError {
	return &smtp.SMTPError{
		Code:         554,
		EnhancedCode: smtp.EnhancedCode{5, 2, 252},
		Message:      withDiagnostics("SendAsDenied; " + user + " not allowed to send as " + address),
	}
}

// ExchangeBlocks returns, by name, the replies with which Exchange Online rejects every message of
// a mailbox. Microsoft documents them under learn.microsoft.com/exchange, in
// troubleshoot/send-emails/smtp-submission-improvements and
// mail-flow-best-practices/continuous-error-throttling-smtp-auth-submissions. The reply for
// outbound spam is known only from users' logs.
func ExchangeBlocks() map[string]*smtp.SMTPError {
	const exception = "STOREDRV.Submission.Exception:"
	reply := func(code, detail int, text string) *smtp.SMTPError {
		return &smtp.SMTPError{Code: code, EnhancedCode: smtp.EnhancedCode{5, 2, detail}, Message: text}
	}

	blocks := map[string]*smtp.SMTPError{
		"daily limit":   reply(554, 0, withDiagnostics(exception+"SubmissionQuotaExceededException")),
		"outbound spam": reply(554, 0, withDiagnostics(exception+"OutboundSpamException")),
		"mailbox full":  reply(554, 2, withDiagnostics("mailbox full; "+exception+"QuotaExceededException.MapiExceptionShutoffQuotaExceeded")),
	}
	causes := []string{"mailbox full", "send as denied", "invalid license", "too many recipients", "invalid recipients"}
	for i, cause := range causes {
		blocks["throttled for "+cause] = reply(550, 251+i, "Sender throttled due to continuous "+cause+" errors.")
	}
	return blocks
}

// RejectSubmissions makes the server answer the end of DATA with reply. nil lifts the block.
func (s *FakeServer) RejectSubmissions(reply *smtp.SMTPError) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rejection = reply
}

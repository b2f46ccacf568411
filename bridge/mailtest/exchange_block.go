// SPDX-License-Identifier: Apache-2.0

package mailtest

import "github.com/emersion/go-smtp"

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
		"daily limit":   reply(554, 0, exception+"SubmissionQuotaExceededException"),
		"outbound spam": reply(554, 0, exception+"OutboundSpamException"),
		"mailbox full":  reply(554, 2, "mailbox full; "+exception+"QuotaExceededException.MapiExceptionShutoffQuotaExceeded"),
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

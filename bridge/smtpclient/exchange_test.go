// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"strings"
	"testing"

	"github.com/emersion/go-smtp"

	"refdesk/bridge/mailtest"
)

func TestExchangeBlocksPauseTheAccount(t *testing.T) {
	for name, reply := range mailtest.ExchangeBlocks() {
		got := classifyError(reply)
		start := reply.Message[:min(len(reply.Message), 120)]
		wantLasting := name != "daily limit"
		if got.Kind != AccountFailure || !got.Limit || got.Lasting != wantLasting || !strings.Contains(got.Why, start) {
			t.Errorf("%s: got %#v, want an account limit with Lasting = %t that quotes the reply", name, got, wantLasting)
		}
	}
}

func TestSimilarRepliesAreNoExchangeBlocks(t *testing.T) {
	for _, tc := range []struct {
		detail int
		text   string
		want   failureCause
	}{
		{2, "the recipient's mailbox is full", causeMessage},
		{2, "mailbox full; STOREDRV.Deliver.Exception:QuotaExceededException", causeMessage},
		{0, "STOREDRV.Submission.Exception:InvalidRecipientsException", causeMessage},
		{252, "SendAsDenied; STOREDRV.Submission.Exception:SendAsDeniedException", causeSender},
	} {
		reply := &smtp.SMTPError{Code: 554, EnhancedCode: smtp.EnhancedCode{5, 2, tc.detail}, Message: tc.text}
		if got := causeOf(reply); got != tc.want {
			t.Errorf("%v: got blame %d, want %d", reply, got, tc.want)
		}
	}
}

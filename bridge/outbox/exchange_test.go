// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"strings"
	"testing"

	"github.com/emersion/go-smtp"

	"refdesk/bridge/mailtest"
)

func TestExchangeBlocksPauseTheAccount(t *testing.T) {
	for name, reply := range mailtest.ExchangeBlocks() {
		got := refused(reply)
		wantLasting := name != "daily limit"
		if got.Kind != Account || !got.Limit || got.Lasting != wantLasting || !strings.Contains(got.Why, reply.Message) {
			t.Errorf("%s: got %#v, want an account limit with Lasting = %t that quotes the reply", name, got, wantLasting)
		}
	}
}

func TestSimilarRepliesAreNoExchangeBlocks(t *testing.T) {
	for _, tc := range []struct {
		detail int
		text   string
		want   blame
	}{
		{2, "the recipient's mailbox is full", theMail},
		{2, "mailbox full; STOREDRV.Deliver.Exception:QuotaExceededException", theMail},
		{0, "STOREDRV.Submission.Exception:InvalidRecipientsException", theMail},
		{252, "SendAsDenied; STOREDRV.Submission.Exception:SendAsDeniedException", theSender},
	} {
		reply := &smtp.SMTPError{Code: 554, EnhancedCode: smtp.EnhancedCode{5, 2, tc.detail}, Message: tc.text}
		if got := blamed(reply); got != tc.want {
			t.Errorf("%v: got blame %d, want %d", reply, got, tc.want)
		}
	}
}

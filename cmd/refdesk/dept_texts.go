// SPDX-License-Identifier: Apache-2.0

package main

import (
	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
)

// textFlags defines the flags for what a department tells its patrons. It returns the value of
// --outage-until, for setOutageEnd.
func textFlags(f *flagSet, d *desk.Department) (outageEnd *string) {
	f.StringVar(&d.OutageNotice, "outage-notice", "", "`TEXT` shown to patrons whether chat is open or closed")
	f.StringVar(&d.Greeting, "greeting", "", "`TEXT` shown while chat is open, and while a patron waits")
	f.StringVar(&d.OfflineMessage, "offline-message", "", "`TEXT` shown while chat is closed")
	f.StringVar(&d.UnansweredText, "when-nobody-answers", "", "`TEXT` shown in a chat that no one answers in time")
	f.StringVar(&d.AfterChatText, "after-chat", "", "`TEXT` shown with the rating at the end of a chat")
	f.StringVar(&d.FormIntro, "form-intro", "", "`TEXT` under the question form's heading")
	f.StringVar(&d.ReceiptText, "after-question", "", "`TEXT` on the receipt for a question, and in its acknowledgement")
	f.StringVar(&d.EmailFooter, "email-footer", "", "`TEXT` at the end of answers and acknowledgements")
	f.BoolVar(&d.ShowsDayNames, "show-holiday-names", false, "show patrons the names of holidays and special days")
	return f.String("outage-until", "", "`TIME` in the department's zone at which the outage notice is removed, such as \"2027-03-05 17:00\"")
}

// setOutageEnd applies --outage-until, once the other flags have been applied to d.
func setOutageEnd(in *invocation, d *desk.Department, typed string) error {
	switch {
	case !in.given("outage-until"):
		return nil
	case typed != "" && d.OutageNotice == "":
		return usagef("--outage-until needs an outage notice; add --outage-notice")
	case typed != "" && in.verb == "add" && d.TimeZone == "":
		return usagef("--outage-until needs --time-zone for a new department")
	}
	return adminapi.SetOutageEnd(d, typed)
}

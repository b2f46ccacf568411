// SPDX-License-Identifier: Apache-2.0

package console

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// unseenAnswer leaves chat 1 with an answer that reached the patron's browser, but was not displayed.
const unseenAnswer = "Mia asks reference: Renew?; sally: 1; sally@1: Hello; Mia sees 1; sally@1: Renewed.; Mia receives 1; "

func TestNewAddressReportsUnsentMessages(t *testing.T) {
	const notice = "that the patron has not seen are not emailed there"
	sr := newScriptRunner(t)
	sr.assertTalk(unseenAnswer + "Mia goes 1; wait 2m")
	sr.assertTalk("sally@1: !email mia@example.org", notice, "!mail TEXT")

	sr = newScriptRunner(t)
	sr.assertTalk(unseenAnswer + "Mia sees 1; Mia goes 1; wait 2m")
	sr.assertTalk("sally@1: !email mia@example.org", "The email address is now mia@example.org (not verified).\n")
}

func TestUnsendHintNamesRemovalFromChat(t *testing.T) {
	sr := newScriptRunner(t)
	sr.assertTalk("Mia has mia@example.org; " + unseenAnswer + "Mia goes 1")
	sr.assertTalk("wait 100s", "Unsend it, and remove it from the chat: !undo")
}

func TestReturnNoticeReportsSentEmail(t *testing.T) {
	for wait, want := range map[string]string{
		"wait 10s":                "No email will be sent.",
		"wait 2m; mail of 2 goes": "An earlier reply was already emailed.",
	} {
		sr := newScriptRunner(t)
		sr.assertTalk("Mia has mia@example.org; Mia asks reference: Renew?; sally: 1; Mia goes 1; wait 2m; sally@1: Renewed.; " + wait)
		sr.assertTalk("Mia is back 1", want)
	}
}

func TestPickedAddressGetsNoEarlierMessage(t *testing.T) {
	const away = "Mia asks reference: Renew?; sally: 1; sally@1: It is due on 3 May.; Mia sees 1; Mia goes 1; wait 2m; sally@1: Renewed.; sally@1: !lookup okafor"
	sr := newScriptRunner(t)
	sr.addFixtures()
	sr.assertTalk(away)
	sr.assertTalk("sally@1: !1; wait 2m", "Save the address, and email your undelivered messages to it: !email ")

	if got := sr.s.chat(1).Email; got != "" {
		t.Errorf("got the address %q, want none", got)
	}
}

func TestOfflineNoticeReportsMessagesWithheldForDanger(t *testing.T) {
	const emailed = "your reply will be emailed to mia@example.org."
	for _, c := range []struct {
		danger        bool
		receipt, want string
	}{
		{true, "receives", stafftext.RepliesWithheld + " They have not seen the last one."},
		{true, "sees", stafftext.RepliesWithheld + " If email is safe"},
		{false, "receives", emailed + "\n"},
	} {
		sr := newScriptRunner(t)
		sr.assertTalk("Mia has mia@example.org; Mia asks reference: Renew?; sally: 1; sally@1: Hello; Mia sees 1")
		sr.s.mustDo(patronActor("Mia"), &desk.PostChatMessage{Chat: 1, ID: "more", Kind: desk.TextMessage, Text: "Help", Danger: c.danger})
		sr.assertTalk("sally@1: Renewed.; Mia " + c.receipt + " 1; Mia goes 1")
		sr.assertTalk("wait 100s", c.want)
	}
}
